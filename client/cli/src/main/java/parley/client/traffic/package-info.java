/**
 * Sends test traffic to a cluster, and checks that every follower receives every post exactly once
 * and in order. A plan of users, follows and posts enters. A report with latencies and broken
 * promises leaves. The package knows no terminal. Begin with {@link
 * parley.client.traffic.TrafficPlan}, then {@link parley.client.traffic.Traffic}.
 */
package parley.client.traffic;
