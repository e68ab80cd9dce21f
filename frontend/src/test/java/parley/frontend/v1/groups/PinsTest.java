package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.v1.groups.Person.assertRefused;
import static parley.proto.v1.ParleyGrpc.getBlockUserMethod;
import static parley.proto.v1.ParleyGrpc.getDeletePostMethod;
import static parley.proto.v1.ParleyGrpc.getGetPostMethod;
import static parley.proto.v1.ParleyGrpc.getListHomeTimelineMethod;
import static parley.proto.v1.ParleyGrpc.getListPinnedPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListPostsMethod;
import static parley.proto.v1.ParleyGrpc.getPinPostMethod;
import static parley.proto.v1.ParleyGrpc.getUnpinPostMethod;
import static parley.proto.v1.ParleyGrpc.getUpdatePostMethod;

import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Post;

/** Tina manages class5b, Mia is a member at another host, and Otto is none. */
class PinsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Person tina = Person.signUp(cluster, "tina", 1);
  private final Person mia = Person.signUp(cluster, "mia", 2);
  private final Person otto = Person.signUp(cluster, "otto", 1);

  @BeforeEach
  void createGroup() {
    store.createGroup("class5b", "tina", "mia");
  }

  private static long pin(Person person, long index) {
    person.call(getPinPostMethod(), "user: ME index: " + index);
    return index;
  }

  private static void unpin(Person person, long index) {
    person.call(getUnpinPostMethod(), "user: ME index: " + index);
  }

  private static List<String> pins(Person reader, String owner) {
    return reader
        .call(getListPinnedPostsMethod(), "viewer: ME owner: '%s'".formatted(owner))
        .getPostsList()
        .stream()
        .map(Post::getText)
        .toList();
  }

  @Test
  void aProfileShowsTheNewestPinFirstAndRepetitionsChangeNothing() {
    long older = store.post("tina", "older");
    long newer = pin(tina, store.post("tina", "newer"));
    pin(tina, older);
    pin(tina, newer);
    assertThat(pins(mia, "TINA")).containsExactly("older", "newer");

    unpin(tina, older);
    unpin(tina, older);
    tina.call(getUpdatePostMethod(), "author: ME text: 'edited' index: " + newer);
    assertThat(pins(mia, "tina")).containsExactly("edited");
    assertThat(tina.call(getListPostsMethod(), "author: ME viewer: ME").getPostsList())
        .map(Post::getPinned)
        .containsExactly(true, false);
  }

  @Test
  void onlyAuthorsAndManagersPinAndUnpin() {
    long open = pin(mia, store.post("mia", "public"));
    long inGroup = pin(tina, mia.post("in the group"));
    for (BiConsumer<Person, Long> change :
        List.<BiConsumer<Person, Long>>of(PinsTest::pin, PinsTest::unpin)) {
      assertThatThrownBy(() -> change.accept(tina, open))
          .hasMessageContaining("only your own posts");
      assertRefused(
          ErrorReason.WRONG_USER, () -> change.accept(new Person("mia", otto.client()), open));
      assertRefused(ErrorReason.NOT_GROUP_MANAGER, () -> change.accept(mia, inGroup));
      assertRefused(ErrorReason.POST_NOT_FOUND, () -> change.accept(otto, inGroup));
      assertRefused(
          ErrorReason.POST_NOT_FOUND,
          () ->
              change.accept(
                  new Person("tina", cluster.groupClient(1, FakeCluster.OPERATOR)), inGroup));
      assertRefused(ErrorReason.POST_NOT_FOUND, () -> change.accept(mia, Long.MAX_VALUE));
    }
  }

  @Test
  void onlyPresentMembersSeeThePinsOfAGroup() {
    assertThat(pins(mia, "class5b")).isEmpty();
    long post = pin(tina, tina.post("trip"));
    assertThat(pins(mia, "Class5B")).containsExactly("trip");
    assertThat(mia.call(getGetPostMethod(), "viewer: ME index: " + post).getPinned()).isTrue();
    assertThat(mia.call(getListHomeTimelineMethod(), "user: ME").getPosts(0).getPinned()).isTrue();
    assertThat(pins(tina, "tina")).isEmpty();

    tina.remove("mia");
    assertThat(pins(mia, "class5b")).isEqualTo(pins(otto, "class5b")).isEmpty();
  }

  @Test
  void aDeletedPostFreesItsPlaceButAHiddenOneDoesNot() {
    long first = pin(tina, mia.post("1"));
    List.of("2", "3", "4", "5").forEach(text -> pin(tina, tina.post(text)));
    long sixth = tina.post("6");
    tina.call(getBlockUserMethod(), "user: ME blocked: 'mia'");
    assertThat(pins(tina, "class5b")).containsExactly("5", "4", "3", "2");
    assertRefused(ErrorReason.LIMIT_REACHED, () -> pin(tina, sixth));

    mia.call(getDeletePostMethod(), "author: ME index: " + first);
    pin(tina, sixth);
    assertThat(pins(tina, "class5b")).containsExactly("6", "5", "4", "3", "2");
  }

  @Test
  void aManagerWhoBlocksTheAuthorCanUnpinButNotPin() {
    long own = pin(tina, tina.post("trip"));
    long hidden = pin(tina, mia.post("boots"));
    tina.call(getBlockUserMethod(), "user: ME blocked: 'mia'");
    assertThat(pins(mia, "class5b")).containsExactly("boots");

    unpin(tina, hidden);
    unpin(tina, hidden);

    assertThat(pins(mia, "class5b")).isEmpty();
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> pin(tina, hidden));
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> unpin(mia, own));
  }

  @Test
  void aBlockerHasNoPinsLikeAnUnknownUser() {
    pin(tina, store.post("tina", "hello"));
    tina.call(getBlockUserMethod(), "user: ME blocked: 'otto'");
    assertRefused(ErrorReason.USER_NOT_FOUND, () -> pins(otto, "tina"));
    assertRefused(ErrorReason.USER_NOT_FOUND, () -> pins(otto, "nobody"));
  }
}
