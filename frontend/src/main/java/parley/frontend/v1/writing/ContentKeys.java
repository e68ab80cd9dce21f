package parley.frontend.v1.writing;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.ResentPosts;
import parley.log.Command;
import parley.proto.store.LookupReply.LastWrite;

/**
 * Recognizes a status that an app repeats without an idempotency key. Its request_id is a {@link
 * parley.log.ContentId}, so equal statuses share one writer at all hosts, and the log accepts each
 * of that writer's sequences once. Example ({@code RepeatedStatusesTest}):
 *
 * <ol>
 *   <li>Two hosts get "Yes" at once, and both send sequence 1. The log refuses the second copy.
 *   <li>Its host reads the writer's last post. That is a second old, so it is the answer.
 *   <li>An hour later, the app sends "Yes" again. The log refuses sequence 1, and the last post is
 *       too old, so the host sends sequence 2.
 * </ol>
 */
public final class ContentKeys {
  private static final long WINDOW_MS = 30_000;

  private ContentKeys() {}

  /**
   * What the log has under a draft's writer.
   *
   * @param first has the post or message that the draft repeats, if there is one
   * @param next the draft with the key that makes it a new post or message
   */
  public record Earlier(Optional<Lookup.Found> first, Draft next) {}

  /**
   * Returns whether a call repeats one that took effect at this cluster time. The call's own wait
   * does not count. A time far in the future does not either, because the clocks were set back.
   */
  public static boolean repeats(UnaryCall<?, ?> call, long firstMs) {
    long ageMs = call.services().time().nowMs() - firstMs;
    long waitedMs =
        TimeUnit.NANOSECONDS.toMillis(call.services().platform().nanoTime() - call.startedNanos());
    return ageMs >= -WINDOW_MS && ageMs - waitedMs <= WINDOW_MS;
  }

  /**
   * Reads the last post or message of a draft's writer. The frontend must be up to date.
   *
   * @param commands reads the commands at some indexes
   */
  public static Query<Earlier> earlier(
      UnaryCall<?, ?> call, Draft draft, Function<List<Long>, Query<Lookup.Found>> commands) {
    return ResentPosts.lastWrite(draft.author(), draft.key().writer())
        .flatMap(last -> read(call, draft, last, commands));
  }

  private static Query<Earlier> read(
      UnaryCall<?, ?> call,
      Draft draft,
      LastWrite last,
      Function<List<Long>, Query<Lookup.Found>> commands) {
    Draft next = draft.with(new Command.PostKey(draft.key().writer(), last.getSequence() + 1));
    return commands
        .apply(last.getIndex() == 0 ? List.of() : List.of(last.getIndex()))
        .map(found -> {
          Command first = found.commands().get(last.getIndex());
          boolean isRepeat = first != null && repeats(call, first.timeMs());
          return new Earlier(isRepeat ? Optional.of(found) : Optional.empty(), next);
        });
  }
}
