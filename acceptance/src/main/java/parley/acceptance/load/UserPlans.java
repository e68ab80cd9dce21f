package parley.acceptance.load;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toCollection;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.zip.GZIPInputStream;
import parley.acceptance.cluster.LocalCluster;
import parley.client.traffic.RecordedMessage;
import parley.common.terminal.Utf8Input;

/** The users of the two loads: an even one that measures pauses, and a mixed one for campaigns. */
public final class UserPlans {
  private static final int READERS_PER_HOST = 2;
  private static final long LIBRARY_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final String TRACE = "college-messages.txt.gz";
  private static final int TRACE_WRITERS = 24;
  private static final int TRACE_READERS = 12;
  // A day of the trace takes 20 seconds.
  private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(20) / 86_400.0;
  private static final long GAP_MAX_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final int BURST_POSTS_MAX = 1_000;
  private static final long BURST_REST_MIN_NANOS = TimeUnit.SECONDS.toNanos(15);

  private UserPlans() {}

  /**
   * At each frontend some writers post at an even pace, and two readers follow everybody. Half of
   * them move when their frontend is gone. For each frontend there is also a user of the library,
   * who posts now and then and follows everybody.
   *
   * @param name the beginning of all names
   * @param perSecond how many posts these writers send at each frontend
   * @param others more users whom the readers follow
   */
  public static List<UserPlan> steady(
      String name,
      Collection<Integer> hosts,
      int writersPerHost,
      int perSecond,
      List<String> others) {
    List<String> writers = new ArrayList<>(others);
    List<UserPlan> users = new ArrayList<>();
    List<Integer> all = hosts.stream().sorted().toList();
    for (int host : all) {
      for (int i = 0; i < writersPerHost; i++) {
        writers.add(name + "w" + host + i);
        Pace pace = every(TimeUnit.SECONDS.toNanos(writersPerHost) / perSecond);
        users.add(UserPlan.existing(name + "w" + host + i, host, i % 2 == 1, List.of(), pace));
      }
      writers.add(name + "l" + host);
    }
    for (int host : all) {
      for (int i = 0; i < READERS_PER_HOST; i++) {
        users.add(UserPlan.existing(name + "r" + host + i, host, i % 2 == 1, writers, Pace.NEVER));
      }
      String ofLibrary = name + "l" + host;
      List<String> rest = writers.stream().filter(user -> !user.equals(ofLibrary)).toList();
      users.add(new UserPlan(ofLibrary, true, all, rest, every(LIBRARY_EVERY_NANOS)));
    }
    return users;
  }

  private static Pace every(long nanos) {
    return lastDue -> lastDue + nanos;
  }

  /**
   * The busiest people of a real trace post in their own rhythm, and others read most of them. At
   * each frontend one user posts in bursts. A small steady load reads everybody.
   *
   * @param name the beginning of all names
   * @param random draws sizes and times of bursts
   */
  public static List<UserPlan> mixed(String name, Random random) {
    List<UserPlan> users = fromTrace(name);
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      Pace pace = bursts(new Random(random.nextLong()));
      users.add(UserPlan.existing(name + "b" + host, host, host == 1, List.of(), pace));
    }
    List<String> writers = users.stream().filter(UserPlan::posts).map(UserPlan::user).toList();
    users.addAll(steady(name, List.of(1, 2, 3), 2, 50, writers));
    return users;
  }

  private static List<UserPlan> fromTrace(String name) {
    List<RecordedMessage> trace;
    try (InputStream text = new GZIPInputStream(UserPlans.class.getResourceAsStream(TRACE))) {
      trace = RecordedMessage.readAll(Utf8Input.reader(text));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + TRACE + " of our own jar", e);
    }
    Map<String, List<RecordedMessage>> sent =
        trace.stream().collect(groupingBy(RecordedMessage::sender));
    List<String> writers = busiest(sent, TRACE_WRITERS);
    Map<String, TreeSet<String>> followees =
        trace.stream()
            .filter(message -> writers.contains(message.sender()))
            .collect(
                groupingBy(
                    RecordedMessage::receiver,
                    mapping(m -> name + "u" + m.sender(), toCollection(TreeSet::new))));
    List<UserPlan> users = new ArrayList<>();
    for (String writer : writers) {
      add(users, name + "u" + writer, List.of(), rhythm(sent.get(writer)));
    }
    for (String reader : busiest(followees, TRACE_READERS)) {
      add(users, name + "ru" + reader, followees.get(reader), Pace.NEVER);
    }
    return users;
  }

  private static List<String> busiest(Map<String, ? extends Collection<?>> all, int people) {
    return all.keySet().stream()
        .sorted(Comparator.comparingInt(person -> -all.get(person).size()))
        .limit(people)
        .toList();
  }

  private static void add(
      List<UserPlan> users, String user, Collection<String> followees, Pace pace) {
    int host = users.size() % LocalCluster.COUNT + 1;
    boolean moves = users.size() / LocalCluster.COUNT % 2 == 1;
    users.add(UserPlan.existing(user, host, moves, followees, pace));
  }

  /** Keeps the gaps between someone's posts, but shorter, and repeats them without end. */
  private static Pace rhythm(List<RecordedMessage> sent) {
    long[] gaps = new long[sent.size()];
    gaps[0] = GAP_MAX_NANOS;
    for (int i = 1; i < gaps.length; i++) {
      double seconds = sent.get(i).time() - sent.get(i - 1).time();
      gaps[i] = Math.min(GAP_MAX_NANOS, Math.round(seconds * NANOS_PER_SECOND));
    }
    return Pace.of(LongStream.iterate(0, i -> (i + 1) % gaps.length).map(i -> gaps[(int) i]));
  }

  /** Rests for a while, then sends many posts at once, as a scripted client does. */
  private static Pace bursts(Random random) {
    return Pace.of(
        LongStream.generate(() -> BURST_REST_MIN_NANOS + random.nextLong(BURST_REST_MIN_NANOS))
            .flatMap(rest ->
                LongStream.concat(
                    LongStream.of(rest),
                    LongStream.range(0, random.nextInt(BURST_POSTS_MAX)).map(post -> 0))));
  }
}
