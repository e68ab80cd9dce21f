package parley.frontend.replicas;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import parley.frontend.delivery.PostSource;
import parley.frontend.delivery.TimelineEvent;
import parley.log.Command;

/**
 * Reads boosted posts from replicas. A live home timeline needs them, because a boost has only the
 * post's index.
 */
public final class OlderPosts implements PostSource {
  private final ReplicaReader replicas;
  private final EventDecoder decoder;
  private final LongSupplier appliedIndex;

  /**
   * @param decoder encodes these posts like live ones
   * @param appliedIndex returns the newest index that this frontend has applied
   */
  public OlderPosts(ReplicaReader replicas, EventDecoder decoder, LongSupplier appliedIndex) {
    this.replicas = replicas;
    this.decoder = decoder;
    this.appliedIndex = appliedIndex;
  }

  @Override
  public void read(List<Long> indexes, Consumer<Map<Long, Optional<TimelineEvent.Posted>>> then) {
    Lookup lookup = new Lookup(appliedIndex.getAsLong());
    indexes.forEach(lookup::command);
    replicas
        .as(Reader.HOST)
        .lookup(
            lookup, new ReplicaCallback<>(() -> true, found -> then.accept(posts(indexes, found))));
  }

  private Map<Long, Optional<TimelineEvent.Posted>> posts(List<Long> indexes, Lookup.Found found) {
    Map<Long, Optional<TimelineEvent.Posted>> posts = new HashMap<>();
    for (long index : indexes) {
      if (found.cutBehind() == 0 || index <= found.cutBehind()) {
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
