package parley.client;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import parley.common.StatusWords;
import parley.proto.v1.Cluster;
import parley.proto.v1.Community;
import parley.proto.v1.GetClusterRequest;
import parley.proto.v1.GetCommunityRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.ParleyGrpc.ParleyFutureStub;
import parley.proto.v1.Standing;
import parley.proto.v1.UpdateUserRequest;

/**
 * Asks all frontends of a cluster at the same time for the state of their hosts. For one thread at
 * a time.
 */
public final class ClusterProbe implements AutoCloseable {

  /**
   * No user can have this name. To change this user takes a commit by a majority, as any other
   * command. The cluster then answers that the user does not exist.
   */
  private static final String NOBODY = "(check)";

  private static final String SILENT = "its frontend: ";

  private final Map<ServerAddress, ManagedChannel> frontends = new LinkedHashMap<>();
  private final Trust trust;

  /**
   * The result of a write through one frontend.
   *
   * @param nanos the duration
   * @param failure why the write was not committed, in a line for people; empty if it was committed
   */
  public record Write(ServerAddress frontend, long nanos, String failure) {}

  private record Answer<T>(T message, Status status, long nanos) {}

  /**
   * @param trust decides which servers are accepted as frontends
   */
  public ClusterProbe(List<ServerAddress> frontends, Trust trust) {
    this.trust = trust;
    frontends.forEach(frontend ->
        this.frontends.computeIfAbsent(frontend, address -> Channels.open(address, trust)));
  }

  /**
   * Returns the state of all hosts. Each frontend knows most about its own host, and something
   * about the others. So the others answer for a host that is silent {@code within} this time.
   */
  public ClusterStatus status(Duration within) {
    return status(within, frontend -> "");
  }

  /**
   * Does the same as a member or an operator. A closed community tells strangers only which hosts
   * serve. If one frontend tells more, it answers for the other hosts.
   *
   * @param authorization returns the header of this name for a frontend; empty for none
   */
  public ClusterStatus status(Duration within, Function<ServerAddress, String> authorization) {
    return status(within, authorization, false);
  }

  /**
   * Does the same as {@link #status(Duration, Function)}. If the primary is on none of this probe's
   * hosts, adds its host as the others report it.
   */
  public ClusterStatus statusWithPrimary(
      Duration within, Function<ServerAddress, String> authorization) {
    return status(within, authorization, true);
  }

  private ClusterStatus status(
      Duration within, Function<ServerAddress, String> authorization, boolean withPrimary) {
    Map<ServerAddress, Answer<Cluster>> answers =
        askAll(
            within, authorization, stub -> stub.getCluster(GetClusterRequest.getDefaultInstance()));
    List<Cluster> views =
        answers.values().stream()
            .filter(a -> a.status().isOk())
            .map(Answer::message)
            .sorted(Comparator.comparing(view -> !hasDetails(view)))
            .toList();
    List<ClusterStatus.Host> hosts = new ArrayList<>();
    answers.forEach((frontend, answer) ->
        hosts.add(
            answer.status().isOk()
                ? ofItself(frontend, answer.message(), views.get(0))
                : ofOthers(frontend, words(frontend, answer, within), views)));
    if (withPrimary) {
      primary(views)
          .filter(primary -> hosts.stream().noneMatch(host -> host.id() == primary.getId()))
          .ifPresent(primary -> {
            // All frontends of a cluster use the same port.
            var frontend = new ServerAddress(primary.getAddress(), hosts.get(0).frontend().port());
            hosts.add(host(frontend, primary, primary.getProblem(), Optional.empty()));
          });
    }
    return new ClusterStatus(
        hosts,
        views.stream().mapToLong(Cluster::getUsers).max().orElse(0),
        views.stream().mapToLong(Cluster::getPosts).max().orElse(0),
        views.stream()
            .filter(Cluster::hasLastChange)
            .map(view -> change(view.getLastChange()))
            .findFirst(),
        views.stream().mapToInt(Cluster::getHostsCount).max().orElse(0),
        views.stream()
            .limit(1)
            .flatMap(view -> view.getHostsList().stream())
            .filter(Cluster.Host::hasBackups)
            .map(ClusterProbe::backups)
            .toList(),
        notices(views),
        views.stream()
            .filter(Cluster::hasRestore)
            .map(view -> restore(view.getRestore()))
            .findFirst(),
        views.stream()
            .map(Cluster::getKeyNotice)
            .filter(it -> !it.isEmpty())
            .findFirst()
            .orElse(""));
  }

  /**
   * Returns what the hosts remember: changes of the primary, restarts and periods of slow calls. It
   * is the answer of the frontend that has reached the most hosts.
   *
   * @param authorization returns the header of this name for a frontend; empty for none
   * @return empty if no frontend tells the caller. A closed community tells only its members and
   *     operators
   */
  public Optional<ClusterHistory> history(
      Duration within, Function<ServerAddress, String> authorization) {
    GetClusterRequest request = GetClusterRequest.newBuilder().setWithHistory(true).build();
    return askAll(within, authorization, stub -> stub.getCluster(request)).values().stream()
        .filter(answer -> answer.status().isOk() && answer.message().hasHistory())
        .map(answer -> answer.message().getHistory())
        .min(Comparator.comparingInt(Cluster.History::getSilentHostsCount))
        .map(ClusterHistory::of);
  }

  private static ClusterStatus.Restore restore(Cluster.Restore restore) {
    return new ClusterStatus.Restore(
        restore.hasRestoredTime()
            ? Optional.of(Instant.ofEpochSecond(restore.getRestoredTime().getSeconds()))
            : Optional.empty(),
        restore.getSigningOut(),
        restore.getSignedOut());
  }

  private static List<String> notices(List<Cluster> views) {
    Stream<String> format =
        views.stream().mapToInt(Cluster::getLogFormat).filter(known -> known > 0).max().stream()
            .mapToObj(newest -> "log format " + newest);
    Stream<String> service =
        views.stream()
            .filter(view -> !view.getServiceNotice().isEmpty())
            .map(view -> "host " + view.getAnsweringHost() + ": " + view.getServiceNotice());
    Stream<String> backups =
        views.stream()
            .flatMap(view -> view.getHostsList().stream())
            .filter(host -> !host.getBackups().getNotice().isEmpty())
            .map(host -> "host " + host.getId() + ": " + host.getBackups().getNotice())
            .distinct();
    return Stream.concat(Stream.concat(backups, service), format).toList();
  }

  /**
   * Returns whether the community is closed or restricts joining, and has no administrator. False
   * if no frontend tells the caller in time.
   *
   * @param status a result of this probe, which tells the frontends that can answer
   */
  public boolean lacksAdministrator(
      ClusterStatus status, Duration within, Function<ServerAddress, String> authorization) {
    if (status.primary().isEmpty() || status.isForStrangers()) {
      return false;
    }
    List<ServerAddress> asked =
        status.hosts().stream()
            .filter(host -> !host.problem().startsWith(SILENT))
            .map(ClusterStatus.Host::frontend)
            .filter(frontends::containsKey)
            .toList();
    return ask(
            asked,
            within,
            authorization,
            stub -> stub.getCommunity(GetCommunityRequest.getDefaultInstance()))
        .values()
        .stream()
        .filter(answer -> answer.status().isOk())
        .map(Answer::message)
        .anyMatch(ClusterProbe::showsNoAdministrator);
  }

  private static boolean showsNoAdministrator(Community community) {
    // A closed community shows its administrators only to members.
    return community.getAdministratorsCount() == 0
        && (community.getReaders() == Community.Who.MEMBERS
            ? community.getStanding() == Standing.MEMBER
                || community.getStanding() == Standing.ADMINISTRATOR
            : community.getJoiners() != Community.Who.EVERYBODY);
  }

  private static ClusterStatus.Backups backups(Cluster.Host host) {
    Cluster.Backups backups = host.getBackups();
    return new ClusterStatus.Backups(
        host.getId(),
        backups.getDays(),
        backups.getExists()
            ? Optional.of(Duration.ofSeconds(backups.getAgeSeconds()))
            : Optional.empty(),
        backups.getHasCommand(),
        backups.getHasDestination(),
        backups.hasUncopiedSeconds()
            ? Optional.of(Duration.ofSeconds(backups.getUncopiedSeconds()))
            : Optional.empty(),
        backups.getCopyOverdue());
  }

  /** Commits a write through each frontend. The write changes nothing that users see. */
  public List<Write> write(Duration within) {

    UpdateUserRequest nothing = UpdateUserRequest.newBuilder().setName(NOBODY).build();
    List<Write> writes = new ArrayList<>();
    askAll(within, frontend -> "", stub -> stub.updateUser(nothing))
        .forEach((frontend, answer) -> {
          boolean committed = answer.status().getCode() == Status.Code.NOT_FOUND;
          String failure = committed ? "" : words(frontend, answer, within);
          writes.add(new Write(frontend, answer.nanos(), failure));
        });
    return writes;
  }

  private <T> Map<ServerAddress, Answer<T>> askAll(
      Duration within,
      Function<ServerAddress, String> authorization,
      Function<ParleyFutureStub, ListenableFuture<T>> question) {
    return ask(frontends.keySet(), within, authorization, question);
  }

  private <T> Map<ServerAddress, Answer<T>> ask(
      Collection<ServerAddress> asked,
      Duration within,
      Function<ServerAddress, String> authorization,
      Function<ParleyFutureStub, ListenableFuture<T>> question) {
    Map<ServerAddress, CompletableFuture<Answer<T>>> calls = new LinkedHashMap<>();
    asked.forEach(address -> {
      ManagedChannel channel = frontends.get(address);
      // Connect now, not after gRPC's growing pauses.
      channel.resetConnectBackoff();
      CompletableFuture<Answer<T>> answer = new CompletableFuture<>();
      long begun = System.nanoTime();
      ListenableFuture<T> call =
          question.apply(
              ParleyGrpc.newFutureStub(Channels.authorized(channel, authorization.apply(address)))
                  .withDeadlineAfter(within.toNanos(), TimeUnit.NANOSECONDS));
      call.addListener(
          () -> answer.complete(answer(call, System.nanoTime() - begun)), Runnable::run);
      calls.put(address, answer);
    });
    Map<ServerAddress, Answer<T>> answers = new LinkedHashMap<>();
    calls.forEach((address, answer) -> answers.put(address, answer.join()));
    // A host that may not get a token in plaintext still tells strangers whether it serves.
    List<ServerAddress> refused =
        asked.stream()
            .filter(it -> answers.get(it).status().getCode() == Status.Code.PERMISSION_DENIED)
            .filter(it -> !authorization.apply(it).isEmpty())
            .toList();
    if (!refused.isEmpty()) {
      answers.putAll(ask(refused, within, frontend -> "", question));
    }
    return answers;
  }

  private static <T> Answer<T> answer(ListenableFuture<T> ended, long nanos) {
    try {
      return new Answer<>(Futures.getDone(ended), Status.OK, nanos);
    } catch (ExecutionException e) {
      return new Answer<>(null, Status.fromThrowable(e), nanos);
    }
  }

  private String words(ServerAddress frontend, Answer<?> answer, Duration within) {
    Status status = answer.status();
    // A refused connection needs no further question, and a question to a machine that is gone
    // takes a second.
    if (status.getCause() instanceof ConnectException) {
      return StatusWords.of(status);
    }
    return switch (status.getCode()) {
      case DEADLINE_EXCEEDED -> "no answer within %.1f s".formatted(within.toMillis() / 1_000.0);
      case UNIMPLEMENTED -> WrongPort.UNKNOWN_CALL;
      default ->
          WrongPort.explain(frontend, trust, within.minusNanos(answer.nanos()))
              .orElseGet(() -> StatusWords.of(status));
    };
  }

  /**
   * @param best another view, which may have the details that this one keeps from strangers
   */
  private static ClusterStatus.Host ofItself(ServerAddress frontend, Cluster view, Cluster best) {
    Cluster.Host own =
        find(view, view.getAnsweringHost())
            .orElseThrow(() -> new IllegalStateException(frontend + " does not know its own host"));
    Cluster.Host shown =
        hasDetails(view) || own.getRole().isEmpty()
            ? own
            : find(best, own.getId()).filter(ClusterProbe::hasDetails).orElse(own);
    return host(
        frontend,
        shown,
        own.getProblem(),
        view.hasJoining() ? Optional.of(joining(view.getJoining())) : Optional.empty());
  }

  private static ClusterStatus.Joining joining(Cluster.Joining joining) {
    return new ClusterStatus.Joining(
        joining.getStep(),
        joining.getPercent(),
        joining.hasSecondsLeft()
            ? Optional.of(Duration.ofSeconds(joining.getSecondsLeft()))
            : Optional.empty());
  }

  private static Optional<Cluster.Host> primary(List<Cluster> views) {
    return views.stream()
        .flatMap(view -> view.getHostsList().stream())
        .filter(host -> host.getServing() && !host.getAddress().isEmpty())
        .max(Comparator.comparingLong(Cluster.Host::getEpoch));
  }

  private static Optional<Cluster.Host> find(Cluster view, int id) {
    return view.getHostsList().stream().filter(host -> host.getId() == id).findFirst();
  }

  private static boolean hasDetails(Cluster view) {
    return view.getHostsList().stream().anyMatch(ClusterProbe::hasDetails);
  }

  private static boolean hasDetails(Cluster.Host host) {
    return replica(host).hasDetails();
  }

  /** Asks other hosts about a silent host. They know it by the address in {@code zoo.cfg}. */
  private static ClusterStatus.Host ofOthers(
      ServerAddress frontend, String silence, List<Cluster> views) {
    String problem = SILENT + silence;
    ClusterStatus.Host best =
        new ClusterStatus.Host(frontend, 0, problem, "", 0, Optional.empty(), Optional.empty());
    for (Cluster view : views) {
      for (Cluster.Host host : view.getHostsList()) {
        if (best.replica().isEmpty() && host.getAddress().equals(frontend.host())) {
          best = host(frontend, host, problem, Optional.empty());
        }
      }
    }
    return best;
  }

  private static ClusterStatus.Host host(
      ServerAddress frontend,
      Cluster.Host host,
      String problem,
      Optional<ClusterStatus.Joining> joining) {
    return new ClusterStatus.Host(
        frontend,
        host.getId(),
        problem,
        host.getZooKeeper(),
        host.getDiskFreeBytes(),
        host.getRole().isEmpty() ? Optional.empty() : Optional.of(replica(host)),
        joining);
  }

  private static ClusterStatus.Replica replica(Cluster.Host host) {
    return new ClusterStatus.Replica(
        host.getRole(),
        host.getServing(),
        host.getEpoch(),
        host.getAppliedIndex(),
        host.getCommittedSlot(),
        host.getSessions(),
        host.getMemoryPercent(),
        host.getDataBytes(),
        host.getSyncUs(),
        host.getVersion(),
        host.getPicturesToCopy(),
        host.getSearchNotice());
  }

  private static ClusterStatus.Change change(Cluster.Event event) {
    return new ClusterStatus.Change(
        Instant.ofEpochSecond(event.getTime().getSeconds()), event.getText());
  }

  @Override
  public void close() {
    frontends.values().forEach(Channels::close);
  }
}
