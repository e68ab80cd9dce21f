/**
 * Decides whether a connection comes from a host of this cluster. The caller's address enters, and
 * its certificate if the cluster has a key. A decision leaves, and the credentials by which this
 * host shows itself to others. {@code design/operators/security.md} says what this protects
 * against. Begin with {@link parley.common.tls.HostAddresses}, then {@link
 * parley.common.tls.ClusterKey}.
 */
package parley.common.tls;
