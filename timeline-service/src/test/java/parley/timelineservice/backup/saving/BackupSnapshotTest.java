package parley.timelineservice.backup.saving;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Resources;
import com.google.protobuf.BoolValue;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.host.FileTrees;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.RecordKind;
import parley.log.Scope;
import parley.proto.store.AccountRequest;
import parley.proto.store.BackupHeader;
import parley.proto.store.Entry;
import parley.proto.store.HistoryRequest;
import parley.proto.store.LogOptions;
import parley.proto.store.LogSlots;
import parley.proto.store.Mark;
import parley.proto.store.ProfilesRequest;
import parley.proto.store.RecordsRequest;
import parley.proto.v1.Preferences;
import parley.testing.Sampled;
import parley.timelineservice.backup.file.BackupChain;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.file.FullBackup;
import parley.timelineservice.backup.file.LogSummary;
import parley.timelineservice.backup.file.LostValues;
import parley.timelineservice.backup.file.SlotReceiver;
import parley.timelineservice.backup.options.StateOptions;
import parley.timelineservice.backup.restoring.Replay;
import parley.timelineservice.query.TimelineQueries;
import parley.timelineservice.rpc.LogChunks;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.Graphs;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.store.TestReplica;

/** A backup is the state of one index, whichever values of erasable.txt change meanwhile. */
@Tag("exhaustive")
class BackupSnapshotTest {
  private static final BackupHeader NEW = BackupHeader.newBuilder().setConsistent(true).build();
  private static final BackupHeader OLD = BackupHeader.getDefaultInstance();

  private record Case(String kind, String user, String change) {}

  @TempDir private Path folder;
  @AutoClose private BackedUpHost host;
  private TestReplica source;
  private BackupFile backup;
  private final Set<FieldDescriptor> usedFields = new HashSet<>();

  @BeforeEach
  void found() throws IOException {
    backup = new BackupFile(folder.resolve("backup"));
    host = new BackedUpHost(folder.resolve("source"), 1);
    source = host.replica;
    commit("set_password { name: 'ann' password: 'hash' }");
    commit("set_community { joiners: APPROVED } by: '(host 1)'");
  }

  /** Sets the value of each case, with a post of so many bytes before it. */
  private List<Case> setValues(int paddingBytes) throws IOException {
    List<Case> cases = new ArrayList<>();
    for (String line : Resources.readLines(getClass().getResource("erasable.txt"), UTF_8)) {
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      String user = "user" + cases.size();
      String[] parts =
          line.replace("member;", "create_user { name: '$user' password: 'hash' };")
              .replace("$user", user)
              .replace("$digest", "%32s".formatted(user))
              .split(" \\| ");
      source.commitProven(new Command.Post("ann", "x".repeat(paddingBytes), 0, 0, false));
      for (String entry : parts[1].split(";")) {
        noteFields(commit(withIndex(entry)));
      }
      cases.add(new Case(parts[0], user, withIndex(parts[2])));
    }
    source.store();
    return cases;
  }

  private String withIndex(String entry) {
    return entry.replace("$index", Long.toString(source.timeline.appliedIndex()));
  }

  private void noteFields(Message message) {
    usedFields.addAll(message.getAllFields().keySet());
    for (Object value : message.getAllFields().values()) {
      if (value instanceof Message inner) {
        noteFields(inner);
      }
    }
  }

  private Entry commit(String text) throws IOException {
    Entry.Builder entry =
        Entry.newBuilder()
            .setProducerId(TestReplica.PRODUCER)
            .setSequence(source.timeline.nextSequence(TestReplica.PRODUCER))
            .setAuthenticated(true);
    TextFormat.merge(text, entry);
    AppliedSlot applied = source.commit(List.of(EntryCodec.entry(entry.build())));
    assertThat(applied.count()).as("%s: %s", text, applied.results()).isOne();
    return entry.build();
  }

  /** Returns all that queries are answered from. */
  private static List<Object> view(TestReplica replica) {
    List<Long> all = LongStream.rangeClosed(1, replica.reads.appliedIndex()).boxed().toList();
    return List.of(
        replica.timeline.stateHash(),
        Graphs.accounts(replica.reads.community()),
        Graphs.community(replica.reads.community()),
        replica.reads.commands(new TreeSet<>(all)).stream()
            .filter(it -> !replica.timeline.removals().hasText(it.index()))
            .toList());
  }

  private TestReplica restore() throws IOException {
    try (TestReplica empty = new TestReplica(folder.resolve("restored"))) {
      Replay replay = new Replay(empty.storage);
      backup.read(replay);
      replay.finish();
    }
    return new TestReplica(folder.resolve("restored"));
  }

  private static void drain(Supplier<Optional<LogSlots>> call, SlotReceiver to) throws IOException {
    for (var chunk = call.get(); chunk.isPresent(); chunk = call.get()) {
      to.onSlots(chunk.get());
    }
  }

  private static BackupFile.Log logOf(TestReplica replica) {
    return to -> drain(LogChunks.of(replica.reads, 1, replica.timeline.appliedSlot(), 0), to);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  @Sampled
  void restoreShowsWhatTheSourceShowedAtOneIndex(long seed) throws IOException {
    Random random = new Random(seed);
    List<Case> cases = setValues(60_000);
    Collections.shuffle(cases, random);
    Queue<Case> unchanged = new ArrayDeque<>(cases);
    long startSlot = source.timeline.appliedSlot();
    Map<Long, List<Object>> views = new HashMap<>();

    backup.write(
        NEW,
        to ->
            logOf(source)
                .copyTo(chunk -> {
                  to.onSlots(chunk);
                  for (int n = 2 + random.nextInt(6); n > 0 && !unchanged.isEmpty(); n--) {
                    commit(unchanged.remove().change());
                  }
                  // Writes never stop, and the copy ends all the same.
                  commit("post { author: 'ann' text: 'more' }");
                  source.store();
                  views.put(source.timeline.appliedSlot(), view(source));
                }));

    assertThat(unchanged).isEmpty();
    try (TestReplica restored = restore()) {
      assertThat(restored.timeline.appliedSlot()).isGreaterThan(startSlot);
      assertThat(view(restored)).isEqualTo(views.get(restored.timeline.appliedSlot()));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void eachIncrementEndsAtOneIndex(long seed) throws IOException {
    Random random = new Random(seed);
    host.backUpNextDay();
    List<Case> cases = setValues(60_000);
    Collections.shuffle(cases, random);
    Queue<Case> unchanged = new ArrayDeque<>(cases);
    Map<Long, List<Object>> views = new HashMap<>();
    LiveLog changing =
        new LiveLog() {
          @Override
          public BackupHeader header() throws IOException {
            return host.log.header();
          }

          @Override
          public void copy(long fromSlot, long upToSlot, SlotReceiver to) throws IOException {
            host.log.copy(
                fromSlot,
                upToSlot,
                chunk -> {
                  to.onSlots(chunk);
                  for (int n = 1 + random.nextInt(3); n > 0 && !unchanged.isEmpty(); n--) {
                    commit(unchanged.remove().change());
                  }
                  source.store();
                  views.put(source.timeline.appliedSlot(), view(source));
                });
          }
        };

    for (long saved = 0; saved < source.timeline.appliedSlot(); ) {
      saved = host.backups().addIncrement(host.control.base().orElseThrow(), changing, false);
      assertThat(viewOfFolder()).isEqualTo(views.get(saved));
    }
    assertThat(unchanged).isEmpty();
  }

  private List<Object> viewOfFolder() throws IOException {
    BackupChain chain = new StateOptions().choose(host.folder(), new PrintWriter(host.out));
    assertThat(chain.writeTo(backup).lost().byOwner()).isEmpty();
    FileTrees.delete(folder.resolve("restored"));
    try (TestReplica restored = restore()) {
      return view(restored);
    }
  }

  /** Each round expires the only older backup, whose increments have passed the new one. */
  @Test
  void crashAtEachStepOfWritingAndRotatingLosesNoSavedChange() throws IOException {
    host.days = 1;
    Queue<Case> unchanged = new ArrayDeque<>(setValues(1));
    // Its file does not exist, for which increments would wait.
    commit(
        unchanged.stream()
            .filter(one -> one.change().startsWith("remove_picture"))
            .findFirst()
            .orElseThrow()
            .change());
    unchanged.removeIf(one -> one.change().startsWith("remove_picture"));
    host.backUpNextDay();
    int crashes = 0;
    for (boolean crashed = true; crashed; crashes++) {
      List<List<Object>> allowed = new ArrayList<>(List.of(view(source)));
      commit(unchanged.remove().change());
      host.upload("picture " + crashes);
      host.nowMs += TimeUnit.DAYS.toMillis(1);
      host.stepsBeforeCrash = crashes;
      try {
        host.backUp(
            host.logThen(() -> {
              host.post("meanwhile");
              source.store();
              allowed.add(view(source));
              host.poll();
              allowed.remove(0);
            }));
        crashed = false;
      } catch (BackedUpHost.Crash e) {
        assertThat(viewOfFolder()).as("after step %d", crashes).isIn(allowed);
        host.restart();
        host.backUp(host.log);
      }
      assertThat(viewOfFolder()).isEqualTo(view(source));
      assertThat(BackedUpHost.run("verify", host.folder()).err()).isEmpty();
      assertThat(FullBackup.newestFirst(host.folder())).hasSize(1);
    }
    assertThat(crashes).isGreaterThan(10);
  }

  /** Changes all values, and returns the log up to the slot before, as release 1.2 copies it. */
  private BackupFile.Log tear(List<Case> cases) throws IOException {
    long end = source.timeline.appliedSlot();
    for (Case one : cases) {
      commit(one.change());
    }
    source.store();
    return to ->
        logOf(source)
            .copyTo(chunk ->
                to.onSlots(
                    LogSlots.newBuilder()
                        .addAllSlots(
                            chunk.getSlotsList().stream()
                                .filter(it -> it.getSlot() <= end)
                                .toList())
                        .build()));
  }

  @Test
  void replayFindsEveryKindOfLostValue() throws IOException {
    List<Case> cases = setValues(1);
    assertThat(
            Entry.getDescriptor().getFile().getMessageTypes().stream()
                .flatMap(type -> type.getFields().stream()))
        .filteredOn(
            field -> field.getOptions().getExtension(LogOptions.holds) == Mark.Content.ERASABLE)
        .filteredOn(field -> !field.getName().startsWith("removed_"))
        .as("each erasable field needs a case in erasable.txt")
        .isNotEmpty()
        .isSubsetOf(usedFields);
    BackupFile.Log torn = tear(cases);

    assertThatThrownBy(() -> backup.write(NEW, torn)).hasMessageContaining("in force are erased");
    assertThat(folder.resolve("backup")).doesNotExist();

    LostValues lost = backup.write(OLD, torn).lost();
    assertThat(cases)
        .filteredOn(one -> !one.kind().equals("-"))
        .allSatisfy(one ->
            assertThat(lost.byOwner().getOrDefault(one.user(), lost.byOwner().get("the community")))
                .contains(one.kind()));
    StringWriter report = new StringWriter();
    lost.report(new PrintWriter(report));
    assertThat(report.toString())
        .contains(
            "  user0: password, profile\n",
            "  user1: password\n",
            "  user4: password\n",
            "  user5: profile\n")
        .doesNotContain("ann");
    assertThat(backup.write(NEW, logOf(source)).lost().byOwner()).isEmpty();
  }

  @Test
  void tornOldBackupServesNoZerosWidensNoAudienceAndFailsNoLaterBackup() throws IOException {
    List<Case> cases = setValues(1);
    backup.write(OLD, tear(cases));

    try (TestReplica restored = restore()) {
      TimelineQueries queries = new TimelineQueries(1, restored.reads);
      // Passwords and factors never leave a frontend.
      for (Case one : cases) {
        assertThat(
                List.<Message>of(
                    queries.profiles(
                        ProfilesRequest.newBuilder()
                            .addNames(one.user())
                            .setCaller("(host 1)")
                            .build()),
                    queries.account(AccountRequest.newBuilder().setName(one.user()).build())))
            .asString()
            .doesNotContainPattern("(?<!password|factors): \"\\\\000");
      }
      RecordsRequest preferences =
          RecordsRequest.newBuilder()
              .setOwner("user3")
              .setCaller("user3")
              .addKinds(RecordKind.PREFERENCES.number())
              .build();
      assertThat(
              Preferences.parseFrom(queries.records(preferences).getRecords(0).getValue())
                  .getFollowersOnly())
          .isTrue();
      assertThat(backup.write(NEW, logOf(restored)).lost().byOwner()).containsKey("user1");
    }
  }

  @Test
  void restoreKeepsHiddenBoostsKeptNotificationsAndSupervision() throws IOException {
    commit(withIndex("set_community { messages: WITH_STAFF replaces: $index } by: '(host 1)'"));
    commit("set_staff { name: 'ann' staff: true } by: '(host 1)'");
    commit("create_user { name: 'bob' password: 'hash' }");
    commit("create_user { name: 'eve' password: 'hash' }");
    commit("follow { follower: 'ann' followee: 'bob' }");
    commit("post { author: 'bob' text: 'tea' }");
    commit(withIndex("react { name: 'bob' author: 'bob' index: $index kind: BOOST }"));
    assertThat(homeSizeOfAnn(source)).isEqualTo(2);
    ByteString on = BoolValue.of(true).toByteString();
    source.commitProven(
        RecordKind.HIDDEN_BOOSTS.put("ann", 1, on, 0),
        RecordKind.KEPT_NOTIFICATIONS.put("ann", 2, on, 0),
        new Command.Mute("ann", "eve", false));
    commit("message { author: 'eve' others: 'ann' text: 'hi' }");
    Scope talk = Scope.talk(source.timeline.appliedIndex());
    commit("mute { name: 'eve' muted: 'ann' block: true }");
    source.store();

    backup.write(NEW, logOf(source));

    try (TestReplica restored = restore()) {
      Visibility ann = Visibility.of(restored.reads.community(), "ann", "ann", 0, true);
      assertThat(homeSizeOfAnn(restored)).isOne();
      assertThat(ann.isMuted(2)).isTrue();
      assertThat(ann.forNotifications().isMuted(2)).isFalse();
      assertThat(ann.mayRead(Scope.PUBLIC, "eve")).isFalse();
      assertThat(ann.mayRead(talk, "eve")).isTrue();
    }
  }

  @Test
  void restoreKeepsWhoHoldsThePlacesOfASheet() throws IOException {
    commit("create_user { name: 'bob' password: 'hash' }");
    commit("post { author: 'ann' text: 'Who drives?' }");
    long sheet = source.timeline.appliedIndex();
    String answer = withIndex("answer { author: 'ann' index: $index places: 1 ends_ms: 9 ");
    commit(answer + "name: 'bob' choices: 0 }");
    commit(withIndex(answer + "name: 'bob' choices: 1 replaces: $index }"));
    commit(answer + "name: 'ann' choices: 0 }");
    commit("remove_user { name: 'bob' }");
    source.store();

    assertThat(backup.write(NEW, logOf(source)).lost().byOwner()).isEmpty();

    try (TestReplica restored = restore()) {
      assertThat(view(restored)).isEqualTo(view(source));
      assertThat(restored.reads.community().sheets().answers(sheet, 0, 9))
          .map(held -> held.answer().name())
          .containsExactly("ann");
    }
  }

  private static int homeSizeOfAnn(TestReplica replica) {
    HistoryRequest home =
        HistoryRequest.newBuilder()
            .setCaller("ann")
            .setReader("ann")
            .setViewer("ann")
            .setWithBoosts(true)
            .setUpToIndex(replica.reads.appliedIndex())
            .setLimit(20)
            .build();
    return new TimelineQueries(1, replica.reads).history(home).getPostsCount();
  }

  @Test
  void memberWhoTypesZerosFailsNoBackup() throws IOException {
    commit("set_profile { name: 'ann' about: '\\0' }");
    commit("post { author: 'ann' text: '\\0' }");
    commit("create_user { name: 'bob' about: '\\0' password: 'old' }");
    commit("set_password { name: 'bob' password: 'new' }");
    source.store();

    assertThat(backup.write(NEW, logOf(source)).lost().isTorn()).isFalse();
  }

  @Test
  void copyOfALaggingHostIsCompleteOnlyWhenItHasCaughtUp() throws IOException {
    int behind = (int) source.timeline.appliedSlot();
    commit("set_password { name: 'ann' password: 'new' }");
    source.store();
    try (TestReplica lagging = new TestReplica(folder.resolve("lagging"))) {
      lagging.copy(source, behind);
      LogSummary.Builder summary = new LogSummary.Builder();
      LogCopy copy = new LogCopy(summary, 1 << 20);

      drain(LogChunks.of(lagging.reads, 1, behind, behind + 1), copy);
      copy.flush();
      assertThat(copy.missingSlots()).isOne();
      assertThat(summary.lost().examples()).isEqualTo("ann: password");

      lagging.copy(source, 1);
      drain(LogChunks.of(lagging.reads, copy.nextSlot(), behind + 1, 0), copy);
      copy.flush();
      assertThat(copy.missingSlots()).isZero();
      assertThat(summary.lost().byOwner()).isEmpty();
    }
  }

  @Test
  void copyThatFallsBehindFails() throws IOException {
    List<LogSlots> passed = new ArrayList<>();
    LogCopy copy = new LogCopy(passed::add, 10);
    LogSlots.Builder chunk = LogSlots.newBuilder();
    chunk.addSlotsBuilder();
    copy.onSlots(chunk.setUpToSlot(2).build());
    copy.onSlots(chunk.setUpToSlot(4).build());
    assertThat(passed).as("a slow receiver does not delay the end").hasSize(1);

    assertThatThrownBy(
            () -> {
              for (int end = 6; end < 40; end += 2) {
                copy.onSlots(chunk.setUpToSlot(end).build());
              }
            })
        .hasMessageContaining("grows faster than it is copied");
  }
}
