package parley.timelineservice.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import parley.log.SignUpPart;
import parley.timelineservice.store.tables.EffectiveSlot;

/**
 * Keeps the newest applied slots in memory. Readers of the newest posts never need the disk. They
 * also find commands here whose effects are not stored yet. Any thread may call it.
 *
 * <p>Invariant: it holds every effective slot above the stored applied index. It holds older ones
 * only while all together stay within the bound.
 */
final class RecentSlots {

  private final TreeMap<Long, EffectiveSlot> byFirstIndex = new TreeMap<>();
  private final long maxBytes;
  private final LongSupplier storedIndex;
  private long bytes;

  /**
   * @param storedIndex the applied index up to which effects are durable; only grows
   */
  RecentSlots(long maxBytes, LongSupplier storedIndex) {
    this.maxBytes = maxBytes;
    this.storedIndex = storedIndex;
  }

  synchronized void add(EffectiveSlot slot) {
    byFirstIndex.put(slot.firstIndex(), slot);
    bytes += slot.entries().length;
    while (bytes > maxBytes
        && byFirstIndex.size() > 1
        && byFirstIndex.firstEntry().getValue().lastIndex() <= storedIndex.getAsLong()) {
      bytes -= byFirstIndex.pollFirstEntry().getValue().entries().length;
    }
  }

  /** Erases the texts of the command at this index, if it is here. */
  void erase(long index) {
    replace(index, slot -> slot.withoutTexts(index));
  }

  /** Does the same for one part of a sign-up. */
  void erase(long index, SignUpPart part) {
    replace(index, slot -> slot.withoutPart(index, part));
  }

  private synchronized void replace(long index, UnaryOperator<EffectiveSlot> erasure) {
    Long firstIndex = byFirstIndex.floorKey(index);
    if (firstIndex != null) {
      byFirstIndex.computeIfPresent(firstIndex, (first, slot) -> erasure.apply(slot));
    }
  }

  /**
   * Returns slots until {@code maxBytes} are reached, beginning with the one that holds this index.
   * That one always comes. Returns none if it is not here.
   *
   * @param up whether newer slots follow, not older ones
   */
  synchronized List<EffectiveSlot> from(long index, boolean up, long maxBytes) {
    Map.Entry<Long, EffectiveSlot> first = byFirstIndex.floorEntry(index);
    if (first == null || first.getValue().lastIndex() < index) {
      return List.of();
    }
    NavigableMap<Long, EffectiveSlot> slots =
        up
            ? byFirstIndex.tailMap(first.getKey(), true)
            : byFirstIndex.headMap(first.getKey(), true).descendingMap();
    List<EffectiveSlot> found = new ArrayList<>();
    long size = 0;
    for (EffectiveSlot slot : slots.values()) {
      size += slot.entries().length;
      if (!found.isEmpty() && size > maxBytes) {
        break;
      }
      found.add(slot);
    }
    return found;
  }
}
