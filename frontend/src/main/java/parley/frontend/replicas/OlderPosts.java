package parley.frontend.replicas;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import parley.frontend.delivery.PostSource;
import parley.frontend.delivery.TimelineEvent;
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
    replicas.ask(
        Reader.HOST, Lookup.of(indexes), () -> true, found -> then.accept(posts(indexes, found)));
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
