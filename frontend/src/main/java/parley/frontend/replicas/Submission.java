package parley.frontend.replicas;

import com.google.protobuf.ByteString;
import java.util.List;
import parley.log.Command;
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

  void onOutcome(long sequence, Outcome outcome, long index, long timeMs) {
    int position = (int) (sequence - firstSequence);
    lanes.get(position).onOutcome(commands.get(position).at(timeMs), outcome, index);
  }
}
