package parley.timelineservice.simulation;

import java.util.function.Supplier;
import java.util.stream.Collectors;
import parley.log.EntryCodec;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.Message;

/** Readable forms for the trace of a failed run. */
final class Words {

  private Words() {}

  /** A message without what is the same in each. */
  static String message(Message message) {
    if (message instanceof Message.Hello hello) {
      return "Hello[%s, promised=%s, committedSlot=%d%s]"
          .formatted(
              hello.memberState(),
              hello.promised(),
              hello.committedSlot(),
              hello.heardIncarnation() == 0 ? ", hears nobody" : "");
    }
    return message.toString();
  }

  /** The entries of a batch as producer:sequence. */
  static Object batch(Batch batch) {
    return late(() ->
        EntryCodec.decode(batch.bytes()).stream()
            .map(entry -> Long.toHexString(entry.producerId() & 0xFFFF) + ":" + entry.sequence())
            .collect(Collectors.joining(", ", "[", "]")));
  }

  /** What is made a text only if it is needed: most runs never fail. */
  static Object late(Supplier<String> text) {
    return new Object() {
      @Override
      public String toString() {
        return text.get();
      }
    };
  }
}
