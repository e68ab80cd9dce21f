package parley.frontend.v1.talks;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.runUntilAsserted;
import static parley.proto.v1.ParleyGrpc.getListNotificationsMethod;
import static parley.proto.v1.ParleyGrpc.getMarkReadMethod;

import io.grpc.Status.Code;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.log.Command;
import parley.log.More;
import parley.proto.v1.ListNotificationsResponse;
import parley.proto.v1.Notification;
import parley.proto.v1.TalkMessage;
import parley.proto.v1.WatchHomeTimelineResponse.Inbox;

/** Notifications and inboxes tell a user of new messages, if the user asks for that. */
class TalkNewsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Person alice = Person.signUp(cluster, "alice", 1);
  private final Person bob = Person.signUp(cluster, "bob", 1);

  private ListNotificationsResponse notifications(String request) {
    return bob.call(getListNotificationsMethod(), "with_messages: true " + request);
  }

  private List<Long> indexes(String request) {
    return indexes(notifications(request));
  }

  private static List<Long> indexes(ListNotificationsResponse page) {
    return page.getNotificationsList().stream().map(Notification::getIndex).toList();
  }

  private long mention() {
    return store.reply("alice", "@bob", 0, "bob");
  }

  /** Lets a new user begin a talk with Bob. */
  private long newTalk() {
    String name = "user" + store.index();
    store.signUp(name);
    return store.commit(
        new Command.TalkMessage(name, 0, List.of("bob"), "Hi", More.NONE, Command.PostKey.NONE));
  }

  @Test
  void eachTalkHasOneNotificationWithItsNewestMessageBySomebodyElse() {
    alice.write("1", "bob");
    long mention = mention();
    TalkMessage newest = alice.write("2", "bob");
    bob.write("3", "alice");
    ListNotificationsResponse page = notifications("");
    assertThat(indexes(page)).containsExactly(newest.getIndex(), mention);
    assertThat(page.getNotifications(0))
        .extracting(Notification::getKind, Notification::getUser, Notification::getMessage)
        .containsExactly(Notification.Kind.MESSAGE, "alice", newest);
    assertThat(page.getUnread()).isEqualTo(1);
    assertThat(indexes("kinds: MESSAGE")).containsExactly(newest.getIndex());
    assertThat(indexes("kinds: MENTION")).containsExactly(mention);
    assertThat(indexes(bob.call(getListNotificationsMethod(), ""))).containsExactly(mention);

    store.commit(new Command.Mute("bob", "alice", false));
    assertThat(indexes("")).isEmpty();
    store.commit(new Command.Mute("bob", "alice", true));
    bob.call(getMarkReadMethod(), "cleared_index: " + newest.getIndex());
    assertThat(indexes("")).isEmpty();
  }

  @Test
  void messagesAndOtherNotificationsSharePagesAndRanges() {
    List<Long> all = new ArrayList<>();
    for (int i = 0; i < 130; i++) {
      all.add(0, i % 7 < 6 ? newTalk() : mention());
    }
    for (int size : List.of(9, 1_000)) {
      List<Long> paged = new ArrayList<>();
      String token = "";
      do {
        ListNotificationsResponse page =
            notifications("page_size: %d page_token: '%s'".formatted(size, token));
        paged.addAll(indexes(page));
        token = page.getNextPageToken();
      } while (!token.isEmpty());
      assertThat(paged).isEqualTo(all);
    }
    String range = "range { before: %d after: %d oldest: %s } page_size: 8";
    assertThat(indexes(range.formatted(all.get(10), all.get(30), false)))
        .isEqualTo(all.subList(11, 19));
    assertThat(indexes(range.formatted(all.get(10), all.get(30), true)))
        .isEqualTo(all.subList(22, 30));
  }

  private WatchStream window(int host, String fields) {
    return cluster
        .parleyClient(host, "Bearer " + store.signIn("bob"))
        .watch("user: 'bob' with_inbox: true " + fields);
  }

  private static void awaitUnreadTalks(List<WatchStream> windows, int unread) {
    for (WatchStream window : windows) {
      runUntilAsserted(() ->
          assertThat(window.inboxes())
              .last()
              .returns(unread, Inbox::getUnreadTalks)
              .returns(0, Inbox::getUnread));
    }
  }

  @Test
  void twoWindowsShareOneNumberOfUnreadTalks() {
    TalkMessage first = alice.write("Hi", "bob");
    long left = newTalk();
    String leaver = store.command(left).user();
    String removed = store.command(newTalk()).user();
    String muted = store.command(newTalk()).user();
    String blocking = store.command(newTalk()).user();
    WatchStream plain = window(1, "");
    List<WatchStream> windows =
        List.of(window(1, "with_messages: true"), window(2, "with_messages: true"));
    awaitUnreadTalks(List.of(plain), 0);
    awaitUnreadTalks(windows, 5);
    bob.markRead(first);
    awaitUnreadTalks(windows, 4);
    TalkMessage second = alice.write("Again", "bob");
    awaitUnreadTalks(windows, 5);
    alice.delete(second);
    awaitUnreadTalks(windows, 4);
    store.commit(new Command.LeaveTalk("bob", left, List.of(leaver), 0));
    awaitUnreadTalks(windows, 3);
    store.commit(new Command.RemoveUser(removed));
    awaitUnreadTalks(windows, 2);
    store.commit(new Command.Mute("bob", muted, false));
    awaitUnreadTalks(windows, 1);
    store.commit(new Command.Block(blocking, "bob", false));
    awaitUnreadTalks(windows, 0);
    assertThat(plain.inboxes()).containsExactly(Inbox.getDefaultInstance());
  }

  @Test
  void aWindowLearnsThatAMessageWasReadBeforeItWasCounted() {
    WatchStream window = window(2, "with_messages: true");
    awaitUnreadTalks(List.of(window), 0);
    bob.markRead(alice.write("Hi", "bob"));
    runUntilAsserted(() ->
        assertThat(window.inboxes())
            .hasSizeGreaterThan(1)
            .last()
            .returns(0, Inbox::getUnreadTalks));
  }

  @Test
  void anOperatorNeitherGetsMessagesNorMarksThem() {
    TalkMessage message = alice.write("Hi", "bob");
    Person operator = new Person("bob", cluster.operator(1));
    assertRefused(
        Code.PERMISSION_DENIED,
        "opens no messages",
        () -> operator.call(getListNotificationsMethod(), "with_messages: true"));
    assertRefused(Code.PERMISSION_DENIED, "opens no messages", () -> operator.markRead(message));
    assertRefused(
        Code.INVALID_ARGUMENT,
        "the talk is 0",
        () -> bob.call(getMarkReadMethod(), "talk_index: 1"));
  }
}
