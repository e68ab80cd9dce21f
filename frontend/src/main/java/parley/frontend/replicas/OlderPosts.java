package parley.frontend.replicas;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import parley.frontend.delivery.PostSource;
import parley.frontend.delivery.TimelineEvent;
import parley.frontend.error.Requester;
import parley.log.Command;

/**
 * Reads boosted posts from replicas. A live home timeline needs them, because a boost has only the
 * post's index.
 *
 * @param decoder encodes these posts like live ones
 */
public record OlderPosts(ReplicaReader replicas, EventDecoder decoder) implements PostSource {

  @Override
  public void read(List<Long> indexes, Consumer<Map<Long, Optional<TimelineEvent.Posted>>> then) {
    Requester fanout =
        new Requester.Essential() {
          @Override
          public boolean isPending() {
            return true;
          }

          /** Finds the damaged post and skips it, because all other boosts wait for this answer. */
          @Override
          public void onDataLoss(Runnable retry) {
            if (indexes.size() > 1) {
              read(indexes.subList(0, indexes.size() / 2), then);
            } else {
              then.accept(Map.of(indexes.get(0), Optional.empty()));
            }
          }
        };
    replicas.ask(
        Reader.HOST, Lookup.of(indexes), fanout, found -> then.accept(posts(indexes, found)));
  }

  private Map<Long, Optional<TimelineEvent.Posted>> posts(List<Long> indexes, Lookup.Found found) {
    Map<Long, Optional<TimelineEvent.Posted>> posts = new HashMap<>();
    for (long index : indexes) {
      if (found.reply().getCutBehind() == 0 || index <= found.reply().getCutBehind()) {
        posts.put(
            index,
            found.commands().get(index) instanceof Command.Post post
                ? Optional.of(decoder.boosted(post))
                : Optional.empty());
      }
    }
    return posts;
  }
}
