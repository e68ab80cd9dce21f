package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.log.Command;
import parley.log.More;
import parley.log.PostCommands.React;
import parley.log.PostingKind;
import parley.proto.store.HistoryReply;
import parley.proto.store.HistoryRequest;
import parley.proto.store.IndexedEntry;
import parley.proto.store.IndexedPost;
import parley.proto.store.LookupReply;
import parley.proto.store.LookupRequest;
import parley.proto.store.Postings;
import parley.proto.v1.CreatePostRequest;
import parley.testing.Sampled;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.store.TestReplica;

/** Which posts, replies and reactions frontends find at a replica; ann follows bob and cy. */
@Tag("exhaustive")
class PostQueriesTest {

  @TempDir Path folder;

  private TestReplica replica;
  private TimelineQueries queries;
  private long key = 1;

  @BeforeEach
  void startWithFriends() {
    replica = new TestReplica(folder);
    queries = new TimelineQueries(1, replica.reads);
    List.of("ann", "bob", "cy", "dan").forEach(name -> commit(new Command.CreateUser(name)));
    commit(new Command.Follow("ann", "bob"));
    commit(new Command.Follow("ann", "cy"));
  }

  @AfterEach
  void stop() {
    replica.close();
  }

  /** Returns the command's index. */
  private long commit(Command command) {
    return replica.commit(command).lastIndex();
  }

  private long post(String author, String text) {
    return commit(new Command.Post(author, text, 1, 0, true));
  }

  private long post(String author) {
    return post(author, "by " + author);
  }

  private long reply(String author, long post, String to) {
    More more = new More(post, to, List.of(), "");
    return commit(new Command.Post(author, "to " + to, 1, 0, true).with(more));
  }

  private long react(String name, React.Kind kind, long post, String author, long ends) {
    return commit(new React(name, author, post, kind, ends, ends == 0 ? key++ : 0, 1));
  }

  private long like(String name, long post) {
    return react(name, React.Kind.LIKE, post, "ann", 0);
  }

  private long boost(String name, long post, String author) {
    return react(name, React.Kind.BOOST, post, author, 0);
  }

  // ---- timelines

  private HistoryRequest.Builder request() {
    return HistoryRequest.newBuilder().setUpToIndex(replica.reads.appliedIndex()).setLimit(20);
  }

  private HistoryRequest.Builder annsTimeline() {
    return request().setReader("ann");
  }

  private List<Long> indexes(HistoryRequest.Builder request) {
    return queries.history(request.build()).getPostsList().stream()
        .map(IndexedPost::getIndex)
        .toList();
  }

  @Test
  @Sampled
  void timelineHasThePostsOfFriendsFromTheBeginningOrSinceTheFollow() {
    long early = post("dan");
    long bobs = post("bob");
    long follow = commit(new Command.Follow("ann", "dan"));
    long late = post("dan");
    assertThat(indexes(annsTimeline())).containsExactly(early, bobs, late);
    assertThat(indexes(annsTimeline().setSinceFollow(true))).containsExactly(bobs, late);
    assertThat(indexes(annsTimeline().setBehindIndex(early))).containsExactly(bobs, late);
    assertThat(indexes(annsTimeline().setFollowedByIndex(follow - 1))).containsExactly(bobs);
    assertThat(indexes(annsTimeline().setUpToIndex(follow).setLimit(1))).containsExactly(bobs);
    assertThat(indexes(request().setAuthor("dan"))).containsExactly(early, late);
    assertThat(indexes(request().setEverybody(true).setOldest(true).setLimit(2)))
        .containsExactly(early, bobs);
    assertThat(queries.history(request().setReader("dan").build()))
        .isEqualTo(HistoryReply.getDefaultInstance());
    assertThat(queries.history(request().setReader("eve").build()).getUnknownUser()).isTrue();
  }

  @Test
  void boostsComeOnlyIfTheyAreAskedForAndWhileTheirPostsAreThere() {
    long dans = post("dan");
    long bobs = post("bob");
    long boost = boost("cy", dans, "dan");
    long own = boost("ann", bobs, "bob");
    assertThat(indexes(annsTimeline())).containsExactly(bobs);
    assertThat(indexes(annsTimeline().setWithBoosts(true))).containsExactly(bobs, boost);
    assertThat(indexes(annsTimeline().setWithBoosts(true).setWithOwn(true)))
        .containsExactly(bobs, boost, own);
    IndexedPost boosted = queries.history(annsTimeline().setWithBoosts(true).build()).getPosts(1);
    assertThat(boosted.getPost().getText()).isEqualTo("by dan");
    assertThat(boosted.getBoost().getIndex()).isEqualTo(dans);
    commit(new Command.RemovePost("dan", dans));
    assertThat(indexes(annsTimeline().setWithBoosts(true))).containsExactly(bobs);
  }

  @Test
  void fewerRepliesAreThoseToTheReaderAndToFriends() {
    long dans = post("dan");
    long bobs = post("bob");
    long toDan = reply("bob", dans, "dan");
    long toBob = reply("cy", bobs, "bob");
    long toBobself = reply("bob", bobs, "bob");
    long toAnn = reply("cy", post("ann"), "ann");
    assertThat(indexes(annsTimeline())).containsExactly(bobs, toDan, toBob, toBobself, toAnn);
    assertThat(indexes(annsTimeline().setFewerReplies(true)))
        .containsExactly(bobs, toBob, toBobself, toAnn);
    long own = reply("ann", dans, "dan");
    assertThat(indexes(annsTimeline().setFewerReplies(true).setWithOwn(true))).contains(own);
    assertThat(indexes(annsTimeline().setAuthor("bob").setFewerReplies(true)))
        .as("on a profile only those to oneself")
        .containsExactly(bobs, toBobself);
  }

  @Test
  void mutedUsersAreNotThereAndNobodyBoostsThem() {
    long dans = post("dan");
    long bobs = post("bob");
    post("cy");
    boost("bob", dans, "dan");
    boost("cy", bobs, "bob");
    commit(new Command.Mute("ann", "cy", false));
    commit(new Command.Mute("ann", "dan", false));
    assertThat(indexes(annsTimeline().setViewer("ann").setWithBoosts(true))).containsExactly(bobs);
    assertThat(indexes(annsTimeline().setViewer("ann").setEverybody(true))).containsExactly(bobs);
  }

  @Test
  void strangersFindNoUnlistedPosts() {
    long listed = post("bob", "Hi, listed");
    More more = More.NONE.withPlainFieldsOf(CreatePostRequest.newBuilder().setUnlisted(true));
    long unlisted = commit(new Command.Post("bob", "Hi, unlisted", 1, 0, true).with(more));
    assertThat(indexes(annsTimeline())).containsExactly(listed, unlisted);
    assertThat(indexes(request().setAuthor("bob"))).containsExactly(listed, unlisted);
    HistoryRequest.Builder everybody = request().setEverybody(true).setListed(true);
    assertThat(indexes(everybody.setViewer("bob"))).containsExactly(listed);
    assertThat(indexes(everybody.setWords("hi"))).containsExactly(listed, unlisted);
    assertThat(indexes(everybody.setViewer("ann"))).containsExactly(listed);
  }

  @Test
  void anEndedMuteHidesNothing() {
    long bobs = post("bob");
    long reply = reply("bob", bobs, "bob");
    commit(new Command.Mute("ann", "bob", false, 500));
    assertThat(indexes(annsTimeline().setViewer("ann").setNowMs(499))).isEmpty();
    assertThat(indexes(annsTimeline().setViewer("ann").setNowMs(500))).containsExactly(bobs, reply);
    LookupRequest.Builder replies =
        LookupRequest.newBuilder()
            .addKeys(PostingKind.REPLIES.key(bobs))
            .setUpToIndex(reply)
            .setLimit(9)
            .setWithCommands(true)
            .setViewer("ann");
    assertThat(commands(queries.lookup(replies.setNowMs(499).build()))).isEmpty();
    assertThat(commands(queries.lookup(replies.setNowMs(500).build()))).containsExactly(reply);
  }

  @Test
  void wordsAreFoundWhateverTheirCaseAndEncoding() {
    long upper = post("bob", "Crème, in a CAFE\u0301");
    post("bob", "café");
    long plain = post("bob", "creme cafe");
    long plural = post("bob", "cafés: crème");
    assertThat(indexes(annsTimeline().setWords(" caf\u00E9  CRÈME")))
        .containsExactly(upper, plain, plural);
  }

  @Test
  void historyThatIsTooLargeForOneMessageLeavesOutWhatIsFurthestAndSaysSo() {
    List<TimelineReads.IndexedPost> posts =
        LongStream.rangeClosed(1, 10)
            .mapToObj(i ->
                new TimelineReads.IndexedPost(
                    i,
                    new Command.Post(
                        "ann", "x".repeat(1_000), 0, 0, true, new Command.PostKey(-5, i))))
            .toList();
    TimelineReads.Found found = new TimelineReads.Found(posts, 3);
    HistoryReply.Builder cut = ReplyCodec.toProto(found, false, 2_500);
    assertThat(cut.getCut()).isTrue();
    assertThat(cut.getPostsList()).extracting(IndexedPost::getIndex).containsExactly(8L, 9L, 10L);
    HistoryReply.Builder oldest = ReplyCodec.toProto(found, true, 2_500);
    assertThat(oldest.getCut()).isTrue();
    assertThat(oldest.getPostsList()).extracting(IndexedPost::getIndex).containsExactly(1L, 2L, 3L);
    HistoryReply.Builder whole = ReplyCodec.toProto(found, false, 20_000);
    assertThat(whole.getCut()).isFalse();
    assertThat(whole.getGoOnAt()).isEqualTo(3);
    assertThat(whole.getPostsList())
        .hasSize(10)
        .allMatch(post -> post.getPost().getWriter() == -5)
        .allMatch(post -> post.getPost().getSequence() == post.getIndex());
  }

  // ---- lists of the posting index

  private LookupRequest.Builder lookup() {
    long applied = replica.reads.appliedIndex();
    return LookupRequest.newBuilder()
        .setAppliedIndex(applied)
        .setUpToIndex(applied)
        .setLimit(20)
        .setWithCommands(true);
  }

  private static List<Long> commands(LookupReply reply) {
    return reply.getCommandsList().stream().map(IndexedEntry::getIndex).toList();
  }

  @Test
  void threadHasAllRepliesInReadingOrderAndThePostsAbove() {
    long top = post("ann");
    long post = reply("bob", top, "ann");
    long first = reply("cy", post, "ann");
    long second = reply("ann", post, "ann");
    long toFirst = reply("bob", first, "ann");
    long removed = reply("cy", first, "ann");
    long toSecond = reply("cy", second, "ann");
    commit(new Command.RemovePost("cy", removed));
    LookupRequest.Builder thread =
        lookup().addIndexes(post).addKeys(PostingKind.REPLIES.key(post)).setWithThreads(true);
    LookupReply reply = queries.lookup(thread.setOldest(true).build());
    assertThat(reply.getLists(0).getIndexesList())
        .containsExactly(first, toFirst, second, toSecond);
    assertThat(commands(reply)).containsExactly(top, post, first, second, toFirst, toSecond);
    assertThat(queries.lookup(thread.setLimit(3).build()).getLists(0).getIndexesList())
        .containsExactly(first, toFirst, second);

    commit(new Command.Mute("ann", "cy", false));
    reply = queries.lookup(thread.setLimit(20).setViewer("ann").build());
    assertThat(commands(reply)).as("ann has muted cy").containsExactly(top, post, second, toFirst);
  }

  @Test
  void removedReplyTakesItsAnswersOutOfTheThreadHoweverItWent() {
    long top = post("ann");
    long removedLater = reply("ann", top, "ann");
    reply("ann", removedLater, "ann");
    long byBob = reply("bob", top, "ann");
    long toBob = reply("ann", byBob, "ann");
    long left = reply("cy", top, "ann");
    commit(new Command.RemovePost("ann", removedLater));
    commit(new Command.RemoveUser("bob"));
    LookupRequest thread =
        lookup()
            .addIndexes(toBob)
            .addKeys(PostingKind.REPLIES.key(top))
            .addKeys(PostingKind.REPLIES.key(byBob))
            .setWithThreads(true)
            .addCountedKeys(PostingKind.REPLIES.key(top))
            .build();
    LookupReply reply = queries.lookup(thread);
    assertThat(reply.getListsList())
        .extracting(Postings::getIndexesList)
        .containsExactly(List.of(left), List.of(toBob));
    assertThat(reply.getLengthsList()).containsExactly(1);
    assertThat(commands(reply)).as("the answer has a thread of its own").contains(toBob);
  }

  @Test
  void reactionsAreListedWithTheirPostsAndCounted() {
    long liked = post("ann");
    long like = like("bob", liked);
    react("cy", React.Kind.LIKE, liked, "ann", like("cy", liked));
    long again = like("cy", liked);
    long gone = post("ann");
    long ofGone = like("bob", gone);
    commit(new Command.RemovePost("ann", gone));
    int bob = 1;
    int cy = 2;
    LookupReply reply =
        queries.lookup(
            lookup()
                .addKeys(PostingKind.LIKED.key(bob))
                .addKeys(PostingKind.MY_LIKES.mine(cy, liked))
                .setWithPosts(true)
                .addCountedKeys(PostingKind.LIKES.key(liked))
                .addCountedKeys(PostingKind.LIKES_ENDED.key(liked))
                .addCountedKeys(PostingKind.REPLIES.key(liked))
                .build());
    assertThat(reply.getListsList())
        .extracting(Postings::getIndexesList)
        .containsExactly(List.of(ofGone, like), List.of(again));
    assertThat(commands(reply)).containsExactly(liked, like, again);
    assertThat(reply.getLengthsList()).containsExactly(3, 1, 0);
  }

  @Test
  void ofTheFollowsOfAUserOnlyTheLastingOneIsShown() {
    for (int i = 1; i <= 4; i++) {
      commit(new Command.Follow("cy", "ann", i));
      commit(new Command.Unfollow("cy", "ann"));
    }
    LookupRequest.Builder notices = lookup().addKeys(PostingKind.NOTICES.key(0));
    assertThat(commands(queries.lookup(notices.build()))).isEmpty();
    commit(new Command.Follow("cy", "ann", 5));
    long last = replica.reads.appliedIndex();
    LookupRequest all = notices.setAppliedIndex(last).setUpToIndex(last).build();
    assertThat(commands(queries.lookup(all))).containsExactly(last);
    commit(new Command.RemoveUser("ann"));
    assertThat(commands(queries.lookup(all))).isEmpty();
  }

  @Test
  void questionsAndAnswersAreBounded() {
    String text = "x".repeat(300_000);
    long[] posts = LongStream.range(0, 40).map(i -> post("ann", text)).toArray();
    LookupReply reply =
        queries.lookup(lookup().addKeys(PostingKind.POSTS.key(0)).setLimit(1_024).build());
    assertThat(reply.getLists(0).getIndexesCount()).isEqualTo(posts.length);
    assertThat(reply.getSerializedSize()).isBetween(7 << 20, 9 << 20);
    assertThat(commands(reply)).startsWith(posts[0]).endsWith(reply.getCutBehind());

    assertThatThrownBy(() -> queries.lookup(lookup().setLimit(1_025).build()))
        .hasMessageContaining("limit is 1025; it must be 1024 at most");
    LookupRequest.Builder many = lookup().setLimit(1_000);
    LongStream.range(0, 17).forEach(id -> many.addKeys(PostingKind.POSTS.key(id)));
    assertThatThrownBy(() -> queries.lookup(many.build()))
        .hasMessageContaining("limit times the number of keys is 17000");
    assertThatThrownBy(() -> queries.lookup(lookup().setUpToIndex(99).build()))
        .hasFieldOrPropertyWithValue("reason", QueryException.Reason.NOT_APPLIED);
    assertThat(commands(queries.lookup(lookup().addIndexes(99).addIndexes(0).build()))).isEmpty();
    assertThatThrownBy(() -> queries.history(annsTimeline().setLimit(0).build()))
        .hasMessageContaining("limit is 0; it must be from 1 to 1024");
    assertThatThrownBy(() -> queries.history(annsTimeline().setUpToIndex(99).build()))
        .hasFieldOrPropertyWithValue("reason", QueryException.Reason.NOT_APPLIED)
        .hasMessageContaining("Host 1 has applied the timeline up to index 46, not yet up to 99");
  }
}
