package parley.frontend.v1.pages;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.frontend.error.ApiError;
import parley.frontend.error.Requester;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.proto.store.HistoryReply;
import parley.proto.store.HistoryRequest;
import parley.proto.v1.Post;

/**
 * Reads one page of posts. It often needs several answers of a replica, because posts are long, or
 * few of them match. Use it once, on the loop.
 */
final class PostPage {
  private static final int FIRST_POSTS = 128;

  /** After this many answers, a filtered page ends early. The next page continues there. */
  private static final int SEARCHES_MAX = 12;

  /** The same for a search for the oldest matches, which has no token to continue with. */
  private static final int OLDEST_SEARCHES_MAX = 100 * SEARCHES_MAX;

  /** After this time, a search with a token and a result ends, so that others get a turn. */
  private static final int SEARCH_TURN_MS = 300;

  /** After this time, a search ends even if its question is still queued or unanswered. */
  private static final int SEARCH_TIMEOUT_MS = 1_500;

  /** A boosted post is left out if it is among the last 40 posts already. */
  private static final int NEAR = 40;

  private final PendingCall call;
  private final Reader reader;
  private final Supplier<ApiError> unknown;
  private final int size;

  /** Whether a replica may have to read many posts to find a few. */
  private final boolean leavesOut;

  private final PostDetails details;
  private final Consumer<TimelinePage> then;

  /** Asks for the part that is still unread. */
  private final HistoryRequest.Builder rest;

  /** In the order of the search. */
  private final List<Post> posts = new ArrayList<>();

  private Stretch stretch;
  private long readIndex;

  /** The index of the last post that was looked at, or of its boost. */
  private long last;

  private int bytes;
  private int asked = FIRST_POSTS / 2;
  private int answers;
  private boolean hasBoosts;
  private boolean isTurnOver;
  private boolean isIndexBehind;
  private boolean hasEnded;

  /** See {@link Pages#timeline}. */
  PostPage(
      PendingCall call,
      Reader reader,
      HistoryRequest.Builder which,
      int size,
      PostDetails details,
      Supplier<ApiError> unknown,
      Consumer<TimelinePage> then) {
    this.call = call;
    this.reader = reader;
    this.rest = which.setDetails(details.request());
    this.size = size;
    this.details = details;
    this.unknown = unknown;
    this.then = then;
    // Blocks hide posts from a signed-in user, even if the request names no viewer.
    boolean mayMeetBlocks =
        call.caller() instanceof Principal.SignedIn
            && (which.hasEverybody() || which.hasGroup() || which.getWithBoosts());
    leavesOut =
        isSearch() || which.getFewerReplies() || !reader.muting().isEmpty() || mayMeetBlocks;
  }

  /** Reads the page. A search for words may have a time limit. */
  void start(Stretch range, FrontendLoop loop) {
    stretch = range;
    rest.setBehindIndex(range.behind()).setUpToIndex(range.upTo()).setOldest(range.oldest());
    if (isSearch() && range.mayEndEarly()) {
      loop.after(SEARCH_TURN_MS, () -> isTurnOver = !range.oldest());
      loop.after(
          SEARCH_TIMEOUT_MS,
          () ->
              call.guard(
                  () -> stopAt(range.oldest() ? rest.getBehindIndex() : rest.getUpToIndex())));
    }
    read();
  }

  private boolean isSearch() {
    return !rest.getWords().isEmpty();
  }

  private void read() {
    asked = isFull() ? 1 : Math.min(2 * asked, size + 1 - posts.size());
    if (rest.hasReader()) {
      rest.setFollowedByIndex(stretch.asOf());
    }
    Query<HistoryReply> next = Queries.history(rest.setLimit(asked).setOpenEnded(stretch.isOpen()));
    call.services()
        .ask(
            reader,
            next,
            Requester.of(() -> call.isPending() && !hasEnded, call::abort, call.timer()),
            this::add);
  }

  /**
   * Reads on, until it is known whether further posts follow.
   *
   * @param index the newest index that remains; or, if the oldest posts are wanted, the last index
   *     that does not
   */
  private void readFrom(long index) {
    if (stretch.oldest()) {
      rest.setBehindIndex(index).setUpToIndex(stretch.upTo());
    } else {
      rest.setUpToIndex(index);
    }
    read();
  }

  private void add(HistoryReply found) {
    if (found.getUnknownUser()) {
      call.fail(unknown.get());
      return;
    }
    answers++;
    isIndexBehind |= found.getIndexBehind();
    stretch = stretch.closedAt(found.getIndex());
    readIndex = found.getReadIndex();
    List<Post> oldestFirst = details.add(found);
    List<Post> inOrder = stretch.oldest() ? oldestFirst : Lists.reverse(oldestFirst);
    int taken = 0;
    while (taken < inOrder.size() && !isFull()) {
      add(inOrder.get(taken++));
    }
    if (taken < inOrder.size() || found.getCut() || stretch.oldest() && isFull()) {
      // The page is full, or the answer was too large. The next page continues after this post.
      end(last);
    } else if (taken == asked) {
      // The replica found as many as it was asked for, so there may be more.
      readFrom(stretch.oldest() ? last : last - 1);
    } else if (found.getGoOnAt() == 0) {
      // The replica has looked at everything.
      end(0);
    } else if (isFull() || isTurnOver && !posts.isEmpty() || leavesOut && answers >= answersMax()) {
      // The replica has stopped early, and this page has waited long enough.
      stopAt(found.getGoOnAt());
    } else {
      readFrom(found.getGoOnAt());
    }
  }

  /** Adds a post. If it appears twice, only the oldest appearance stays. */
  private void add(Post post) {
    last = post.hasBoost() ? post.getBoost().getIndex() : post.getIndex();
    hasBoosts |= post.hasBoost();
    bytes += post.getSerializedSize();
    for (int i = Math.max(0, posts.size() - NEAR); hasBoosts && i < posts.size(); i++) {
      if (posts.get(i).getIndex() == post.getIndex()) {
        if (stretch.oldest()) {
          return;
        }
        posts.remove(i--);
      }
    }
    posts.add(post);
  }

  private int answersMax() {
    return stretch.oldest() && isSearch() ? OLDEST_SEARCHES_MAX : SEARCHES_MAX;
  }

  private boolean isFull() {
    return posts.size() == size || bytes >= PageSize.BYTES_MAX;
  }

  /** Ends the page where the replica would continue, unless it has ended. */
  private void stopAt(long index) {
    if (!hasEnded) {
      boolean isIncomplete = !isFull() && isSearch();
      end(
          index + 1,
          isIncomplete ? OptionalLong.of(stretch.oldest() ? index : 0) : OptionalLong.empty());
    }
  }

  private void end(long next) {
    end(next, OptionalLong.empty());
  }

  private void end(long next, OptionalLong stoppedAt) {
    hasEnded = true;
    List<Post> shown = new ArrayList<>(stretch.oldest() ? Lists.reverse(posts) : posts);
    shown.addAll(details.parents(shown));
    call.ask(
        reader,
        details.finish(shown),
        finished ->
            then.accept(
                new TimelinePage(
                    finished.subList(0, posts.size()),
                    finished.subList(posts.size(), finished.size()),
                    details.users(),
                    stretch.token(stretch.oldest() ? 0 : next),
                    stretch.asOf(),
                    readIndex,
                    stoppedAt,
                    stoppedAt.isPresent() && isIndexBehind)));
  }
}
