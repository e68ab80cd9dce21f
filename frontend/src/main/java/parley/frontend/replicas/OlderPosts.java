package parley.frontend.replicas;

import static parley.frontend.delivery.TimelineEvent.NOBODY;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import parley.frontend.delivery.PostSource;
import parley.frontend.delivery.TimelineEvent;
import parley.frontend.error.Requester;
import parley.log.Command;
import parley.log.GroupRef;

/**
 * Reads boosted posts from replicas. A live home timeline needs them, because a boost has only the
 * post's index. They have no user ids, because nothing reads those.
 */
public record OlderPosts(ReplicaReader replicas) implements PostSource {

  @Override
  public void read(List<Long> indexes, Consumer<Map<Long, Optional<TimelineEvent.Posted>>> then) {
    Requester fanout =
        new Requester.Essential() {
          @Override
          public boolean isPending() {
            return true;
          }

          // Finds the damaged post and skips it, because all other boosts wait for this answer.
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
                ? Optional.of(new TimelineEvent.Posted(post, GroupRef.NONE, NOBODY, NOBODY))
                : Optional.empty());
      }
    }
    return posts;
  }
}
