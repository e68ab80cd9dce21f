package parley.timelineservice.primary;

import java.util.List;
import java.util.Map;
import parley.log.Outcome;

/**
 * A message from the primary to a frontend. {@code parley/store/store.proto} explains each kind.
 */
public sealed interface ToFrontend {

  record Registered(long current, Map<Long, Long> lastSequences) implements ToFrontend {}

  record Submitted(long firstSequence, List<Outcome> outcomes, long firstIndex, long timeMs)
      implements ToFrontend {}

  /**
   * The submission has no effect, because an earlier sequence is missing. The frontend sends again
   * from {@code fromSequence} on (R12).
   */
  record Resend(long firstSequence, long fromSequence) implements ToFrontend {}

  /** The producer is unknown or fenced (R11). */
  record ProducerFenced(long firstSequence) implements ToFrontend {}

  record ReadConfirmed(long id, long index, int format) implements ToFrontend {}

  record Claimed(long id, boolean granted) implements ToFrontend {}

  record Released(long id) implements ToFrontend {}

  record IsHeld(long id, String name) implements ToFrontend {}
}
