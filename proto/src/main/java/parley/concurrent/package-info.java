/** Runs the loops of replicas and frontends. Depends only on the JDK. */
package parley.concurrent;
