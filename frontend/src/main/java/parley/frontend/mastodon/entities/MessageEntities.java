package parley.frontend.mastodon.entities;

import static parley.frontend.mastodon.entities.Json.id;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import parley.proto.v1.Post;
import parley.proto.v1.Talk;
import parley.proto.v1.TalkMessage;

/** Converts direct messages and talks into Mastodon's objects. */
public record MessageEntities(Entities entities) {
  /** The visibility of messages. */
  public static final String DIRECT = "direct";

  /** Returns the names of all users in a message. */
  public static Stream<String> names(TalkMessage message) {
    return Stream.concat(
            Stream.of(message.getAuthor(), message.getReplyToAuthor()),
            message.getPeopleList().stream())
        .filter(name -> !name.isEmpty());
  }

  /** Returns the names of the others in a talk, and those in its last message. */
  public static Stream<String> names(Talk talk) {
    return Stream.concat(talk.getPeopleList().stream(), names(talk.getLastMessage()));
  }

  /** Converts messages, and leaves out those whose authors are unknown. */
  public List<JsonText> statuses(List<TalkMessage> messages) {
    return messages.stream().filter(this::isKnown).map(this::status).toList();
  }

  private boolean isKnown(TalkMessage message) {
    return entities.users().containsKey(message.getAuthor());
  }

  /**
   * Converts a message into a Status. Its people stand before its text and in its mentions, because
   * apps begin an answer with these. It answers the post that it refers to, or else the first
   * message of its talk.
   */
  JsonText status(TalkMessage message) {
    List<String> people =
        message.getPeopleList().stream().filter(entities.users()::containsKey).toList();
    long first = message.getTalk() == message.getIndex() ? 0 : message.getTalk();
    Post post =
        Post.newBuilder()
            .setIndex(message.getIndex())
            .setAuthor(message.getAuthor())
            .setCreateTime(message.getCreateTime())
            .setText(AddressPrefix.withPeople(people, message.getText()))
            .addAllMentions(people)
            .setWarning(message.getWarning())
            .addAllPictures(message.getPicturesList())
            .addAllDocuments(message.getDocumentsList())
            .setSensitive(message.getSensitive())
            .setLanguage(message.getLanguage())
            .addAllFiltered(message.getFilteredList())
            .setThreadMuted(message.getThreadMuted())
            .setReplyTo(message.getReplyTo() == 0 ? first : message.getReplyTo())
            .setReplyToAuthor(message.getReplyToAuthor())
            .build();
    return entities.renderer().message(entities, post, () -> differences(post));
  }

  /** Returns the fields in which the Status of a message differs from that of a post. */
  private Object[] differences(Post message) {
    String url = entities.origin() + "/messages/" + message.getIndex();
    // The author of a post that it refers to may be none of its people.
    List<JsonObject> mentions =
        message.getMentionsList().stream()
            .map(entities.users()::get)
            .map(entities.accounts()::mention)
            .toList();
    return new Object[] {
      "url",
      url,
      "uri",
      url,
      "visibility",
      DIRECT,
      "quote_approval",
      QuoteEntities.NOT_QUOTABLE,
      "mentions",
      mentions
    };
  }

  /**
   * Converts a talk into a Conversation. If the user is left alone in it, it has the user's own
   * account, because apps need one.
   */
  public JsonText conversation(Talk talk, String self) {
    List<String> others =
        talk.getPeopleList().stream().filter(entities.users()::containsKey).toList();
    List<JsonText> accounts =
        (others.isEmpty() ? List.of(self) : others)
            .stream()
                .map(entities.users()::get)
                .filter(Objects::nonNull)
                .map(entities.accounts()::account)
                .toList();
    return JsonText.object("id", id(talk.getId()), "unread", talk.getUnread())
        .with("accounts", JsonText.array(accounts))
        .with(
            "last_status",
            isKnown(talk.getLastMessage()) ? status(talk.getLastMessage()) : JsonText.NULL);
  }

  /** Returns a talk as it is right after a new message. */
  public static Talk talkAfter(TalkMessage message, String self) {
    return Talk.newBuilder()
        .setId(message.getTalk())
        .addAllPeople(
            Stream.concat(Stream.of(message.getAuthor()), message.getPeopleList().stream())
                .filter(name -> !name.equals(self))
                .toList())
        .setLastMessage(message)
        .setUnread(!message.getAuthor().equals(self))
        .build();
  }
}
