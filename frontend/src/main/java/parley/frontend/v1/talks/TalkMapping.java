package parley.frontend.v1.talks;

import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pictures.Documents;
import parley.frontend.v1.pictures.PictureMethods;
import parley.log.Command;
import parley.log.More;
import parley.proto.v1.Talk;
import parley.proto.v1.TalkMessage;

/** Converts talks and their commands for {@code parley.v1}. */
public final class TalkMapping {
  private TalkMapping() {}

  /**
   * Converts a message, a leaving or a deletion. A deletion gets the index of the deleted message.
   *
   * @param index the index of the command
   * @param isHidden whether a block hides this person from the reader
   */
  public static TalkMessage encode(long index, Command.InTalk command, Predicate<String> isHidden) {
    TalkMessage.Builder encoded =
        TalkMessage.newBuilder()
            .setAuthor(command.user())
            .setTalk(command.talkAt(index))
            .setIndex(index)
            .addAllPeople(command.others().stream().filter(isHidden.negate()).toList());
    PostMapping.timeIfAny(command.timeMs()).ifPresent(encoded::setCreateTime);
    if (command instanceof Command.TalkMessage message) {
      More more = More.decode(message.more());
      more.copyPlainFieldsTo(encoded.setText(message.text()));
      more.pictures().forEach(picture -> encoded.addPictures(PictureMethods.encode(picture)));
      more.documents().forEach(document -> encoded.addDocuments(Documents.encode(document)));
    } else if (command instanceof Command.RemoveMessage remove) {
      encoded.setKind(TalkMessage.Kind.DELETED).setIndex(remove.index());
    } else {
      encoded.setKind(TalkMessage.Kind.LEFT);
    }
    return encoded.build();
  }

  /**
   * Converts a talk.
   *
   * @param messages by index; the talk takes its last message from here
   */
  static Talk encode(parley.proto.store.Talk talk, Map<Long, TalkMessage> messages) {
    Talk.Builder encoded =
        Talk.newBuilder()
            .setId(talk.getTalk())
            .addAllPeople(
                talk.getOthersList().stream()
                    .filter(other -> !talk.getHiddenList().contains(other))
                    .toList())
            .setHiddenPeople(talk.getHiddenList().size())
            .setUnread(talk.getNewsIndex() > talk.getReadIndex())
            .setReadIndex(talk.getReadIndex())
            .setReadOnly(talk.getReadOnly());
    Optional.ofNullable(messages.get(talk.getNewestIndex())).ifPresent(encoded::setLastMessage);
    return encoded.build();
  }
}
