package parley.acceptance.scenarios;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import parley.acceptance.cluster.Fault;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.cluster.Fault.Together;
import parley.common.config.ProcessKind;

/** Every fault in every role that makes a difference, with what it may cost. */
final class Matrix {
  /**
   * A line for each: id; time; what the primary's host is in ZooKeeper, if that matters; fault;
   * goals; name. A star stands for each part that a host can play.
   *
   * <p>Times: {@code heals}, by supervision, and is watched for so many seconds; {@code lasts} so
   * many seconds, and is watched some more; {@code returns} after so many seconds, which is
   * watched.
   *
   * <p>Parts: see {@link HostRoles#host}. Goals, in seconds: {@code pause}, {@code library} and
   * {@code back}; {@code times} is the pause in relation to that without the fault.
   */
  private static final String CELLS =
      """
      kill-primary                      | heals 8    |         | kill timeline-service primary                               | pause 0.5, library 1, back 5 | kill -9 of the primary
      kill-primary-after-coordinator    | heals 8    |         | kill coordinator primary, then kill timeline-service primary | pause 0.5, library 1, back 5 | kill -9 of the primary after its coordinator was killed and restarted
      kill-primary-and-zookeeper-leader | heals 8    |         | kill timeline-service primary + kill coordinator leader     | back 5                       | kill -9 of the primary and of ZooKeeper's leader at once
      kill-standby                      | heals 8    |         | kill timeline-service standby                               | times 1.5, library 1, back 5 | kill -9 of a standby
      kill-frontend                     | heals 8    |         | kill frontend used                                          | times 1.5, library 1, back 5 | kill -9 of a frontend with clients (others' pauses)
      kill-frontend-of-primary          | heals 8    |         | kill frontend primary                                       | times 1.5, library 1, back 5 | kill -9 of the frontend on the primary's host (others' pauses)
      kill-idle-frontend                | heals 8    |         | kill frontend idle                                          | times 1.5, library 1, back 5 | kill -9 of a frontend without clients
      kill-coordinator                  | heals 8    |         | kill coordinator standby                                    | times 1.5, library 1, back 5 | kill -9 of a standby's coordinator, which follows in ZooKeeper
      kill-zookeeper-leader             | heals 8    | follows | kill coordinator leader                                     | times 1.5, library 1, back 5 | kill -9 of the coordinator that leads ZooKeeper, not the primary's
      kill-coordinator-of-primary       | heals 8    | follows | kill coordinator primary                                    | times 1.5, library 1, back 5 | kill -9 of the primary's coordinator, which follows in ZooKeeper
      kill-zookeeper-leader-of-primary  | heals 8    | leads   | kill coordinator primary                                    | times 1.5, library 1, back 5 | kill -9 of the primary's coordinator, which leads ZooKeeper
      stop-primary                      | heals 20   |         | hang timeline-service primary                               | pause 2.5                    | SIGSTOP of the primary
      stop-standby                      | heals 20   |         | hang timeline-service standby                               |                              | SIGSTOP of a standby
      stop-frontend                     | heals 20   |         | hang frontend used                                          |                              | SIGSTOP of a frontend with clients (others' pauses)
      stop-idle-frontend                | heals 20   |         | hang frontend idle                                          |                              | SIGSTOP of a frontend without clients
      stop-coordinator                  | heals 20   |         | hang coordinator standby                                    |                              | SIGSTOP of a standby's coordinator, which follows in ZooKeeper
      stop-coordinator-of-primary       | heals 20   |         | hang coordinator primary                                    |                              | SIGSTOP of the primary's coordinator
      stop-zookeeper-leader             | heals 20   | follows | hang coordinator leader                                     |                              | SIGSTOP of the coordinator that leads ZooKeeper, not the primary's
      pause-primary                     | lasts 6    |         | pause timeline-service primary                              |                              | SIGSTOP of the primary, SIGCONT 6 s later
      pause-standby                     | lasts 6    |         | pause timeline-service standby                              |                              | SIGSTOP of a standby, SIGCONT 6 s later
      pause-frontend                    | lasts 1    |         | pause frontend used                                         |                              | SIGSTOP of a frontend with clients (others' pauses), SIGCONT 1 s later
      pause-idle-frontend               | lasts 1    |         | pause frontend idle                                         |                              | SIGSTOP of a frontend without clients, SIGCONT 1 s later
      pause-coordinator                 | lasts 6    |         | pause coordinator standby                                   |                              | SIGSTOP of a coordinator that follows in ZooKeeper, SIGCONT 6 s later
      pause-zookeeper-leader            | lasts 6    |         | pause coordinator leader                                    |                              | SIGSTOP of the coordinator that leads ZooKeeper, SIGCONT 6 s later
      unplug-primary                    | lasts 10   | follows | unplug primary                                              | pause 3.5, library 4         | interface of the primary's host down
      unplug-primary-zookeeper-leader   | lasts 10   | leads   | unplug primary                                              | pause 6, library 4           | the same, and that host leads ZooKeeper
      unplug-standby                    | lasts 10   |         | unplug used                                                 | library 4                    | interface of a standby's host down
      unplug-zookeeper-leader           | lasts 10   | follows | unplug leader                                               | library 4                    | the same, and that host leads ZooKeeper
      return-standby                    | returns 60 |         | unplug standby                                              | times 1.5, back 6            | a standby's host comes back after its interface was down for a minute
      return-primary                    | returns 60 |         | unplug primary                                              | times 1.5, back 6            | the same, and the host was the primary's before
      return-zookeeper-leader           | returns 60 | follows | unplug leader                                               | times 1.5, back 6            | the same, and the host led ZooKeeper before, with a standby
      return-isolated                   | returns 60 |         | isolate used                                                | back 6                       | a standby's host sees other hosts again after a minute with its clients alone (others' pauses)
      cut-primary-standby               | lasts 10   |         | cut primary standby                                         | pause 2.5                    | primary and a standby do not see each other
      cut-primary-zookeeper-leader      | lasts 10   | follows | cut primary leader                                          | pause 2.5                    | primary and the standby whose host leads ZooKeeper do not see each other
      cut-standbys                      | lasts 10   | leads   | cut standby other                                           | pause 2.5                    | the standbys do not see each other, and both hosts follow in ZooKeeper
      cut-standbys-zookeeper-leader     | lasts 10   | follows | cut standby other                                           | pause 2.5                    | the standbys do not see each other, and one's host leads ZooKeeper
      cut-from-primary                  | lasts 10   |         | cut-one-way primary standby                                 | pause 2.5                    | what the primary sends to a standby is lost
      cut-to-primary                    | lasts 10   |         | cut-one-way standby primary                                 | pause 2.5                    | what a standby sends to the primary is lost
      cut-to-zookeeper-leader           | lasts 10   | follows | cut-one-way primary leader                                  | pause 2.5                    | what the primary sends to the standby whose host leads ZooKeeper is lost
      cut-from-zookeeper-leader         | lasts 10   | follows | cut-one-way leader primary                                  | pause 2.5                    | what the standby whose host leads ZooKeeper sends to the primary is lost
      isolate-*                         | lasts 10   |         | isolate *                                                   | library 4                    | * sees its clients and no other host (others' pauses)
      cut-clients                       | lasts 10   |         | cut-clients used                                            | times 1.5, library 4         | a host does not see its clients (others' pauses)
      loss-*                            | lasts 10   |         | lose-packets * 20                                           |                              | 20 % of the packets to * lost
      slow-*                            | lasts 10   |         | slow-link * 2000                                            |                              | link of * at 2 Mbit/s
      kill-host-*                       | lasts 10   |         | kill-host *                                                 |                              | everything on * killed, started 10 s later
      empty-*                           | lasts 10   |         | lose-disk *                                                 |                              | * lost with its disk, started empty 10 s later
      kill-all                          | lasts 1    |         | kill-all                                                    |                              | everything on all hosts killed and started (pause of all)
      clock-*-forward                   | lasts 5    |         | set-clock * 10                                              | times 1.5                    | clock of * set 10 h forward
      clock-*-back                      | lasts 5    |         | set-clock * -10                                             | times 1.5                    | clock of * set 10 h back
      full-*                            | lasts 30   |         | fill-disk *                                                 |                              | disk of * full
      """;

  private static final Map<String, Predicate<HostRoles>> SITUATIONS =
      Map.of(
          "", hostRoles -> true,
          "leads", HostRoles::primaryLeadsZooKeeper,
          "follows", hostRoles -> !hostRoles.primaryLeadsZooKeeper());

  // How long a fault that does not heal by itself is watched after its end.
  private static final int AFTERWARDS_S = 6;
  private static final int RETURN_S = 10;

  private Matrix() {}

  /** In the order of the table. */
  static List<Cell> cells() {
    return CELLS.lines().flatMap(Matrix::eachPart).map(Matrix::cell).toList();
  }

  private static Stream<String[]> eachPart(String line) {
    String[] cell = line.split(" *\\| *");
    return line.contains("*")
        ? Stream.of(
            part(cell, cell[2], "primary", "primary", "the primary's host"),
            part(cell, cell[2], "standby", "used", "a standby's host"),
            part(
                cell,
                "follows",
                "zookeeper-leader",
                "leader",
                "the standby's host that leads ZooKeeper"))
        : Stream.<String[]>of(cell);
  }

  private static String[] part(
      String[] cell, String situation, String id, String part, String words) {
    return new String[] {
      cell[0].replace("*", id),
      cell[1],
      situation,
      cell[3].replace("*", part),
      cell[4],
      cell[5].replace("*", words)
    };
  }

  private static Cell cell(String[] cell) {
    String[] faults = cell[3].split(", then ");
    String fault = faults[faults.length - 1];
    boolean isolates = fault.startsWith("isolate ");
    return new Cell(
        cell[0],
        cell[5],
        SITUATIONS.get(cell[2]),
        faults.length > 1 ? Optional.of(roles -> fault(faults[0], roles)) : Optional.empty(),
        roles -> fault(fault, roles),
        roles -> isolates ? Set.of(roles.host(fault.split(" ")[1])) : Set.of(),
        fault.endsWith(" idle") ? Set.of(1, 2) : Set.of(1, 2, 3),
        time(cell[1].split(" ")),
        cell[4].isEmpty()
            ? List.of()
            : Arrays.stream(cell[4].split(", ")).map(CostLimit::of).toList());
  }

  private static Cell.Time time(String... words) {
    int seconds = Integer.parseInt(words[1]);
    int window =
        switch (words[0]) {
          case "heals" -> seconds;
          case "lasts" -> seconds + AFTERWARDS_S;
          case "returns" -> RETURN_S;
          default -> throw new IllegalArgumentException("no such time: " + words[0]);
        };
    return new Cell.Time(
        Duration.ofSeconds(seconds),
        Duration.ofSeconds(window),
        words[0].equals("heals"),
        words[0].equals("returns"));
  }

  private static Fault fault(String words, HostRoles roles) {
    String[] each = words.split(" \\+ ");
    if (each.length > 1) {
      return new Together(Arrays.stream(each).map(one -> fault(one, roles)).toList());
    }
    String[] word = words.split(" ");
    if (word[0].equals("isolate")) {
      int host = roles.host(word[1]);
      return new Together(
          IntStream.of(1, 2, 3)
              .filter(other -> other != host)
              .<Fault>mapToObj(other -> Kind.CUT.of(host, other))
              .toList());
    }
    Kind kind = Kind.valueOf(constant(word[0]));
    return switch (kind) {
      case KILL, HANG, PAUSE ->
          kind.of(ProcessKind.valueOf(constant(word[1])), roles.host(word[2]));
      case CUT, CUT_ONE_WAY -> kind.of(roles.host(word[1]), roles.host(word[2]));
      case KILL_ALL -> kind.of(0);
      default -> kind.of(roles.host(word[1]), word.length > 2 ? Integer.parseInt(word[2]) : 0);
    };
  }

  private static String constant(String word) {
    return word.toUpperCase(Locale.ROOT).replace('-', '_');
  }
}
