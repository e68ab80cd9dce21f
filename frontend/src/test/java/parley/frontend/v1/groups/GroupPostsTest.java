package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.v1.groups.Person.assertRefused;
import static parley.proto.v1.ParleyGrpc.getAddReactionMethod;
import static parley.proto.v1.ParleyGrpc.getAddReportMethod;
import static parley.proto.v1.ParleyGrpc.getCreateGroupPostMethod;
import static parley.proto.v1.ParleyGrpc.getCreatePostMethod;
import static parley.proto.v1.ParleyGrpc.getDeleteGroupMethod;
import static parley.proto.v1.ParleyGrpc.getDeleteMessageMethod;
import static parley.proto.v1.ParleyGrpc.getDeletePictureMethod;
import static parley.proto.v1.ParleyGrpc.getDeletePostMethod;
import static parley.proto.v1.ParleyGrpc.getGetPostMethod;
import static parley.proto.v1.ParleyGrpc.getGetThreadMethod;
import static parley.proto.v1.ParleyGrpc.getJoinGroupMethod;
import static parley.proto.v1.ParleyGrpc.getListAnnouncementsMethod;
import static parley.proto.v1.ParleyGrpc.getListGroupPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListHomeTimelineMethod;
import static parley.proto.v1.ParleyGrpc.getListPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListPublicTimelineMethod;
import static parley.proto.v1.ParleyGrpc.getListReactedPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListReactorsMethod;
import static parley.proto.v1.ParleyGrpc.getListReportsMethod;
import static parley.proto.v1.ParleyGrpc.getRemoveReactionMethod;
import static parley.proto.v1.ParleyGrpc.getSearchPostsMethod;
import static parley.proto.v1.ParleyGrpc.getSendMessageMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateGroupMethod;
import static parley.proto.v1.ParleyGrpc.getUpdatePictureMethod;
import static parley.proto.v1.ParleyGrpc.getUpdatePostMethod;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.Standing;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Post;

/**
 * A post stays in its group, whatever is done with it. Tina manages class5b, Mia is a member, Otto
 * is not, and Ann is an administrator.
 */
class GroupPostsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Person tina = Person.signUp(cluster, "tina", 1);
  private final Person mia = Person.signUp(cluster, "mia", 2);
  private final Person otto = Person.signUp(cluster, "otto", 1);
  private final Person ann = Person.signUp(cluster, "ann", 1);
  private final GroupRef class5b = store.createGroup("class5b", "tina", "mia");

  @BeforeEach
  void appointAnn() {
    store.setStanding("ann", Standing.ADMINISTRATOR);
  }

  @Test
  void everyAnswerNamesTheGroup() {
    long first = tina.post("trip");
    Post reply = mia.post("yes", "reply_to: " + first);
    long last = tina.post("good", "reply_to: " + reply.getIndex()).getIndex();
    String index = " index: " + reply.getIndex();
    mia.call(getAddReactionMethod(), "user: ME reaction: BOOKMARK index: " + last);
    List<Post> all =
        new ArrayList<>(
            List.of(
                reply,
                tina.call(getGetPostMethod(), index),
                mia.call(getUpdatePostMethod(), "author: ME text: 'no'" + index),
                mia.call(getListHomeTimelineMethod(), "user: ME").getPosts(0),
                mia.call(getSearchPostsMethod(), "query: 'trip'").getPosts(0),
                mia.call(getListReactedPostsMethod(), "user: ME reaction: BOOKMARK").getPosts(0)));
    for (boolean whole : List.of(false, true)) {
      var thread = mia.call(getGetThreadMethod(), "whole_thread: " + whole + index);
      all.addAll(List.of(thread.getAncestors(0), thread.getPost(), thread.getReplies(0)));
    }
    assertThat(all).map(Post::getGroup).containsOnly("class5b");
    assertThat(all).map(Post::getGroupId).containsOnly(class5b.id() + 1L);
  }

  @Test
  void aGroupIsPagedAndSearched() {
    tina.post("zoo #Trip");
    mia.post("homework");
    tina.client().post("tina", "public homework #trip", "1");
    assertThat(mia.texts("tag: '#TRIP'")).containsExactly("zoo #Trip");
    assertThat(mia.texts("query: 'homework'")).containsExactly("homework");
    String next = mia.inClass(getListGroupPostsMethod(), "page_size: 1").getNextPageToken();
    assertThat(mia.texts("page_token: '%s'".formatted(next))).containsExactly("zoo #Trip");
    assertThat(
            Stream.of(
                mia.call(getListPostsMethod(), "author: 'tina'").getPostsList(),
                mia.call(getListPublicTimelineMethod(), "").getPostsList(),
                mia.call(getSearchPostsMethod(), "tag: 'trip' author: 'tina'").getPostsList(),
                withoutHeader("mia").call(getSearchPostsMethod(), "tag: 'trip'").getPostsList()))
        .allSatisfy(posts -> assertThat(posts).map(Post::getGroup).containsExactly(""));
    assertThat(mia.call(getSearchPostsMethod(), "tag: 'trip'").getPostsList())
        .map(Post::getText)
        .containsExactly("public homework #trip", "zoo #Trip");
  }

  @Test
  void postingNeedsTheMembersOwnTokenAndTheHeader() {
    assertRefused(ErrorReason.NOT_GROUP_MEMBER, () -> otto.post("hello"));
    assertRefused(ErrorReason.WRONG_USER, () -> new Person("mia", otto.client()).post("hello"));
    assertRefused(
        ErrorReason.WRONG_USER,
        () -> new Person("mia", cluster.groupClient(1, FakeCluster.OPERATOR)).post("hello"));
    assertRefused(ErrorReason.GROUPS_HEADER_REQUIRED, () -> withoutHeader("mia").post("hello"));
    assertThat(tina.texts("")).isEmpty();
  }

  @Test
  void onlyManagersAnnounceOrWriteInAManagersOnlyGroup() {
    long own = mia.post("before");
    assertRefused(ErrorReason.NOT_GROUP_MANAGER, () -> mia.post("listen", "announce: true"));
    tina.inClass(getUpdateGroupMethod(), "managers_only: true");
    long news = tina.post("no school", "announce: true").getIndex();
    assertThat(mia.call(getListAnnouncementsMethod(), "").getPostsList())
        .map(Post::getIndex)
        .containsExactly(news);
    assertRefused(ErrorReason.NOT_GROUP_MANAGER, () -> mia.post("why", "reply_to: " + news));
    assertRefused(
        ErrorReason.NOT_GROUP_MANAGER,
        () -> mia.call(getUpdatePostMethod(), "author: ME text: 'after' index: " + own));
    mia.client().deletePost("mia", own);
  }

  @Test
  void noThreadCrossesTheBoundary() {
    long inside = tina.post("trip");
    long outside = store.post("tina", "public");
    store.createGroup("choir", "mia");
    String reply = "author: ME text: 'x' request_id: '1' reply_to: " + inside;
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> mia.call(getCreatePostMethod(), reply));
    assertRefused(
        ErrorReason.POST_NOT_FOUND,
        () -> mia.call(getCreateGroupPostMethod(), "group: 'choir' post { %s }".formatted(reply)));
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> mia.post("x", "reply_to: " + outside));
    var message = mia.call(getSendMessageMethod(), "people: 'otto' " + reply);
    assertThat(message.getReplyTo()).isZero();
    assertThat(message.getReplyToAuthor()).isEmpty();
  }

  @Test
  void onlyMembersAreMentioned() {
    otto.inClass(getJoinGroupMethod(), "");
    Post post = tina.post("@class5b @Mia @otto @ann", "");
    assertThat(post.getMentionsList()).containsExactly("mia");
    assertThat(
            tina.call(
                    getUpdatePostMethod(),
                    "author: ME text: '@otto @mia' index: " + post.getIndex())
                .getMentionsList())
        .containsExactly("mia");
  }

  @Test
  void aTextForAGroupIsNotPostedElsewhere() {
    store.createGroup("choir", "mia");
    otto.inClass(getJoinGroupMethod(), "");
    long open = store.post("mia", "public");
    assertRefused(
        ErrorReason.GROUP_NAMED_IN_TEXT, () -> mia.client().post("mia", "for @CLASS5B.", "1"));
    assertRefused(
        ErrorReason.GROUP_NAMED_IN_TEXT, () -> otto.client().post("otto", "@class5b hello", "1"));
    assertRefused(ErrorReason.GROUP_NAMED_IN_TEXT, () -> mia.post("@choir hello"));
    assertRefused(
        ErrorReason.GROUP_NAMED_IN_TEXT,
        () ->
            mia.call(
                getUpdatePostMethod(), "author: ME text: 'x' warning: '@class5b' index: " + open));
    assertRefused(
        ErrorReason.GROUP_NAMED_IN_TEXT,
        () -> mia.call(getUpdatePostMethod(), "author: ME text: '@class5b' index: " + open));
    assertThat(store.index()).isEqualTo(open);
    var stream = mia.client().posting("mia", 7);
    stream.post(1, "first");
    stream.post(2, "@class5b second");
    stream.post(3, "third");
    assertThat(stream.end().getDescription()).contains("names the group 'class5b'");
    assertThat(stream.acknowledgements()).hasSize(1);
    assertThat(store.posts("mia")).containsExactly("public", "first");
  }

  @Test
  void thatCheckSparesOlderClientsAndRetriesAndRevealsNoMember() {
    assertThat(withoutHeader("mia").client().post("mia", "@class5b", "1").getGroup()).isEmpty();
    assertRefused(ErrorReason.WRONG_USER, () -> otto.client().post("mia", "@class5b", "2"));
    Post first = otto.client().post("otto", "@choir", "1");
    store.createGroup("choir", "otto");
    assertThat(otto.client().post("otto", "@choir", "1")).isEqualTo(first);
  }

  @Test
  void aFormerMembersRetryFindsOnlyHerOwnPost() {
    Post post = mia.post("same id", "");
    long others = tina.post("same id");
    Post reply = mia.post("yes", "reply_to: " + others);
    tina.remove("mia");
    assertThat(mia.post("same id", "")).isEqualTo(post);
    assertThat(mia.post("yes", "reply_to: " + others)).isEqualTo(reply);
    assertRefused(ErrorReason.NOT_GROUP_MEMBER, () -> mia.post("new"));

    assertThat(tina.texts("")).hasSize(3);
  }

  @Test
  void membersLikeButDoNotBoost() {
    String index = " index: " + tina.post("trip");
    mia.call(getAddReactionMethod(), "user: ME reaction: LIKE" + index);
    assertThat(tina.call(getListReactorsMethod(), "reaction: LIKE" + index).getUsersCount())
        .isOne();
    assertThat(otto.call(getListReactedPostsMethod(), "user: 'mia' reaction: LIKE").getPostsList())
        .isEmpty();
    assertRefused(
        ErrorReason.GROUP_POST_NOT_BOOSTABLE,
        () -> mia.call(getAddReactionMethod(), "user: ME reaction: BOOST" + index));
    assertRefused(
        ErrorReason.POST_NOT_FOUND,
        () -> otto.call(getAddReactionMethod(), "user: ME reaction: BOOST" + index));
    assertThat(mia.call(getRemoveReactionMethod(), "user: ME reaction: LIKE" + index).getChanged())
        .isTrue();
    assertThat(tina.call(getGetPostMethod(), index).getLikeCount()).isZero();
  }

  @Test
  void aManagerDeletesAnyPostAndTheAuditLogHasNoText() {
    long tinas = tina.post("trip");
    assertRefused(ErrorReason.NOT_GROUP_MANAGER, () -> mia.client().deletePost("tina", tinas));
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> otto.client().deletePost("tina", tinas));
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> mia.client().deletePost("mia", tinas));
    tina.client().deletePost("mia", mia.post("rude"));
    tina.client().deletePost("tina", tinas);
    assertThat(mia.texts("")).isEmpty();
    assertThat(ann.deeds()).startsWith("tina deleted a post by mia (group class5b)");
  }

  @Test
  void anAdministratorReadsAndDeletesOnlyWhatAMemberReports() {
    long post = tina.post("unfair");
    String report = "user: ME about: 'tina' posts: " + post;
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> ann.call(getAddReportMethod(), report));
    assertRefused(
        ErrorReason.POST_NOT_FOUND,
        () -> new Person("mia", cluster.operator(1)).call(getAddReportMethod(), report));
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> ann.client().deletePost("tina", post));
    store.commit(new Command.Block("tina", "mia", false));
    mia.call(getAddReportMethod(), report);
    assertThat(ann.call(getListReportsMethod(), "").getReports(0).getPosts(0).getText())
        .isEqualTo("unfair");
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> ann.call(getGetPostMethod(), "index: " + post));
    ann.client().deletePost("tina", post);
    assertThat(tina.texts("")).isEmpty();
  }

  @Test
  void picturesAreKeptAndDeletedAsForPublicPosts() {
    long id = store.addPicture("mia", "");
    String shown = "pictures { id: %d }".formatted(id);
    long draft = mia.post("draft", shown).getIndex();
    assertRefused(
        ErrorReason.PICTURE_ALREADY_POSTED,
        () -> mia.call(getUpdatePictureMethod(), "user: ME unless_posted: true id: " + id));
    mia.call(getDeletePostMethod(), "author: ME keep_pictures: true index: " + draft);
    assertThat(store.command(store.index() - 1)).isInstanceOf(Command.AddPicture.class);
    String name = mia.post("again", shown).getPictures(0).getName();
    assertThat(ann.call(getDeletePictureMethod(), "name: '%s'".formatted(name)).getPosts())
        .isZero();
    assertThat(mia.texts("")).isEmpty();
  }

  private Person withoutHeader(String name) {
    return new Person(name, cluster.parleyClient(1, "Bearer " + store.signIn(name)));
  }

  @Test
  void aDocumentCanBeReusedUntilItsLastPostOrMessageIsDeleted() {
    String document =
        "documents { name: 'a.pdf' id: %d }".formatted(store.addDocument("mia", "a.pdf").upload());
    long first = mia.post("first", document).getIndex();
    long message =
        mia.call(getSendMessageMethod(), "author: ME people: 'tina' request_id: 'm' " + document)
            .getIndex();
    mia.call(getDeletePostMethod(), "author: ME index: " + first);
    long second = mia.post("second", document).getIndex();
    mia.call(getDeleteMessageMethod(), "author: ME index: " + message);
    mia.call(getDeletePostMethod(), "author: ME keep_pictures: true index: " + second);

    assertRefused(ErrorReason.DOCUMENT_NOT_FOUND, () -> mia.post("third", document));
  }

  @Test
  void aTextForAFormerOrDeletedGroupIsNotPublished() {
    Runnable publish = () -> mia.client().post("mia", "@Class5b Lena is ill", "1");
    tina.remove("mia");
    assertRefused(ErrorReason.GROUP_NAMED_IN_TEXT, publish);
    assertThat(tina.inClass(getDeleteGroupMethod(), "").getDone()).isTrue();
    assertRefused(ErrorReason.GROUP_NAMED_IN_TEXT, publish);
    assertThat(withoutHeader("mia").client().post("mia", "@class5b", "1").getIndex()).isPositive();
  }

  @Test
  void aFormerMemberListsAndDeletesOnlyHerOwnPosts() {
    long own = mia.post("hers");
    long reply = tina.post("not hers", "reply_to: " + own).getIndex();
    assertThat(mia.inClass(getListGroupPostsMethod(), "own: true").getPosts(0).getReplyCount())
        .isOne();
    tina.remove("mia");

    assertThat(mia.texts("own: true")).containsExactly("hers");
    assertThat(mia.inClass(getListGroupPostsMethod(), "own: true").getPosts(0).getReplyCount())
        .isZero();
    assertThat(otto.texts("own: true")).isEmpty();
    assertRefused(
        ErrorReason.GROUPS_HEADER_REQUIRED, () -> withoutHeader("mia").texts("own: true"));
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> mia.client().deletePost("mia", reply));
    mia.client().deletePost("mia", own);
    assertThat(tina.texts("")).containsExactly("not hers");
  }

  @Test
  void deletingAGroupFirstStopsAllPosting() {
    long post = tina.post("trip");
    assertThat(tina.inClass(getDeleteGroupMethod(), "").getDone()).isTrue();
    assertThat(((Command.SetGroup) store.command(post + 1)).deleting()).isTrue();
  }

  @Test
  void theOnlyManagerAndAdministratorsLearnThatAGroupNeedsAManager() {
    tina.add("otto", "role: MANAGER");
    assertThat(tina.group().getOnlyManager()).isFalse();
    store.setStanding("otto", Standing.SUSPENDED);
    assertThat(tina.group().getOnlyManager()).isTrue();
    assertThat(ann.group().getNeedsManager()).isFalse();

    store.commit(new Command.RemoveUser("tina"));
    assertThat(ann.group().getNeedsManager()).isTrue();
    assertThat(mia.group().getNeedsManager()).isFalse();
  }
}
