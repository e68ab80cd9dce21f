package parley.timelineservice.app;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.config.HostFolder;
import parley.common.config.RepairNotes;
import parley.log.Command;
import parley.log.DamagedBatch;
import parley.log.Deed;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Picture;
import parley.log.RetentionPolicy;
import parley.proto.store.ExpiredReply;
import parley.proto.store.ExpiredRequest;
import parley.proto.store.HistoryRequest;
import parley.proto.store.LookupReply;
import parley.proto.store.LookupRequest;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.query.RetentionQuery;
import parley.timelineservice.query.TimelineQueries;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.values.Followees;
import parley.timelineservice.store.TestReplica;
import parley.timelineservice.store.tables.BatchRepair;
import parley.timelineservice.store.tables.DatabaseFile;
import parley.timelineservice.store.tables.StateCheck;
import parley.timelineservice.testing.TestLog;

/** A single host serves around a damaged batch, and a repair from a backup loses no write. */
@Tag("exhaustive")
class DamagedBatchTest {
  private static final Picture PICTURE =
      new Picture(0, ByteString.copyFrom(new byte[32]), 640, 480, "a picture", 9);

  @TempDir Path folder;
  private HostFolder host;
  private OptionalInt onlyVoter = OptionalInt.of(1);
  private List<AcceptedBatch> backup;

  /** The index of the post "fragile", which begins its batch. */
  private long fragile;

  @BeforeEach
  void writeAndBackUp() throws IOException {
    host = HostFolder.of(folder, 1);
    try (TestReplica replica = start()) {
      replica.raiseFormat();
      commit(replica, user("ann"), user("bob"), user("eve"));
      commit(replica, factors("ann"), factors("bob"), factors("eve"));
      commit(replica, post("ann", "oldest"));
      fragile =
          commit(
              replica,
              post("ann", "fragile"),
              post("ann", "regretted"),
              post("ann", "misspelled"),
              post("ann", "draft"),
              new Command.AddPicture("bob", PICTURE, 0),
              post("bob", "farewell").with(More.NONE.withPictures(List.of(PICTURE))));
      commit(replica, edit(fragile + 3, "longer than before"));
    }
    try (TestReplica replica = start()) {
      backup = replica.storage.committed(1, Integer.MAX_VALUE);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void hostServesWhateverMembersDoAndRepairRepeatsIt(boolean hasCommandFile) throws IOException {
    damage("fragile");
    if (!hasCommandFile) {
      file().deleteDerived();
    }
    try (TestReplica replica = start()) {
      deleteAndEdit(replica);
    }
    try (TestReplica replica = start()) {
      assertThat(texts(replica))
          .isEqualTo(
              hasCommandFile
                  ? List.of("oldest", "corrected", "longer than before", "newest")
                  : List.of("oldest", "newest"));
    }
    assertThat(notes().damage().orElseThrow()).contains("serves", "not erased", "parley repair");

    assertThat(repair().slots()).containsExactly(6L);
    assertRepaired();
  }

  @Test
  void readFailsAndIsReportedAtOnceAndOnlyOnce() throws IOException {
    try (TestReplica replica = start()) {
      damage("fragile");
      for (int read = 0; read < 2; read++) {
        assertThatThrownBy(() -> replica.reads.commands(new TreeSet<>(List.of(fragile))))
            .hasCauseInstanceOf(DamagedBatch.class);
        assertThat(notes().damage().isPresent()).isEqualTo(read == 0);
        notes().repaired();
      }
      assertThat(texts(replica)).contains("oldest", "regretted").doesNotContain("fragile");
      deleteAndEdit(replica);
    }
    repair();
    assertRepaired();
  }

  @Test
  void intactCommandsOfTheBatchOutliveAKill() throws IOException {
    Path commands = host.timeline().resolve("timeline.commands");
    byte[] unsynced;
    try (TestReplica replica = start()) {
      commit(replica, user("zoe"), post("zoe", "brittle"), post("zoe", "intact"));
      replica.store();
      unsynced = Files.readAllBytes(commands);
    }
    Files.write(commands, unsynced);
    damage("brittle");
    for (int start = 0; start < 2; start++) {
      try (TestReplica replica = start()) {
        commit(replica, post("zoe", "more"));
        replica.store();
        assertThat(texts(replica)).contains("intact").doesNotContain("brittle");
      }
    }
  }

  @Test
  void damagedPostDoesNotLookDeletedToItsAuthor() throws IOException {
    damage("fragile");
    try (TestReplica replica = start()) {
      Followees ann = Followees.only(replica.reads.community().users().id("ann"));
      assertThatThrownBy(() -> replica.reads.posts(TimelineReads.Selection.newest(ann, fragile, 1)))
          .hasCauseInstanceOf(DamagedBatch.class);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void groupWithADamagedPostDoesNotLookEmptyToItsDeletion(boolean hasIndexes) throws IOException {
    GroupRef group = new GroupRef(3, "choir");
    long intact;
    try (TestReplica replica = start()) {
      commit(replica, new Command.CreateGroup("ann", group.name(), "", "", true, 1));
      replica.commit(Deed.NONE, group, post("ann", "brittle"));
      intact = replica.commit(Deed.NONE, group, post("ann", "intact")).firstIndex();
      replica.store();
      backup = replica.storage.committed(1, Integer.MAX_VALUE);
    }
    damage("brittle");
    if (!hasIndexes) {
      file().deleteDerived();
    }
    try (TestReplica replica = start()) {
      assertThat(countPosts(replica, group, "(host 1)")).isOne();
      replica.commit(Deed.NONE, group, new Command.RemovePost("ann", intact));
      replica.store();

      assertThat(countPosts(replica, group, "ann")).isZero();
      assertThatThrownBy(() -> countPosts(replica, group, "(host 1)"))
          .hasCauseInstanceOf(DamagedBatch.class);
    }

    repair();
    try (TestReplica replica = start()) {
      assertThat(countPosts(replica, group, "(host 1)")).isOne();
      replica.commit(Deed.NONE, group, new Command.RemovePost("ann", intact - 1));
      replica.store();
      assertThat(countPosts(replica, group, "(host 1)")).isZero();
    }
    assertThat(Files.readString(entries(), ISO_8859_1)).doesNotContain("brittle");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void retentionOfAGroupWaitsForTheRepairOfItsPost(boolean hasIndexes) throws IOException {
    long rule = writeExpiredGroup();
    damage("brittle");
    if (!hasIndexes) {
      file().deleteDerived();
    }
    try (TestReplica replica = start()) {
      assertThatThrownBy(() -> expired(replica, rule)).hasCauseInstanceOf(DamagedBatch.class);
    }

    repair();
    try (TestReplica replica = start()) {
      assertThat(expired(replica, rule).getDeletionsList()).hasSize(2);
    }
  }

  @Test
  void retentionOfAGroupIgnoresDamageThatItHasPassed() throws IOException {
    long rule = writeExpiredGroup();
    try (TestReplica replica = start()) {
      commit(replica, new Command.MarkExpired(rule, rule - 3));
      replica.store();
    }
    damage("fragile");
    file().deleteDerived();
    try (TestReplica replica = start()) {
      assertThat(expired(replica, rule).getDeletionsList()).hasSize(2);
    }
  }

  /** Returns the index of a group's rule, which directly follows two posts that have expired. */
  private long writeExpiredGroup() throws IOException {
    GroupRef group = new GroupRef(3, "choir");
    try (TestReplica replica = start()) {
      commit(replica, new Command.CreateGroup("ann", group.name(), "", "", true, 1));
      replica.commit(Deed.NONE, group, post("ann", "brittle"));
      replica.commit(Deed.NONE, group, post("ann", "intact"));
      long rule =
          replica
              .commit(new Deed(Deed.host(1), 0), group, new Command.SetRetention(1, 0, 0, 0))
              .firstIndex();
      long clock = 0;
      for (long tick : new long[] {0, RetentionPolicy.TICKS_PER_DAY + 1}) {
        clock =
            commit(
                replica,
                new Command.SetRetentionClock(
                    tick, 1, false, false, clock, EntryCodec.EARLIEST_TIME_MS));
      }
      replica.store();
      backup = replica.storage.committed(1, Integer.MAX_VALUE);
      return rule;
    }
  }

  private static ExpiredReply expired(TestReplica replica, long rule) {
    return RetentionQuery.answer(
        1, replica.reads, ExpiredRequest.newBuilder().setRule(rule).build());
  }

  private static int countPosts(TestReplica replica, GroupRef group, String caller) {
    HistoryRequest newest =
        HistoryRequest.newBuilder()
            .setCaller(caller)
            .setWithGroups(true)
            .setGroup(group.id())
            .setUpToIndex(replica.reads.appliedIndex())
            .setLimit(500)
            .build();
    return new TimelineQueries(1, replica.reads).history(newest).getPostsCount();
  }

  @Test
  void reportOfADamagedPostLacksOnlyItsGroup() throws IOException {
    GroupRef group = new GroupRef(3, "choir");
    try (TestReplica replica = start()) {
      commit(replica, new Command.CreateGroup("ann", group.name(), "", "", true, 1));
      long brittle = replica.commit(Deed.NONE, group, post("ann", "brittle")).firstIndex();
      long intact = replica.commit(Deed.NONE, group, post("ann", "intact")).firstIndex();
      commit(replica, report(brittle, intact));
      replica.store();
    }
    try (TestReplica replica = start()) {
      damage("brittle");
      LookupReply reply = readLastReport(replica);

      assertThat(reply.getCommandsList()).hasSize(1);
      assertThat(reply.getReportedGroupsMap()).containsOnlyKeys(replica.reads.appliedIndex() - 1);
      assertThat(notes().damage()).isPresent();
    }
  }

  private static Command report(Long... posts) {
    return new Command.Report("bob", "ann", List.of(posts), "rude", ByteString.EMPTY, List.of(), 1);
  }

  private static LookupReply readLastReport(TestReplica replica) {
    return new TimelineQueries(1, replica.reads)
        .lookup(
            LookupRequest.newBuilder()
                .setCaller("(host 1)")
                .setAppliedIndex(replica.reads.appliedIndex())
                .addIndexes(replica.reads.appliedIndex())
                .setWithReportedGroups(true)
                .build());
  }

  @Test
  void damagedEditCostsOnlyItsPost() throws IOException {
    damage("longer than before");
    try (TestReplica replica = start()) {
      deleteAndEdit(replica);
      assertThat(texts(replica)).containsExactly("oldest", "fragile", "corrected", "newest");
    }
    repair();
    assertRepaired();
  }

  @Test
  void hostOfAClusterGivesNoPageWithAGap() throws IOException {
    onlyVoter = OptionalInt.empty();
    try (TestReplica replica = start()) {
      damage("fragile");
      assertThatThrownBy(() -> texts(replica)).hasCauseInstanceOf(DamagedBatch.class);
      commit(replica, report(fragile));
      assertThatThrownBy(() -> readLastReport(replica)).hasCauseInstanceOf(DamagedBatch.class);
    }
  }

  @Test
  void damagedCredentialsStopAStartAndRepairNamesWhoLostASecret() throws IOException {
    try (TestReplica replica = start()) {
      deleteAndEdit(replica);
      commit(replica, new Command.RemoveSecondFactors("eve", fragile - 2));
    }
    damage("passkeys of ann");
    damage("fragile");
    assertThatThrownBy(this::start).hasMessageContaining("parley repair");

    assertThat(repair().lostSecrets()).containsExactly("ann");
    assertRepaired();
  }

  private void deleteAndEdit(TestReplica replica) {
    commit(replica, new Command.RemovePost("ann", fragile + 1));
    commit(replica, edit(fragile + 2, "corrected"));
    commit(replica, new Command.RemoveUser("bob"));
    commit(replica, post("ann", "newest"));
    replica.store();
  }

  private void assertRepaired() throws IOException {
    try (TestReplica replica = start()) {
      assertThat(texts(replica))
          .containsExactly("oldest", "fragile", "corrected", "longer than before", "newest");
      StateCheck check = replica.storage.newCheck();
      while (check.step()) {}
    }
    assertThat(notes().damage()).isEmpty();
    assertThat(Files.readString(entries(), ISO_8859_1))
        .doesNotContain("regretted", "misspelled", "farewell", "a picture")
        .containsOnlyOnce("longer than before");
  }

  private BatchRepair.Repaired repair() throws IOException {
    return BatchRepair.run(
        file(),
        to -> {
          for (AcceptedBatch row : backup) {
            to.onBatch(row.slot(), EntryCodec.withoutSecrets(row.batch().bytes()));
          }
        },
        () -> notes().damaged("replaced", true));
  }

  private TestReplica start() throws IOException {
    return new TestReplica(
        file(), new StorageRepair(host, onlyVoter, () -> false, () -> 11, vacant -> {}).open());
  }

  private void damage(String text) throws IOException {
    TestLog.damage(host.timeline(), text);
  }

  private static long commit(TestReplica replica, Command... commands) {
    AppliedSlot slot = replica.commitProven(commands);
    assertThat(slot.ineffective()).isEmpty();
    replica.write();
    return slot.firstIndex();
  }

  private static List<String> texts(TestReplica replica) {
    TimelineReads.Selection all =
        new TimelineReads.Selection(
            Optional.empty(), 0, replica.reads.appliedIndex(), 100, false, false, Optional.empty());
    return replica.reads.posts(all).posts().stream().map(one -> one.post().text()).toList();
  }

  private static Command user(String name) {
    return new Command.CreateUser(name, Command.Profile.EMPTY, "hash", 1);
  }

  private static Command factors(String name) {
    return new Command.SetSecondFactors(
        name,
        ByteString.copyFromUtf8("passkeys of " + name),
        ByteString.copyFromUtf8("secret"),
        false,
        0,
        ByteString.EMPTY);
  }

  private static Command.Post post(String author, String text) {
    return new Command.Post(author, text, 1, 0, true);
  }

  private static Command edit(long index, String text) {
    return new Command.EditPost("ann", index, text, More.NONE);
  }

  private Path entries() {
    return host.timeline().resolve("timeline.entries");
  }

  private DatabaseFile file() {
    return new DatabaseFile(host.timeline(), host.acknowledged());
  }

  private RepairNotes notes() {
    return new RepairNotes(host.timeline());
  }
}
