package parley.frontend.v1.push;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import parley.proto.records.DelayedPushes;
import parley.proto.records.PushProgress;

/** The phones of one user. While all of them are idle, one index replaces them to save memory. */
final class Devices {
  private Map<ByteString, Phone> byToken = Map.of();
  private long doneIndex;

  /** The user's record in the {@link DelayedPushLog}, if there is one. */
  private Optional<DelayedPushes> saved = Optional.empty();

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

  /** Returns the progress of the phones that may lack news up to an index. */
  DelayedPushes delayedAt(long index) {
    DelayedPushes.Builder delayed = DelayedPushes.newBuilder();
    byToken.values().forEach(phone -> phone.addIfDelayed(index, delayed));
    return delayed.build();
  }

  boolean isSaved(DelayedPushes delayed) {
    return delayed.getDevicesCount() == 0 ? saved.isEmpty() : saved.equals(Optional.of(delayed));
  }

  void onSaved(DelayedPushes delayed) {
    saved = Optional.of(delayed).filter(it -> it.getDevicesCount() > 0);
  }

  /** Takes the record of an earlier shift. It has no devices if a restore has erased its value. */
  void resume(DelayedPushes delayed) {
    saved = Optional.of(delayed);
  }

  /** Returns where a delayed phone resumes, by the index of its subscription. */
  Optional<PushProgress> savedProgress(long subscriptionIndex) {
    return saved.map(delayed -> delayed.getDevicesMap().get(subscriptionIndex));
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
