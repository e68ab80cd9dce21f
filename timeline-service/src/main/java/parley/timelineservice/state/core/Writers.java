package parley.timelineservice.state.core;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import parley.log.Command;
import parley.log.Outcome;
import parley.timelineservice.state.values.Change;

/**
 * Knows how far the posts of each writer have come. A post with a key takes effect only if it is
 * the next one of its writer. Its client may send it through any frontend. A second instance does
 * the same for reactions and votes: there, each key is a writer with one command.
 *
 * <p>Invariants: a writer's sequence only grows, by one per post that took effect. Only the {@value
 * #KEPT_MAX} writers with the newest posts are kept, for any length of time. Any other writer
 * counts as new, and begins with 1.
 *
 * <p>Only the replica's loop changes it. Any thread may call {@link #last}.
 */
public final class Writers {

  /**
   * These take about 15 MB. Outcomes depend on this number, so it is a part of the log's format.
   */
  public static final int KEPT_MAX = 128 * 1024;

  private record Writer(int author, long id) {}

  /** The writer with the oldest last post comes first. */
  private final Map<Writer, Change.WriterAdvanced> writers = new LinkedHashMap<>();

  /** The writers that moved in this slot, as the state's checksum and storage still know them. */
  private final Map<Writer, Change.WriterAdvanced> settled = new LinkedHashMap<>();

  private final Set<Writer> moved = new LinkedHashSet<>();
  private final StateChecksum checksum;

  /** Create the change that stores a writer, and the one that forgets it. */
  private final Function<Change.WriterAdvanced, Change> advanced;

  private final Function<Change.WriterAdvanced, Change> forgotten;

  private Writers(
      StateChecksum checksum,
      Function<Change.WriterAdvanced, Change> advanced,
      Function<Change.WriterAdvanced, Change> forgotten) {
    this.checksum = checksum;
    this.advanced = advanced;
    this.forgotten = forgotten;
  }

  public static Writers ofPosts(StateChecksum checksum) {
    return new Writers(
        checksum,
        writer -> writer,
        writer -> new Change.WriterForgotten(writer.author(), writer.writer(), writer.index()));
  }

  public static Writers ofReactions(StateChecksum checksum) {
    return new Writers(
        checksum,
        key -> new Change.ReactionBegun(key.author(), key.writer(), key.index()),
        key -> new Change.ReactionForgotten(key.index()));
  }

  /** Returns the outcome of a post with this key. */
  public Outcome judge(int author, Command.PostKey key) {
    Change.WriterAdvanced advanced = writers.get(new Writer(author, key.writer()));
    long last = advanced == null ? 0 : advanced.sequence();
    if (key.sequence() == last + 1) {
      return Outcome.DONE;
    }
    return key.sequence() >= 1 && key.sequence() <= last
        ? Outcome.ALREADY_POSTED
        : Outcome.OUT_OF_SEQUENCE;
  }

  /** Returns the last post of a writer; empty if it counts as new. */
  public synchronized Optional<Change.WriterAdvanced> last(int author, long writer) {
    return Optional.ofNullable(writers.get(new Writer(author, writer)));
  }

  /** Returns whether a key that took effect after this index may be missing. */
  public boolean mayHaveForgottenAfter(long index) {
    return writers.size() >= KEPT_MAX && writers.values().iterator().next().index() > index;
  }

  /** Executes a post that gets this index. */
  public synchronized void take(int author, Command.PostKey key, long index) {
    Writer writer = new Writer(author, key.writer());
    Change.WriterAdvanced before = writers.remove(writer);
    if (moved.add(writer) && before != null) {
      settled.put(writer, before);
    }
    writers.put(writer, new Change.WriterAdvanced(author, key.writer(), key.sequence(), index));
  }

  /** Ends a slot. Replaces each writer that moved once, however many posts it had. */
  public synchronized void settle(Consumer<Change> changes) {
    for (Writer writer : moved) {
      Change.WriterAdvanced before = settled.get(writer);
      if (before != null) {
        checksum.remove(advanced.apply(before));
        changes.accept(forgotten.apply(before));
      }
      Change now = advanced.apply(writers.get(writer));
      checksum.add(now);
      changes.accept(now);
    }
    moved.clear();
    settled.clear();
    for (Iterator<Writer> oldest = writers.keySet().iterator(); writers.size() > KEPT_MAX; ) {
      Change.WriterAdvanced last = writers.get(oldest.next());
      checksum.remove(advanced.apply(last));
      oldest.remove();
      changes.accept(forgotten.apply(last));
    }
  }

  public synchronized void make(Change.WriterAdvanced last) {
    Change.WriterAdvanced before = writers.put(new Writer(last.author(), last.writer()), last);
    if (before != null) {
      throw new IllegalStateException("a writer has two last posts: " + before + ", " + last);
    }
    checksum.add(advanced.apply(last));
  }
}
