package parley.timelineservice.state.core;

import java.util.function.BiFunction;
import org.agrona.collections.Long2ObjectHashMap;
import parley.log.Command;
import parley.log.CommandTable;
import parley.timelineservice.state.values.Change;

/**
 * The entries from which most of the state follows: the last {@code SetCommunity}, each block that
 * has not ended, and so on. Storage keeps only their indexes, and a start reads these entries
 * again, in order. Each domain registers the {@link Effect}s of its own commands.
 *
 * <p>A new entry comes into force before the one that it replaces ends. So no reader sees a closed
 * community open in between. The replica's loop changes it, and any thread may read it meanwhile.
 */
public final class InForce {
  // Approximate sizes in a JVM with compressed pointers.
  private static final int ENTRY_BYTES = 300;

  /** An entry's user, the memory that it takes, and how it ends. */
  private record Kept(String user, int bytes, Runnable end) {}

  private final Long2ObjectHashMap<Kept> byIndex = new Long2ObjectHashMap<>();
  private final CommandTable<Change.CameIntoForce, Effect> effects = new CommandTable<>();
  private final StateChecksum checksum;
  private long bytes;

  public InForce(StateChecksum checksum) {
    this.checksum = checksum;
  }

  /** Registers the effect of a kind of command, before any entry is applied. */
  public <C extends Command> InForce on(
      Class<C> kind, BiFunction<C, Change.CameIntoForce, Effect> effect) {
    effects.on(kind, effect);
    return this;
  }

  public synchronized boolean has(long index) {
    return byIndex.containsKey(index);
  }

  public synchronized boolean isEmpty() {
    return byIndex.isEmpty();
  }

  public synchronized long bytes() {
    return bytes;
  }

  /** Returns the user whom the entry names. */
  public synchronized String make(Change.CameIntoForce came) {
    Command command = came.entry().command();
    Effect effect = effects.apply(command, came);
    Kept added = new Kept(command.user(), ENTRY_BYTES + effect.bytes(), effect.end());
    byIndex.put(came.index(), added);
    bytes += added.bytes();
    checksum.addInForce(came.index());
    return added.user();
  }

  /** Returns the user whom the ended entry names. */
  public synchronized String make(Change.ForceEnded ended) {
    Kept removed = byIndex.remove(ended.index());
    removed.end().run();
    bytes -= removed.bytes();
    checksum.removeInForce(ended.index());
    return removed.user();
  }
}
