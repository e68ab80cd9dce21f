package parley.frontend.v1.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.v1.pages.PostMapping;
import parley.log.Command;
import parley.log.PostCommands.React.Kind;
import parley.proto.v1.ListNotificationsResponse;
import parley.proto.v1.ParleyGrpc;

/** Notifications tell a user of others' replies, mentions, likes, boosts and follows. */
class NotificationMethodsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final ParleyClient client = cluster.parleyClient(1);

  @BeforeEach
  void createUsers() {
    store.createUsers("ann", "bob", "cy");
  }

  private ListNotificationsResponse list(String wish) {
    return client.call(ParleyGrpc.getListNotificationsMethod(), "user: 'ann' " + wish);
  }

  private static List<String> told(ListNotificationsResponse page) {
    return page.getNotificationsList().stream()
        .map(one -> one.getKind() + " " + one.getUser() + " " + one.getPost().getText())
        .toList();
  }

  @Test
  void repliesMentionsLikesBoostsAndFollowsAreToldNewestFirst() {
    store.setTime(5);
    store.commit(new Command.Follow("bob", "ann", 5));
    long post = store.reply("ann", "Tea?", 0);
    long like = store.react("bob", Kind.LIKE, post);
    store.react("cy", Kind.BOOST, post);
    store.react("cy", Kind.BOOKMARK, post);
    store.reply("cy", "Yes, @ann", post, "ann");
    long mention = store.reply("bob", "Ask @ann", 0, "ann");
    ListNotificationsResponse all = list("");
    assertThat(told(all))
        .containsExactly(
            "MENTION bob Ask @ann",
            "REPLY cy Yes, @ann",
            "BOOSTED cy Tea?",
            "LIKED bob Tea?",
            "FOLLOWED bob ");
    assertThat(all.getUnread()).isEqualTo(5);
    assertThat(all.getNotifications(2).getPost().getLikeCount()).isEqualTo(1);
    assertThat(all.getNotifications(0).getIndex()).isEqualTo(mention);
    assertThat(all.getNotifications(4).getTime()).isEqualTo(PostMapping.time(5));
    String likes = "kinds: [LIKED, BOOSTED] page_size: 1 page_token: '%s'";
    String token = list(likes.formatted("")).getNextPageToken();
    assertThat(told(list(likes.formatted(token)))).containsExactly("LIKED bob Tea?");
    store.endReaction(like);
    store.commit(new Command.MarkRead("ann", 0, mention - 1, 0));
    store.commit(new Command.Mute("ann", "cy", false));
    assertThat(told(list(""))).containsExactly("MENTION bob Ask @ann", "FOLLOWED bob ");
    assertThat(list("").getUnread()).isEqualTo(1);
    assertThat(list("").getReadIndex()).isEqualTo(mention - 1);
    store.commit(new Command.MarkRead("ann", 0, 0, mention));
    assertThat(told(list(""))).isEmpty();
    assertThat(list("").getUnread()).isZero();
  }

  @Test
  void onlyAFollowThatLastsIsTold() {
    for (int i = 1; i <= 4; i++) {
      store.commit(new Command.Follow("bob", "ann", i));
      store.commit(new Command.Unfollow("bob", "ann"));
    }
    assertThat(told(list(""))).isEmpty();
    assertThat(list("").getUnread()).isZero();
    store.commit(new Command.Follow("bob", "ann", 5));
    assertThat(told(list(""))).containsExactly("FOLLOWED bob ");
  }

  @Test
  void withoutDetailsAPageHasTheSameEntriesAndAsksOnlyForThem() {
    long post = store.reply("ann", "Who comes?", 0);
    store.react("bob", Command.React.Kind.LIKE, post);
    store.react("cy", Command.React.Kind.LIKE, post);
    store.reply("bob", "I", post);
    String wish = "grouped_kinds: LIKED with_users: true without_unread: true";
    ListNotificationsResponse whole = list(wish);
    int lookups = store.calls("Lookup");

    ListNotificationsResponse bare = list(wish + " without_details: true");

    assertThat(store.calls("Lookup") - lookups).isOne();
    assertThat(told(bare)).isEqualTo(told(whole)).hasSize(2);
    assertThat(bare.getUsersList()).isEmpty();
    assertThat(bare.getNotifications(1).getSummary().getKey())
        .isEqualTo(whole.getNotifications(1).getSummary().getKey())
        .isNotEmpty();
  }

  @Test
  void theUnreadCountStopsAtAHundredAndGoesOnBehindMutedUsers() {
    long post = store.reply("ann", "Who comes?", 0);
    IntStream.range(0, 90).forEach(i -> store.reply("bob", "I", post));
    IntStream.range(0, 150).forEach(i -> store.reply("cy", "Not I", post));
    assertThat(list("").getUnread()).isEqualTo(100);
    store.commit(new Command.Mute("ann", "cy", false));
    assertThat(list("").getUnread()).isEqualTo(90);
    store.commit(new Command.RemovePost("ann", post));
    assertThat(list("").getUnread()).as("replies stay").isEqualTo(90);
  }
}
