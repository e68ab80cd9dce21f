package parley.timelineservice.query;

import static parley.log.PostingKind.BOOKMARKED;
import static parley.log.PostingKind.BOOSTS;
import static parley.log.PostingKind.BOOSTS_ENDED;
import static parley.log.PostingKind.LIKES;
import static parley.log.PostingKind.LIKES_ENDED;
import static parley.log.PostingKind.MY_BOOKMARKS;
import static parley.log.PostingKind.MY_BOOSTS;
import static parley.log.PostingKind.MY_LIKES;
import static parley.log.PostingKind.POSTS;
import static parley.log.PostingKind.REPLIES;

import com.google.common.primitives.Longs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;
import parley.log.Command;
import parley.log.Command.React;
import parley.log.PostingKind;
import parley.proto.store.HistoryReply;
import parley.proto.store.HistoryRequest;
import parley.timelineservice.state.SocialGraph;
import parley.timelineservice.state.TimelineReads;
import parley.timelineservice.state.TimelineReads.IndexedPost;
import parley.timelineservice.state.Visibility;

/**
 * Adds counts, the viewer's reactions, poll results and profiles to the posts of a {@link
 * HistoryQuery}, so that a page needs only one call. For one thread and one request.
 *
 * <p>The frontend's {@code PostDetails} must compute the same counts, and says why both exist.
 */
final class PageQuery {
  private static final int PROFILES_MAX = 200;
  private static final int BYTES_MAX = 2 << 20;

  private final HistoryRequest.Details request;
  private final TimelineReads reads;
  private final SocialGraph graph;
  private final PageEncoder encoder;
  private final Visibility visibility;

  /**
   * @param visibility of the caller, without mutes: they choose posts, and hide nothing in them
   */
  PageQuery(
      HistoryRequest.Details request,
      TimelineReads reads,
      PageEncoder encoder,
      Visibility visibility) {
    this.encoder = encoder;
    this.request = request;
    this.reads = reads;
    this.graph = reads.graph();
    this.visibility = visibility;
  }

  /** Returns the reply; empty if the posts are so long that it might have to be cut. */
  Optional<HistoryReply.Builder> answer(TimelineReads.Found found) {
    List<IndexedPost> posts = found.posts();
    long[] indexes = new long[posts.size()];
    for (int i = 0; i < indexes.length; i++) {
      IndexedPost post = posts.get(i);
      indexes[i] = post.boost().isPresent() ? post.boost().get().index() : post.index();
    }
    int viewer = graph.id(request.getViewer());
    int[] replies = lengths(REPLIES, indexes);
    int[] likes = count(LIKES, LIKES_ENDED, indexes);
    int[] boosts = count(BOOSTS, BOOSTS_ENDED, indexes);
    int[] quotes = new QuoteQuery(reads, visibility, request.getAppliedIndex()).counts(indexes);
    Map<Long, Integer> reactions =
        viewer == SocialGraph.UNKNOWN ? Map.of() : reactions(viewer, posts, indexes, likes, boosts);
    HistoryReply.Builder reply = HistoryReply.newBuilder().setGoOnAt(found.goOnAt());
    List<PageEncoder.EncodedPost> encoded = new ArrayList<>(indexes.length);
    List<Long> polls = new ArrayList<>();
    for (int i = 0, bytes = 0; i < indexes.length; i++) {
      PageEncoder.EncodedPost post =
          encoder.post(
              posts.get(i),
              new PageEncoder.Counts(
                  replies[i],
                  likes[i],
                  boosts[i],
                  quotes[i],
                  reactions.getOrDefault(indexes[i], 0)));
      bytes += post.bytes().size();
      if (bytes > BYTES_MAX) {
        return Optional.empty();
      }
      encoded.add(post);
      reply.addDetailedPosts(post.bytes());
      if (post.hasPoll()) {
        polls.add(indexes[i]);
      }
    }
    if (!polls.isEmpty()) {
      reply.putAllPolls(new PollQuery(reads, visibility, request.getAppliedIndex()).results(polls));
    }
    if (request.getWithProfiles()) {
      addProfiles(encoded, reply);
    }
    if (request.getIsOwn()) {
      reply.setReadIndex(graph.account(viewer).read().timeline());
    }
    return Optional.of(reply.setHasDetails(true));
  }

  private int[] lengths(PostingKind kind, long[] posts) {
    long[] keys = new long[posts.length];
    Arrays.setAll(keys, i -> kind.key(posts[i]));
    return reads.lengths(keys, request.getAppliedIndex());
  }

  private int[] count(PostingKind begun, PostingKind ended, long[] posts) {
    int[] counts = lengths(begun, posts);
    LongArrayList reacted = new LongArrayList();
    for (int i = 0; i < posts.length; i++) {
      if (counts[i] > 0) {
        reacted.addLong(posts[i]);
      }
    }
    int[] ends = lengths(ended, reacted.toLongArray());
    for (int i = 0, next = 0; i < posts.length; i++) {
      if (counts[i] > 0) {
        counts[i] -= ends[next++];
      }
    }
    return counts;
  }

  /** Returns the viewer's reactions as bits, by post. Asks only for those that can exist. */
  private Map<Long, Integer> reactions(
      int viewer, List<IndexedPost> found, long[] posts, int[] likes, int[] boosts) {
    long oldest = posts.length == 0 ? request.getAppliedIndex() : Longs.min(posts);
    boolean hasBookmarks =
        request.getIsOwn() && !newest(new long[] {BOOKMARKED.key(viewer)}, oldest).isEmpty();
    LongArrayList keys = new LongArrayList();
    for (int i = 0; i < posts.length; i++) {
      if (likes[i] > 0) {
        keys.addLong(MY_LIKES.mine(viewer, posts[i]));
      }
      if (boosts[i] > 0) {
        keys.addLong(MY_BOOSTS.mine(viewer, posts[i]));
      }
      // Bookmarks of posts that are not public are in other lists.
      if (hasBookmarks || request.getIsOwn() && !found.get(i).group().isNone()) {
        keys.addLong(MY_BOOKMARKS.mine(viewer, posts[i]));
      }
    }
    Map<Long, Integer> reactions = new HashMap<>();
    for (Command command : shown(newest(keys.toLongArray(), oldest))) {
      // Two pairs of user and post may share a key.
      if (command instanceof React react && react.name().equals(request.getViewer())) {
        reactions.merge(react.index(), 1 << react.kind().number(), (some, more) -> some | more);
      }
    }
    return reactions;
  }

  private void addProfiles(List<PageEncoder.EncodedPost> posts, HistoryReply.Builder reply) {
    IntArrayList users = new IntArrayList();
    for (PageEncoder.EncodedPost post : posts) {
      for (int author : post.authors()) {
        addIfKnown(author, users);
      }
    }
    long[] keys = new long[users.size()];
    Arrays.setAll(keys, i -> POSTS.key(users.getInt(i)));
    for (PageEncoder.EncodedPost post : posts) {
      post.addressed().forEach(name -> addIfKnown(graph.id(name), users));
    }
    if (users.size() > PROFILES_MAX) {
      return;
    }
    List<List<Long>> lastPosts =
        reads.lists(new TimelineReads.Lists(keys, 0, request.getAppliedIndex(), 1, false));
    for (int i = 0; i < users.size(); i++) {
      long lastPost = i < keys.length && !lastPosts.get(i).isEmpty() ? lastPosts.get(i).get(0) : 0;
      reply.addProfiles(encoder.profile(users.getInt(i), lastPost, visibility));
    }
  }

  private void addIfKnown(int user, IntArrayList users) {
    if (users.size() <= PROFILES_MAX && !users.containsInt(user) && visibility.knows(user)) {
      users.addInt(user);
    }
  }

  /** Returns the newest index of each list that has one after this index. */
  private NavigableSet<Long> newest(long[] keys, long afterIndex) {
    NavigableSet<Long> indexes = new TreeSet<>();
    reads
        .lists(new TimelineReads.Lists(keys, afterIndex, request.getAppliedIndex(), 1, false))
        .forEach(indexes::addAll);
    return indexes;
  }

  private List<Command> shown(NavigableSet<Long> indexes) {
    List<Command> commands = new ArrayList<>();
    for (TimelineReads.IndexedEntry found : reads.commands(indexes)) {
      if (visibility.shows(found.index(), found.entry())) {
        commands.add(found.entry().command());
      }
    }
    return commands;
  }
}
