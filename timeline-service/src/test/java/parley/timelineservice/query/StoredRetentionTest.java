package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Picture;
import parley.log.Poll;
import parley.log.RecordKind;
import parley.log.RetentionPolicy;
import parley.proto.store.Clip;
import parley.proto.store.ExpiredReply;
import parley.proto.store.ExpiredRequest;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.Result;
import parley.timelineservice.state.reads.PictureUse;
import parley.timelineservice.state.retention.Retention;
import parley.timelineservice.store.TestReplica;

/** What retention finds on real storage leaves its files, and its state survives a restart. */
class StoredRetentionTest {

  private static final long NOW_MS = 1_800_000_000_000L;
  private static final Deed HOST = new Deed(Deed.host(1), 0);

  @TempDir private Path folder;
  private TestReplica replica;

  @BeforeEach
  void open() {
    replica = new TestReplica(folder);
    replica.raiseFormat();
    for (String name : List.of("ann", "bob")) {
      replica.commit(new Command.CreateUser(name, Command.Profile.EMPTY, "hash", NOW_MS));
    }
  }

  @AfterEach
  void close() {
    replica.close();
  }

  private Retention retention() {
    return replica.timeline.community().retention();
  }

  private long commit(Command command) {
    AppliedSlot slot = replica.commitProven(command);
    assertThat(outcome(slot)).as("%s", command).isEqualTo(Outcome.DONE);
    return slot.lastIndex();
  }

  private static Outcome outcome(AppliedSlot slot) {
    return ((Result.Executed) slot.results().get(0)).outcome();
  }

  private static Command.Post post(String text) {
    return (Command.Post) new Command.Post("ann", text, 0, 0, false).at(NOW_MS);
  }

  private void setClock(long tick, boolean jumped) {
    commit(
        new Command.SetRetentionClock(tick, 1, jumped, false, retention().clock().index(), NOW_MS));
  }

  /** Sets a rule of one day, and starts the clock. */
  private long setRule() {
    long rule = replica.commit(HOST, new Command.SetRetention(1, 0, 0, 0)).lastIndex();
    setClock(0, false);
    return rule;
  }

  private void passADay() {
    setClock(RetentionPolicy.TICKS_PER_DAY + 1, false);
  }

  private ExpiredReply page(long rule) {
    return RetentionQuery.answer(
        1, replica.reads, ExpiredRequest.newBuilder().setRule(rule).build());
  }

  private void sweep(long rule) {
    ExpiredReply page = page(rule);
    for (Entry entry : page.getDeletionsList().stream().map(EntryCodec::entry).toList()) {
      assertThat(outcome(replica.commit(Deed.NONE, entry.group(), entry.command())))
          .isEqualTo(Outcome.DONE);
    }
    commit(new Command.MarkExpired(rule, page.getThroughIndex()));
  }

  @Test
  void expiredTextsAndPicturesLeaveAllFiles() throws Exception {
    Picture picture = new Picture(0, ByteString.copyFrom(new byte[32]), 8, 6, "a-description", 99);
    long upload = commit(new Command.AddPicture("ann", picture, 0, false, NOW_MS));
    commit(
        post("with-a-picture").with(More.NONE.withPictures(List.of(picture.withUpload(upload)))));
    long edited = commit(post("first-version"));
    commit(
        new Command.EditPost("ann", edited, "second-version", ByteString.EMPTY, false, NOW_MS, 0));
    commit(new Command.SetLocked("ann", true));
    replica.commit(Deed.NONE, GroupRef.followers(0, "ann"), post("for-followers"));
    commit(
        new Command.TalkMessage(
            "ann",
            0,
            List.of("bob"),
            "a-message",
            ByteString.EMPTY,
            Command.PostKey.NONE,
            false,
            NOW_MS));
    long pinned = commit(post("pinned-post"));
    commit(RecordKind.PIN.put("ann", pinned, ByteString.EMPTY, Command.RecordWrite.NEW));
    long rule = setRule();
    passADay();
    commit(post("young-post"));
    replica.store();
    String[] expired = {
      "a-description", "with-a-picture", "second-version", "for-followers", "a-message"
    };
    assertThat(replica.files()).contains(expired);

    sweep(rule);

    replica.awaitNoFileHas(expired);
    assertThat(replica.files())
        .contains("pinned-post", "young-post")
        .doesNotContain("first-version");
    assertThat(PictureUse.of(replica.reads, picture.name()).isRemoved()).isTrue();

    commit(RecordKind.PIN.drop("ann", pinned, Command.RecordWrite.ANY));
    replica.store();
    long hash = replica.timeline.stateHash();
    replica.close();
    replica = new TestReplica(folder);
    assertThat(replica.timeline.stateHash()).isEqualTo(hash);
    assertThat(page(rule).getThroughIndex()).as("what is examined again").isZero();

    sweep(Command.MarkExpired.UNPINNED);

    replica.awaitNoFileHas("pinned-post");
    assertThat(retention().unpinned(1)).isEmpty();
  }

  @Test
  void allFilesOfAClipExpireWithItsPost() throws Exception {
    List<ByteString> files =
        Stream.of("a", "b", "c").map(letter -> ByteString.copyFromUtf8(letter.repeat(32))).toList();
    Picture pending = Picture.ofPendingClip(files.get(0), "a-description", 1);
    long upload = commit(new Command.AddPicture("ann", pending, 0, false, NOW_MS));
    Clip parts = Clip.newBuilder().setPoster(files.get(1)).addChunks(files.get(2)).build();
    Picture clip = Picture.ofClip(files.get(0), 8, 6, 99, "", parts);
    commit(new Command.AddPicture("ann", clip, upload, false, NOW_MS));
    commit(post("with-a-clip").with(More.NONE.withPictures(List.of(clip.withUpload(upload)))));
    long rule = setRule();
    passADay();
    replica.store();
    assertThat(replica.files()).contains("a-description", "with-a-clip");
    assertThat(clip.names())
        .hasSize(3)
        .allMatch(name -> PictureUse.of(replica.reads, name).isShown());

    sweep(rule);

    replica.awaitNoFileHas("a-description", "with-a-clip");
    assertThat(clip.names()).allMatch(name -> PictureUse.of(replica.reads, name).isRemoved());
  }

  @Test
  void aPollThatARuleHasPassedOverIsFoundAfterItsEndAndARestart() {
    long endsMs = NOW_MS + 60_000;
    Poll options = new Poll(List.of("Yes", "No"), false, false, endsMs);
    long poll = commit(post("Tea?").with(More.NONE.withPoll(options)));
    long rule = setRule();
    passADay();
    sweep(rule);
    ExpiredRequest polls =
        ExpiredRequest.newBuilder()
            .setRule(Command.MarkExpired.UNPINNED)
            .setPollsAfterIndex(0)
            .build();
    ExpiredReply open = RetentionQuery.answer(1, replica.reads, polls);
    assertThat(open.getDeletionsList()).isEmpty();
    assertThat(open.getPolls().getFirstOpenIndex()).isEqualTo(poll);

    long tick = retention().clock().last().tick() + 1;
    commit(
        new Command.SetRetentionClock(tick, 1, false, false, retention().clock().index(), endsMs));
    replica.store();
    replica.close();
    replica = new TestReplica(folder);

    assertThat(RetentionQuery.answer(1, replica.reads, polls).getDeletionsList())
        .map(entry -> EntryCodec.entry(entry).command())
        .containsExactly(new Command.RemovePost("ann", poll, false, 0, rule));
  }

  @Test
  void onlyARuleThatAppliesCanDelete() {
    long post = commit(post("text"));
    long rule = setRule();
    Command expire = new Command.RemovePost("ann", post, false, 0, rule);
    assertThat(outcome(replica.commit(expire))).as("waiting").isEqualTo(Outcome.OUT_OF_SEQUENCE);

    setClock(RetentionPolicy.TICKS_PER_DAY + 1, true);
    assertThat(outcome(replica.commit(expire))).as("suspended").isEqualTo(Outcome.OUT_OF_SEQUENCE);
    assertThat(retention().clock().problem().orElseThrow()).contains("parley retention --resume");

    passADay();
    replica.commit(HOST, retention().ruleAt(rule).changeTo(2, retention().clock()));
    assertThat(outcome(replica.commit(expire))).as("changed").isEqualTo(Outcome.OUT_OF_SEQUENCE);
  }

  @Test
  void anErasedPostStillContradictsAClockThatWasSetBack() {
    long dayMs = 86_400_000;
    long erased = commit(post("right").at(NOW_MS + 100 * dayMs));
    commit(post("wrong").at(NOW_MS + 5 * dayMs));
    commit(new Command.RemovePost("ann", erased));
    replica.store();

    assertThat(new AgeSearch(replica.reads, NOW_MS + 101 * dayMs).lastOlderThan(50))
        .isLessThan(erased);
  }
}
