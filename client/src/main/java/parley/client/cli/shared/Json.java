package parley.client.cli.shared;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import parley.client.v1.ConversationListener;
import parley.client.v1.Conversations.Notification;
import parley.client.v1.Picture;
import parley.client.v1.Post;
import parley.client.v1.PostDetails;
import parley.client.v1.Reaction;
import parley.common.terminal.Printable;

/** Writes the output of {@code --json}: one object a line, without unknown and empty fields. */
public final class Json {

  private static final ObjectMapper MAPPER =
      new ObjectMapper().setSerializationInclusion(JsonInclude.Include.NON_NULL);

  private Json() {}

  /**
   * The fields of a post. Programs for the first release expect the first four. The others are null
   * if they are empty.
   */
  private record PostFields(
      String author,
      String text,
      String time,
      long index,
      Long replyTo,
      String replyToAuthor,
      Integer replyCount,
      Integer likeCount,
      Integer boostCount,
      Set<Reaction> viewerReactions,
      List<String> mentions,
      List<String> tags,
      String warning,
      Boolean sensitive,
      Boolean unlisted,
      String language,
      List<PictureFields> pictures,
      BoostFields boost) {

    static PostFields of(PostDetails details) {
      Post post = details.post();
      return new PostFields(
          post.author(),
          post.text(),
          iso(post.time()),
          post.index(),
          unless(0L, details.replyTo()),
          unless("", details.replyToAuthor()),
          unless(0, details.replyCount()),
          unless(0, details.likeCount()),
          unless(0, details.boostCount()),
          unless(Set.of(), details.viewerReactions()),
          unless(List.of(), details.mentions()),
          unless(List.of(), details.tags()),
          unless("", details.warning()),
          unless(false, details.isSensitive()),
          unless(false, details.isUnlisted()),
          unless("", details.language()),
          PictureFields.of(details.pictures()),
          details
              .boost()
              .map(boost -> new BoostFields(boost.user(), boost.index(), iso(boost.time())))
              .orElse(null));
    }
  }

  /**
   * The fields of a picture.
   *
   * @param description null if there is none
   */
  public record PictureFields(long id, String name, int width, int height, String description) {
    public static PictureFields of(Picture picture) {
      return new PictureFields(
          picture.id(),
          picture.name(),
          picture.width(),
          picture.height(),
          unless("", picture.description()));
    }

    /** Returns null if there are no pictures. */
    public static List<PictureFields> of(List<Picture> pictures) {
      return unless(List.of(), pictures.stream().map(PictureFields::of).toList());
    }
  }

  private record BoostFields(String user, long index, String time) {}

  private record NotificationFields(
      long index, Notification.Kind kind, String user, String time, PostFields post) {}

  /**
   * A deleted post.
   *
   * @param index null if the author was deleted, with all posts
   */
  private record RemovedFields(String author, Long index, boolean removed) {}

  /** Writes the events of a home timeline. */
  public static ConversationListener writingTo(Consumer<String> lines) {
    return new ConversationListener() {
      @Override
      public void onPost(PostDetails post) {
        lines.accept(of(PostFields.of(post)));
      }

      @Override
      public void onPostRemoved(String author, long index) {
        lines.accept(of(new RemovedFields(author, index, true)));
      }

      @Override
      public void onAuthorRemoved(String author) {
        lines.accept(of(new RemovedFields(author, null, true)));
      }
    };
  }

  public static String of(Notification notification) {
    return of(
        new NotificationFields(
            notification.index(),
            notification.kind(),
            notification.user(),
            iso(notification.time()),
            notification.post().map(PostFields::of).orElse(null)));
  }

  private static String iso(Optional<Instant> time) {
    return time.map(Instant::toString).orElse(null);
  }

  private static <T> T unless(T nothing, T value) {
    return value.equals(nothing) ? null : value;
  }

  /** Writes a record as an object. Its components become fields. */
  public static String of(Record fields) {
    try {
      return Printable.json(MAPPER.writeValueAsString(fields));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(fields + " cannot be written as JSON", e);
    }
  }
}
