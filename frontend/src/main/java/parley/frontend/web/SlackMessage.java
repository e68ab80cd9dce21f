package parley.frontend.web;

import com.google.common.base.CharMatcher;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts a message for Slack, with its blocks and attachments, to plain text. A link shows its
 * address beside its label. All other fields, such as the channel and the sender's name, are
 * ignored.
 *
 * @param json the message, or one of its parts
 */
record SlackMessage(JsonObject json, int depth) {
  /** Twice the depth of a list's item in an attachment. */
  private static final int DEPTH_MAX = 12;

  private static final String ELLIPSIS = "…";
  private static final int ELLIPSIS_BYTES = 3;

  /** Matches {@code <target|label>}. Other text in angle brackets is no markup of Slack. */
  private static final Pattern LINK =
      Pattern.compile(
          "<((?:https?://|mailto:|[@#]|!(?:date|subteam)\\^)[^<>|]++|!(?:here|channel|everyone))"
              + "(?:\\|([^<>]*+))?>");

  private static final CharMatcher CONTROLS =
      CharMatcher.javaIsoControl().and(CharMatcher.noneOf("\n\t"));

  /** Returns the text, cut to so many bytes of UTF-8; empty if the message has none. */
  static String text(JsonObject message, int bytesMax) {
    SlackMessage top = new SlackMessage(message, 0);
    // With blocks, the text is only a summary for notifications.
    String all =
        join(
            "\n\n",
            either(top.field("blocks"), top.field("text")),
            top.field("attachments", "\n\n"));
    byte[] bytes = CONTROLS.removeFrom(all).strip().getBytes(StandardCharsets.UTF_8);
    if (bytes.length <= bytesMax) {
      return new String(bytes, StandardCharsets.UTF_8);
    }
    int end = Math.max(0, bytesMax - ELLIPSIS_BYTES);
    while ((bytes[end] & 0xC0) == 0x80) {
      end--; // This byte continues a character.
    }
    return new String(bytes, 0, end, StandardCharsets.UTF_8) + ELLIPSIS;
  }

  /** Converts an attachment, a block or an element. Their fields of one name have one meaning. */
  private String part() {
    return switch (literal("type")) {
      case "text" -> literal("text");
      case "emoji" -> ":" + literal("name") + ":";
      case "rich_text_section", "rich_text_quote", "rich_text_preformatted" ->
          field("elements", "");
      default ->
          either(
              join(
                  "\n",
                  field("pretext"),
                  link(field("author_name"), literal("author_link")),
                  join(
                      ": ",
                      link(field("title"), literal("title_link")),
                      json.has("type") ? "" : field("value")),
                  link(field("text"), literal("url")),
                  field("fields"),
                  field("blocks"),
                  field("elements"),
                  field("accessory"),
                  field("actions"),
                  link(literal("alt_text"), literal("image_url")),
                  field("footer")),
              field("fallback"));
    };
  }

  private String literal(String name) {
    return json.get(name) instanceof JsonPrimitive value ? value.getAsString() : "";
  }

  private String field(String name) {
    return field(name, "\n");
  }

  private String field(String name, String separator) {
    return json.get(name) instanceof JsonArray parts
        ? join(separator, parts.asList().stream().map(this::child).toArray(String[]::new))
        : child(json.get(name));
  }

  private String child(JsonElement value) {
    if (value instanceof JsonPrimitive text) {
      return LINK.matcher(text.getAsString().strip())
          .replaceAll(found -> Matcher.quoteReplacement(markup(found)))
          .replace("&lt;", "<")
          .replace("&gt;", ">")
          .replace("&amp;", "&");
    }
    return value instanceof JsonObject object && depth < DEPTH_MAX
        ? new SlackMessage(object, depth + 1).part()
        : "";
  }

  private static String markup(MatchResult found) {
    String target = found.group(1);
    String label = Objects.requireNonNullElse(found.group(2), "");
    return switch (target.charAt(0)) {
      case '@', '#' -> target.charAt(0) + either(label, target.substring(1));
      case '!' -> either(label, "@" + target.substring(1));
      default -> link(label, target);
    };
  }

  private static String link(String label, String address) {
    return label.isEmpty() || address.isEmpty() || label.equals(address)
        ? either(label, address)
        : label + " (" + address + ")";
  }

  private static String either(String preferred, String otherwise) {
    return preferred.isEmpty() ? otherwise : preferred;
  }

  private static String join(String separator, String... parts) {
    return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(separator));
  }
}
