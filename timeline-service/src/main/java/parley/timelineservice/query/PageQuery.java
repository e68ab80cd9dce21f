package parley.timelineservice.query;

import static parley.log.PostingKind.BOOKMARKED;
import static parley.log.PostingKind.BOOSTS;
import static parley.log.PostingKind.BOOSTS_ENDED;
import static parley.log.PostingKind.LIKES;
import static parley.log.PostingKind.LIKES_ENDED;
import static parley.log.PostingKind.MY_BOOKMARKS;
import static parley.log.PostingKind.MY_BOOSTS;
import static parley.log.PostingKind.MY_LIKES;
import static parley.log.PostingKind.REPLIES;

import com.google.common.collect.Lists;
import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;
import parley.log.Command;
import parley.log.PostCommands.React;
import parley.log.PostingKind;
import parley.proto.store.HistoryReply;
import parley.proto.store.HistoryRequest;
import parley.proto.store.Profile;
import parley.timelineservice.query.PageEncoder.EncodedPost;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.TimelineReads.IndexedPost;
import parley.timelineservice.state.reads.Visibility;

/**
 * Adds counts, the viewer's reactions, poll results, related posts and profiles to the posts of an
 * answer, so that a page needs only one question. For one thread and one request.
 */
final class PageQuery {
  private static final int PROFILES_MAX = 1_000;

  /** For the posts of a timeline, and again for the related posts. */
  private static final int BYTES_MAX = 2 << 20;

  /** This many posts of any length fit into memory. */
  private static final int RELATED_MAX = 100;

  private final HistoryRequest.Details request;
  private final TimelineReads reads;
  private final Community community;
  private final PageEncoder encoder;
  private final Visibility visibility;
  private final Supplier<Visibility> ofViewer;
  private final HistoryReply.Builder reply = HistoryReply.newBuilder();

  /** The posts whose users get a profile. */
  private final List<EncodedPost> named = new ArrayList<>();

  private final Set<Long> related = new HashSet<>();
  private int relatedBytes;

  /**
   * @param visibility of the caller, without mutes: they choose posts, and hide nothing in them
   * @param ofViewer adds the viewer's blocks and mutes, which apply to related posts
   */
  PageQuery(
      HistoryRequest.Details request,
      TimelineReads reads,
      PageEncoder encoder,
      Visibility visibility,
      Supplier<Visibility> ofViewer) {
    this.encoder = encoder;
    this.request = request;
    this.reads = reads;
    this.community = reads.community();
    this.visibility = visibility;
    this.ofViewer = ofViewer;
  }

  /**
   * Returns a page of a timeline with as many posts as fit.
   *
   * @param oldest whether to leave out the newer posts, not the older ones
   * @return empty if not all fit, and the frontend expects no details then
   */
  Optional<HistoryReply.Builder> answer(TimelineReads.Found found, boolean oldest) {
    List<IndexedPost> all = found.posts();
    int count = 0;
    for (int bytes = 0; count < all.size() && bytes <= BYTES_MAX; count++) {
      bytes += all.get(oldest ? count : all.size() - 1 - count).post().contentBytes();
    }
    if (count < all.size() && !request.getWithRelated()) {
      return Optional.empty();
    }
    return Optional.of(
        answer(
                oldest ? all.subList(0, count) : all.subList(all.size() - count, all.size()),
                List.of())
            .setCut(count < all.size())
            .setGoOnAt(found.goOnAt()));
  }

  /**
   * @param actors further users who need a profile, such as those who like a post
   */
  HistoryReply.Builder answer(List<IndexedPost> posts, Collection<String> actors) {
    List<EncodedPost> encoded = encode(posts);
    encoded.forEach(post -> reply.addDetailedPosts(post.bytes()));
    named.addAll(encoded);
    if (request.getWithRelated()) {
      List<EncodedPost> parents =
          request.getWithParents() ? addRelated(parents(posts, encoded)) : List.of();
      named.addAll(addRelated(quoted(encoded)));
      addRelated(quoted(parents));
    }
    if (request.getWithProfiles()) {
      addProfiles(actors);
    }
    if (request.getIsOwn()) {
      reply.setReadIndex(
          community.accounts().packed(community.users().id(request.getViewer())).read().timeline());
    }
    return reply;
  }

  /** Returns the answered posts, those of the newest replies first. */
  private static List<Long> parents(List<IndexedPost> posts, List<EncodedPost> encoded) {
    List<Long> parents = new ArrayList<>();
    for (int i = posts.size() - 1; i >= 0; i--) {
      if (posts.get(i).boost().isEmpty() && encoded.get(i).more().isReply()) {
        parents.add(encoded.get(i).more().replyTo());
      }
    }
    return parents;
  }

  private static List<Long> quoted(List<EncodedPost> posts) {
    List<Long> quoted = new ArrayList<>();
    for (EncodedPost post : Lists.reverse(posts)) {
      if (post.more().quoteOf() != 0) {
        quoted.add(post.more().quoteOf());
      }
    }
    return quoted;
  }

  /** Adds the first of these posts to the reply's related ones, and returns those that are new. */
  private List<EncodedPost> addRelated(List<Long> indexes) {
    SortedSet<Long> wanted = new TreeSet<>();
    for (long index : indexes) {
      if (wanted.size() < RELATED_MAX && relatedBytes <= BYTES_MAX && related.add(index)) {
        wanted.add(index);
      }
    }
    if (wanted.isEmpty()) {
      return List.of();
    }
    Visibility viewer = ofViewer.get();
    List<IndexedPost> readable = new ArrayList<>();
    for (TimelineReads.IndexedEntry found : Lists.reverse(reads.commands(wanted))) {
      long index = found.index();
      Optional<IndexedPost> post = post(found);
      if (post.isPresent() && viewer.mayRead(index, found.entry())) {
        wanted.remove(index);
        if (relatedBytes <= BYTES_MAX) {
          relatedBytes += post.get().post().contentBytes();
          readable.add(post.get());
          if (!viewer.shows(index, found.entry())) {
            reply.addMutedPosts(index);
          }
        }
      }
    }
    reply.addAllHiddenPosts(wanted);
    List<EncodedPost> encoded = encode(readable);
    encoded.forEach(post -> reply.addRelatedPosts(post.bytes()));
    return encoded;
  }

  /** Returns the post in an entry, as readers see it. */
  static Optional<IndexedPost> post(TimelineReads.IndexedEntry found) {
    return found.entry().shownCommand() instanceof Command.Post post
        ? Optional.of(
            new IndexedPost(
                found.index(), post, Optional.empty(), found.entry().group().at(found.index())))
        : Optional.empty();
  }

  /** Encodes posts with their counts, and adds the results of their polls to the reply. */
  private List<EncodedPost> encode(List<IndexedPost> posts) {
    if (posts.isEmpty()) {
      return List.of();
    }
    long[] indexes = new long[posts.size()];
    for (int i = 0; i < indexes.length; i++) {
      IndexedPost post = posts.get(i);
      indexes[i] = post.boost().isPresent() ? post.boost().get().index() : post.index();
    }
    int viewer = community.users().id(request.getViewer());
    int[] replies = lengths(REPLIES, indexes);
    int[] likes = count(LIKES, LIKES_ENDED, indexes);
    int[] boosts = count(BOOSTS, BOOSTS_ENDED, indexes);
    int[] quotes = new QuoteQuery(reads, visibility, request.getAppliedIndex()).counts(indexes);
    Map<Long, Integer> reactions =
        viewer == Users.UNKNOWN ? Map.of() : reactions(viewer, posts, indexes, likes, boosts);
    List<EncodedPost> encoded = new ArrayList<>(indexes.length);
    List<Long> polls = new ArrayList<>();
    PolicyQuery policies = new PolicyQuery(reads, request.getIsOwn() ? request.getViewer() : "");
    for (int i = 0; i < indexes.length; i++) {
      int own = reactions.getOrDefault(indexes[i], 0);
      EncodedPost post =
          encoder.post(
              posts.get(i),
              new PageEncoder.Counts(replies[i], likes[i], boosts[i], quotes[i], own),
              policies);
      encoded.add(post);
      if (post.more().poll().isPresent()) {
        polls.add(indexes[i]);
      }
    }
    if (!polls.isEmpty()) {
      reply.putAllPolls(new PollQuery(reads, visibility, request.getAppliedIndex()).results(polls));
    }
    return encoded;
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

  private void addProfiles(Collection<String> actors) {
    Set<Integer> users = new LinkedHashSet<>();
    actors.forEach(name -> users.add(community.users().id(name)));
    for (EncodedPost post : named) {
      for (int author : post.authors()) {
        users.add(author);
      }
    }
    int[] acting = known(users);
    for (EncodedPost post : named) {
      post.addressed().forEach(name -> users.add(community.users().id(name)));
    }
    if (users.size() > PROFILES_MAX) {
      return;
    }
    long[] lastPosts = ProfilesQuery.lastPosts(reads, acting, request.getAppliedIndex());
    for (int i = 0; i < acting.length; i++) {
      ByteString profile = encoder.profile(acting[i], lastPosts[i], visibility);
      reply.addProfiles(actors.isEmpty() ? profile : withJoinReason(acting[i], profile));
      users.remove(acting[i]);
    }
    for (int addressed : known(users)) {
      reply.addProfiles(encoder.profile(addressed, 0, visibility));
    }
  }

  private int[] known(Set<Integer> users) {
    IntArrayList known = new IntArrayList();
    for (int user : users) {
      if (visibility.knows(user)) {
        known.addInt(user);
      }
    }
    return known.toIntArray();
  }

  /** Only administrators get a reason to join, so it is appended to the cached profile. */
  private ByteString withJoinReason(int user, ByteString profile) {
    return profile.concat(
        Profile.newBuilder().setJoinReason(visibility.joinReason(user)).build().toByteString());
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
