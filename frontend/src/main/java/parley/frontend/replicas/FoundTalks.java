package parley.frontend.replicas;

import java.util.List;
import java.util.Map;
import parley.log.Command;
import parley.proto.store.LookupReply;

/**
 * The talks that a replica has found for a reader.
 *
 * @param talks in the order that the question wants
 * @param unread how many of all the reader's talks are unread, at most 100; 0 if the question names
 *     one talk
 * @param commands by index: the messages by which the talks are ordered
 * @param isIncomplete whether the replica stopped at its limit of work
 */
public record FoundTalks(
    List<Talk> talks, int unread, Map<Long, Command> commands, boolean isIncomplete) {
  /** The talks in a log whose format has none. */
  public static final FoundTalks NONE = new FoundTalks(List.of(), 0, Map.of(), false);

  /**
   * A talk as one of its people sees it.
   *
   * @param others all others who have a seat, as a command must name them
   * @param hidden those of them whom a block hides from the reader
   * @param newestIndex that of the last message; 0 for none
   * @param newsIndex that of the newest message by somebody else whom the reader wants to hear; 0
   *     for none. Unless the question asks for news, it is also 0 in a talk that is read
   */
  public record Talk(
      long id,
      List<String> others,
      List<String> hidden,
      long newestIndex,
      long newsIndex,
      long readIndex) {}

  static FoundTalks of(LookupReply reply, Lookup.Found found) {
    return new FoundTalks(
        reply.getTalksList().stream().map(FoundTalks::talk).toList(),
        reply.getUnreadTalks(),
        found.commands(),
        reply.getTalksIncomplete());
  }

  private static Talk talk(parley.proto.store.Talk told) {
    return new Talk(
        told.getTalk(),
        told.getOthersList(),
        told.getHiddenList(),
        told.getNewestIndex(),
        told.getNewsIndex(),
        told.getReadIndex());
  }
}
