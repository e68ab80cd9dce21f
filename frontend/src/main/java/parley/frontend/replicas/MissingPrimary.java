package parley.frontend.replicas;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import parley.proto.store.StatusReply;

/** Explains why no primary serves, from the replies of the replicas of any release. */
final class MissingPrimary {

  private static final Set<String> VOTING_ROLES = Set.of("standby", "candidate", "primary");

  private MissingPrimary() {}

  /**
   * Returns one line for operators, which is empty only if a primary serves.
   *
   * @param hosts all hosts; they count as voters only in releases whose replies name none
   * @param replies by host; without the hosts that do not answer
   * @param hasZooKeeper whether this host's ZooKeeper peer belongs to a majority
   */
  static String explain(
      Collection<Integer> hosts, Map<Integer, StatusReply> replies, boolean hasZooKeeper) {
    if (replies.values().stream().anyMatch(reply -> reply.getStatus().getServing())) {
      return "";
    }
    if (replies.isEmpty()) {
      return "no primary: too few hosts vote (no timeline service answers)";
    }
    List<Integer> voters =
        replies.values().stream()
            .map(StatusReply::getVotersList)
            .filter(named -> !named.isEmpty())
            .findFirst()
            .orElse(List.copyOf(hosts));
    return "no primary: " + reason(voters, replies, hasZooKeeper);
  }

  private static String reason(
      List<Integer> voters, Map<Integer, StatusReply> replies, boolean hasZooKeeper) {
    List<Integer> absent =
        voters.stream()
            .filter(host ->
                !replies.containsKey(host) || !VOTING_ROLES.contains(replies.get(host).getRole()))
            .sorted()
            .toList();
    if (2 * absent.size() >= voters.size()) {
      return "too few hosts vote (missing: %s)"
          .formatted(absent.stream().map(host -> "host " + host).collect(Collectors.joining(", ")));
    }
    for (Map.Entry<Integer, StatusReply> reply : replies.entrySet()) {
      String role = reply.getValue().getRole();
      if (role.equals("candidate") || role.equals("primary")) {
        return "host %d is taking over. If this lasts, check the disks and the network between the hosts"
            .formatted(reply.getKey());
      }
    }
    return hasZooKeeper
        ? "no host is elected yet. If this lasts and no host reports a cause, stop all hosts,"
            + " delete their folders 'zookeeper', which hold no user data, and start them"
        : "this host's ZooKeeper peer has no majority. Check that the hosts reach each other on the"
            + " ports in zoo.cfg";
  }
}
