package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.proto.v1.ParleyGrpc.getListGroupPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListPostsMethod;

import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.More;
import parley.proto.v1.ListPostsResponse;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/**
 * Lists of posts with pictures obey the rules of the full lists. Bea follows Ann, and Cy does not.
 */
class MediaListsTest {
  private static final GroupRef FOLLOWERS = GroupRef.followers(0, "ann");

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Classmate ann;
  private Classmate bea;
  private Classmate cy;

  @BeforeEach
  void signUp() {
    ann = Classmate.signUp(cluster, "ann");
    bea = Classmate.signUp(cluster, "bea");
    cy = Classmate.signUp(cluster, "cy");
    store.follow("bea", "ann");
  }

  private More withPicture(String author, More more) {
    long upload = store.addPicture(author, "");
    return more.withPictures(
        List.of(((Command.AddPicture) store.command(upload)).picture().withUpload(upload)));
  }

  private long photo(GroupRef in, String author, String text) {
    return photo(in, author, text, More.NONE);
  }

  private long photo(GroupRef in, String author, String text, More more) {
    return store.commitIn(
        in, Deed.NONE, new Command.Post(author, text, 0, 0, false).with(withPicture(author, more)));
  }

  private static More replyTo(long index, String author) {
    return new More(index, author, List.of(), "");
  }

  private static ListPostsResponse ofAnn(Classmate reader, String rest) {
    return reader.client().call(getListPostsMethod(), "author: 'ann' only_media: true " + rest);
  }

  private static ListPostsResponse ofClass(Classmate reader, String rest) {
    return reader
        .client()
        .call(getListGroupPostsMethod(), "group: 'class5b' only_media: true " + rest);
  }

  private static List<String> texts(ListPostsResponse page) {
    return page.getPostsList().stream().map(Post::getText).toList();
  }

  @Test
  void anAuthorsListHasPagesInBothDirectionsAndNoBoosts() {
    long first = photo(GroupRef.NONE, "ann", "first");
    store.post("ann", "plain");
    long other = photo(GroupRef.NONE, "bea", "other");
    store.react("ann", Command.React.Kind.BOOST, other);
    photo(GroupRef.NONE, "ann", "reply", replyTo(other, "bea"));
    photo(GroupRef.NONE, "ann", "thread", replyTo(first, "ann"));

    ListPostsResponse page = ofAnn(cy, "page_size: 2 with_boosts: true with_users: true");
    assertThat(texts(page)).containsExactly("thread", "reply");
    assertThat(page.getUsersList()).extracting(User::getName).contains("ann", "bea");
    ListPostsResponse last = ofAnn(cy, "page_token: '%s'".formatted(page.getNextPageToken()));
    assertThat(texts(last)).containsExactly("first");
    assertThat(last.getNextPageToken()).isEmpty();
    assertThat(texts(ofAnn(cy, "page_size: 2 range { oldest: true }")))
        .containsExactly("reply", "first");
    assertThat(texts(ofAnn(cy, "without_replies: true"))).containsExactly("thread", "first");
  }

  @Test
  void editsAndDeletionsMovePostsInAndOut() {
    long gains = store.post("ann", "gains");
    long loses = photo(GroupRef.NONE, "ann", "loses");
    long deleted = photo(GroupRef.NONE, "ann", "deleted");
    photo(GroupRef.NONE, "ann", "stays");

    store.commit(new Command.EditPost("ann", gains, "gained", withPicture("ann", More.NONE)));
    store.commit(new Command.EditPost("ann", loses, "lost", More.NONE));
    store.commit(new Command.RemovePost("ann", deleted));

    assertThat(texts(ofAnn(cy, ""))).containsExactly("stays", "gained");
  }

  @Test
  void blocksHideAnAuthor() {
    photo(GroupRef.NONE, "ann", "photo");
    store.commit(new Command.Block("ann", "cy", false));
    store.commit(new Command.Block("bea", "ann", false));

    assertThatThrownBy(() -> ofAnn(cy, "")).hasMessageStartingWith("NOT_FOUND");
    assertThat(ofAnn(bea, "")).isEqualTo(ListPostsResponse.getDefaultInstance());
  }

  @Test
  void onlyFollowersGetTheOwnersFollowersOnlyPosts() {
    photo(GroupRef.NONE, "ann", "public");
    store.commit(new Command.SetLocked("ann", true));
    long thread = photo(FOLLOWERS, "ann", "private");
    photo(FOLLOWERS.at(thread), "bea", "reply", replyTo(thread, "ann"));

    assertThat(texts(ofAnn(ann, ""))).containsExactly("private", "public");
    assertThat(texts(ofAnn(bea, ""))).containsExactly("private", "public");
    assertThat(texts(ofAnn(bea.withoutHeader(), ""))).containsExactly("public");
    assertThat(texts(ofAnn(cy, ""))).containsExactly("public");

    store.commit(new Command.RequestFollow("cy", "ann", 0));
    store.commit(new Command.AnswerFollow("ann", "cy", true));
    store.commit(new Command.Unfollow("bea", "ann"));
    assertThat(texts(ofAnn(cy, ""))).containsExactly("private", "public");
    assertThat(texts(ofAnn(bea, ""))).containsExactly("public");
  }

  /** A page that ends early has a token, which would name the index of a hidden post. */
  @Test
  void manyHiddenPostsLeaveNoPageToken() {
    store.commit(new Command.SetLocked("ann", true));
    More more = withPicture("ann", More.NONE);
    for (int i = 0; i < 2_100; i++) {
      store.commitIn(
          FOLLOWERS, Deed.NONE, new Command.Post("ann", "private", 0, 0, false).with(more));
    }

    assertThat(ofAnn(cy, "page_size: 1")).isEqualTo(ListPostsResponse.getDefaultInstance());
  }

  @Test
  void onlyPresentMembersReadAGroupsList() {
    GroupRef group = store.createGroup(Classmate.CLASS, "ann", "bea");
    long question = ann.post("question");
    photo(group, "ann", "trip");
    photo(group, "bea", "answer", replyTo(question, "ann"));
    photo(GroupRef.NONE, "ann", "public");

    ListPostsResponse page = ofClass(bea, "with_parents: true");
    assertThat(texts(page)).containsExactly("answer", "trip");
    assertThat(page.getParentsList()).extracting(Post::getText).containsExactly("question");
    assertThat(texts(ofAnn(bea, ""))).containsExactly("public");
    assertThatThrownBy(() -> ofClass(bea, "tag: 'trip'")).hasMessageContaining("can't be combined");

    ann.remove(bea);
    for (Classmate outsider : List.of(bea, cy)) {
      assertThatThrownBy(() -> ofClass(outsider, "")).hasMessageContaining("member");
    }
  }
}
