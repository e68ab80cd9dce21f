/** Runs the loops of replicas and frontends, and cancels queries. Depends only on the JDK. */
package parley.concurrent;
