package parley.frontend.replicas;

import com.google.protobuf.ByteString;
import java.util.List;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.Outcome;

/**
 * Commands that are encoded together. The producer always sends them together and with the same
 * sequences, until all are answered.
 *
 * @param lanes the lane of each command
 */
record Submission(
    long firstSequence, ByteString entries, List<Command> commands, List<CommandLane> lanes) {

  long lastSequence() {
    return firstSequence + commands.size() - 1;
  }

  int count() {
    return commands.size();
  }

  /** Returns this submission with a placeholder for each abandoned command. */
  Submission withPlaceholders(long producerId) {
    if (lanes.stream().noneMatch(lane -> lane.hasAbandoned(firstSequence))) {
      return this;
    }
    byte[] original = entries.toByteArray();
    ByteString.Output replaced = ByteString.newOutput(original.length);
    for (int i = 0; i < count(); i++) {
      byte[] entry =
          lanes.get(i).hasAbandoned(firstSequence)
              ? EntryCodec.encode(List.of(Entry.placeholder(producerId, firstSequence + i)))
              : EntryCodec.part(original, i, i + 1);
      replaced.write(entry, 0, entry.length);
    }
    return new Submission(firstSequence, replaced.toByteString(), commands, lanes);
  }

  void onOutcome(long sequence, Outcome outcome, long index, long timeMs) {
    int position = (int) (sequence - firstSequence);
    lanes.get(position).onOutcome(commands.get(position).at(timeMs), outcome, index);
  }
}
