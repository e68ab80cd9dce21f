package parley.frontend.v1.timelines;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.log.PostCommands.React.Kind.LIKE;

import com.google.common.collect.Iterables;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.proto.v1.WatchHomeTimelineResponse.Inbox;

/** WatchHomeTimeline with inbox: how many notifications are unread, as soon as that changes. */
class InboxesTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final ParleyClient client = cluster.parleyClient(1);
  private long post;

  @BeforeEach
  void post() {
    store.createUsers("alice", "bob", "carol");
    post = store.post("alice", "Tea?");
  }

  /** A watch that has been told of its inbox. */
  private static WatchStream open(ParleyClient client, String user) {
    WatchStream watch = client.watch("user: '%s' with_inbox: true".formatted(user));
    runUntil(() -> !watch.inboxes().isEmpty());
    return watch;
  }

  private static void awaitInbox(WatchStream watch, int unread, long newest, long read) {
    Inbox inbox =
        Inbox.newBuilder().setUnread(unread).setNewestIndex(newest).setReadIndex(read).build();
    runUntil(() -> Iterables.getLast(watch.inboxes()).equals(inbox));
  }

  @Test
  void theCountFollowsWhatOthersDoAndWhatIsReadOnAnotherDevice() {
    WatchStream watch = open(client, "alice");
    assertThat(watch.inboxes()).containsExactly(Inbox.getDefaultInstance());
    store.react("bob", LIKE, post);
    awaitInbox(watch, 1, post + 1, 0);
    store.reply("carol", "Green", post);
    awaitInbox(watch, 2, post + 2, 0);
    awaitInbox(open(cluster.parleyClient(2), "alice"), 2, post + 2, 0);
    store.commit(new Command.MarkRead("alice", 0, post + 1, 0));
    awaitInbox(watch, 1, post + 2, post + 1);
    store.commit(new Command.Mute("alice", "carol", false));
    awaitInbox(watch, 0, 0, post + 1);
  }

  @Test
  void whatIsRemovedIsCountedNoLonger() {
    store.reply("bob", "Green", post);
    store.reply("carol", "Green", post);
    store.react("bob", LIKE, post);
    WatchStream watch = open(client, "alice");
    awaitInbox(watch, 3, post + 3, 0);
    store.endReaction(post + 3);
    awaitInbox(watch, 2, post + 2, 0);
    store.commit(new Command.RemovePost("bob", post + 1));
    awaitInbox(watch, 1, post + 2, 0);
    store.commit(new Command.RemoveUser("carol"));
    awaitInbox(watch, 0, 0, 0);
    long follow = store.commit(new Command.Follow("bob", "alice", 5));
    awaitInbox(watch, 1, follow, 0);
    store.commit(new Command.Unfollow("bob", "alice"));
    awaitInbox(watch, 0, 0, 0);
  }

  @Test
  void aFloodOfLikesCostsOneMessageASecondAndNobodyElseAnything() {
    WatchStream watch = open(client, "alice");
    WatchStream other = open(client, "bob");
    long begin = Simulation.platform().nanoTime();
    for (int i = 1; i <= 2_000; i++) {
      store.react("bob", LIKE, post);
    }
    awaitInbox(watch, 100, store.index(), 0);
    long seconds = TimeUnit.NANOSECONDS.toSeconds(Simulation.platform().nanoTime() - begin);
    assertThat(watch.inboxes()).hasSizeLessThanOrEqualTo((int) seconds + 3);
    assertThat(other.inboxes()).hasSize(1);
  }
}
