package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.Identity;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Picture;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.core.Writers;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.state.values.Mutes;

/** What each command does, and when it is refused. */
class CommandsTest extends TimelineTest {

  private static final Command.Profile PROFILE = new Command.Profile("Änn", "me");

  private Account account(String name) {
    return timeline.community().accounts().of(timeline.community().users().id(name));
  }

  // ---------------------------------------------------------------- users and follows

  @Test
  void followHoldsSinceItsIndexAndFolloweesAreInOrderOfFollowing() {
    registeredWithUsers("cy", "ann", "bob");
    assertThat(Graphs.users(timeline.community())).containsExactly("cy", "ann", "bob");
    expect(Outcome.DONE, new Command.Follow("ann", "bob"), new Command.Follow("ann", "cy"));
    assertThat(Graphs.followees(timeline.community(), "ann")).containsExactly("bob", "cy");
    expect(Outcome.DONE, new Command.Unfollow("ann", "bob"), new Command.Follow("ann", "bob"));
    assertThat(Graphs.followees(timeline.community(), "ann")).containsExactly("cy", "bob");
    assertThat(Graphs.since(timeline.community(), "ann", "cy")).isEqualTo(5);
    assertThat(Graphs.since(timeline.community(), "ann", "bob")).isEqualTo(7);
    assertThat(Graphs.since(timeline.community(), "bob", "ann")).isZero();
  }

  @Test
  void followAndUnfollowAreRefusedWithTheReason() {
    registeredWithUsers("ann", "bob");
    expect(
        Outcome.INVALID_USER,
        new Command.Follow("ann", "nobody"),
        new Command.Follow("nobody", "ann"),
        new Command.Follow("ann", "ann"),
        new Command.Unfollow("ann", "ann"));
    expect(Outcome.NOT_FOLLOWING, new Command.Unfollow("ann", "bob"));
    expect(Outcome.DONE, new Command.Follow("ann", "bob"));
    expect(Outcome.ALREADY_FOLLOWING, new Command.Follow("ann", "bob"));
  }

  @Test
  void anyNamesAndTextsAreTakenButNoTwoNamesThatDifferInCaseOnly() {
    registeredWithUsers("", "\u0000", "ann\n", "\uD83D\uDE00");
    expect(Outcome.DONE, post("", ""), new Command.CreateUser("Ann"));
    expect(Outcome.NAME_TOO_SIMILAR, new Command.CreateUser("ann"));
    expect(Outcome.USER_EXISTS, new Command.CreateUser("Ann"));
    expect(Outcome.INVALID_USER, post("ann", "not Ann"), new Command.RemoveUser("ann"));
    expect(Outcome.DONE, new Command.RemoveUser("Ann"));
    expect(Outcome.NAME_TOO_SIMILAR, new Command.CreateUser("ANN"));
    expect(Outcome.USER_REMOVED, new Command.CreateUser("Ann"));
  }

  // ---------------------------------------------------------------- accounts

  private static Command.AddToken token(String name, int digest, long createdMs, long expiresMs) {
    return new Command.AddToken(
        name, new Command.Token(digest(digest), "device " + digest, createdMs, expiresMs));
  }

  private static ByteString digest(int digest) {
    return ByteString.copyFrom(new byte[] {(byte) digest});
  }

  private List<String> devices(String name) {
    return account(name).tokens().stream().map(given -> given.token().device()).toList();
  }

  @Test
  void nameWithAPasswordIsItsOwners() {
    registeredWithUsers("ann", "bob");
    expect(Outcome.DONE, new Command.SetPassword("ann", "hash"), new Command.Follow("bob", "ann"));
    expect(
        Outcome.NOT_PROVEN,
        post("ann", "not me"),
        new Command.Follow("ann", "bob"),
        new Command.SetProfile("ann", PROFILE),
        new Command.SetPassword("ann", ""),
        token("ann", 1, 0, 9),
        new Command.RemoveToken("ann", ByteString.EMPTY),
        new Command.MarkRead("ann", 1),
        begin("ann", "bob", 1, 1),
        new Command.Mute("ann", "bob", false),
        new Command.RemovePost("ann", 1),
        new Command.RemoveUser("ann"));
    expectProven(Outcome.DONE, post("ann", "me"), new Command.SetPassword("ann", ""));
    expect(Outcome.DONE, post("ann", "anybody"));
  }

  @Test
  void userHasProfileAndPasswordFromTheFirstMomentOn() {
    registeredWithUsers();
    expect(Outcome.DONE, new Command.CreateUser("ann", PROFILE, "hash", 7_999));
    expect(Outcome.NOT_PROVEN, post("ann", "too late"));
    assertThat(account("ann"))
        .isEqualTo(
            new Account(PROFILE, 1, "hash", 1, Identity.NONE, List.of(), Account.ReadMarks.NONE));
    assertThat(timeline.community().member(0).createdMs()).isEqualTo(7_000);
  }

  @Test
  void readingOnlyGoesForwardAndNotBeyondTheEnd() {
    registeredWithUsers("ann");
    expect(Outcome.INVALID_USER, new Command.MarkRead("bob", 1));
    expect(
        Outcome.DONE,
        new Command.MarkRead("ann", 1),
        new Command.MarkRead("ann", 0),
        new Command.MarkRead("ann", -1));
    assertThat(account("ann").read().timeline()).isEqualTo(1);
    expect(Outcome.DONE, new Command.MarkRead("ann", Long.MAX_VALUE));
    assertThat(account("ann").read().timeline()).isEqualTo(5).isEqualTo(timeline.appliedIndex());
    expect(
        Outcome.DONE, new Command.MarkRead("ann", 0, 3, 2), new Command.MarkRead("ann", 0, 2, 99));
    assertThat(account("ann").read()).isEqualTo(new Account.ReadMarks(5, 3, 7));
  }

  @Test
  void tokensEndOneByOneOrAllTogetherOrWithANewPassword() {
    registeredWithUsers("ann", "bob");
    expect(Outcome.DONE, token("ann", 1, 0, 9), token("ann", 2, 0, 9), token("ann", 3, 0, 9));
    expect(Outcome.DONE, new Command.RemoveToken("ann", digest(2)));
    expect(
        Outcome.NO_SUCH_TOKEN,
        new Command.RemoveToken("ann", digest(2)),
        new Command.RemoveToken("bob", digest(1)));
    assertThat(devices("ann")).containsExactly("device 1", "device 3");
    Command all = new Command.RemoveToken("ann", ByteString.EMPTY);
    expect(Outcome.DONE, all, all);
    assertThat(account("ann")).isEqualTo(Account.NONE);
    expect(Outcome.DONE, token("ann", 1, 0, 9), new Command.SetPassword("ann", "hash"));
    assertThat(devices("ann")).isEmpty();
  }

  @Test
  void ofTooManyTokensTheExpiredOnesEndFirstAndThenTheOldest() {
    registeredWithUsers("ann");
    for (int i = 1; i <= Account.TOKENS_MAX; i++) {
      expect(Outcome.DONE, token("ann", i, i, i == 5 ? 30 : 1_000));
    }
    expect(Outcome.DONE, token("ann", 21, 30, 1_000));
    assertThat(devices("ann"))
        .hasSize(Account.TOKENS_MAX)
        .contains("device 1", "device 21")
        .doesNotContain("device 5");
    expect(Outcome.DONE, token("ann", 22, 31, 1_000));
    assertThat(devices("ann"))
        .hasSize(Account.TOKENS_MAX)
        .startsWith("device 2")
        .endsWith("device 22");
  }

  @Test
  void textsLeaveTheLogWhenNoAccountHasThemAnyMore() {
    registeredWithUsers();
    expect(Outcome.DONE, new Command.CreateUser("ann", PROFILE, "hash", 0));
    expectProven(Outcome.DONE, new Command.SetProfile("ann", PROFILE));
    assertThat(timeline.removals().hasText(1)).as("the password is still from there").isFalse();
    expectProven(
        Outcome.NO_SUCH_POST, new Command.RemovePost("ann", 1), new Command.RemovePost("ann", 2));
    expectProven(Outcome.DONE, new Command.SetPassword("ann", "new hash"), token("ann", 1, 0, 9));
    assertThat(timeline.removals().hasText(1)).isTrue();
    assertThat(expectProven(Outcome.DONE, new Command.RemoveUser("ann")).changes())
        .containsSubsequence(
            new Change.AccountStands(0, Account.NONE),
            new Change.TextRemoved(2),
            new Change.TextRemoved(3),
            new Change.TextRemoved(4),
            new Change.UserRemoved(0));
    assertThat(timeline.community().accounts().of(0)).isEqualTo(Account.NONE);
  }

  // ---------------------------------------------------------------- reactions and mutes

  private static Command begin(String name, String author, long index, long key) {
    return new Command.React(name, author, index, Command.React.Kind.LIKE, 0, key, 5);
  }

  private static Command end(String name, String author, long index, long began) {
    return new Command.React(name, author, index, Command.React.Kind.LIKE, began, 0, 5);
  }

  @Test
  void reactionBeginsOnceForEachKeyThroughWhicheverFrontend() {
    registeredWithUsers("ann", "bob");
    apply(Script.register(F2, 2, 0));
    expect(Outcome.DONE, post("ann", "hi"));
    expect(Outcome.DONE, begin("bob", "ann", 3, 77));
    expect(Outcome.ALREADY_POSTED, begin("bob", "ann", 3, 77));
    expect(Outcome.ALREADY_POSTED, F2, false, begin("bob", "ann", 3, 77));
    expect(Outcome.DONE, begin("ann", "ann", 3, 77), begin("bob", "ann", 3, 78));
  }

  @Test
  void reactionNeedsBothUsersAndAPostThatIsThere() {
    registeredWithUsers("ann", "bob", "cy");
    expect(
        Outcome.DONE,
        new Command.SetProfile("ann", PROFILE),
        post("ann", "gone"),
        post("ann", "there"));
    expect(Outcome.DONE, new Command.RemovePost("ann", 5), new Command.RemoveUser("cy"));
    expect(
        Outcome.INVALID_USER,
        begin("dan", "ann", 6, 1),
        begin("cy", "ann", 6, 1),
        begin("bob", "cy", 6, 1));
    expect(
        Outcome.NO_SUCH_POST,
        begin("bob", "ann", 0, 1),
        begin("bob", "ann", 4, 1),
        begin("bob", "ann", 5, 1),
        begin("bob", "ann", 9, 1));
    Script inOneSlot = Script.of(F1, timeline.nextSequence(F1));
    inOneSlot.add(begin("bob", "ann", 6, 1)).add(begin("bob", "ann", 9, 2));
    assertThat(apply(inOneSlot.entries()).results())
        .containsExactly(
            new Result.Executed(Outcome.DONE, 9), new Result.Executed(Outcome.NO_SUCH_POST, 0));
  }

  @Test
  void reactionEndsOnceAndNeedsNoPostAnyMore() {
    registeredWithUsers("ann", "bob");
    expect(Outcome.DONE, post("ann", "hi"), new Command.SetProfile("bob", PROFILE));
    expect(Outcome.DONE, begin("bob", "ann", 3, 1), new Command.RemoveUser("ann"));
    assertThat(expect(Outcome.DONE, end("bob", "ann", 3, 5)).changes())
        .containsOnlyOnce(new Change.TextRemoved(5));
    expect(
        Outcome.NO_SUCH_POST,
        end("bob", "ann", 3, 5),
        end("bob", "ann", 3, 4),
        end("bob", "ann", 3, 8),
        end("bob", "ann", 3, -1),
        new Command.RemovePost("bob", 5));
    expect(Outcome.INVALID_USER, end("ann", "ann", 3, 5));
  }

  @Test
  @Tag("exhaustive")
  void keysWhoseReactionsAreOldestAreForgotten() {
    registeredWithUsers("ann");
    Script many = Script.of(F1, 2);
    for (int key = 0; key <= Writers.KEPT_MAX; key++) {
      many.add(begin("ann", "ann", 1, key));
    }
    assertThat(apply(many.entries()).changes())
        .filteredOn(change -> change instanceof Change.ReactionForgotten)
        .containsExactly(new Change.ReactionForgotten(2));
    expect(Outcome.ALREADY_POSTED, begin("ann", "ann", 1, 1));
    expect(Outcome.DONE, begin("ann", "ann", 1, 0));
  }

  private static Command mute(String name, String muted) {
    return new Command.Mute(name, muted, false);
  }

  private static Command unmute(String name, String muted) {
    return new Command.Mute(name, muted, true);
  }

  private List<String> muted(String name) {
    Community community = timeline.community();
    return Arrays.stream(community.mutes().of(community.users().id(name)).ids())
        .mapToObj(community.users()::name)
        .toList();
  }

  @Test
  void userIsMutedUntilTheEndOfTheMuteOrOfEitherUser() {
    registeredWithUsers("ann", "bob", "cy", "dan");
    expect(Outcome.DONE, mute("ann", "cy"), mute("ann", "bob"), mute("cy", "dan"));
    expect(Outcome.ALREADY_FOLLOWING, mute("ann", "bob"));
    expect(Outcome.INVALID_USER, mute("ann", "ann"), mute("ann", "eve"), mute("eve", "ann"));
    expect(Outcome.NOT_FOLLOWING, unmute("bob", "ann"));
    assertThat(muted("ann")).containsExactly("bob", "cy");
    assertThat(timeline.community().mutes().of(0).include(1, 7)).isTrue();
    assertThat(timeline.community().mutes().of(1).include(0, 7)).isFalse();
    expect(Outcome.DONE, unmute("ann", "bob"));
    assertThat(muted("ann")).containsExactly("cy");
    assertThat(expect(Outcome.DONE, new Command.RemoveUser("cy")).changes())
        .contains(new Change.Unmuted(0, 2), new Change.Unmuted(2, 3));
    assertThat(muted("ann")).isEmpty();
  }

  /** No clock decides here: whoever asks brings the time. */
  @Test
  void aMuteEndsForQuestionsFromItsTimeOnAndALaterOneReplacesIt() {
    registeredWithUsers("ann", "bob", "cy");
    Command mute = new Command.Mute("ann", "bob", false, 500);
    expect(Outcome.DONE, mute("ann", "cy"), mute);
    expect(Outcome.ALREADY_FOLLOWING, mute);
    Mutes mutes = timeline.community().mutes().of(0);
    assertThat(LongStream.of(0, 499, 500).mapToObj(now -> mutes.include(1, now)))
        .containsExactly(true, true, false);
    assertThat(mutes.include(2, Long.MAX_VALUE)).as("a mute without an end").isTrue();

    AppliedSlot longer = expect(Outcome.DONE, new Command.Mute("ann", "bob", false, 900));
    assertThat(longer.changes()).contains(new Change.Unmuted(0, 1), new Change.Muted(0, 1, 900));
    assertThat(timeline.community().mutes().of(0).end(1)).isEqualTo(900);
    expect(Outcome.DONE, mute("ann", "bob"));
    assertThat(timeline.community().mutes().of(0).end(1)).isZero();
    expect(Outcome.DONE, unmute("ann", "bob"));
    assertThat(muted("ann")).containsExactly("cy");
  }

  // ---------------------------------------------------------------- pictures

  private static Picture picture(int file) {
    return new Picture(0, ByteString.copyFrom(new byte[32]), file, 480, "a cat", 9);
  }

  private static Command showing(int file) {
    return new Command.SetProfile("ann", new Command.Profile("", "", picture(file)));
  }

  private List<Long> hiddenBy(Command command) {
    return expect(Outcome.DONE, command).changes().stream()
        .filter(Change.PicturesHidden.class::isInstance)
        .map(change -> ((Change.PicturesHidden) change).index())
        .toList();
  }

  @Test
  void pictureIsAddedAgainUntilItIsRemoved() {
    registeredWithUsers("ann");
    Command again = new Command.AddPicture("ann", picture(1), 2);
    Command remove = new Command.RemovePicture("ann", 2);
    expect(Outcome.DONE, new Command.AddPicture("ann", picture(1), 0));
    expect(Outcome.DONE, again);
    expect(
        Outcome.INVALID_USER,
        new Command.AddPicture("bob", picture(1), 0),
        new Command.RemovePicture("bob", 2));
    expect(Outcome.DONE, remove);
    expect(Outcome.NO_SUCH_POST, remove, again);
  }

  @Test
  void picturesMayGoWithWhateverShowedThem() {
    registeredWithUsers("ann");
    expect(Outcome.DONE, post("ann", "one"), post("ann", "two"));
    assertThat(hiddenBy(new Command.RemovePost("ann", 2))).containsExactly(2L);
    assertThat(hiddenBy(new Command.RemovePost("ann", 3, true))).isEmpty();
    assertThat(hiddenBy(showing(1))).isEmpty();
    assertThat(account("ann").profile().picture()).isEqualTo(picture(1));
    assertThat(hiddenBy(showing(2))).containsExactly(6L);
    assertThat(hiddenBy(new Command.AddPicture("ann", picture(3), 0))).isEmpty();
    assertThat(hiddenBy(new Command.RemovePicture("ann", 8))).containsExactly(8L);
    assertThat(hiddenBy(new Command.RemoveUser("ann"))).containsExactly(7L);
  }

  // ---------------------------------------------------------------- removing

  @Test
  void postIsRemovedOnceAndKeepsItsIndex() {
    registeredWithUsers("ann", "bob");
    expect(Outcome.DONE, post("ann", "one"), post("ann", "two"));
    AppliedSlot removed = expect(Outcome.DONE, new Command.RemovePost("ann", 3));
    assertThat(removed.lastIndex()).isEqualTo(5);
    assertThat(timeline.removals().hasText(3)).isTrue();
    assertThat(timeline.removals().hasText(4)).isFalse();
    expect(
        Outcome.NO_SUCH_POST,
        new Command.RemovePost("ann", 3),
        new Command.RemovePost("ann", 0),
        new Command.RemovePost("ann", 6));
    expect(Outcome.INVALID_USER, new Command.RemovePost("cy", 4));
  }

  @Test
  void removedUserHasNoFollowsAndNobodyGetsTheName() {
    registeredWithUsers("ann", "bob", "cy");
    apply(Script.of(F1, 4).follow("ann", "bob").follow("bob", "ann").follow("cy", "bob").entries());
    expect(Outcome.DONE, new Command.RemoveUser("bob"));
    assertThat(Graphs.users(timeline.community())).containsExactly("ann", "cy");
    for (String user : Graphs.users(timeline.community())) {
      assertThat(Graphs.followees(timeline.community(), user)).isEmpty();
    }
    expect(Outcome.USER_REMOVED, new Command.CreateUser("bob"), new Command.RemoveUser("bob"));
    expect(
        Outcome.INVALID_USER,
        new Command.RemoveUser("dan"),
        post("bob", "me again"),
        new Command.Follow("ann", "bob"),
        new Command.Follow("bob", "ann"),
        new Command.RemovePost("bob", 1));
  }

  /** Each host compares its stored hashes with those of a host of another release (R17). */
  @Test
  void commandsOfFormerFormatsLeaveTheSameHashesForEver() {
    apply(
        List.of(
            new Entry(F1, 0, new Command.Register(1, 0)),
            new Entry(0, 0, new Command.RaiseFormat(EntryCodec.CONVERSATION_FORMAT))));
    expectProven(
        Outcome.DONE,
        new Command.CreateUser("ann", PROFILE, "", 7_000),
        new Command.CreateUser("bob"),
        new Command.CreateUser("cy"),
        new Command.Follow("ann", "bob", 5),
        new Command.Follow("bob", "ann"),
        new Command.Unfollow("ann", "bob"),
        new Command.Post("ann", "one", 1, 2, true, new Command.PostKey(7, 1)),
        new Command.Post("bob", "two", 0, 0, false).with(new More(7, "ann", List.of("ann"), "w")),
        new Command.RemovedPost("bob", new Command.PostKey(7, 1)),
        new Command.SetProfile("ann", new Command.Profile("Ann", "")),
        new Command.SetPassword("cy", "hash"),
        token("cy", 1, 1, 2),
        new Command.RemoveToken("cy", ByteString.EMPTY),
        new Command.MarkRead("ann", 3),
        new Command.MarkRead("ann", 4, 3, 2));
    expectProven(
        Outcome.DONE,
        begin("bob", "ann", 7, 9),
        begin("cy", "ann", 7, 9),
        mute("ann", "bob"),
        mute("bob", "ann"),
        unmute("ann", "bob"),
        new Command.RemovePost("bob", 8),
        new Command.RemoveUser("cy"));
    AppliedSlot last = expectProven(Outcome.DONE, end("bob", "ann", 7, 16));
    assertThat(last.lastIndex()).isEqualTo(23);
    assertThat(last.digest()).isEqualTo(0xde1e389db8c310aeL);
    assertThat(timeline.stateHash()).isEqualTo(0x13ca638fd976b038L);
  }
}
