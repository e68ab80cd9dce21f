package parley.frontend.mastodon.endpoints;

import com.google.common.base.Splitter;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.Document;
import parley.proto.v1.NewDocument;
import parley.proto.v1.Post;

/**
 * Carries those parts of a scheduled post in its text for which Mastodon has no parameter. Apps
 * edit such a post by sending its parameters again, before or after they cancel it. The author sees
 * each part as a line at the end of the text, and can delete that line.
 */
final class ScheduledText {
  private static final String ANNOUNCEMENT = "[parley:announcement]";
  private static final Pattern PART =
      Pattern.compile(
          "\\h*+\\[parley:(?:announcement|document (?<id>[0-9]{1,18}) (?<name>.{1,255}))]\\s*+");

  private ScheduledText() {}

  /** Returns the text that an app must send to get the same post again. */
  static String of(Post post) {
    StringBuilder text = new StringBuilder();
    if (!post.getGroup().isEmpty()) {
      text.append('@').append(post.getGroup()).append(' ');
    }
    text.append(post.getText());
    if (post.getAnnouncement()) {
      text.append('\n').append(ANNOUNCEMENT);
    }
    for (Document document : post.getDocumentsList()) {
      text.append("\n[parley:document %s %s]".formatted(document.getId(), document.getName()));
    }
    return text.toString();
  }

  /**
   * Starts a post with the text and the parts in its lines. They count anywhere in the text,
   * because the author may have written below them.
   */
  static CreatePostRequest.Builder parse(String written) {
    CreatePostRequest.Builder post = CreatePostRequest.newBuilder();
    StringJoiner text = new StringJoiner("\n");
    for (String line : Splitter.on('\n').split(written)) {
      Matcher part = PART.matcher(line);
      if (!part.matches()) {
        text.add(line);
      } else if (part.group("id") == null) {
        post.setAnnounce(true);
      } else {
        post.addDocuments(
            NewDocument.newBuilder()
                .setId(Long.parseLong(part.group("id")))
                .setName(part.group("name")));
      }
    }
    return post.setText(text.toString());
  }
}
