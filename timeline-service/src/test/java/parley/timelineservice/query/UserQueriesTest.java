package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Picture;
import parley.proto.store.AccountReply;
import parley.proto.store.AccountRequest;
import parley.proto.store.FolloweesReply;
import parley.proto.store.FolloweesRequest;
import parley.proto.store.HistoryRequest;
import parley.proto.store.Profile;
import parley.proto.store.ProfilesRequest;
import parley.proto.store.UsersReply;
import parley.proto.store.UsersRequest;
import parley.timelineservice.state.Script;

/** A replica tells frontends of users, their profiles, accounts and follows. */
class UserQueriesTest {

  private static final Picture PICTURE =
      new Picture(7, ByteString.copyFromUtf8("the cat file"), 640, 480, "me", 9);

  private final MemoryTimeline timeline = new MemoryTimeline();
  private final TimelineQueries queries = new TimelineQueries(1, timeline.reads());

  /**
   * Ann has a password, follows bob since index 3 and cy since 5, and has muted dan and bob; cy has
   * a token. Eve is the last of the five.
   */
  @BeforeEach
  void users() {
    timeline.apply(Script.register(1, 1, 0));
    Command.Token token = new Command.Token(ByteString.copyFromUtf8("digest"), "phone", 5, 9_000);
    Script script =
        Script.of(1, 1)
            .create("ann", "bob")
            .follow("ann", "bob")
            .create("cy")
            .follow("ann", "cy")
            .create("dan")
            .post("ann", "first")
            .add(new Command.SetProfile("ann", new Command.Profile("Änne", "about me", PICTURE)))
            .add(new Command.AddToken("cy", token))
            .add(new Command.MarkRead("cy", 4, 3, 2))
            .add(new Command.Mute("ann", "dan", false))
            .add(new Command.Mute("ann", "bob", false, 500))
            .add(new Command.SetPassword("ann", "hash"))
            .add(new Command.CreateUser("eve", Command.Profile.EMPTY, "", 7_900));
    timeline.apply(script.entries());
  }

  private static <M extends Message> M read(Class<M> kind, String text) {
    try {
      return TextFormat.parse(text, kind);
    } catch (TextFormat.ParseException e) {
      throw new AssertionError(text, e);
    }
  }

  private UsersReply users(String request) {
    return queries.users(read(UsersRequest.class, request));
  }

  private List<String> names(String request) {
    return users(request).getNamesList();
  }

  private List<Profile> profiles(String request) {
    return queries.profiles(read(ProfilesRequest.class, request)).getProfilesList();
  }

  private Profile profile(String request) {
    return Iterables.getOnlyElement(profiles(request));
  }

  private AccountReply account(String name) {
    return queries.account(AccountRequest.newBuilder().setName(name).build());
  }

  private FolloweesReply followees(String request) {
    return queries.followees(read(FolloweesRequest.class, request));
  }

  @Test
  void usersComeInPages() {
    UsersReply first = users("applied_index: 14 limit: 3");
    assertThat(first.getNamesList()).containsExactly("ann", "bob", "cy");
    assertThat(first.getProfilesList()).isEmpty();
    assertThat(first.getMore()).isTrue();
    assertThat(first.getNext()).isEqualTo(3);
    UsersReply last = users("limit: 3 from: 3");
    assertThat(last.getNamesList()).containsExactly("dan", "eve");
    assertThat(last.getMore()).isFalse();
    assertThat(last.getNext()).isEqualTo(5);
  }

  @Test
  void followersAreListedToTheEndOfAllUsers() {
    UsersReply followers = users("limit: 3 followee: 'cy'");
    assertThat(followers.getNamesList()).containsExactly("ann");
    assertThat(followers.getMore()).isFalse();
    assertThat(followers.getNext()).isEqualTo(5);
  }

  @Test
  void mutedUsersAreListedUntilTheirMutesEnd() {
    assertThat(names("limit: 3 muted_by: 'ann'")).containsExactly("bob", "dan");
    assertThat(names("limit: 3 muted_by: 'ann' now_ms: 500")).containsExactly("dan");
    assertThat(names("limit: 3 muted_by: 'bob'")).isEmpty();
  }

  @Test
  void usersAreFoundByPartsOfTheirNames() {
    assertThat(names("limit: 9 containing: 'äN'")).containsExactly("ann", "dan");
    assertThat(names("limit: 9 containing: 'äNNe'")).containsExactly("ann");
    assertThat(names("limit: 9 containing: 'N'")).containsExactly("ann", "dan");
    assertThat(names("limit: 9 containing: 'B' followee: 'cy'")).isEmpty();
  }

  @Test
  void usersComeWithTheirProfilesIfAsked() {
    assertThat(users("limit: 2 with_profiles: true").getProfilesList())
        .containsExactly(profile("names: 'ann'"), profile("names: 'bob'"));
  }

  @Test
  void profilesAreFoundByNameAndThenById() {
    assertThat(profiles("names: ['bob', 'nobody', 'ann'] ids: [4, 5]"))
        .extracting(Profile::getId, Profile::getName)
        .containsExactly(tuple(1, "bob"), tuple(0, "ann"), tuple(4, "eve"));
    assertThat(profiles("names: ['Bob', 'nobody', 'bob']")).hasSize(1);
    assertThat(profiles("names: ['Bob', 'nobody', 'bob'] any_case: true")).hasSize(2);
  }

  @Test
  void profileHasWhatItsUserHasSet() {
    Profile ann = profile("names: 'ann'");
    assertThat(ann.getDisplayName()).isEqualTo("Änne");
    assertThat(ann.getAbout()).isEqualTo("about me");
    assertThat(ann.getPicture()).isEqualTo(PICTURE.message());
    assertThat(ann.getHasPassword()).isTrue();
    Profile eve = profile("names: 'eve'");
    assertThat(eve.getDisplayName()).isEmpty();
    assertThat(eve.getAbout()).isEmpty();
    assertThat(eve.hasPicture()).isFalse();
    assertThat(eve.getHasPassword()).isFalse();
    assertThat(eve.getCreatedMs()).as("in whole seconds").isEqualTo(7_000);
  }

  @Test
  void profileCountsFollowsAndPosts() {
    List<Profile> both = profiles("names: ['ann', 'bob']");
    assertThat(both).extracting(Profile::getFollowees).containsExactly(2, 0);
    assertThat(both).extracting(Profile::getFollowers).containsExactly(0, 1);
    assertThat(both).extracting(Profile::getPosts).containsExactly(1, 0);
    assertThat(both).as("only older releases leave it out").allMatch(Profile::hasPosts);
  }

  @Test
  void profileSaysWhoFollowsWhom() {
    assertThat(profiles("names: ['bob', 'ann', 'eve'] viewer: 'ann'"))
        .noneMatch(Profile::getFollowsViewer)
        .extracting(Profile::getFollowedByViewer)
        .containsExactly(true, false, false);
    Profile ann = profile("names: 'ann' viewer: 'bob'");
    assertThat(ann.getFollowsViewer()).isTrue();
    assertThat(ann.getFollowedByViewer()).isFalse();
  }

  @Test
  void profileSaysUntilWhenTheViewerHasMutedItsUser() {
    assertThat(profiles("names: ['bob', 'dan', 'eve'] viewer: 'ann'"))
        .extracting(Profile::getMutedByViewer, Profile::getMutedUntilMs)
        .containsExactly(tuple(true, 500L), tuple(true, 0L), tuple(false, 0L));
    Profile later = profile("names: 'bob' viewer: 'ann' now_ms: 500");
    assertThat(later.getMutedByViewer()).isFalse();
    assertThat(later.getMutedUntilMs()).isZero();
  }

  @Test
  void accountHasTheIdAndThePassword() {
    assertThat(account("ann").getPassword()).isEqualTo("hash");
    assertThat(account("dan").getPassword()).isEmpty();
    assertThat(account("dan").getUser()).isEqualTo(3);
  }

  @Test
  void accountHasTheTokens() {
    AccountReply.Token token = Iterables.getOnlyElement(account("cy").getTokensList());
    assertThat(token.getDigest().toStringUtf8()).isEqualTo("digest");
    assertThat(token.getDevice()).isEqualTo("phone");
    assertThat(token.getCreatedMs()).isEqualTo(5);
    assertThat(token.getExpiresMs()).isEqualTo(9_000);
    assertThat(account("dan").getTokensList()).isEmpty();
  }

  @Test
  void accountSaysHowFarItsUserHasRead() {
    assertThat(account("cy").getReadIndex()).isEqualTo(4);
    assertThat(account("cy").getNotificationsIndex()).isEqualTo(3);
    assertThat(account("cy").getClearedIndex()).isEqualTo(2);
    assertThat(account("dan").getReadIndex()).isZero();
  }

  @Test
  void historyAndFolloweesSayWhetherTheReaderHasAPassword() {
    for (String reader : List.of("ann", "cy")) {
      HistoryRequest history = read(HistoryRequest.class, "limit: 1 reader: '" + reader + "'");
      assertThat(queries.history(history).getHasPassword()).isEqualTo(reader.equals("ann"));
      assertThat(followees("limit: 1 user: '" + reader + "'").getHasPassword())
          .isEqualTo(reader.equals("ann"));
    }
  }

  @Test
  void followeesComeInPages() {
    FolloweesReply first = followees("applied_index: 14 user: 'ann' limit: 1");
    assertThat(first.getIdsList()).containsExactly(1);
    assertThat(first.getSinceList()).containsExactly(3L);
    assertThat(first.getNamesList()).isEmpty();
    assertThat(first.getMore()).isTrue();
    FolloweesReply last = followees("user: 'ann' limit: 1 behind_index: 3 with_names: true");
    assertThat(last.getIdsList()).containsExactly(2);
    assertThat(last.getSinceList()).containsExactly(5L);
    assertThat(last.getNamesList()).containsExactly("cy");
    assertThat(last.getMore()).isFalse();
  }

  @Test
  void followeesComeWithTheAppliedIndexAndTheUsersId() {
    FolloweesReply none = followees("user: 'dan' limit: 1");
    assertThat(none.getIdsList()).isEmpty();
    assertThat(none.getIndex()).isEqualTo(14);
    assertThat(none.getUser()).isEqualTo(3);
    assertThat(followees("user: 'fay' limit: 1").getIndex()).isEqualTo(14);
  }

  @Test
  void onlyTheFirstPageOfFolloweesHasTheMutes() {
    FolloweesReply first = followees("user: 'ann' limit: 1");
    assertThat(first.getMutedList()).containsExactly(1, 3);
    assertThat(first.getMutedUntilMsList()).containsExactly(500L, 0L);
    assertThat(followees("user: 'ann' limit: 1 behind_index: 3").getMutedList()).isEmpty();
  }

  @Test
  void replyTellsWhetherTheUserIsUnknown() {
    for (String name : List.of("bob", "fay")) {
      boolean isUnknown = name.equals("fay");
      assertThat(users("limit: 3 followee: '" + name + "'").getUnknownUser()).isEqualTo(isUnknown);
      assertThat(users("limit: 3 muted_by: '" + name + "'").getUnknownUser()).isEqualTo(isUnknown);
      assertThat(followees("limit: 1 user: '" + name + "'").getUnknownUser()).isEqualTo(isUnknown);
      assertThat(account(name).getUnknownUser()).isEqualTo(isUnknown);
    }
  }

  @Test
  void questionBeyondTheAppliedIndexIsRefused() {
    assertThatThrownBy(() -> users("applied_index: 15 limit: 3"))
        .hasMessageContaining("not yet up to 15");
    assertThatThrownBy(() -> profiles("applied_index: 15"))
        .hasMessageContaining("not yet up to 15");
  }

  @Test
  void questionForTooManyProfilesIsRefused() {
    assertThatThrownBy(() -> users("limit: 1001 with_profiles: true"))
        .hasMessageContaining("limit is 1001; it must be from 1 to 1000");
    assertThatThrownBy(() -> profiles("ids: 1 ".repeat(1_001))).hasMessageContaining("1001 users");
  }
}
