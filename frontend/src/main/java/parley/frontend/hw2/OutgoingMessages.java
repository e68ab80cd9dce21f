package parley.frontend.hw2;

import com.google.protobuf.Timestamp;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.frontend.pictures.ClipFile;
import parley.log.Command;
import parley.log.More;
import parley.proto.hw2.Message;

/**
 * Encodes posts for clients of {@code hw2}. Any thread may call.
 *
 * @param page see {@link parley.frontend.call.ThisHost#page}
 */
record OutgoingMessages(String page) {
  private static final Pattern BREAKS =
      Pattern.compile("[\\p{Cc}\\u2028-\\u202e\\u2066-\\u2069&&[^\\t]]");

  /** Encodes a live post, as its author sent it. */
  byte[] encode(Command.Post post) {
    Message.Builder message = Message.newBuilder().setUsername(post.author()).setMsg(text(post));
    if (post.hasTime()) {
      message.setTimestamp(
          Timestamp.newBuilder().setSeconds(post.seconds()).setNanos(post.nanos()));
    }
    return message.build().toByteArray();
  }

  /** Encodes a post as one line of text, for the history at the start of a Chat. */
  byte[] encodeAsHistory(Command.Post post) {
    Instant time = Instant.ofEpochSecond(post.seconds(), post.nanos());
    return Message.newBuilder()
        .setMsg(time + " :: " + post.author() + ":" + asLine(text(post)))
        .build()
        .toByteArray();
  }

  /**
   * Appends links to a clip and a quoted post. All readers get the same, so they name no author.
   */
  private String text(Command.Post post) {
    More more = More.decode(post.more());
    String text = post.text();
    if (more.clip().isPresent()) {
      String file =
          more.pictures().get(0).name() + ClipFile.extension(more.clip().get().getSoundOnly());
      text = append(text, page + "/media/" + file);
    }
    return more.isQuote() ? append(text, "RE: " + page + "/posts/" + more.quoteOf()) : text;
  }

  private static String append(String text, String link) {
    return (text.stripTrailing() + " " + link).stripLeading();
  }

  /**
   * Escapes characters that break a line, or change its direction. With them, a text could look
   * like a post of another user.
   */
  private static String asLine(String text) {
    return BREAKS
        .matcher(text)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group().equals("\n")
                    ? "\\n"
                    : "\\u%04x".formatted((int) found.group().charAt(0))));
  }
}
