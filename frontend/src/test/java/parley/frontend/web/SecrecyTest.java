package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.runUntilAsserted;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.frontend.v1.pages.ResumeToken;
import parley.log.Command;
import parley.log.More;
import parley.log.Picture;
import parley.log.Standing;
import parley.proto.v1.WatchHomeTimelineRequest;

/**
 * Nobody outside a talk learns that a message exists. Two clusters get the same commands, but where
 * one has a message, the other has a MarkRead that changes nothing. Strangers send the same {@link
 * Probes} to both, and all answers must be equal.
 */
class SecrecyTest {
  private static final String WORD = "hush";
  private static final String EARLY = "Early";
  private static final String LATE = "Late";

  private static final Pattern LIVE = Pattern.compile("/events$|/streaming(?!/health)|/Chat$");

  /** These live answers bring neither posts nor mentions. */
  private static final Pattern SILENT = Pattern.compile("/streaming/(direct|public/remote)");

  /** Lines of live answers that depend on the moment: bare cursors, and the early posts. */
  private static final Pattern BY_MOMENT =
      Pattern.compile("^(|:.*|id: .*|event: .*|(data: )?\\{\"cursor\":\"[^\"]*\"})$|" + EARLY);

  /** These answers have times and sizes. Their counts of users and posts are in others, too. */
  private static final Set<String> MEASURES = Set.of("GET /metrics", "GET /v1/cluster");

  /**
   * Requests that would leave nothing to learn for later ones, in the order in which they are sent.
   * All others come before them.
   */
  private static final List<Pattern> LAST =
      Stream.of(
              "/(blocked|muted)/|/(block|mute)$",
              "^DELETE /v1/pictures/",
              "/(standing|password|revoke)$|^DELETE .*/tokens",
              "^DELETE /v1/users/\\{name}$")
          .map(Pattern::compile)
          .toList();

  /** The {@link #turn} of the first of these. */
  private static final int FIRST_OF_LAST = 3;

  @AutoClose private final Side with = new Side(true);
  @AutoClose private final Side without = new Side(false);

  /** The callers. Alice writes to Bob, and in a talk that Carol has left. */
  private enum Who {
    NOBODY(""),
    FOLLOWER("fred"),
    WITHOUT_PASSWORD("dora"),
    ADMINISTRATOR("ann"),
    LEFT("carol"),
    OPERATOR(""),
    /** No stranger: his answers show that the test can find a difference. */
    READER("bob");

    final String user;

    Who(String user) {
      this.user = user;
    }

    static Stream<Who> strangers() {
      return Stream.of(values()).filter(who -> who != READER);
    }
  }

  /** One of the two clusters. */
  private static final class Side implements AutoCloseable {
    private static final List<String> USERS = List.of("alice", "bob", "carol", "fred", "ann");

    private final FakeCluster cluster = FakeCluster.with("shareCalls", 100_000);
    private final FakeStore store = cluster.store();
    private final Map<Who, Probe.Caller> callers = new EnumMap<>(Who.class);
    private final Map<String, String> tokens = new HashMap<>();
    private final boolean hasMessages;
    private final long post;
    private final long talk;
    private final Picture picture;

    Side(boolean hasMessages) {
      this.hasMessages = hasMessages;
      USERS.forEach(user -> tokens.put(user, store.signUp(user)));
      store.createUsers("dora", "zed");
      store.setStanding("ann", Standing.ADMINISTRATOR);
      store.follow("fred", "alice");
      store.follow("fred", "bob");
      Stream.concat(USERS.stream(), Stream.of("dora")).forEach(user -> store.follow(user, "zed"));
      post = store.post("fred", "#" + WORD);
      long upload = store.addPicture("alice", "");
      picture = ((Command.AddPicture) store.command(upload)).picture().withUpload(upload);
      talk = store.commit(message(0, "bob", "carol"));
      store.commit(new Command.LeaveTalk("carol", talk, List.of("alice", "bob"), 0));
    }

    /** Returns a message with all that would put a post into some list. */
    private Command message(long in, String... others) {
      More more = new More(post, "fred", List.of(), "").withPictures(List.of(picture));
      String text = "%s #%1$s @fred @dora @ann @carol".formatted(WORD);
      return new Command.TalkMessage(
          "alice", in, List.of(others), text, more, Command.PostKey.NONE);
    }

    /** Commits the two commands in which the clusters differ. */
    void commitSecrets() {
      for (Command message : List.of(message(0, "bob"), message(talk, "bob"))) {
        store.commit(hasMessages ? message : new Command.MarkRead("alice", 0));
      }
    }

    Probe.Answer send(Who who, Probe probe) {
      return probe.send(callers.computeIfAbsent(who, this::connect));
    }

    private Probe.Caller connect(Who who) {
      if (who == Who.NOBODY || who == Who.WITHOUT_PASSWORD) {
        return new Probe.Caller(cluster.parleyClient(1), cluster.browser(1), "");
      }
      String header = who == Who.OPERATOR ? FakeCluster.OPERATOR : "Bearer " + tokens.get(who.user);
      return new Probe.Caller(cluster.parleyClient(1, header), cluster.browser(1), header);
    }

    @Override
    public void close() {
      cluster.close();
    }
  }

  /** A request, and the answers of the cluster with the messages and of the other one. */
  private record Asked(Who who, Probe probe, Probe.Answer one, Probe.Answer other) {
    boolean differs() {
      return !shown(one).equals(shown(other));
    }

    private List<String> shown(Probe.Answer answer) {
      if (MEASURES.contains(probe.route())) {
        return answer.lines().stream().filter(line -> line.contains(WORD)).toList();
      }
      return isLive(probe)
          ? answer.lines().stream()
              .filter(BY_MOMENT.asPredicate().negate())
              .distinct()
              .sorted()
              .toList()
          : answer.lines();
    }

    /** Returns whether both answers have ended, or have these words. */
    boolean has(String words) {
      return Stream.of(one, other).allMatch(answer -> answer.end().isDone() || answer.has(words));
    }

    boolean wantsInbox() {
      return probe.toString().contains("\"withInbox\":true");
    }

    @Override
    public String toString() {
      return "%n%s asks %s%n  with: %s%n  without: %s"
          .formatted(who, probe, shown(one), shown(other));
    }
  }

  private static boolean isLive(Probe probe) {
    return LIVE.matcher(probe.route()).find();
  }

  /**
   * Returns the requests of a caller about the secrets, the first of which has this index. They act
   * as Alice, and as the caller or else as Bob.
   */
  private List<Probe> probes(Who who, long secrets) {
    List<String> names = List.of("alice", who.user.isEmpty() ? "bob" : who.user);
    return new Probes(names, who == Who.LEFT ? secrets + 1 : secrets, WORD, with.picture.name())
        .all();
  }

  private long commitSecrets() {
    both(Side::commitSecrets);
    return with.store.index() - 1;
  }

  private void both(Consumer<Side> step) {
    step.accept(with);
    step.accept(without);
  }

  private Asked send(Who who, Probe probe) {
    return new Asked(who, probe, with.send(who, probe), without.send(who, probe));
  }

  private Asked ask(Who who, Probe probe) {
    Asked asked = send(who, probe);
    assertThat(List.of(asked.one().end(), asked.other().end()))
        .as("%s; a live answer belongs in LIVE", probe)
        .allSatisfy(
            end -> assertThatCode(Simulation.finished(end)::get).doesNotThrowAnyException());
    return asked;
  }

  /** Reading comes first, then adding, then deleting. */
  private static int turn(Probe probe) {
    String route = probe.route();
    int last = Iterables.indexOf(LAST, pattern -> pattern.matcher(route).find());
    if (route.startsWith("GET ")) {
      return 0;
    }
    return last >= 0 ? FIRST_OF_LAST + last : route.startsWith("DELETE ") ? 2 : 1;
  }

  @Test
  void noAnswerToAStrangerDependsOnAMessage() {
    long secrets = commitSecrets();
    Map<Integer, List<Map.Entry<Who, Probe>>> turns =
        Who.strangers()
            .flatMap(who -> probes(who, secrets).stream().map(probe -> Map.entry(who, probe)))
            .filter(request -> !isLive(request.getValue()))
            .collect(
                Collectors.groupingBy(
                    request -> turn(request.getValue()), TreeMap::new, Collectors.toList()));
    List<Asked> all = new ArrayList<>();
    turns.forEach(
        (turn, requests) -> {
          if (turn == FIRST_OF_LAST) {
            assertThat(doorsThatTellTheReader(secrets)).as("so far").contains("ListMessages");
          }
          List<Asked> asked = requests.stream().map(it -> ask(it.getKey(), it.getValue())).toList();
          if (turn == 0) {
            awaitEqual(asked.stream().filter(Asked::differs).toList());
            assertThat(doorsThatTellTheReader(secrets))
                .contains(
                    "ListTalks",
                    "ListNotifications",
                    "GET /v1/users/{user}/talks/{talk}",
                    "GET /api/v1/conversations",
                    "GET /api/v1/statuses/{id}");
          } else {
            assertThat(asked).filteredOn(Asked::differs).isEmpty();
          }
          all.addAll(asked);
        });
    assertThatEachMethodWasUnderstood(all);
  }

  /** Reads again, because a frontend learns the numbers of users and posts a little later. */
  private void awaitEqual(List<Asked> reads) {
    runUntilAsserted(
        () ->
            assertThat(reads.stream().map(it -> ask(it.who(), it.probe())))
                .filteredOn(Asked::differs)
                .isEmpty());
  }

  /** Shows that the messages are still there, and that the requests would find them. */
  private Stream<String> doorsThatTellTheReader(long secrets) {
    return probes(Who.READER, secrets).stream()
        .filter(
            probe ->
                probe.route().matches("GET .*/(talks|notifications|conversations|statuses/).*"))
        .filter(probe -> ask(Who.READER, probe).differs())
        .map(Probe::door);
  }

  /** Equal refusals of wrong requests would prove nothing about a method. */
  private static void assertThatEachMethodWasUnderstood(List<Asked> all) {
    List<Asked> calls = all.stream().filter(it -> it.probe() instanceof Probe.Call).toList();
    Set<String> unknown = new TreeSet<>();
    calls.forEach(it -> unknown.add(it.probe().door()));
    calls.stream()
        .filter(it -> !it.one().has("INVALID_ARGUMENT") && !it.one().has("UNIMPLEMENTED"))
        .filter(it -> it.who() == Who.OPERATOR || it.one().has("OK null"))
        .forEach(it -> unknown.remove(it.probe().door()));
    assertThat(unknown).as("methods for which Probes makes no valid request").isEmpty();
  }

  @Test
  void noLiveAnswerToAStrangerDependsOnAMessage() {
    List<Asked> streams = new ArrayList<>();
    for (Who who : Who.values()) {
      probes(who, 1).stream()
          .filter(SecrecyTest::isLive)
          // Only one Chat can have Bob's name, and that is the operator's.
          .filter(probe -> who != Who.READER || !probe.door().equals("Chat"))
          .forEach(probe -> streams.add(send(who, probe)));
    }
    awaitLive(streams);
    String cursor = ResumeToken.CURSOR.of(0, with.store.index());
    commitSecrets();
    List<Asked> resumed =
        streams.stream()
            .flatMap(it -> resume(it.probe(), cursor).map(probe -> send(it.who(), probe)).stream())
            .toList();
    streams.addAll(resumed);
    awaitLive(resumed);

    String[] users = Stream.concat(Side.USERS.stream(), Stream.of("dora")).toArray(String[]::new);
    both(side -> side.store.reply("zed", LATE + " #" + WORD, 0, users));
    String inbox = "\"newestIndex\":\"%d\"".formatted(with.store.index());
    awaitAll(streams, it -> isSilent(it) || it.has(LATE) && (!it.wantsInbox() || it.has(inbox)));
    // An app gets the late post twice, as an update and as a notification. A leak would stay.
    awaitAll(streams, it -> it.who() == Who.READER || !it.differs());
    assertThat(resumed).anyMatch(it -> it.who() == Who.READER && it.differs());
    assertThat(streams.stream().filter(it -> it.one().has(LATE)).map(it -> it.probe().door()))
        .contains("WatchHomeTimeline", "Chat", "GET /api/v1/streaming/user");
  }

  private static Optional<Probe> resume(Probe probe, String cursor) {
    return probe instanceof Probe.Call call
            && call.messages().get(0) instanceof WatchHomeTimelineRequest watch
        ? Optional.of(
            new Probe.Call(
                call.method(), List.of(watch.toBuilder().setCursor(cursor).build()), false))
        : Optional.empty();
  }

  private static boolean isSilent(Asked stream) {
    return SILENT.matcher(stream.probe().route()).find();
  }

  private static boolean bringsPosts(Asked stream) {
    return !isSilent(stream) && !stream.probe().route().endsWith("/notification");
  }

  /** Posts until each stream has brought a post, because some begin to read only after a while. */
  private void awaitLive(List<Asked> streams) {
    awaitAll(streams, it -> !it.wantsInbox() || it.has("inbox"));
    runUntilAsserted(
        () -> {
          both(side -> side.store.post("zed", EARLY + " #" + WORD));
          assertThat(streams).filteredOn(it -> !it.has(bringsPosts(it) ? EARLY : "")).isEmpty();
        });
  }

  private static void awaitAll(List<Asked> streams, Predicate<Asked> isThere) {
    streams.forEach(stream -> runUntil(() -> stream, isThere));
  }
}
