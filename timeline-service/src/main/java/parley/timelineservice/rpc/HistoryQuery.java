package parley.timelineservice.rpc;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import parley.log.Command;
import parley.log.More;
import parley.log.WordMatcher;
import parley.proto.store.HistoryReply;
import parley.proto.store.HistoryRequest;
import parley.timelineservice.state.SocialGraph;
import parley.timelineservice.state.TimelineReads;
import parley.timelineservice.state.TimelineReads.IndexedPost;
import parley.timelineservice.state.Visibility;

/**
 * Answers one request for posts: by one author, by the users whom a reader follows, or by
 * everybody. For one thread and one request.
 */
final class HistoryQuery {

  /** Half of the longest message for frontends. 1,024 posts of the usual length fit. */
  private static final int BYTES_MAX = 8 << 20;

  private final HistoryRequest request;
  private final TimelineReads reads;
  private final SocialGraph graph;
  private final Optional<PageQuery> page;

  private final Visibility visibility;

  /** The author or the reader; {@link SocialGraph#UNKNOWN} if everybody's posts are wanted. */
  private final int user;

  HistoryQuery(
      HistoryRequest request,
      TimelineReads reads,
      Optional<PageQuery> page,
      Visibility visibility) {
    this.page = page;
    this.request = request;
    this.reads = reads;
    graph = reads.graph();
    this.visibility = visibility;
    user = graph.id(request.hasReader() ? request.getReader() : request.getAuthor());
  }

  HistoryReply.Builder answer() {
    if (request.getEverybody()) {
      return posts(Optional.empty());
    }
    if (!visibility.knows(user)) {
      return HistoryReply.newBuilder().setUnknownUser(true);
    }
    return posts(Optional.of(authors())).setHasPassword(graph.account(user).hasPassword());
  }

  private HistoryReply.Builder posts(Optional<SocialGraph.Followees> authors) {
    TimelineReads.Selection wanted =
        new TimelineReads.Selection(
            authors,
            request.getBehindIndex(),
            request.getUpToIndex(),
            request.getLimit(),
            request.getOldest(),
            request.getWithBoosts(),
            filter());
    TimelineReads.Found found = reads.posts(wanted);
    return page.flatMap(details -> details.answer(found))
        .orElseGet(() -> StoreCodec.toProto(found, request.getOldest(), BYTES_MAX));
  }

  /**
   * Returns the authors whose posts are wanted, and for each one the index after which they count.
   */
  private SocialGraph.Followees authors() {
    SocialGraph.Followees followees =
        request.hasReader()
            ? graph.followees(user, 0, Integer.MAX_VALUE)
            : new SocialGraph.Followees(new int[0], new long[0]);
    boolean withUser = !request.hasReader() || request.getWithOwn();
    int[] ids = new int[followees.ids().length + 1];
    long[] since = new long[ids.length];
    int count = 0;
    for (int i = withUser ? -1 : 0; i < followees.ids().length; i++) {
      int id = i < 0 ? user : followees.ids()[i];
      long follow = i < 0 ? 0 : followees.since()[i];
      boolean isInTime =
          request.getFollowedByIndex() == 0 || follow <= request.getFollowedByIndex();
      if (isInTime && visibility.shows(id)) {
        ids[count] = id;
        since[count++] = Math.max(request.getSinceFollow() ? follow : 0, request.getBehindIndex());
      }
    }
    return new SocialGraph.Followees(Arrays.copyOf(ids, count), Arrays.copyOf(since, count));
  }

  private Optional<Predicate<IndexedPost>> filter() {
    List<Predicate<IndexedPost>> filters = new ArrayList<>();
    if (!request.getWords().isBlank()) {
      WordMatcher words = new WordMatcher(request.getWords());
      filters.add(post -> words.test(post.post().text()));
    }
    if (request.getListed()) {
      filters.add(post -> isListed(post.post()));
    }
    if (request.getFewerReplies()) {
      filters.add(post -> post.boost().isPresent() || isForReader(post.post()));
    }
    // Hidden users are not among the authors, but an author may have boosted their posts. Among
    // everybody, a hidden user may also have boosted the post of another.
    if (!visibility.isWhole() && (request.getEverybody() || request.getWithBoosts())) {
      filters.add(post -> visibility.shows(graph.idEver(post.post().author())));
      filters.add(post -> post.boost().map(this::isShown).orElse(true));
    }
    return filters.stream().reduce(Predicate::and);
  }

  private boolean isShown(Command.React boost) {
    return visibility.shows(graph.idEver(boost.name()));
  }

  private boolean isListed(Command.Post post) {
    boolean isOwnSearch =
        !request.getWords().isBlank() && post.author().equals(request.getViewer());
    return isOwnSearch || !More.decode(post.more()).unlisted();
  }

  /**
   * Returns whether a post is for this reader. Any post is, unless it is a reply. A reply must come
   * from the reader, or answer its own author, the reader, or a user whom the reader follows.
   */
  private boolean isForReader(Command.Post post) {
    String answered = More.decode(post.more()).replyToAuthor();
    if (answered.isEmpty()
        || answered.equals(post.author())
        || post.author().equals(request.getReader())) {
      return true;
    }
    int to = graph.id(answered);
    return request.hasReader()
        && to != SocialGraph.UNKNOWN
        && (to == user || graph.followsSince(user, to) != 0);
  }
}
