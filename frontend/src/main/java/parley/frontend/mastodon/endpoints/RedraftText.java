package parley.frontend.mastodon.endpoints;

import com.google.common.base.Splitter;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.frontend.i18n.SheetNotice;
import parley.frontend.mastodon.entities.AddressPrefix;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.Document;
import parley.proto.v1.NewDocument;
import parley.proto.v1.Post;

/**
 * Carries those parts of a post in its text for which Mastodon has no parameter. Apps send that
 * text again to correct a scheduled post, and for "delete and redraft". The author sees each part
 * as a line at the end of the text, and can delete that line.
 */
final class RedraftText {
  private static final String ANNOUNCEMENT = "[parley:announcement]";
  private static final Pattern PART =
      Pattern.compile(
          "\\h*+\\[parley:(?:announcement|replies (?<replies>mentioned|nobody)"
              + "|quotes (?<quotes>followers|nobody)"
              + "|document (?<id>[0-9]{1,18}) (?<name>.{1,255}))]\\s*+");

  private RedraftText() {}

  /** Returns the text that an app must send to get the same post again. */
  static String of(Post post) {
    StringBuilder text =
        new StringBuilder(AddressPrefix.withGroup(post, SheetNotice.written(post)));
    if (post.getPoll().hasSheet()) {
      text.append('\n')
          .append(SheetLine.of(post.getPoll(), !post.getGroup().isEmpty(), post.getIndex() == 0));
    }
    if (post.getAnnouncement()) {
      text.append('\n').append(ANNOUNCEMENT);
    }
    text.append(line("replies", post.getReplyPolicy()));
    // Mastodon has a parameter for this, but older apps do not send it.
    text.append(line("quotes", post.getQuotePolicy()));
    for (Document document : post.getDocumentsList()) {
      text.append("\n[parley:document %s %s]".formatted(document.getId(), document.getName()));
    }
    return text.toString();
  }

  private static String line(String action, Post.Policy policy) {
    return policy == Post.Policy.EVERYBODY
        ? ""
        : "\n[parley:%s %s]".formatted(action, policy.name().toLowerCase(Locale.ROOT));
  }

  private static Post.Policy policy(String name) {
    return Post.Policy.valueOf(name.toUpperCase(Locale.ROOT));
  }

  /**
   * Gives a post the text and the parts in its lines. They count anywhere in the text, because the
   * author may have written below them.
   */
  static CreatePostRequest.Builder parse(String written, CreatePostRequest.Builder post) {
    // An app may send its default with a redraft, so its parameter can only narrow a line's limit.
    boolean forbidsQuotes = post.getQuotePolicy() == Post.Policy.NOBODY;
    StringJoiner text = new StringJoiner("\n");
    for (String line : Splitter.on('\n').split(written)) {
      Matcher part = PART.matcher(line);
      if (line.strip().startsWith(SheetLine.START)) {
        SheetLine.parse(line.strip(), post.getPollBuilder());
      } else if (!part.matches()) {
        text.add(line);
      } else if (part.group("replies") != null) {
        post.setReplyPolicy(policy(part.group("replies")));
      } else if (part.group("quotes") != null) {
        post.setQuotePolicy(forbidsQuotes ? Post.Policy.NOBODY : policy(part.group("quotes")));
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
