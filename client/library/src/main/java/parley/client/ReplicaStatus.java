package parley.client;

import parley.proto.v1.Cluster;

/**
 * The state of a timeline service, as a frontend reports it. Scripts and tests wait for such
 * states.
 *
 * @param host the id of its host
 * @param role {@code primary}, {@code candidate}, {@code standby}, {@code newcomer} or {@code
 *     empty}
 * @param epoch of the primary that it knows; 0 for none
 * @param serving whether it is the primary and accepts commands
 * @param posts how many posts the whole cluster has
 */
public record ReplicaStatus(
    int host, String role, long epoch, boolean serving, long appliedIndex, long posts) {

  static ReplicaStatus of(Cluster.Host host, Cluster cluster) {
    return new ReplicaStatus(
        host.getId(),
        host.getRole(),
        host.getEpoch(),
        host.getServing(),
        host.getAppliedIndex(),
        cluster.getPosts());
  }
}
