package parley.timelineservice.primary;

import java.util.List;

/**
 * A message from a frontend to the primary. {@code parley/store/store.proto} explains each kind.
 */
public sealed interface FromFrontend {

  record Hello(
      int host,
      long producerId,
      List<String> names,
      boolean complete,
      boolean register,
      long replaces,
      long predecessor)
      implements FromFrontend {}

  /**
   * Commands of one producer.
   *
   * @param entries encoded, with consecutive sequences from {@code firstSequence}
   * @param timeMs the cluster's time that was written into them; kept here only for the answer
   */
  record Submit(long producerId, long firstSequence, int count, byte[] entries, long timeMs)
      implements FromFrontend {}

  record ConfirmRead(long id) implements FromFrontend {}

  record Claim(long id, String name, boolean join) implements FromFrontend {}

  record Release(long id, String name) implements FromFrontend {}

  record Held(long id, boolean held) implements FromFrontend {}
}
