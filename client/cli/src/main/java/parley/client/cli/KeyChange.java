package parley.client.cli;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import parley.client.cli.shared.UserError;
import parley.common.config.ConfigException;
import parley.common.tls.ClusterKey;
import parley.common.tls.KeyProbe;
import parley.common.tls.KeyProbe.Result;

/**
 * The two steps that change the cluster key. Each can be repeated, and is refused unless all hosts
 * have done the step before. Neither sends a key anywhere, because whoever has the old key could
 * pose as a host.
 *
 * @param conf the configuration folder of this host
 * @param leftOut the hosts that take no part, whatever they answer: they are down, or stolen
 */
record KeyChange(Path conf, Hosts hosts, Set<Integer> leftOut) {
  private static final String DIFFERS =
      "the cluster key of %s differs from this host's: see parley status";

  /** The running hosts, which notice a changed file only after a moment. */
  @FunctionalInterface
  interface Hosts {
    /** Returns each host's relation to a key, once the condition holds or some seconds are over. */
    Map<Integer, Result> await(ClusterKey key, Predicate<Map<Integer, Result>> condition)
        throws InterruptedException;
  }

  /** Creates the new key unless it exists, and returns what to do next. */
  String renew() throws UserError, ConfigException, IOException, InterruptedException {
    ClusterKey key = key();
    if (key.next(conf).isEmpty()) {
      require(
          key,
          Map.of(
              Result.ALSO_PREVIOUS,
              "the last change is unfinished on %s: run parley certs --switch there",
              Result.ALSO_NEXT,
              "there is a new key on %s already: copy cluster-next.p12 from there",
              Result.OTHER,
              DIFFERS));
      key.makeNext(conf);
    }
    return """
    The new key is in %s.
    1. Copy it to the same folder of any other host, for example with scp. Like cluster.p12, it
       must belong to the user that runs Parley, with mode 600.
    2. Run parley certs --switch%s on each host, including this one.%s\
    """
        .formatted(
            ClusterKey.nextFile(conf),
            leftOut.stream()
                .sorted()
                .map(host -> " --without " + host)
                .collect(Collectors.joining()),
            leftOut.isEmpty()
                ? ""
                : "\nSkip %s in both steps.".formatted(KeyProbe.names(new TreeSet<>(leftOut))));
  }

  /** Retires the old key on this host, and returns what is left to do. */
  String switchOver() throws UserError, ConfigException, IOException, InterruptedException {
    ClusterKey key = key();
    Optional<ClusterKey> next = key.next(conf);
    if (next.isEmpty()) {
      require(
          key,
          Map.of(
              Result.ALSO_NEXT,
              "this host lacks the new key: copy cluster-next.p12 from %s",
              Result.OTHER,
              DIFFERS));
      return "There is no new key to switch to on this host.\n" + remaining(key);
    }
    require(
        next.get(),
        Map.of(
            Result.OTHER,
            "the new key is missing on %s: copy cluster-next.p12 there, for the user that runs"
                + " Parley and with mode 600. If it is there, see the timeline service's log."
                + " Never copy it to a stolen host: leave that out with --without N"));
    ClusterKey.switchToNext(conf);
    return "This host has switched to the new key.\n" + remaining(next.get());
  }

  private ClusterKey key() throws ConfigException, UserError {
    return ClusterKey.of(conf)
        .orElseThrow(
            () -> new UserError(conf + " has no cluster.p12; create the first with parley certs"));
  }

  /**
   * @param refusals the results that forbid the step, with a message that takes the hosts' names
   */
  private void require(ClusterKey key, Map<Result, String> refusals)
      throws UserError, InterruptedException {
    List<String> reasons =
        reasons(await(key, found -> reasons(found, refusals).isEmpty()), refusals);
    if (!reasons.isEmpty()) {
      throw new UserError("nothing has changed, because " + String.join("; and ", reasons));
    }
  }

  private List<String> reasons(Map<Integer, Result> found, Map<Result, String> refusals) {
    List<String> reasons = new ArrayList<>();
    for (Result result : Result.values()) {
      List<Integer> affected = with(result, found);
      if (refusals.containsKey(result) && !affected.isEmpty()) {
        reasons.add(refusals.get(result).formatted(KeyProbe.names(affected)));
      }
    }
    for (int host : with(Result.SILENT, found)) {
      // A single host has nobody to lose contact with.
      if (found.size() + leftOut.size() > 1) {
        reasons.add(
            "host %d does not answer with a key: start it, or leave it out with --without %d"
                .formatted(host, host));
      }
    }
    return reasons;
  }

  private String remaining(ClusterKey key) throws InterruptedException {
    // A host that is switching also closes the connection of a probe, and so seems silent once.
    Map<Integer, Result> found =
        await(key, now -> now.values().stream().allMatch(Result.SAME::equals));
    List<String> lines = new ArrayList<>();
    found.forEach((host, result) ->
        lines.add(
            "  host %d: %s"
                .formatted(
                    host,
                    switch (result) {
                      case SAME, ALSO_NEXT -> "refuses all earlier keys";
                      case ALSO_PREVIOUS ->
                          "still accepts the old key; run parley certs --switch there";
                      case OTHER -> "has another key; copy this cluster.p12 there";
                      case SILENT -> "does not answer; it needs this cluster.p12 to start";
                    })));
    for (int host : new TreeSet<>(leftOut)) {
      lines.add(
          "  host %d: left out. If it was stolen, give it no key, and run parley replace %1$d ADDRESS. If it is only down, it needs this cluster.p12 to start"
              .formatted(host));
    }
    return String.join("\n", lines);
  }

  /** Ignores the hosts that are left out, because a thief decides what a stolen one answers. */
  private Map<Integer, Result> await(ClusterKey key, Predicate<Map<Integer, Result>> condition)
      throws InterruptedException {
    UnaryOperator<Map<Integer, Result>> takingPart =
        all -> Maps.filterKeys(all, host -> !leftOut.contains(host));
    return takingPart.apply(hosts.await(key, all -> condition.test(takingPart.apply(all))));
  }

  private static List<Integer> with(Result result, Map<Integer, Result> found) {
    return found.keySet().stream().filter(host -> found.get(host) == result).sorted().toList();
  }
}
