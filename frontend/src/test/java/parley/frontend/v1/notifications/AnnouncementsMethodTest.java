package parley.frontend.v1.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.log.PostCommands.React.Kind.LIKE;
import static parley.proto.v1.ParleyGrpc.getCreatePostMethod;
import static parley.proto.v1.ParleyGrpc.getListAnnouncementsMethod;
import static parley.proto.v1.ParleyGrpc.getListDeedsMethod;
import static parley.proto.v1.ParleyGrpc.getListNotificationsMethod;
import static parley.proto.v1.ParleyGrpc.getUpdatePostMethod;

import io.grpc.Status.Code;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.log.Command;
import parley.log.Standing;
import parley.proto.v1.Deed;
import parley.proto.v1.ListNotificationsResponse;
import parley.proto.v1.Notification;
import parley.proto.v1.Post;
import parley.proto.v1.Reaction;

/** Administrators announce posts in their own names, and everybody finds them for seven days. */
class AnnouncementsMethodTest {
  private static final long MONDAY_MS = 1_797_622_200_000L;
  private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private String annsToken;

  @BeforeEach
  void createUsers() {
    store.setTime(MONDAY_MS);
    annsToken = "Bearer " + store.signUp("ann");
    store.setStanding("ann", Standing.ADMINISTRATOR);
    store.createUsers("bob");
  }

  private ParleyClient ann() {
    return cluster.parleyClient(1, annsToken);
  }

  private static Post announce(ParleyClient client, String author, String text) {
    String request = "author: '%1$s' text: '%2$s' request_id: '%2$s' announce: true";
    return client.call(getCreatePostMethod(), request.formatted(author, text));
  }

  private List<Post> listed(int host) {
    return cluster
        .parleyClient(host)
        .call(getListAnnouncementsMethod(), "viewer: 'bob'")
        .getPostsList();
  }

  @Test
  void anAnnouncementIsAPostThatEverybodyFindsAndADeed() {
    ParleyClient ann = ann();
    Post closed = announce(ann, "ann", "Closed, @bob");
    assertThat(announce(ann, "ann", "Closed, @bob")).as("sent again").isEqualTo(closed);
    assertThat(closed.getMentionsList()).containsExactly("bob");
    ann.post("ann", "ordinary", "1");
    Post open = announce(cluster.operator(2), "ann", "Open");
    store.react("bob", LIKE, open.getIndex());
    store.commit(new Command.Mute("bob", "ann", false));

    assertThat(listed(2))
        .containsExactly(
            open.toBuilder().setLikeCount(1).addViewerReactions(Reaction.LIKE).build(), closed);
    assertThat(ann.call(getListDeedsMethod(), "page_size: 2").getDeedsList())
        .extracting(Deed::getIndex, Deed::getBy, Deed::getText)
        .containsExactly(
            tuple(open.getIndex(), "ann", "posted an announcement"),
            tuple(closed.getIndex(), "ann", "posted an announcement"));
  }

  @Test
  void theListHasTheLastSevenDaysAsTheyAreNow() {
    ParleyClient ann = ann();
    announce(ann, "ann", "old");
    store.setTime(MONDAY_MS + 2 * DAY_MS);
    long mistyped = announce(ann, "ann", "Clsoed").getIndex();
    ann.deletePost("ann", announce(ann, "ann", "deleted").getIndex());
    ann.call(getUpdatePostMethod(), "author: 'ann' text: 'Closed' index: " + mistyped);
    assertThat(listed(1)).extracting(Post::getText).containsExactly("Closed", "old");
    store.setTime(MONDAY_MS + 8 * DAY_MS);
    assertThat(listed(2)).extracting(Post::getText).containsExactly("Closed");
  }

  @Test
  void notificationsIncludeCurrentAnnouncementsOnlyOnRequest() {
    announce(ann(), "ann", "old");
    store.setTime(MONDAY_MS + 8 * DAY_MS);
    long current = announce(ann(), "ann", "current").getIndex();

    assertThat(notifications("with_announcements: true").getNotificationsList())
        .extracting(Notification::getIndex, Notification::getKind, Notification::getUser)
        .containsExactly(tuple(current, Notification.Kind.MENTION, "ann"));
    assertThat(notifications("")).isEqualTo(ListNotificationsResponse.getDefaultInstance());

    store.commit(new Command.Block("bob", "ann", false));
    assertThat(notifications("with_announcements: true").getNotificationsList()).isEmpty();
  }

  private ListNotificationsResponse notifications(String fields) {
    return cluster.parleyClient(2).call(getListNotificationsMethod(), "user: 'bob' " + fields);
  }

  @Test
  void onlyAdministratorsAnnounceAndOnlyAsThemselves() {
    ParleyClient carol = cluster.parleyClient(1, "Bearer " + store.signUp("carol"));
    long index = store.index();
    String none = "only administrators can post announcements, and 'carol' is none";
    assertRefused(Code.PERMISSION_DENIED, none, () -> announce(carol, "carol", "x"));
    assertRefused(Code.PERMISSION_DENIED, none, () -> announce(cluster.operator(1), "carol", "x"));
    assertRefused(Code.PERMISSION_DENIED, "only administrators", () -> announce(carol, "ann", "x"));
    assertRefused(Code.PERMISSION_DENIED, "sign in as 'bob'", () -> announce(ann(), "bob", "x"));
    assertRefused(
        Code.UNAUTHENTICATED,
        "only administrators",
        () -> announce(cluster.parleyClient(1), "bob", "x"));
    assertThat(store.index()).isEqualTo(index);
  }
}
