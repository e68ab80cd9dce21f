package parley.timelineservice.store.tables;

import java.util.List;
import java.util.Map;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.SignUpPart;

/**
 * The commands of one slot that took effect (R13), at least one. {@code entries} is an encoded
 * Entries of {@code count} commands. Their indexes begin with {@code firstIndex}.
 */
public record EffectiveSlot(long slot, long firstIndex, int count, byte[] entries) {

  /** Creates the slot from its whole batch, without the entries that have no index. */
  public static EffectiveSlot of(
      long slot, long firstIndex, int count, byte[] batch, List<Integer> ineffective) {
    return new EffectiveSlot(slot, firstIndex, count, EntryCodec.without(batch, ineffective));
  }

  public long lastIndex() {
    return firstIndex + count - 1;
  }

  /** Returns the entry with an index from {@code firstIndex} to {@code lastIndex()}. */
  public Entry entryAt(long index) {
    return EntryCodec.decodeAt(entries, Math.toIntExact(index - firstIndex));
  }

  /** Returns that entry with the text of an edit. */
  public Entry entryAt(long index, Command.EditPost edit) {
    int position = Math.toIntExact(index - firstIndex);
    byte[] entry = EntryCodec.part(entries, position, position + 1);
    return EntryCodec.decodeAt(EntryCodec.withEdits(entry, Map.of(0, edit)), 0);
  }

  /** Returns the same slot without the texts of one command. */
  public EffectiveSlot withoutTexts(long index) {
    byte[] left = EntryCodec.withoutTexts(entries, (at, user) -> firstIndex + at == index);
    return new EffectiveSlot(slot, firstIndex, count, left);
  }

  /** Returns the same slot without one part of a sign-up. */
  public EffectiveSlot withoutPart(long index, SignUpPart part) {
    byte[] left = EntryCodec.withoutPart(entries, part, (at, user) -> firstIndex + at == index);
    return new EffectiveSlot(slot, firstIndex, count, left);
  }

  /** Returns all entries, in order of their indexes. */
  public List<Entry> decoded() {
    return EntryCodec.decode(entries);
  }
}
