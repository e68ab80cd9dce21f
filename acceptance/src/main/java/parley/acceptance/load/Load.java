package parley.acceptance.load;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.history.Event;
import parley.client.ServerAddress;
import parley.client.v1.ParleyClient;

/**
 * All users together, existing clients and users of the library, from the first call to the end of
 * the last stream. The history file is whole when the load has been finished or closed.
 *
 * <p>For one thread. The users have their own threads.
 */
public final class Load implements AutoCloseable {
  private static final ProgressWait BEGINNING = new ProgressWait(Duration.ofSeconds(60));
  private static final long LOOK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final Duration RETURN_WITHIN = Duration.ofMinutes(3);
  private static final String REGISTRY = "/parley/services/frontend";

  private final HistoryFile history;
  private final HistoryRecorder recorder;
  private final List<Hw2User> clients = new ArrayList<>();
  private final List<LibraryUser> libraryUsers = new ArrayList<>();
  // Every reader follows the bell, which shows when all of them listen, and when all is delivered.
  private final Hw2User bell;
  private int rings;
  private final List<Thread> threads = new ArrayList<>();

  private Load(
      String name,
      IntFunction<ServerAddress> frontends,
      Function<Set<Integer>, ParleyClient> library,
      List<UserPlan> plans,
      Path historyFile)
      throws IOException {
    history = new HistoryFile(historyFile);
    recorder = new HistoryRecorder(history, System::nanoTime);
    UserPlan ofBell = UserPlan.existing(name + User.BELL, 1, true, List.of(), Pace.NEVER);
    bell = new Hw2User(ofBell, frontends, recorder, RETURN_WITHIN);
    for (UserPlan plan : plans) {
      UserPlan hearing = plan.hearing(ofBell.user());
      if (plan.ofLibrary()) {
        libraryUsers.add(new LibraryUser(hearing, library, recorder));
      } else {
        clients.add(new Hw2User(hearing, frontends, recorder, RETURN_WITHIN));
      }
    }
  }

  /**
   * Starts a load on hosts. Every second user of the library finds frontends through ZooKeeper, if
   * it may use all of them.
   *
   * @param name the beginning of all names, which no other load on these hosts has
   */
  public static Load start(String name, LocalCluster hosts, List<UserPlan> plans, Path historyFile)
      throws IOException, InterruptedException {
    AtomicInteger connected = new AtomicInteger();
    return start(
        name,
        hosts::frontend,
        known -> {
          boolean finds =
              known.size() == LocalCluster.COUNT && connected.getAndIncrement() % 2 == 1;
          return ParleyClient.connect(
              finds
                  ? "zk://" + list(known, hosts::zooKeeper) + REGISTRY
                  : list(known, hosts::frontend));
        },
        plans,
        historyFile);
  }

  private static String list(Set<Integer> hosts, IntFunction<ServerAddress> addresses) {
    return hosts.stream()
        .sorted()
        .map(host -> addresses.apply(host).toString())
        .collect(Collectors.joining(","));
  }

  /**
   * Logs all users in, lets them follow each other, and opens their streams. Writers begin when all
   * readers have heard the bell.
   *
   * @param frontends where a host's frontend listens
   * @param library connects to the frontends of some hosts
   */
  public static Load start(
      String name,
      IntFunction<ServerAddress> frontends,
      Function<Set<Integer>, ParleyClient> library,
      List<UserPlan> plans,
      Path historyFile)
      throws IOException, InterruptedException {
    Load load = new Load(name, frontends, library, plans, historyFile);
    try {
      for (User user : load.everybody()) {
        user.logIn();
      }
      for (User user : load.everybody()) {
        user.follow();
      }
      load.begin();
    } catch (IOException | InterruptedException | RuntimeException e) {
      load.close();
      throw e;
    }
    return load;
  }

  private void begin() {
    List<User> readers = new ArrayList<>(clients);
    readers.removeIf(user -> user.plan.posts());
    startThread(bell);
    readers.forEach(this::startThread);
    ring();
    BEGINNING.await("all readers listen", () -> readers.stream().allMatch(this::hasHeardBell));
    libraryUsers.forEach(this::startThread);
    clients.stream().filter(user -> user.plan.posts()).forEach(this::startThread);
  }

  private void ring() {
    rings++;
    bell.postOnce();
  }

  private boolean hasHeardBell(User user) {
    return user.plan.followees().isEmpty() || user.rings() == rings;
  }

  private void startThread(User user) {
    Thread thread = new Thread(user, user.plan.user());
    thread.setDaemon(true);
    thread.start();
    threads.add(thread);
  }

  private List<User> everybody() {
    List<User> all = new ArrayList<>(clients);
    all.addAll(libraryUsers);
    all.add(bell);
    return all;
  }

  /** Returns the names of all users. */
  public List<String> users() {
    return everybody().stream().map(user -> user.plan.user()).toList();
  }

  /** Measures what the clients of one host's frontend notice. */
  public PauseMeter pulse(int host) {
    return recorder.pulse(host);
  }

  /** Measures how late posts come to clients. */
  public PauseMeter delays() {
    return recorder.delays;
  }

  /** Returns the frontends that users of the library use at the moment. */
  public List<ServerAddress> libraryFrontends() {
    return libraryUsers.stream().flatMap(user -> user.frontend().stream()).toList();
  }

  /** Measures what users of the library notice. */
  public List<PauseMeter> libraryPulses() {
    return libraryUsers.stream().flatMap(user -> user.pulses().stream()).toList();
  }

  /** Returns how many posts were sent. */
  public long posts() {
    return recorder.posts.get();
  }

  /** Returns how many live posts arrived. */
  public long deliveries() {
    return recorder.deliveries.get();
  }

  /**
   * Notes that streams to a host's frontend may break from now on.
   *
   * @param dies whether its process ends
   */
  public void unreachable(int host, boolean dies) {
    recorder.note(new Event.Unreachable(host, dies));
  }

  /** Notes that streams to a host's frontend must not break if they are opened from now on. */
  public void reachable(int host) {
    recorder.note(new Event.Reachable(host));
  }

  /** Sends clients that have moved back to their own hosts. */
  public void goHome() {
    clients.forEach(Hw2User::goHome);
  }

  /** Whether each client has a stream to its own host, and the library is connected. */
  public boolean isHome() throws IOException {
    requireAlive();
    return clients.stream().allMatch(Hw2User::isHome)
        && libraryUsers.stream().allMatch(user -> user.isOver() || user.frontend().isPresent());
  }

  /** Throws why an existing client gave up, if one did. The judgement sees users of the library. */
  public void requireAlive() throws IOException {
    for (User user : everybody()) {
      if (user instanceof Hw2User client && client.failure().isPresent()) {
        Exception failure = client.failure().get();
        throw new IOException(user.plan.user() + " gave up: " + failure.getMessage(), failure);
      }
    }
  }

  /** Lets time pass up to a moment on the nanosecond clock. Throws as {@link #requireAlive}. */
  public void passUntil(long moment) throws IOException {
    for (long left = moment - System.nanoTime(); left > 0; left = moment - System.nanoTime()) {
      LockSupport.parkNanos(Math.min(left, LOOK_EVERY_NANOS));
      requireAlive();
    }
  }

  /**
   * Ends all users in good order: first the writers, then, when the last post has reached every
   * reader, the readers. The judgement sees what does not end or arrive.
   *
   * @return what was waited for in vain
   */
  public List<String> finish(ProgressWait progressWait) throws IOException {
    List<String> stalls = new ArrayList<>();
    List<User> writers = new ArrayList<>(libraryUsers);
    List<User> readers = new ArrayList<>(libraryUsers);
    clients.forEach(client -> (client.plan.posts() ? writers : readers).add(client));
    writers.forEach(User::fallSilent);
    await(progressWait, "the server has all posts safe", writers, User::isSilent, stalls);
    ring();
    await(
        progressWait, "the last post has reached all readers", readers, this::hasHeardBell, stalls);
    recorder.note(new Event.Settled());
    readers.add(bell);
    readers.forEach(User::leaveForGood);
    await(progressWait, "all streams have ended", readers, User::isOver, stalls);
    close();
    return stalls;
  }

  private void await(
      ProgressWait progressWait,
      String what,
      List<User> whose,
      Predicate<User> condition,
      List<String> stalls) {
    try {
      progressWait.await(
          what,
          () -> whose.stream().allMatch(condition.or(User::isOver)),
          () -> deliveries() + recorder.listed.get() + whose.stream().filter(condition).count());
    } catch (ProgressWait.StallException e) {
      List<String> late =
          whose.stream().filter(condition.negate()).map(user -> user.plan.user()).toList();
      stalls.add(e.getMessage() + ": " + late);
    }
  }

  @Override
  public void close() throws IOException {
    everybody().forEach(User::abandon);
    threads.forEach(Thread::interrupt);
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      history.close();
    }
  }
}
