/**
 * The base of all clients of Parley. Addresses of frontends and certificates of authorities enter.
 * gRPC channels leave, and the state of hosts as records. Programs that post and read use {@link
 * parley.client.v1.ParleyClient} instead. Begin with {@link parley.client.ServerAddress} and {@link
 * parley.client.Channels}, then {@link parley.client.ClusterProbe}.
 */
package parley.client;
