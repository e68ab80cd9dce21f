package parley.frontend.v1.community;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import parley.log.Command;

/**
 * The posts and messages of the reported user that a report copies.
 *
 * @param commands by index
 */
record ReportEvidence(String author, ImmutableSortedMap<Long, Command> commands) {

  /**
   * Selects the author's posts and messages at the named indexes. It skips every other index in the
   * same way, so the reporter cannot tell a deleted post from a message for other people.
   *
   * @param found the commands that the reporter may report, by index
   */
  static ReportEvidence of(String author, List<Long> named, Map<Long, Command> found) {
    return new ReportEvidence(
        author,
        ImmutableSortedMap.copyOf(
            Maps.filterEntries(
                found, each -> named.contains(each.getKey()) && isBy(author, each.getValue()))));
  }

  private static boolean isBy(String author, Command command) {
    return (command instanceof Command.Post || command instanceof Command.TalkMessage)
        && command.user().equals(author);
  }

  /** Adds the newest of these messages by the author, until the report is full. */
  ReportEvidence withNewest(Map<Long, Command.TalkMessage> messages) {
    ReportEvidence evidence = this;
    for (long index : messages.keySet().stream().sorted(Comparator.reverseOrder()).toList()) {
      if (!commands.containsKey(index) && isBy(author, messages.get(index))) {
        ReportEvidence larger = evidence.with(index, messages.get(index));
        if (!larger.fits()) {
          break;
        }
        evidence = larger;
      }
    }
    return evidence;
  }

  private ReportEvidence with(long index, Command command) {
    return new ReportEvidence(
        author,
        ImmutableSortedMap.<Long, Command>naturalOrder()
            .putAll(commands)
            .put(index, command)
            .buildOrThrow());
  }

  /** Returns whether one report can hold all of it. */
  boolean fits() {
    return commands.size() <= Command.Report.POSTS_MAX
        && copy().size() <= Command.Report.COPY_BYTES_MAX;
  }

  /** Returns the indexes in ascending order. */
  List<Long> indexes() {
    return commands.keySet().asList();
  }

  /** Encodes the copy for {@link Command.Report}. */
  ByteString copy() {
    return Command.Report.copyOf(
        commands.values().stream().map(ReportEvidence::asPost).toList(),
        indexes().stream()
            .filter(index -> commands.get(index) instanceof Command.TalkMessage)
            .toList());
  }

  private static Command.Post asPost(Command command) {
    return command instanceof Command.TalkMessage message
        ? message.asPost()
        : (Command.Post) command;
  }
}
