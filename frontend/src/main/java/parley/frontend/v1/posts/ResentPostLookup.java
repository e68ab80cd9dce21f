package parley.frontend.v1.posts;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import parley.frontend.call.PendingCall;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.log.GroupRef;
import parley.proto.store.HistoryReply;

/**
 * Finds the earlier posts of one writer among the newest posts of its author, or of its group.
 * Clients need them when they repeat a post that was already committed. Owned by the loop.
 *
 * @param call the search ends with this call
 * @param author a user who exists
 */
record ResentPostLookup(PendingCall call, String author, GroupRef group, long writer) {
  /** The number of the author's posts to search. */
  static final int NEWEST = 1_024;

  /** A client mostly repeats one of its last posts. */
  private static final int LIKELY = 16;

  /**
   * Searches once, in everything that was committed before this call.
   *
   * @param before returns an index behind the posts to find; called once this frontend is up to
   *     date
   * @param then takes the writer's posts by sequence, unless the call has ended
   */
  void find(LongSupplier before, Consumer<Map<Long, LoggedPost>> then) {
    search(before, NEWEST, then);
  }

  /** Does the same for a writer with a single post, and stops early if that post is recent. */
  void findSingle(Consumer<Map<Long, LoggedPost>> then) {
    LongSupplier anywhere = () -> Long.MAX_VALUE;
    search(
        anywhere,
        LIKELY,
        found -> {
          if (found.isEmpty()) {
            find(anywhere, then);
          } else {
            then.accept(found);
          }
        });
  }

  private void search(LongSupplier before, int limit, Consumer<Map<Long, LoggedPost>> then) {
    Consumer<HistoryReply> answer =
        recent -> {
          if (recent.getUnknownUser()) {
            call.fail(CallError.noUser(new NamedUser("author", author)));
          } else {
            then.accept(bySequence(LoggedPost.all(recent)));
          }
        };
    call.whenCurrent(
        () -> {
          long upTo = Math.min(call.services().timeline().appliedIndex(), before.getAsLong() - 1);
          call.ask(
              Reader.HOST.withGroups(), Queries.newestPosts(author, group, upTo, limit), answer);
        });
  }

  private Map<Long, LoggedPost> bySequence(List<LoggedPost> posts) {
    Map<Long, LoggedPost> found = new HashMap<>();
    for (LoggedPost post : posts) {
      if (post.post().key().writer() == writer && post.post().author().equals(author)) {
        found.put(post.post().key().sequence(), post);
      }
    }
    return found;
  }
}
