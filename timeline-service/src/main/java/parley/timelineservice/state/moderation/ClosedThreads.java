package parley.timelineservice.state.moderation;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import parley.log.Command;
import parley.timelineservice.state.core.Effect;
import parley.timelineservice.state.core.InForce;

/**
 * The threads that take no replies, which follow from entries in force. The replica's loop changes
 * them, and any thread may read them meanwhile.
 */
public final class ClosedThreads {
  /** The command that has closed a thread. */
  public record Closure(long index, String by) {}

  private final Map<Long, Closure> byRoot = new TreeMap<>();

  public ClosedThreads(InForce inForce) {
    inForce.on(
        Command.CloseThread.class,
        (close, at) ->
            new Effect(
                Effect.put(
                    this, byRoot, close.index(), new Closure(at.index(), at.entry().sender()))));
  }

  /** Finds what has closed the thread that begins at an index. */
  public synchronized Optional<Closure> closure(long root) {
    return Optional.ofNullable(byRoot.get(root));
  }
}
