/**
 * Lets a running process follow a change of the cluster key. The key files beside {@code zoo.cfg}
 * enter. Credentials for gRPC and ZooKeeper leave, and connections that a retired key may have
 * opened are closed. {@code design/operators/maintenance.md} has the procedure. Begin with {@link
 * parley.coordinator.tls.HostCredentials}.
 */
package parley.coordinator.tls;
