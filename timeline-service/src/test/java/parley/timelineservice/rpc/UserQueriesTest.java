package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Picture;
import parley.proto.store.AccountRequest;
import parley.proto.store.FolloweesRequest;
import parley.proto.store.HistoryRequest;
import parley.proto.store.ProfilesRequest;
import parley.proto.store.UsersRequest;
import parley.timelineservice.state.Script;

/** What hosts tell of users, in protobuf's text format. */
class UserQueriesTest {

  private static final String ANN =
      "name: 'ann' display_name: 'Änne' about: 'about me' has_password: true followees: 2";
  private static final String ANNS_PICTURE =
      "posts: 1 picture { upload: 7 file: 'the cat file' width: 640 height: 480 about: 'me' bytes:"
          + " 9 }";

  private final FakeReads reads = new FakeReads();
  private final TimelineQueries queries = new TimelineQueries(1, reads);

  /**
   * Ann has a password, follows bob since index 3 and cy since 5, and has muted dan and bob; cy has
   * a token. Eve is the last of the five.
   */
  @BeforeEach
  void users() {
    reads.timeline.apply(1, Script.register(1, 1, 0));
    Picture picture = new Picture(7, ByteString.copyFromUtf8("the cat file"), 640, 480, "me", 9);
    Command.Token token = new Command.Token(ByteString.copyFromUtf8("digest"), "phone", 5, 9_000);
    Script script =
        Script.of(1, 1)
            .create("ann", "bob")
            .follow("ann", "bob")
            .create("cy")
            .follow("ann", "cy")
            .create("dan")
            .post("ann", "first")
            .add(new Command.SetProfile("ann", new Command.Profile("Änne", "about me", picture)))
            .add(new Command.AddToken("cy", token))
            .add(new Command.MarkRead("cy", 4, 3, 2))
            .add(new Command.Mute("ann", "dan", false))
            .add(new Command.Mute("ann", "bob", false, 500))
            .add(new Command.SetPassword("ann", "hash"))
            .add(new Command.CreateUser("eve", Command.Profile.EMPTY, "", 7_900));
    reads.timeline.apply(2, script.entries());
    reads.apply(14);
  }

  private static <M extends Message> M read(Class<M> kind, String text) {
    try {
      return TextFormat.parse(text, kind);
    } catch (TextFormat.ParseException e) {
      throw new AssertionError(text, e);
    }
  }

  private static String text(Message reply) {
    return TextFormat.printer()
        .emittingSingleLine(true)
        .escapingNonAscii(false)
        .printToString(reply)
        .replace('"', '\'')
        .strip();
  }

  private String users(String request) {
    return text(queries.users(read(UsersRequest.class, request)));
  }

  private List<String> profiles(String request) {
    List<String> found = new ArrayList<>();
    queries
        .profiles(read(ProfilesRequest.class, request))
        .getProfilesList()
        .forEach(profile -> found.add(text(profile)));
    return found;
  }

  private String account(String request) {
    return text(queries.account(read(AccountRequest.class, request)));
  }

  private String followees(String request) {
    return text(queries.followees(read(FolloweesRequest.class, request)));
  }

  @Test
  void usersComeInPages() {
    assertThat(users("applied_index: 14 limit: 3"))
        .isEqualTo("names: 'ann' names: 'bob' names: 'cy' next: 3 more: true");
    assertThat(users("limit: 3 from: 3")).isEqualTo("names: 'dan' names: 'eve' next: 5");
    assertThat(users("limit: 3 followee: 'cy'")).isEqualTo("names: 'ann' next: 5");
    assertThat(users("limit: 3 followee: 'fay'")).isEqualTo("unknown_user: true");
    assertThat(users("limit: 3 muted_by: 'ann'")).isEqualTo("names: 'bob' names: 'dan' next: 5");
    assertThat(users("limit: 3 muted_by: 'ann' now_ms: 500")).isEqualTo("names: 'dan' next: 5");
    assertThat(users("limit: 3 muted_by: 'bob'")).isEqualTo("next: 5");
    assertThat(users("limit: 3 muted_by: 'fay'")).isEqualTo("unknown_user: true");
    assertThatThrownBy(() -> users("applied_index: 15 limit: 3"))
        .hasMessageContaining("not yet up to 15");
  }

  @Test
  void usersAreFoundByPartsOfTheirNames() {
    assertThat(users("limit: 9 containing: 'äN' with_profiles: true"))
        .isEqualTo("names: 'ann' next: 5 profiles { %s %s }".formatted(ANN, ANNS_PICTURE));
    assertThat(users("limit: 9 containing: 'N'")).isEqualTo("names: 'ann' names: 'dan' next: 5");
    assertThat(users("limit: 9 containing: 'B' followee: 'cy'")).isEqualTo("next: 5");
    assertThatThrownBy(() -> users("limit: 1001 with_profiles: true"))
        .hasMessageContaining("limit is 1001; it must be from 1 to 1000");
  }

  @Test
  void profilesAreFoundByNameAndByIdAndSayWhatTheViewerHasToDoWithThem() {
    assertThat(profiles("names: ['bob', 'nobody', 'ann'] ids: [4, 5] viewer: 'ann'"))
        .containsExactly(
            "id: 1 name: 'bob' followers: 1 followed_by_viewer: true posts: 0"
                + " muted_by_viewer: true muted_until_ms: 500",
            ANN + " " + ANNS_PICTURE,
            "id: 4 name: 'eve' created_ms: 7000 posts: 0");
    assertThat(profiles("names: 'bob' viewer: 'ann' now_ms: 500"))
        .containsExactly("id: 1 name: 'bob' followers: 1 followed_by_viewer: true posts: 0");
    assertThat(profiles("names: 'ann' viewer: 'bob'"))
        .containsExactly(ANN + " follows_viewer: true " + ANNS_PICTURE);
    assertThat(profiles("names: ['Bob', 'nobody', 'bob']")).hasSize(1);
    assertThat(profiles("names: ['Bob', 'nobody', 'bob'] any_case: true")).hasSize(2);
    assertThatThrownBy(() -> profiles("ids: 1 ".repeat(1_001))).hasMessageContaining("1001 users");
    assertThatThrownBy(() -> profiles("applied_index: 15"))
        .hasMessageContaining("not yet up to 15");
  }

  @Test
  void accountIsToldToHosts() {
    assertThat(account("name: 'cy'"))
        .isEqualTo(
            "tokens { digest: 'digest' device: 'phone' created_ms: 5 expires_ms: 9000 }"
                + " read_index: 4 notifications_index: 3 cleared_index: 2 user: 2");
    assertThat(account("name: 'ann'")).isEqualTo("password: 'hash'");
    assertThat(account("name: 'dan'")).isEqualTo("user: 3");
    assertThat(account("name: 'fay'")).isEqualTo("unknown_user: true");
    for (String reader : List.of("ann", "cy")) {
      HistoryRequest history = read(HistoryRequest.class, "limit: 1 reader: '" + reader + "'");
      assertThat(queries.history(history).getHasPassword()).isEqualTo(reader.equals("ann"));
    }
  }

  @Test
  void followeesComeInPagesTheFirstWithMutes() {
    assertThat(followees("applied_index: 14 user: 'ann' limit: 1"))
        .isEqualTo(
            "index: 14 ids: 1 since: 3 more: true has_password: true muted: 1 muted: 3"
                + " muted_until_ms: 500 muted_until_ms: 0");
    assertThat(followees("user: 'ann' limit: 1 behind_index: 3 with_names: true"))
        .isEqualTo("index: 14 ids: 2 since: 5 names: 'cy' has_password: true");
    assertThat(followees("user: 'dan' limit: 1")).isEqualTo("index: 14 user: 3");
    assertThat(followees("user: 'fay' limit: 1")).isEqualTo("index: 14 unknown_user: true");
  }
}
