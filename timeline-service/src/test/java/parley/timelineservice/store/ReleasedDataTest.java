package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import parley.log.Asset;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.testing.Release;
import parley.testing.Sampled;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.DurableState;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.Result;
import parley.timelineservice.state.community.Community;

/**
 * Data of a released version opens whole: the data folders of three hosts, and a backup, as that
 * release left them. acceptance/freeze_release.sh makes them.
 */
public class ReleasedDataTest {

  @TempDir Path folder;

  /** Returns what the release showed in SQL, but for one cell on which releases disagree. */
  public static List<String> expectedSql(Release release) throws IOException {
    // For a reply, "other" is the answered author, as in 0.2. 0.3 and 0.4 wrongly show null.
    return release.lines("sql.txt").stream()
        .map(row -> row.replace("|post|bob|null|@ann why?", "|post|bob|ann|@ann why?"))
        .toList();
  }

  private Path timeline(int host) {
    return folder.resolve("host" + host + "/timeline");
  }

  private ReplicaStorage open(int host) {
    Path timeline = timeline(host);
    return ReplicaStorage.open(
        timeline,
        timeline.resolveSibling("timeline.acknowledged"),
        () -> {
          throw new AssertionError("a folder with data has its incarnation");
        });
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void everyKindOfCommandIsFrozen(Release release) throws IOException {
    assertThat(release.lines("kinds.txt")).isNotEmpty().noneMatch(kind -> kind.endsWith(" 0"));
  }

  @Test
  void theNextReleaseWillFreezeEveryKindOfCommand() throws Exception {
    assertThat(replay(ReleasedData.writeLog(folder)).kinds())
        .filteredOn(kind -> kind.endsWith(" 0"))
        .as("commands that need a line in released/entries.txt")
        .isEmpty();
  }

  /** Marking a text as erasable is not enough: something must also erase it. */
  @Test
  void noCommandKeepsAnErasableTextAfterAllUsersAreRemoved() throws Exception {
    ReleasedData.writeLog(folder);
    try (TestReplica replica = new TestReplica(timeline(1), 25)) {
      Community community = replica.timeline.community();
      Command[] removals =
          IntStream.range(0, community.users().created())
              .mapToObj(id -> new Command.RemoveUser(community.users().name(id)))
              .toArray(Command[]::new);
      // Only users who remove themselves take their reports along, and suspended users cannot.
      replica.commitProven(removals);
      replica.commit(new Deed(Deed.host(1), 0), removals);
      replica.commit(new Deed(Deed.host(1), 0), Asset.PRIVACY_NOTICE.set(ByteString.EMPTY));
      replica.store();
      TestReplica.eventually()
          .untilAsserted(() ->
              assertThat(unerased(replica))
                  .as(
                      "commands that need a TextRemoved in their rule, or a list in"
                          + " Eraser.written")
                  .isEmpty());
    }
  }

  /** Leaves out the keys in force, which belong to no user. */
  private static List<Command> unerased(TestReplica replica) {
    Community community = replica.timeline.community();
    List<Command> keys =
        List.of(
            community.phones().key().orElseThrow(),
            community.secondFactors().challengeKey().orElseThrow().command());
    return LongStream.rangeClosed(1, replica.timeline.appliedSlot())
        .mapToObj(slot -> replica.storage.committed(slot, 1).get(0).batch().bytes())
        .flatMap(batch -> {
          List<Entry> erased =
              EntryCodec.decode(EntryCodec.withoutTexts(batch, (at, user) -> true));
          return EntryCodec.decode(batch).stream().filter(entry -> !erased.contains(entry));
        })
        .map(Entry::command)
        .filter(command -> !keys.contains(command))
        .toList();
  }

  private static ReleasedLog replay(List<AcceptedBatch> rows) throws ReflectiveOperationException {
    ReleasedLog log = new ReleasedLog();
    for (AcceptedBatch row : rows) {
      log.apply(row.slot(), row.batch().bytes());
    }
    return log;
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theLogReplaysWithTheSameOutcomesAndHashes(Release release) throws Exception {
    release.unpack(folder);
    List<String> then = release.lines("outcomes.txt");
    List<String> now = replayBackup();
    assertThat(now).hasSameSizeAs(then);
    for (int i = 0; i < then.size(); i++) {
      // 0.1 has another formula for the state hash. Unlike the digest, no host stores or sends it.
      String expected =
          release.number().equals("0.1") ? then.get(i).replaceFirst("\\w+$", "") : then.get(i);
      assertThat(now.get(i)).as("the log of %s", release).startsWith(expected);
    }
  }

  private List<String> replayBackup() throws IOException, ReflectiveOperationException {
    return ReleasedLog.ofBackup(folder.resolve("backup")).outcomes();
  }

  static Stream<Arguments> hosts() throws IOException {
    return Release.all().stream()
        .flatMap(release ->
            Stream.of(
                Arguments.of(release, 1, false, 0, true, 1),
                Arguments.of(release, 2, true, 0, true, 0),
                Arguments.of(release, 3, false, 177, false, 0)));
  }

  @ParameterizedTest
  @MethodSource("hosts")
  @Sampled({1, 20})
  void everythingIsThere(
      Release release, int host, boolean lostData, long backup, boolean voter, int underWay)
      throws Exception {
    release.unpack(folder);
    try (ReplicaStorage storage = open(host)) {
      DurableState state = storage.durableState();
      assertThat(state.incarnation()).isEqualTo(11L * host);
      assertThat(state.lostData()).isEqualTo(lostData);
      assertThat(state.backup()).isEqualTo(backup);
      assertThat(state.voter()).isEqualTo(voter);
      assertThat(state.founders()).hasSize(voter ? 3 : 0);
      assertThat(state.acceptedAlone()).hasSize(underWay);
      assertThat(StoreDescription.ofTimeline(storage)).isEqualTo(release.lines("timeline.txt"));
      assertThat(replayBackup().get((int) state.committedSlot() - 1))
          .as("the hash of the state in the tables")
          .endsWith("state %x".formatted(storage.timeline().stateHash()));
    }
    assertThat(StoreDescription.ofSql(timeline(host))).isEqualTo(expectedSql(release));
  }

  /** A frontend that got no answer before the upgrade sends the same again after it. */
  @ParameterizedTest
  @MethodSource(Release.ALL)
  @Sampled
  void theTimelineGoesOnWhereItWas(Release release) throws IOException {
    release.unpack(folder);
    List<Entry> entries = new ArrayList<>();
    long number;
    try (TestReplica replica = new TestReplica(timeline(2), 25)) {
      number = replica.timeline.nextSequence(ReleasedData.FRONTEND);
      entries.add(entry(number - 1, new Command.Post("bob", "before the end", 1, 0, true)));
      entries.add(entry(number, ReleasedData.keyed("ann", "with a key 29", 30)));
      entries.add(entry(number + 1, ReleasedData.keyed("ann", "the next one", 31)));
      entries.add(entry(number + 2, new Command.CreateUser("eve")));
      entries.add(entry(number + 3, new Command.Follow("cy", "bob")));
      entries.add(new Entry(0xF0, 1, new Command.Post("ann", "of a dead frontend", 1, 0, true)));
      long next = replica.timeline.appliedIndex() + 1;
      AppliedSlot applied = replica.commit(entries);
      assertThat(applied.results())
          .containsExactly(
              new Result.Duplicate(Outcome.DONE),
              new Result.Executed(Outcome.ALREADY_POSTED, 0),
              new Result.Executed(Outcome.DONE, next),
              new Result.Executed(Outcome.USER_REMOVED, 0),
              new Result.Executed(Outcome.DONE, next + 1),
              new Result.UnknownProducer());
      replica.write();
    }
    try (TestReplica replica = new TestReplica(timeline(2), 25)) {
      assertThat(replica.timeline.nextSequence(ReleasedData.FRONTEND)).isEqualTo(number + 4);
      assertThat(StoreDescription.ofTimeline(replica.storage))
          .anyMatch(line -> line.contains("ann 'the next one'"));
    }
  }

  /** When all hosts have been upgraded, users react to what was posted before. */
  @ParameterizedTest
  @MethodSource(Release.ALL)
  @Sampled
  void oldPostsAreLikedInTheNewFormat(Release release) throws IOException {
    release.unpack(folder);
    Command like = new Command.React("cy", "ann", 27, Command.React.Kind.LIKE, 0, 5, 1);
    long hash;
    try (TestReplica replica = new TestReplica(timeline(2), 25)) {
      assertThat(replica.timeline.format()).isEqualTo(release.format());
      replica.commit(List.of(new Entry(0, 0, new Command.RaiseFormat(EntryCodec.FORMAT))));
      long number = replica.timeline.nextSequence(ReleasedData.FRONTEND);
      AppliedSlot applied =
          replica.commit(
              List.of(
                  entry(number, like),
                  entry(number + 1, new Command.Mute("cy", "bob", false)),
                  entry(number + 2, new Command.Mute("cy", "ann", false, 900)),
                  entry(number + 3, new Command.MarkRead("ann", 0, 20, 10))));
      assertThat(applied.count()).isEqualTo(4);
      replica.store();
      hash = replica.timeline.stateHash();
    }
    try (TestReplica replica = new TestReplica(timeline(2), 25)) {
      assertThat(replica.timeline.format()).isEqualTo(EntryCodec.FORMAT);
      assertThat(replica.timeline.stateHash()).isEqualTo(hash);
      long number = replica.timeline.nextSequence(ReleasedData.FRONTEND);
      assertThat(replica.commit(List.of(entry(number, like))).results())
          .containsExactly(new Result.Executed(Outcome.ALREADY_POSTED, 0));
    }
  }

  private static Entry entry(long number, Command command) {
    return new Entry(ReleasedData.FRONTEND, number, true, command);
  }
}
