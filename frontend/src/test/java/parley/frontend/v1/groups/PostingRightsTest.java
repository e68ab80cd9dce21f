package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.advance;
import static parley.frontend.v1.groups.Person.assertRefused;
import static parley.proto.v1.ParleyGrpc.getCreateFollowersPostMethod;
import static parley.proto.v1.ParleyGrpc.getCreatePostMethod;
import static parley.proto.v1.ParleyGrpc.getDeleteGroupMethod;
import static parley.proto.v1.ParleyGrpc.getListScheduledPostsMethod;
import static parley.proto.v1.ParleyGrpc.getMoveScheduledPostMethod;
import static parley.proto.v1.ParleyGrpc.getSchedulePostMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateCommunityMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateGroupMethod;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.Standing;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ScheduledPost;
import parley.proto.v1.ScheduledPost.Failure;

/** Posting now, scheduling, moving and the due time agree on who may post. */
class PostingRightsTest {
  private static final long START_S = 1_800_000_000L;
  private static final String LATER = " publish_time { seconds: %d }".formatted(START_S + 60);
  private static final String EVERYBODY = "";
  private static final String CLASS = "group: 'class5b'";
  private static final String FOLLOWERS = "followers_only: true";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Person ann;
  private Person bob;

  @BeforeEach
  void signUp() {
    store.setTime(START_S * 1_000);
    ann = Person.signUp(cluster, "ann", 1);
    bob = Person.signUp(cluster, "bob", 1);
    store.createGroup("class5b", "bob", "ann");
    store.commit(new Command.SetLocked("ann", true));
  }

  private static String post(String text, String fields) {
    return "author: ME text: '%s' request_id: '%1$s' %s".formatted(text, fields);
  }

  private long schedule(String text, String audience, String fields) {
    return ann.call(
            getSchedulePostMethod(),
            "post { %s } %s".formatted(post(text, fields), audience) + LATER)
        .getId();
  }

  private void postNow(String audience, String fields) {
    switch (audience) {
      case CLASS -> ann.post("now", fields);
      case FOLLOWERS -> ann.call(getCreateFollowersPostMethod(), post("now", fields));
      default -> ann.call(getCreatePostMethod(), post("now", fields));
    }
  }

  private List<ScheduledPost> leftAfterDueTime() {
    store.setTime((START_S + 120) * 1_000);
    advance(Duration.ofSeconds(3));
    return ann.call(getListScheduledPostsMethod(), "user: ME").getScheduledPostsList();
  }

  private void assertAllRefuse(
      ErrorReason reason, String audience, String fields, Runnable change) {
    long id = schedule("before", audience, fields);
    change.run();

    assertRefused(reason, () -> postNow(audience, fields));
    assertRefused(reason, () -> schedule("after", audience, fields));
    assertRefused(
        reason, () -> ann.call(getMoveScheduledPostMethod(), "user: ME id: " + id + LATER));
    assertThat(schedule("before", audience, fields)).as("a retry").isEqualTo(id);
    assertThat(leftAfterDueTime())
        .singleElement()
        .extracting(ScheduledPost::getFailure)
        .isNotEqualTo(Failure.FAILURE_UNSPECIFIED);
  }

  private void reservePosts() {
    cluster.operator(1).call(getUpdateCommunityMethod(), "only_staff_start_posts: true");
  }

  @Test
  void reservedPostsToEverybody() {
    assertAllRefuse(ErrorReason.POSTS_RESERVED_FOR_STAFF, EVERYBODY, "", this::reservePosts);
  }

  @Test
  void reservedPostsToFollowers() {
    assertAllRefuse(ErrorReason.POSTS_RESERVED_FOR_STAFF, FOLLOWERS, "", this::reservePosts);
  }

  @Test
  void repliesGroupsAndStaffAreNotReserved() {
    long parent = store.post("bob", "question");
    reservePosts();
    schedule("reply", EVERYBODY, "reply_to: " + parent);
    schedule("class", CLASS, "");
    store.commitDeed(new Command.SetStaff("ann", true), 0);
    schedule("staff", EVERYBODY, "");

    assertThat(leftAfterDueTime()).isEmpty();
    assertThat(store.posts("ann")).contains("reply", "staff");
    assertThat(bob.texts("")).containsExactly("class");
  }

  @Test
  void anUnlockedAccount() {
    assertAllRefuse(
        ErrorReason.ACCOUNT_NOT_LOCKED,
        FOLLOWERS,
        "",
        () -> store.commit(new Command.SetLocked("ann", false)));
  }

  @Test
  void aGroupWhereOnlyManagersWrite() {
    assertAllRefuse(
        ErrorReason.NOT_GROUP_MANAGER,
        CLASS,
        "",
        () -> bob.inClass(getUpdateGroupMethod(), "managers_only: true"));
  }

  @Test
  void aFormerGroupMember() {
    assertAllRefuse(ErrorReason.NOT_GROUP_MEMBER, CLASS, "", () -> bob.remove("ann"));
  }

  @Test
  void aDeletedGroup() {
    assertAllRefuse(
        ErrorReason.GROUP_NOT_FOUND, CLASS, "", () -> bob.inClass(getDeleteGroupMethod(), ""));
  }

  @Test
  void anAnnouncementOfAFormerManager() {
    bob.add("ann", "role: MANAGER");
    assertAllRefuse(
        ErrorReason.NOT_GROUP_MANAGER,
        CLASS,
        "announce: true",
        () -> bob.add("ann", "role: GROUP_MEMBER"));
  }

  @Test
  void anAnnouncementOfAFormerAdministrator() {
    store.setStanding("ann", Standing.ADMINISTRATOR);
    assertAllRefuse(
        ErrorReason.ADMINISTRATORS_ONLY,
        EVERYBODY,
        "announce: true",
        () -> store.setStanding("ann", Standing.MEMBER));
  }

  @Test
  void aReplyAfterABlock() {
    assertAllRefuse(
        ErrorReason.POST_NOT_FOUND,
        EVERYBODY,
        "reply_to: " + store.post("bob", "question"),
        () -> store.commit(new Command.Block("bob", "ann", false)));
  }
}
