package parley.frontend.v1.push;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/** The phones of one user. While all of them are idle, one index replaces them to save memory. */
final class Devices {
  private Map<ByteString, Phone> byToken = Map.of();
  private long doneIndex;

  /**
   * Returns the phone of a token's digest.
   *
   * @param create takes an index up to which a missing phone needs no news
   */
  Phone of(ByteString token, LongFunction<Phone> create) {
    if (byToken.isEmpty()) {
      byToken = new HashMap<>(2);
    }
    return byToken.computeIfAbsent(token, missing -> create.apply(doneIndex));
  }

  void retain(List<ByteString> tokens) {
    if (!byToken.isEmpty()) {
      byToken.keySet().retainAll(tokens);
    }
  }

  /** Returns whether the round that has just ended found no phone. */
  boolean isEmpty() {
    return byToken.isEmpty();
  }

  /** Forgets the phones if new ones would behave the same. Do not call it during a round. */
  void compact(long nowMs) {
    long index = byToken.values().stream().mapToLong(Phone::behind).min().orElse(doneIndex);
    if (byToken.values().stream().allMatch(phone -> phone.isIdleAt(index, nowMs))) {
      doneIndex = index;
      byToken = Map.of();
    }
  }
}
