package parley.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.log.PostCommands.React;
import parley.proto.v1.CreatePostRequest;

/** Each command stands in exactly the lists where readers look for it. */
class PostingKeysTest {
  private static final List<String> USERS = List.of("alice", "bob", "carol");

  private static long[] of(Command command) {
    return PostingKeys.of(99, new Entry(1, 1, command), USERS::indexOf);
  }

  private static Command.Post post(String author, String text, More more) {
    return new Command.Post(author, text, 0, 0, false).with(more);
  }

  @Test
  void aReplyStandsInTheListsOfAllWhomItConcerns() {
    More more = new More(4700, "bob", List.of("carol", "bob", "alice"), "");
    assertThat(of(post("alice", "Green #tea, @carol", more)))
        .containsExactly(
            PostingKind.POSTS.key(0),
            PostingKind.REPLIES.key(4700),
            PostingKind.REPLY_NOTICES.key(1),
            PostingKind.NOTICES.key(2),
            PostingKind.tag("TEA"));
    assertThat(of(post("alice", "Tea", More.NONE))).containsExactly(PostingKind.POSTS.key(0));
    assertThat(of(new Command.RemovedPost("bob", Command.PostKey.NONE)))
        .containsExactly(PostingKind.POSTS.key(1));
  }

  @Test
  void anEditStandsAmongTheEditsOfTheListsThatItsTextBelongsIn() {
    Picture cat = new Picture(0, ByteString.copyFrom(new byte[32]), 640, 480, "", 9);
    More more = new More(4700, "bob", List.of("carol"), "").withPictures(List.of(cat));
    Command.EditPost edit = new Command.EditPost("alice", 7, "Green #tea, @carol", more);
    assertThat(of(edit))
        .containsExactlyInAnyOrder(
            PostingKind.EDITED.key(0),
            PostingKind.picture(cat.file()),
            PostingKind.edits(PostingKind.picture(cat.file())),
            PostingKind.edits(PostingKind.MEDIA.key(0)),
            PostingKind.edits(PostingKind.REPLY_NOTICES.key(1)),
            PostingKind.edits(PostingKind.NOTICES.key(2)),
            PostingKind.edits(PostingKind.tag("tea")));
    assertThat(of(edit.withoutText())).containsExactly(PostingKind.EDITED.key(0));
  }

  @Test
  void aMessageStandsInNoListThatOthersRead() {
    Picture cat = new Picture(0, ByteString.copyFrom(new byte[32]), 640, 480, "", 9);
    More more = new More(4700, "bob", List.of("carol"), "").withPictures(List.of(cat));
    List<String> bob = List.of("bob");
    assertThat(of(new Command.TalkMessage("alice", 0, bob, "#tea", more, Command.PostKey.NONE)))
        .containsExactly(
            PostingKind.TALK.key(99), PostingKind.SENT.key(0), PostingKind.picture(cat.file()));
    assertThat(of(new Command.LeaveTalk("alice", 7, bob, 0)))
        .containsExactly(PostingKind.TALK.key(7));
    assertThat(of(new Command.RemoveMessage("alice", 8, 7, bob))).isEmpty();
  }

  @Test
  void anUnlistedPostStandsInNoListOfATag() {
    More more =
        new More(0, "", List.of("bob"), "")
            .withPlainFieldsOf(CreatePostRequest.newBuilder().setUnlisted(true));
    assertThat(of(post("alice", "Green #tea, @bob", more)))
        .containsExactly(PostingKind.POSTS.key(0), PostingKind.NOTICES.key(1));
  }

  @Test
  void nobodyIsToldOfWhatHeDidHimself() {
    assertThat(of(new React("bob", "bob", 7, React.Kind.LIKE, 0, 1, 0)))
        .containsExactly(
            PostingKind.MY_LIKES.mine(1, 7), PostingKind.LIKED.key(1), PostingKind.LIKES.key(7));
  }

  @Test
  void reactionsAreCountedWhenTheyBeginAndWhenTheyEnd() {
    assertThat(of(new React("bob", "carol", 7, React.Kind.BOOST, 0, 1, 0)))
        .containsExactly(
            PostingKind.MY_BOOSTS.mine(1, 7),
            PostingKind.BOOSTED.key(1),
            PostingKind.BOOSTS.key(7),
            PostingKind.BOOST_NOTICES.key(2));
    assertThat(of(new React("bob", "carol", 7, React.Kind.BOOST, 9, 0, 0)))
        .containsExactly(PostingKind.BOOSTS_ENDED.key(7));
    assertThat(of(new React("bob", "carol", 7, React.Kind.BOOKMARK, 0, 1, 0)))
        .containsExactly(PostingKind.MY_BOOKMARKS.mine(1, 7), PostingKind.BOOKMARKED.key(1));
    assertThat(of(new React("bob", "carol", 7, React.Kind.BOOKMARK, 9, 0, 0))).isEmpty();
  }

  @Test
  void oldFollowsNotifyNobody() {
    assertThat(of(new Command.Follow("bob", "carol", 5)))
        .containsExactly(PostingKind.FOLLOW_NOTICES.key(2));
    assertThat(of(new Command.Follow("bob", "carol"))).isEmpty();
  }

  @Test
  void aPictureStandsWhereItWasUploadedAndIsShown() {
    byte[] sha256 = new byte[32];
    Arrays.fill(sha256, 0, 9, (byte) 0xAB);
    Picture cat = new Picture(0, ByteString.copyFrom(sha256), 640, 480, "a cat", 9);
    long shown = PostingKind.picture(cat.name());
    assertThat(PostingKind.picture(cat.file()))
        .isEqualTo(shown)
        .isEqualTo(0x0E_AB_AB_AB_AB_AB_AB_ABL);
    assertThat(of(new Command.AddPicture("bob", cat, 0)))
        .containsExactly(
            shown, PostingKind.UPLOADS.key(1), PostingKind.UPLOADS.key(PostingKind.EVERYBODY));
    assertThat(of(post("bob", "look", More.NONE.withPictures(List.of(cat, cat)))))
        .containsExactly(PostingKind.POSTS.key(1), shown, PostingKind.MEDIA.key(1));
    assertThat(of(new Command.SetProfile("bob", new Command.Profile("", "", cat))))
        .containsExactly(shown);
    assertThat(of(new Command.SetProfile("bob", Command.Profile.EMPTY))).isEmpty();
    assertThat(of(new Command.RemovePicture("bob", 7))).isEmpty();
  }

  @Test
  void aDeedIsListedAndTheAuthorOfARemovedPostIsTold() {
    long deeds = PostingKind.DEEDS.key(PostingKind.EVERYBODY);
    assertThat(byAlice(new Command.CloseReport(7))).containsExactly(deeds);
    assertThat(byAlice(new Command.RemovePost("alice", 7))).containsExactly(deeds);
    assertThat(byAlice(new Command.RemovePost("bob", 7)))
        .containsExactly(deeds, PostingKind.OTHER_NOTICES.key(1));
    assertThat(byAlice(post("alice", "Hear", More.NONE)))
        .containsExactly(
            PostingKind.POSTS.key(0), deeds, PostingKind.ANNOUNCEMENTS.key(PostingKind.EVERYBODY));
    assertThat(of(new Command.RemovePost("bob", 7))).isEmpty();
  }

  private static long[] byAlice(Command command) {
    return PostingKeys.of(99, new Entry(1, 1, true, new Deed("alice", 2), command), USERS::indexOf);
  }

  @Test
  void administratorsAreToldOfSignUpsAndOfReportsBetweenOthers() {
    List<String> told = List.of("alice", "alice", "nobody");
    assertThat(
            of(new Command.CreateUser("bob", Command.Profile.EMPTY, "", ByteString.EMPTY, told, 0)))
        .containsExactly(PostingKind.OTHER_NOTICES.key(0));
    Picture cat = new Picture(0, ByteString.copyFrom(new byte[32]), 640, 480, "a cat", 9);
    Command.Post post = post("bob", "look", More.NONE.withPictures(List.of(cat)));
    ByteString copy = Command.Report.copyOf(List.of(post, post));
    assertThat(of(new Command.Report("carol", "bob", List.of(7L, 8L), "", copy, USERS, 0)))
        .containsExactly(PostingKind.picture(cat.file()), PostingKind.OTHER_NOTICES.key(0));
    assertThat(of(new Command.Block("carol", "bob", false))).isEmpty();
  }

  @Test
  void aKeyTellsItsKindAndItsId() {
    assertThat(Stream.of(PostingKind.values()).map(kind -> PostingKind.of(kind.key(-1L))))
        .containsExactly(PostingKind.values());
    assertThat(PostingKind.REPLIES.key(4700)).isEqualTo(0x01_0000_0000_0012_5CL);
  }
}
