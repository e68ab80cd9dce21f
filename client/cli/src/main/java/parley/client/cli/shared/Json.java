package parley.client.cli.shared;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import parley.client.v1.ConversationListener;
import parley.client.v1.Conversations;
import parley.client.v1.Conversations.Notification;
import parley.client.v1.NotificationDetails;
import parley.client.v1.Picture;
import parley.client.v1.PostDetails;
import parley.client.v1.Talks.Message;
import parley.client.v1.Talks.Talk;
import parley.common.terminal.Printable;

/** Writes the output of {@code --json}: one object a line, without unknown and empty fields. */
public final class Json {

  private static final Gson WHOLE_PICTURES =
      new GsonBuilder()
          .disableHtmlEscaping()
          .registerTypeAdapter(
              Instant.class,
              (JsonSerializer<Instant>) (time, type, json) -> json.serialize(time.toString()))
          .registerTypeAdapter(
              Optional.class,
              (JsonSerializer<Optional<?>>)
                  (value, type, json) -> json.serialize(value.orElse(null)))
          .create();

  private static final Gson GSON =
      WHOLE_PICTURES
          .newBuilder()
          .registerTypeAdapter(
              Picture.class,
              (JsonSerializer<Picture>) (picture, type, json) -> withoutEmptyTexts(picture))
          .create();

  private Json() {}

  private static JsonObject withoutEmptyTexts(Picture picture) {
    JsonObject fields = WHOLE_PICTURES.toJsonTree(picture).getAsJsonObject();
    fields.asMap().values().removeIf(new JsonPrimitive("")::equals);
    return fields;
  }

  private record NotificationFields(
      long index,
      String kind,
      String user,
      Optional<Instant> time,
      Optional<Map<String, Object>> post,
      Integer rule,
      String about,
      String group) {}

  /**
   * A deleted post.
   *
   * @param index null if the author was deleted, with all posts
   */
  private record RemovedFields(String author, Long index, boolean removed) {}

  /** An edit. The post is nested, so that no program takes the line for a new post. */
  private record EditFields(String author, long index, Map<String, Object> editedPost) {}

  private record TalkFields(
      long talk,
      List<String> people,
      Integer hiddenPeople,
      boolean unread,
      Optional<Map<String, Object>> lastMessage) {}

  /**
   * Writes the events of a home timeline.
   *
   * @param conversations reads the new texts of edited posts
   */
  public static ConversationListener writingTo(
      Consumer<String> lines, Conversations conversations) {
    return new ConversationListener() {
      @Override
      public void onPost(PostDetails post) {
        lines.accept(ofPost(post));
      }

      @Override
      public void onPostRemoved(String author, long index) {
        lines.accept(of(new RemovedFields(author, index, true)));
      }

      @Override
      public void onPostEdited(String author, long index) {
        EditedPosts.read(conversations, index)
            .ifPresent(
                post -> lines.accept(of(new EditFields(author, index, PostFields.of(post)))));
      }

      @Override
      public void onAuthorRemoved(String author) {
        lines.accept(of(new RemovedFields(author, null, true)));
      }
    };
  }

  public static String ofPost(PostDetails post) {
    return write(PostFields.of(post));
  }

  public static String ofMessage(Message message) {
    return write(fields(message));
  }

  static String ofTalk(Talk talk) {
    return of(
        new TalkFields(
            talk.id(),
            talk.people(),
            talk.hiddenPeople() == 0 ? null : talk.hiddenPeople(),
            talk.unread(),
            talk.lastMessage().map(Json::fields)));
  }

  private static Map<String, Object> fields(Message message) {
    Map<String, Object> fields = PostFields.of(message.content());
    fields.put("talk", message.talk());
    if (message.kind() == Message.Kind.TEXT) {
      fields.put("people", message.people());
    } else {
      fields.keySet().removeAll(List.of("text", "message"));
      fields.put(message.kind() == Message.Kind.LEFT ? "left" : "removed", true);
    }
    return fields;
  }

  public static String of(NotificationDetails details) {
    Notification notification = details.notification();
    return of(
        new NotificationFields(
            notification.index(),
            details.matter().map(Enum::name).orElse(notification.kind().name()),
            notification.user().isEmpty() ? null : notification.user(),
            notification.time(),
            notification.post().map(PostFields::of),
            details.rule() == 0 ? null : details.rule(),
            details.about().isEmpty() ? null : details.about(),
            details.group().isEmpty() ? null : details.group()));
  }

  /** Writes a record as an object. Its components become fields. */
  public static String of(Record fields) {
    return write(fields);
  }

  private static String write(Object fields) {
    return Printable.json(GSON.toJson(fields));
  }
}
