package parley.frontend.v1.pages;

import static parley.log.PostingKind.BOOSTS;
import static parley.log.PostingKind.BOOSTS_ENDED;
import static parley.log.PostingKind.LIKES;
import static parley.log.PostingKind.LIKES_ENDED;
import static parley.log.PostingKind.QUOTES;
import static parley.log.PostingKind.REPLIES;

import com.google.common.collect.Lists;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.PendingCall;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PollResults;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.log.Command;
import parley.log.Command.React;
import parley.log.PostingKind;
import parley.proto.v1.Post;
import parley.proto.v1.Reaction;

/**
 * Adds details to posts that are no part of them. These are the numbers of replies, likes, boosts
 * and quotes, poll results, quoted posts, and the viewer's own reactions. One question to a replica
 * serves all posts of a page. Owned by the loop.
 *
 * <p>A timeline page usually arrives with its counts from the replica's {@code PageQuery}, which
 * saves a call. This class counts for all other posts, and must agree with it. It cannot leave that
 * to the replica: during an upgrade, a replica of release 0.4 answers a lookup only with the
 * lengths of lists, and an older one does not count for pages either.
 */
public final class PostDetails {
  /** The lists whose lengths are needed for each post. */
  static final List<PostingKind> COUNTED =
      List.of(REPLIES, LIKES, LIKES_ENDED, BOOSTS, BOOSTS_ENDED, QUOTES);

  private static final int ROOTS_AT_ONCE = 1_024;

  private final FrontendServices services;
  private final PersonalRulesCache personal;

  public PostDetails(FrontendServices services, PersonalRulesCache personal) {
    this.services = services;
    this.personal = personal;
  }

  /**
   * Reads the details of some posts.
   *
   * @param then takes a function that adds the details to any of these posts
   */
  public void read(
      PendingCall call, Viewer viewer, List<Post> posts, Consumer<UnaryOperator<Post>> then) {
    if (posts.isEmpty() || !services.hasConversations()) {
      then.accept(UnaryOperator.identity());
      return;
    }
    readCounts(
        call,
        viewer,
        posts,
        counted -> readMarks(call, viewer, posts, marked -> then.accept(both(counted, marked))));
  }

  private static UnaryOperator<Post> both(UnaryOperator<Post> first, UnaryOperator<Post> second) {
    return post -> second.apply(first.apply(post));
  }

  private void readCounts(
      PendingCall call, Viewer viewer, List<Post> posts, Consumer<UnaryOperator<Post>> then) {
    long[] indexes = posts.stream().mapToLong(Post::getIndex).distinct().toArray();
    long asOf = services.timeline().appliedIndex();
    // Nobody can react to a post before it exists, so older parts of the lists do not matter.
    long behind = Arrays.stream(indexes).min().orElse(0);
    Lookup lookup = new Lookup(asOf).part(behind, asOf, false, 1);
    for (long index : indexes) {
      COUNTED.forEach(kind -> lookup.length(kind.key(index)));
      for (React.Kind kind : visible(viewer)) {
        lookup.list(kind.mine().mine(viewer.id(), index));
      }
    }
    posts.stream().filter(Post::hasPoll).forEach(post -> lookup.poll(post.getIndex()));
    Consumer<Lookup.Found> answer =
        found -> then.accept(both(details(viewer, found), results(call, viewer, found.polls())));
    services.replicas().as(call.reader()).lookup(lookup, call.callback(answer));
  }

  /**
   * Returns a function that adds results, which were read as the caller, to the polls of these
   * posts.
   */
  UnaryOperator<Post> results(PendingCall call, Viewer viewer, Map<Long, PollResults> byPost) {
    return post -> {
      PollResults results = post.hasPoll() ? byPost.get(post.getIndex()) : null;
      return results == null
          ? post
          : post.toBuilder()
              .setPoll(
                  PollMapping.withResults(
                      post.getPoll(),
                      results,
                      call.caller().proves(viewer.name()),
                      services.time().nowMs()))
              .build();
    };
  }

  /**
   * Continues with a function that adds the quoted post, and the viewer's pins, filter matches and
   * thread mutes, to any of these posts.
   */
  void readMarks(
      PendingCall call, Viewer viewer, List<Post> posts, Consumer<UnaryOperator<Post>> then) {
    QuotedPosts.Details withoutQuotes =
        (quoted, done) ->
            readCounts(
                call,
                viewer,
                quoted,
                counted ->
                    readOwnMarks(call, viewer, quoted, own -> done.accept(both(counted, own))));
    new QuotedPosts(services, withoutQuotes)
        .read(
            call,
            viewer,
            posts,
            quotes -> readOwnMarks(call, viewer, posts, own -> then.accept(both(quotes, own))));
  }

  private void readOwnMarks(
      PendingCall call, Viewer viewer, List<Post> posts, Consumer<UnaryOperator<Post>> then) {
    if (!viewer.mayActAs()) {
      then.accept(UnaryOperator.identity());
      return;
    }
    readPins(
        call,
        viewer,
        posts,
        pins ->
            readRules(
                call,
                viewer,
                posts,
                marked ->
                    then.accept(
                        pins.isEmpty()
                            ? marked
                            : post ->
                                marked.apply(
                                    pins.contains(post.getIndex())
                                        ? post.toBuilder().setPinned(true).build()
                                        : post))));
  }

  /** Continues with the pins of the viewer and of the posts' groups, which are usually cached. */
  private void readPins(
      PendingCall call, Viewer viewer, List<Post> posts, Consumer<Set<Long>> then) {
    Set<String> unread = new HashSet<>();
    unread.add(viewer.name());
    posts.forEach(post -> unread.add(post.getGroup()));
    unread.remove("");
    Set<Long> pins = new HashSet<>();
    for (String owner : List.copyOf(unread)) {
      personal.read(
          owner,
          call::isPending,
          rules -> {
            pins.addAll(rules.pins());
            unread.remove(owner);
            if (unread.isEmpty()) {
              then.accept(pins);
            }
          });
    }
  }

  private void readRules(
      PendingCall call, Viewer viewer, List<Post> posts, Consumer<UnaryOperator<Post>> then) {
    personal.read(
        viewer.name(),
        call::isPending,
        rules -> {
          if (rules.hasMutedThreads()) {
            List<Long> replies =
                posts.stream().filter(post -> post.getReplyTo() != 0).map(Post::getIndex).toList();
            Map<Long, Long> roots = new HashMap<>();
            readRoots(
                call,
                Lists.partition(replies, ROOTS_AT_ONCE).iterator(),
                roots,
                () ->
                    then.accept(
                        post ->
                            rules.mark(
                                post, roots.getOrDefault(post.getIndex(), post.getIndex()))));
          } else {
            then.accept(
                rules.hasFilters() ? post -> rules.mark(post, 0) : UnaryOperator.identity());
          }
        });
  }

  private void readRoots(
      PendingCall call, Iterator<List<Long>> replies, Map<Long, Long> roots, Runnable then) {
    if (!replies.hasNext()) {
      then.run();
      return;
    }
    Lookup lookup = new Lookup(services.timeline().appliedIndex()).withRoots();
    replies.next().forEach(lookup::command);
    Consumer<Lookup.Found> answer =
        found -> {
          roots.putAll(found.roots());
          readRoots(call, replies, roots, then);
        };
    services.replicas().as(call.reader()).lookup(lookup, call.callback(answer));
  }

  private static List<React.Kind> visible(Viewer viewer) {
    if (!viewer.isSomebody()) {
      return List.of();
    }
    return Arrays.stream(React.Kind.values())
        .filter(kind -> kind != React.Kind.BOOKMARK || viewer.mayActAs())
        .toList();
  }

  private record Done(React.Kind kind, long post) {}

  /** Returns the function that adds the details of this answer to a post. */
  static UnaryOperator<Post> details(Viewer viewer, Lookup.Found found) {
    // Two posts or users with the same hash share a list, so check the reactions themselves.
    Set<Done> done = new HashSet<>();
    for (Command command : found.commands().values()) {
      if (command instanceof React react && react.name().equals(viewer.name())) {
        done.add(new Done(react.kind(), react.index()));
      }
    }
    List<React.Kind> kinds = visible(viewer);
    return post -> {
      ToIntFunction<PostingKind> count = kind -> found.length(kind.key(post.getIndex()));
      Post.Builder detailed =
          post.toBuilder()
              .clearViewerReactions()
              .setReplyCount(count.applyAsInt(REPLIES))
              .setQuoteCount(count.applyAsInt(QUOTES))
              .setLikeCount(count.applyAsInt(LIKES) - count.applyAsInt(LIKES_ENDED))
              .setBoostCount(count.applyAsInt(BOOSTS) - count.applyAsInt(BOOSTS_ENDED));
      for (React.Kind kind : kinds) {
        if (done.contains(new Done(kind, post.getIndex()))) {
          detailed.addViewerReactions(Reaction.forNumber(kind.number()));
        }
      }
      return detailed.build();
    };
  }
}
