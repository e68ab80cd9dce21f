package parley.client.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import parley.client.FrontendProxy;
import parley.client.TestCluster;
import parley.client.v1.Conversations.Filter;
import parley.client.v1.Conversations.Notification;
import parley.client.v1.Conversations.PostThread;
import parley.client.v1.Conversations.Unread;
import parley.frontend.fake.FakeStore;
import parley.log.Command;

/** Replies have all promises of an outbox, and people see the whole conversation around a post. */
@Timeout(60)
@Tag("system")
class ConversationsTest {
  private static final PageRequest ALL = PageRequest.first(0);
  private static final int MORE_THAN_A_PAGE = 1_025;

  @AutoClose private final ThreeFrontends frontends = new ThreeFrontends();
  private final TestCluster cluster = frontends.cluster();
  private final FakeStore store = cluster.store();

  @BeforeEach
  void addUsers() {
    store.createUsers("carol");
    store.follow("bob", "alice");
    store.follow("bob", "carol");
  }

  @Test
  void repliesKeepTheirOrderAmongPostsAndAreMadeOnceWhateverBreaks() throws Exception {
    long question = store.post("alice", "Who has the key for room 3?");
    ParleyClient client = frontends.connect();
    Outbox outbox = client.outbox("bob");
    outbox.post("first").committed().get();
    FrontendProxy used = frontends.used(client);
    used.dropAcknowledgements(true);
    outbox.post("second");
    NewPost answer = NewPost.of("I have").inReplyTo(question).withWarning("keys");
    outbox.post(answer.asUnlisted().inLanguage("en"));
    outbox.post("fourth");
    await().until(() -> cluster.texts("bob").size() == 4);
    used.breakCalls();
    used.dropAcknowledgements(false);
    outbox.flushed().get();

    assertThat(cluster.texts("bob")).containsExactly("first", "second", "I have", "fourth");
    PostDetails reply = get(client.conversations("").thread(question, "")).replies().get(0);
    assertThat(reply)
        .returns(question, PostDetails::replyTo)
        .returns("alice", PostDetails::replyToAuthor)
        .returns("keys", PostDetails::warning)
        .returns(true, PostDetails::isUnlisted)
        .returns("en", PostDetails::language);
  }

  @Test
  void replyToAPostThatIsGoneFailsAlone() throws Exception {
    long question = store.post("alice", "Who has the key for room 3?");
    ParleyClient client = frontends.connect();
    Outbox outbox = client.outbox("bob");
    outbox.post("before");
    PendingPost reply = outbox.post(NewPost.of("I have").inReplyTo(question + 1_000));
    outbox.post("between");
    PendingPost other = outbox.post(NewPost.of("me, too").inReplyTo(question + 2_000));
    outbox.post("after");
    outbox.flushed().get();

    assertThat(List.of(reply, other))
        .allSatisfy(post ->
            assertThatThrownBy(() -> get(post.committed()))
                .hasMessageContaining("there is no post at index")
                .extracting(e -> ((ParleyException) e).kind())
                .isEqualTo(ParleyException.Kind.NOT_FOUND));
    assertThat(cluster.texts("bob")).containsExactly("before", "between", "after");
  }

  @Test
  void noPostIsTakenForARefusedReplyThatComesThroughLate() throws Exception {
    Outbox outbox = frontends.connect().outbox("bob");
    long before = get(outbox.post("before").committed());
    outbox.post(NewPost.of("I have").inReplyTo(before + 1_000));
    outbox.flushed().get();
    long writer = ((Command.Post) store.command(before)).key().writer();
    store.commit(new Command.Post("bob", "I have", 0, 0, false, new Command.PostKey(writer, 2)));
    outbox.post("after");
    outbox.flushed().get();

    assertThat(cluster.texts("bob")).containsExactly("before", "I have", "after");
  }

  @Test
  void replyThatTheAuthorForbidsFailsAlone() throws Exception {
    ParleyClient client = frontends.connect();
    NewPost notice = NewPost.of("Room 3 is locked").withReplyPolicy(PostPolicy.NOBODY);
    long index = get(client.outbox("alice").post(notice).committed());
    Outbox outbox = client.outbox("bob");
    outbox.post("before");
    PendingPost reply = outbox.post(NewPost.of("Why?").inReplyTo(index));
    outbox.post("after");
    outbox.flushed().get();

    assertThatThrownBy(() -> get(reply.committed())).hasMessageContaining("limited who can reply");
    assertThat(cluster.texts("bob")).containsExactly("before", "after");
  }

  @Test
  void threadHasThePostsAboveAndAllPagesOfRepliesBelow() throws Exception {
    long question = store.post("alice", "Who has the key?");
    long answer = store.reply("bob", "I have", question);
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < MORE_THAN_A_PAGE; i++) {
      texts.add("thanks " + i);
      store.reply("alice", "thanks " + i, answer);
    }
    Conversations anybody = frontends.connect().conversations("");
    PostThread page = get(anybody.thread(answer, ""));
    assertThat(page.ancestors())
        .extracting(each -> each.post().text())
        .containsExactly("Who has the key?");
    assertThat(page.post()).get().returns(MORE_THAN_A_PAGE, PostDetails::replyCount);
    List<PostDetails> replies = new ArrayList<>(page.replies());
    while (page.next().isPresent()) {
      page = get(anybody.thread(answer, page.next().get()));
      replies.addAll(page.replies());
    }
    assertThat(replies).extracting(each -> each.post().text()).isEqualTo(texts);
  }

  @Test
  void reactionsCountOnceAndBoostsComeOnlyToThoseWhoAskForThem() throws Exception {
    store.commit(new Command.Unfollow("bob", "alice"));
    ParleyClient client = frontends.connect();
    long post = get(client.outbox("alice").post("Green #tea for @bob and @nobody").committed());
    Conversations carol = client.conversations("carol");
    Conversations bob = client.conversations("bob");
    List<String> live = new CopyOnWriteArrayList<>();
    Subscription subscription =
        bob.watch(
            Optional.empty(),
            Set.of(Filter.WITH_BOOSTS),
            each -> live.add(each.boost().get().user()));
    subscription.started().get();

    assertThat(get(carol.add(Reaction.LIKE, post))).isTrue();
    assertThat(get(carol.add(Reaction.LIKE, post))).isFalse();
    assertThat(get(carol.add(Reaction.BOOST, post))).isTrue();
    await().untilAsserted(() -> assertThat(live).containsExactly("carol"));
    assertThat(get(bob.homeTimeline(Set.of(), ALL)).posts()).isEmpty();
    assertThat(get(bob.homeTimeline(Set.of(Filter.WITH_BOOSTS), ALL)).posts())
        .singleElement()
        .returns(1, PostDetails::likeCount)
        .returns(1, PostDetails::boostCount)
        .returns(List.of("bob"), PostDetails::mentions)
        .returns(List.of("tea"), PostDetails::tags);
    assertThat(get(carol.tagged("TEA", "", ALL)).items())
        .singleElement()
        .returns(Set.of(Reaction.LIKE, Reaction.BOOST), PostDetails::viewerReactions);
    assertThat(get(bob.reactors(post, Reaction.LIKE, ALL)).items()).containsExactly("carol");

    assertThat(get(carol.remove(Reaction.LIKE, post))).isTrue();
    assertThat(get(carol.remove(Reaction.LIKE, post))).isFalse();
    assertThat(get(carol.reactedPosts(Reaction.LIKE, ALL)).items()).isEmpty();
  }

  @Test
  void notificationsTellWhatOthersDidUntilTheyAreReadOrMuted() throws Exception {
    long post = store.post("bob", "Tea?");
    ParleyClient client = frontends.connect();
    Conversations bob = client.conversations("bob");
    List<Unread> unread = new CopyOnWriteArrayList<>();
    bob.watchUnread(unread::add).started().get();
    long reply = store.reply("alice", "Yes, please", post);
    store.react("carol", Command.React.Kind.LIKE, post);

    await().until(() -> unread.stream().anyMatch(each -> each.count() == 2));
    List<Notification> all = get(bob.notifications(ALL)).items();
    assertThat(all)
        .extracting(Notification::kind, Notification::user)
        .containsExactly(
            tuple(Notification.Kind.LIKED, "carol"), tuple(Notification.Kind.REPLY, "alice"));
    get(bob.markNotificationsRead(reply));
    await().until(() -> unread.get(unread.size() - 1).count() == 1);

    assertThat(get(bob.mute("carol"))).isTrue();
    assertThat(get(bob.muted(ALL)).items()).containsExactly("carol");
    assertThat(get(bob.notifications(ALL)).items())
        .extracting(Notification::user)
        .containsExactly("alice");
    assertThat(get(bob.unmute("carol"))).isTrue();
  }

  private static <T> T get(CompletableFuture<T> call) throws Exception {
    return ParleyClient.await(call);
  }
}
