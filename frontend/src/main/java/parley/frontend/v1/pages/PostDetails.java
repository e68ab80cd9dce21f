package parley.frontend.v1.pages;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import parley.frontend.call.PendingCall;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.Call;
import parley.log.Command;
import parley.proto.store.HistoryReply;
import parley.proto.store.HistoryRequest;
import parley.proto.store.PollResults;
import parley.proto.v1.Post;
import parley.proto.v1.Quote;
import parley.proto.v1.User;

/**
 * Collects the posts of one response with all that replicas send about them: counts, the viewer's
 * reactions, poll results, quoted and answered posts, and users. Pass {@link #request} with each
 * question, and {@link #add} each answer. Owned by the loop.
 */
public final class PostDetails {
  /** This many posts of any length fit into one response. */
  private static final int PARENTS_MAX = 100;

  private static final Quote UNAVAILABLE =
      Quote.newBuilder().setState(Quote.State.UNAVAILABLE).build();

  private final ViewerMarks marks;
  private final PageDecoder decoder;
  private final PendingCall call;
  private final Viewer viewer;
  private final HistoryRequest.Details.Builder request = HistoryRequest.Details.newBuilder();
  private final NavigableMap<Long, Post> posts = new TreeMap<>();
  private final Map<Long, Post> related = new HashMap<>();
  private final Set<Long> muted = new HashSet<>();
  private final Set<Long> hidden = new HashSet<>();
  private final Map<Long, PollResults> polls = new HashMap<>();
  private final Map<String, User> users = new LinkedHashMap<>();
  private boolean lacksUsers;

  PostDetails(ViewerMarks marks, PageDecoder decoder, PendingCall call, Viewer viewer) {
    this.marks = marks;
    this.decoder = decoder;
    this.call = call;
    this.viewer = viewer;
    request.setViewer(viewer.name()).setIsOwn(viewer.mayActAs()).setWithRelated(true);
    if (viewer.mayActAs()) {
      // Unless the rules are cached, their question shares a call with the page.
      marks.personal().read(viewer.name(), call, rules -> {});
    }
  }

  /** Also asks for {@link #users}. */
  public PostDetails withUsers(boolean areWanted) {
    request.setWithProfiles(areWanted);
    return this;
  }

  /** Also asks for the posts that replies answer. */
  public PostDetails withParents(boolean areWanted) {
    request.setWithParents(areWanted);
    return this;
  }

  public HistoryRequest.Details request() {
    return request.build();
  }

  /** Takes a page of a timeline, and returns its posts. Each is converted when it is accessed. */
  List<Post> add(HistoryReply page) {
    for (ByteString encoded : page.getRelatedPostsList()) {
      Post post = decoder.post(encoded);
      related.put(post.getIndex(), post);
    }
    muted.addAll(page.getMutedPostsList());
    hidden.addAll(page.getHiddenPostsList());
    polls.putAll(page.getPollsMap());
    lacksUsers |= page.getProfilesCount() == 0 && page.getDetailedPostsCount() > 0;
    for (ByteString encoded : page.getProfilesList()) {
      User user = decoder.user(encoded);
      // An author of one answer may be only mentioned in another.
      users.merge(
          user.getName(), user, (earlier, later) -> earlier.hasLastPostTime() ? earlier : later);
    }
    return Lists.transform(page.getDetailedPostsList(), decoder::post);
  }

  /** Takes the answer of a lookup, whose posts are then among {@link #posts}. */
  public void add(Lookup.Found found) {
    add(found.reply().getPage()).forEach(post -> posts.put(post.getIndex(), post));
  }

  /** Runs a lookup with details, and takes its answer. Blocks. */
  public Lookup.Found lookUp(Call steps, Reader reader, Lookup lookup) {
    Lookup.Found found = steps.ask(reader, lookup.details(request()));
    add(found);
    return found;
  }

  /** Returns the posts of all lookups by index, with their counts. */
  public NavigableMap<Long, Post> posts() {
    return posts;
  }

  /** Returns the post at an index that a lookup has named, or the post that is boosted there. */
  public Optional<Post> postAt(long index, Lookup.Found found) {
    if (found.commands().get(index) instanceof Command.React boost) {
      return Optional.ofNullable(posts.get(found.post(index).index()))
          .map(post ->
              post.toBuilder()
                  .setBoost(PostMapping.boost(boost.name(), index, boost.timeMs()))
                  .build());
    }
    return Optional.ofNullable(posts.get(index));
  }

  /** Returns the users whom the answers name; none if an answer lacks them. */
  public Collection<User> users() {
    return lacksUsers ? List.of() : users.values();
  }

  /**
   * Returns the posts that the replies of a page answer, if the page lacks them. Leaves out those
   * that the viewer may not read or has muted.
   */
  List<Post> parents(List<Post> page) {
    if (!request.getWithParents()) {
      return List.of();
    }
    Set<Long> present = new HashSet<>();
    page.forEach(post -> present.add(post.getIndex()));
    return page.stream()
        .filter(post -> post.getReplyTo() != 0 && !post.hasBoost())
        .map(Post::getReplyTo)
        .filter(index -> !present.contains(index) && !muted.contains(index))
        .distinct()
        .limit(PARENTS_MAX)
        .map(related::get)
        .filter(Objects::nonNull)
        .toList();
  }

  /** Returns posts of any origin with all their details. Blocks. */
  public List<Post> complete(Call steps, List<Post> shown) {
    List<Long> missing =
        shown.stream()
            .map(Post::getIndex)
            .filter(index -> !posts.containsKey(index))
            .distinct()
            .toList();
    if (!missing.isEmpty()) {
      lookUp(steps, call.reader(), new Lookup().commands(missing));
    }
    List<Post> counted = Lists.transform(shown, this::withCounts);
    return steps.ask(finish(List.copyOf(counted)));
  }

  /** Keeps a post's own text, which may be newer than the replica's. */
  private Post withCounts(Post post) {
    Post counted = posts.getOrDefault(post.getIndex(), post);
    if (counted.equals(post)) {
      return post;
    }
    Post.Builder merged = post.toBuilder();
    if (counted.hasViewerMayQuote()) {
      merged.setViewerMayQuote(counted.getViewerMayQuote());
    }
    return merged
        .setReplyPolicy(counted.getReplyPolicy())
        .setQuotePolicy(counted.getQuotePolicy())
        .setThreadClosed(counted.getThreadClosed())
        .setReplyCount(counted.getReplyCount())
        .setQuoteCount(counted.getQuoteCount())
        .setLikeCount(counted.getLikeCount())
        .setBoostCount(counted.getBoostCount())
        .clearViewerReactions()
        .addAllViewerReactions(counted.getViewerReactionsList())
        .build();
  }

  /** Adds quotes, poll results and marks to posts of the answers. */
  Query<List<Post>> finish(List<Post> shown) {
    List<Post> all = new ArrayList<>(shown);
    all.addAll(related.values());
    return marks
        .of(viewer, all)
        .as(any -> call.reader())
        .map(marked -> {
          List<Post> finished = new ArrayList<>(shown.size());
          // A thousand short posts may quote the same long one.
          int quotedBytes = 0;
          for (Post post : shown) {
            Quote quote =
                post.getQuoteOf() != 0 && quotedBytes < PageSize.BYTES_MAX
                    ? quote(post.getQuoteOf(), marked)
                    : null;
            quotedBytes += quote == null ? 0 : quote.getSerializedSize();
            finished.add(
                marked.apply(
                    withResults(quote == null ? post : post.toBuilder().setQuote(quote).build())));
          }
          return finished;
        });
  }

  /** Returns null if the answers had no room for the quoted post. */
  private Quote quote(long index, UnaryOperator<Post> marked) {
    if (!related.containsKey(index)) {
      return hidden.contains(index) ? UNAVAILABLE : null;
    }
    return Quote.newBuilder()
        .setState(muted.contains(index) ? Quote.State.MUTED : Quote.State.SHOWN)
        .setPost(marked.apply(withResults(related.get(index))))
        .build();
  }

  private Post withResults(Post post) {
    PollResults results = post.hasPoll() ? polls.get(post.getIndex()) : null;
    return results == null
        ? post
        : post.toBuilder()
            .setPoll(
                PollMapping.withResults(
                    post.getPoll(),
                    results,
                    call.caller().proves(viewer.name()),
                    call.services().time().nowMs()))
            .build();
  }
}
