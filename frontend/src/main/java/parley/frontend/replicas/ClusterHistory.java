package parley.frontend.replicas;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import parley.common.host.HostHistory;
import parley.frontend.loop.FrontendLoop;
import parley.proto.store.HostEvent;
import parley.proto.store.StatusReply;
import parley.proto.store.StatusRequest;
import parley.proto.store.StatusUpdate;

/**
 * Adds the changes of the primary to this host's history, and merges the histories of all hosts.
 * Those of other hosts come from their timeline services, because an operator's key opens only its
 * own frontend. Owned by the loop.
 */
public final class ClusterHistory {
  private final FrontendLoop loop;
  private final Replicas replicas;
  private final ClusterWatch watch;
  private final HostHistory own;

  /** All share the reading that is under way. */
  private final List<Consumer<Merged>> askers = new ArrayList<>();

  /** The primary that the history has, or that is being asked why it leads; null for none. */
  private Replicas.Primary remembered;

  /**
   * @param host where it happened; 0 for a change of the primary
   */
  public record Entry(int host, HostEvent event) {}

  /**
   * @param entries oldest first
   * @param silentHosts the hosts whose entries are missing
   */
  public record Merged(List<Entry> entries, List<Integer> silentHosts) {}

  public ClusterHistory(FrontendLoop loop, Replicas replicas, ClusterWatch watch, HostHistory own) {
    this.loop = loop;
    this.replicas = replicas;
    this.watch = watch;
    this.own = own;
  }

  /** Begins to record. Call it before the loop starts, or on the loop. */
  public void start() {
    replicas.onStatus(
        () -> replicas.primary().filter(Replicas.Primary::serving).ifPresent(this::onPrimary));
  }

  /** Each host remembers each change, so that it outlasts the new primary's machine. */
  private void onPrimary(Replicas.Primary primary) {
    if (!primary.equals(remembered)) {
      remembered = primary;
      watch.askReplica(
          primary.host(),
          StatusRequest.newBuilder(),
          reply ->
              reply
                  .filter(it -> it.getStatus().getServing())
                  .ifPresentOrElse(this::remember, () -> remembered = null));
    }
  }

  private void remember(StatusReply primary) {
    StatusUpdate status = primary.getStatus();
    own.put(
        HostEvent.Kind.PRIMARY,
        "epoch-%x-%d-%d".formatted(status.getCluster(), status.getEpoch(), status.getHost()),
        primary.getLedForMs(),
        "Host %d became primary in epoch %d: %s."
            .formatted(status.getHost(), status.getEpoch(), primary.getLedBecause()));
  }

  /** Asks all hosts. Answers within about two seconds, even if none does. */
  public void ask(Consumer<Merged> asker) {
    askers.add(asker);
    if (askers.size() > 1) {
      return;
    }
    List<Integer> hosts = replicas.hosts();
    Map<Integer, Optional<List<HostEvent>>> answers = new HashMap<>();
    BiConsumer<Integer, Optional<List<HostEvent>>> onAnswer =
        (host, events) -> {
          answers.put(host, events);
          if (answers.size() == hosts.size()) {
            tell(merge(answers));
          }
        };
    long nowMs = replicas.timeMs();
    for (int host : hosts) {
      if (host == replicas.ownHost()) {
        own.read(nowMs).thenAcceptAsync(events -> onAnswer.accept(host, Optional.of(events)), loop);
      } else {
        watch.askReplica(
            host,
            StatusRequest.newBuilder().setHistoryNowMs(nowMs),
            reply -> onAnswer.accept(host, reply.map(StatusReply::getHistoryList)));
      }
    }
  }

  private void tell(Merged merged) {
    List<Consumer<Merged>> waiting = List.copyOf(askers);
    askers.clear();
    waiting.forEach(asker -> asker.accept(merged));
  }

  private static Merged merge(Map<Integer, Optional<List<HostEvent>>> answers) {
    List<Entry> entries = new ArrayList<>();
    List<Integer> silent = new ArrayList<>();
    Set<String> changes = new HashSet<>();
    new TreeMap<>(answers)
        .forEach((host, events) -> {
          if (events.isEmpty()) {
            silent.add(host);
          }
          for (HostEvent event : events.orElse(List.of())) {
            if (event.getKind() != HostEvent.Kind.PRIMARY) {
              entries.add(new Entry(host, event));
            } else if (changes.add(event.getId())) {
              entries.add(new Entry(0, event));
            }
          }
        });
    entries.sort(Comparator.comparingLong(entry -> entry.event.getTimeMs()));
    return new Merged(entries, silent);
  }
}
