package parley.frontend.replicas;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.frontend.loop.FrontendLoop;
import parley.proto.store.StatusReply;
import parley.proto.store.StatusRequest;
import parley.proto.store.StoreGrpc;

/**
 * Shows people the state of all hosts, and the latest events that this frontend has seen.
 *
 * <p>It asks the replicas only when somebody asks it, and then at most ten times a second. Owned by
 * the loop.
 */
public final class ClusterWatch {
  private static final int EVENTS_MAX = 50;
  private static final int SAMPLE_MS = 1_000;
  private static final int SAMPLES_MAX = 6;
  private static final int ANSWER_MS = 500;
  private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final FrontendLoop loop;
  private final Replicas replicas;
  private final LongSupplier posts;
  private final OwnHost ownHost;
  private final LongFunction<String> warning;

  /** The newest event first. */
  private final Deque<Event> events = new ArrayDeque<>();

  /** Hosts that have answered since this frontend started. */
  private final Set<Integer> heard = new HashSet<>();

  private final Set<Integer> silent = new HashSet<>();

  /** The number of posts so far, once a second. The newest number is last. */
  private final Deque<Long> samples = new ArrayDeque<>();

  private final List<Consumer<View>> askers = new ArrayList<>();
  private final Map<Integer, StatusReply> replies = new HashMap<>();
  private OwnHost.View own;
  private boolean hasSeenLeader;
  private int leader;
  private int asked;
  private View last;
  private long lastNanos;
  private long askedNanos;

  /**
   * The state of one host.
   *
   * @param problem what is wrong, in one line for people; empty if nothing is
   * @param zooKeeper the role of its ZooKeeper peer; known for this frontend's own host only
   * @param lag how many commands it is behind the replica that has applied most
   * @param reply has no fields if its replica does not answer
   */
  public record Host(
      int id, String problem, String zooKeeper, long diskFreeBytes, long lag, StatusReply reply) {
    /** Returns whether the host's timeline service answers. */
    public boolean answers() {
      return !reply.getRole().isEmpty();
    }

    /** Returns whether the host is the primary, and frontends can use it. */
    public boolean serves() {
      return reply.getStatus().getServing() && Replicas.hasFloor(reply.getStatus());
    }
  }

  /**
   * An event in the cluster.
   *
   * @param timeMs cluster time; 0 if it was unknown
   */
  public record Event(long timeMs, String text) {}

  /**
   * The state of the cluster at one moment.
   *
   * @param events the newest event first
   * @param lastChange why the present primary leads, and since when; null if there is no primary
   * @param own the state of this frontend's host, as the frontend sees it
   * @param askedNanos when the hosts were asked, by the loop's clock
   */
  public record View(
      List<Host> hosts,
      long users,
      long posts,
      double postsPerSecond,
      List<Event> events,
      Event lastChange,
      OwnHost.View own,
      long askedNanos) {}

  /**
   * @param posts returns how many posts this frontend has received since its start
   * @param warning takes the cluster's time, and returns a future problem of this host that people
   *     can prevent, in one line; empty if there is none. It is shown if the host has no other
   *     problem
   */
  public ClusterWatch(
      FrontendLoop loop,
      Replicas replicas,
      LongSupplier posts,
      OwnHost ownHost,
      LongFunction<String> warning) {
    this.loop = loop;
    this.replicas = replicas;
    this.posts = posts;
    this.ownHost = ownHost;
    this.warning = warning;
  }

  /** Begins to record events. Call it before the loop starts, or on the loop. */
  public void start() {
    replicas.onStatus(() -> {
      replicas.hosts().stream().filter(replicas::isAlive).forEach(heard::add);
      noteLeader();
    });
    loop.every(SAMPLE_MS, this::sample);
  }

  /** Returns the host of this frontend. */
  public int ownHost() {
    return replicas.ownHost();
  }

  /**
   * Asks all hosts for their state. Answers within about a second, even if no host does. It takes
   * longer only if {@link OwnHost#look} does.
   */
  public void ask(Consumer<View> asker) {
    if (last != null && loop.nanoTime() - lastNanos < FRESH_NANOS) {
      asker.accept(last);
      return;
    }
    askers.add(asker);
    if (asked == 0) {
      askedNanos = loop.nanoTime();
      asked = 1 + replicas.hosts().size();
      replicas
          .hosts()
          .forEach(
              host -> askReplica(host, StatusRequest.newBuilder(), reply -> onReply(host, reply)));
      ownHost.look(seen ->
          loop.execute(() -> {
            own = seen;
            answered();
          }));
    }
  }

  private void onReply(int host, Optional<StatusReply> reply) {
    reply.ifPresent(present -> replies.put(host, present));
    answered();
  }

  private void answered() {
    if (--asked == 0) {
      tell();
    }
  }

  /**
   * Asks this host's timeline service for its metrics, in the format of Prometheus. The answer is
   * empty if the service is silent.
   */
  public void askMetrics(Consumer<String> asker) {
    askReplica(
        replicas.ownHost(),
        StatusRequest.newBuilder().setWithMetrics(true),
        reply -> asker.accept(reply.map(StatusReply::getMetrics).orElse("")));
  }

  /** Asks each host's timeline service for its status. A silent one's answer is empty. */
  public void askEach(Consumer<Optional<StatusReply>> asker) {
    replicas.hosts().forEach(host -> askReplica(host, StatusRequest.newBuilder(), asker));
  }

  /** Leaves this host's problem where other frontends see it. A later call repeats a lost one. */
  public void publish(String problem) {
    askReplica(ownHost(), StatusRequest.newBuilder().setFrontendProblem(problem), reply -> {});
  }

  void askReplica(int host, StatusRequest.Builder request, Consumer<Optional<StatusReply>> asker) {
    StoreGrpc.newStub(replicas.channel(host))
        .withDeadlineAfter(ANSWER_MS, TimeUnit.MILLISECONDS)
        .status(request.build(), LoopCall.unary(loop, (reply, status) -> asker.accept(reply)));
  }

  private void tell() {
    long applied =
        replies.values().stream().mapToLong(r -> r.getStatus().getAppliedIndex()).max().orElse(0);
    last =
        new View(
            replicas.hosts().stream().sorted().map(host -> host(host, applied)).toList(),
            replies.values().stream().mapToLong(StatusReply::getUsers).max().orElse(0),
            replies.values().stream().mapToLong(StatusReply::getPosts).max().orElse(0),
            postsPerSecond(),
            List.copyOf(events),
            lastChange(),
            own,
            askedNanos);
    lastNanos = loop.nanoTime();
    replies.clear();
    List<Consumer<View>> waiting = List.copyOf(askers);
    askers.clear();
    waiting.forEach(asker -> asker.accept(last));
  }

  private Event lastChange() {
    return replies.values().stream()
        .filter(reply -> reply.getStatus().getServing())
        .max(Comparator.comparingLong(reply -> reply.getStatus().getEpoch()))
        .map(primary ->
            new Event(
                Math.max(0, replicas.timeMs() - primary.getLedForMs()),
                "Host %d became primary: %s."
                    .formatted(primary.getStatus().getHost(), primary.getLedBecause())))
        .orElse(null);
  }

  private Host host(int id, long applied) {
    boolean isOwn = id == replicas.ownHost();
    StatusReply reply = replies.getOrDefault(id, StatusReply.getDefaultInstance());
    String problem = isOwn ? ownProblem() : replicaProblem(id);
    return new Host(
        id,
        Stream.concat(Stream.of(problem), reply.getWarningsList().stream())
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining("; ")),
        isOwn ? own.zooKeeper() : "",
        isOwn && own.diskFreeBytes() > 0 ? own.diskFreeBytes() : reply.getDiskFreeBytes(),
        replies.containsKey(id) ? applied - reply.getStatus().getAppliedIndex() : 0,
        reply);
  }

  private String replicaProblem(int id) {
    if (replies.containsKey(id)) {
      return String.join("; ", replies.get(id).getObjectionsList());
    }
    return id == replicas.ownHost()
        ? "its timeline service does not answer"
        : "its timeline service is unreachable from host %d".formatted(replicas.ownHost());
  }

  /** Returns the first problem. Without a primary it returns all, so that none hides the cause. */
  private String ownProblem() {
    // A busy primary may miss the deadline for its reply.
    boolean primaryIsLate =
        replicas
            .primary()
            .filter(Replicas.Primary::serving)
            .map(Replicas.Primary::host)
            .filter(host -> !replies.containsKey(host) && replicas.isAlive(host))
            .isPresent();
    String noPrimary =
        primaryIsLate
            ? ""
            : MissingPrimary.explain(replicas.hosts(), replies, !own.zooKeeper().isEmpty());
    Stream<String> problems =
        Stream.of(
                own.problem(),
                replicaProblem(ownHost()),
                noPrimary,
                warning.apply(replicas.timeMs()))
            .filter(problem -> !problem.isEmpty());
    return noPrimary.isEmpty()
        ? problems.findFirst().orElse("")
        : problems.collect(Collectors.joining("; "));
  }

  private double postsPerSecond() {
    return samples.size() < 2
        ? 0
        : (double) (samples.getLast() - samples.getFirst()) / (samples.size() - 1);
  }

  private void sample() {
    samples.add(posts.getAsLong());
    if (samples.size() > SAMPLES_MAX) {
      samples.remove();
    }
    noteSilence();
  }

  private void noteLeader() {
    int leads =
        replicas.primary().filter(Replicas.Primary::serving).map(Replicas.Primary::host).orElse(0);
    if (leads == leader) {
      return;
    }
    // The first primary that this frontend sees may have led for days. See `lastChange` for it.
    if (hasSeenLeader) {
      note(
          leads == 0
              ? "There is no primary: posts wait."
              : "Host %d became primary.".formatted(leads));
    }
    hasSeenLeader = true;
    leader = leads;
  }

  private void noteSilence() {
    for (int host : heard) {
      if (replicas.isAlive(host) ? silent.remove(host) : silent.add(host)) {
        note(
            "Host %d %s."
                .formatted(host, silent.contains(host) ? "does not answer" : "answers again"));
      }
    }
  }

  private void note(String text) {
    events.addFirst(new Event(replicas.timeMs(), text));
    if (events.size() > EVENTS_MAX) {
      events.removeLast();
    }
  }
}
