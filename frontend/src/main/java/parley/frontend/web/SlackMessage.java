package parley.frontend.web;

import static parley.frontend.web.LinkedText.link;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.Objects;
import java.util.Set;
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

  /** The blocks of which no text gets lost. */
  private static final Set<String> KNOWN_BLOCKS =
      Set.of(
          "actions",
          "context",
          "divider",
          "header",
          "image",
          "markdown",
          "rich_text",
          "section",
          "table");

  /** Matches {@code <target|label>}. Other text in angle brackets is no markup of Slack. */
  private static final Pattern LINK =
      Pattern.compile(
          "<((?:https?://|mailto:|[@#]|!(?:date|subteam)\\^)[^<>|]++|!(?:here|channel|everyone))"
              + "(?:\\|([^<>]*+))?>");

  /** Returns the text, cut to so many bytes of UTF-8; empty if the message has none. */
  static String text(JsonObject message, int bytesMax) {
    SlackMessage top = new SlackMessage(message, 0);
    return LinkedText.finish(
        join(
            "\n\n", top.withSummary("text", top.field("blocks")), top.field("attachments", "\n\n")),
        bytesMax);
  }

  /** Adds the field that summarizes the content for notifications, if content may be missing. */
  private String withSummary(String name, String content) {
    boolean isComplete =
        !content.isEmpty()
            && items(json.get("blocks")).map(SlackMessage::typeOf).allMatch(KNOWN_BLOCKS::contains);
    String summary = isComplete ? "" : field(name);
    return content.startsWith(summary) ? content : join("\n", summary, content);
  }

  /** Converts an attachment, a block or an element. Their fields of one name have one meaning. */
  private String part() {
    return switch (literal("type")) {
      case "text", "raw_text" -> literal("text");
      case "raw_number" -> either(literal("text"), literal("value"));
      case "table" -> join("\n", items(json.get("rows")).map(this::row));
      // A context's images are icons.
      case "context" ->
          join(
              "\n",
              items(json.get("elements"))
                  .filter(element -> !typeOf(element).equals("image"))
                  .map(this::child));
      case "emoji" -> ":" + literal("name") + ":";
      case "rich_text_section", "rich_text_quote", "rich_text_preformatted" ->
          field("elements", "");
      default ->
          withSummary(
              "fallback",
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
                  field("footer")));
    };
  }

  /** Keeps empty cells, so that the others stay in their columns. */
  private String row(JsonElement cells) {
    return items(cells).map(this::child).collect(Collectors.joining(" | ")).replace('\n', ' ');
  }

  private static Stream<JsonElement> items(JsonElement value) {
    return value instanceof JsonArray array
        ? array.asList().stream()
        : Stream.ofNullable(value).filter(one -> !one.isJsonNull());
  }

  private static String typeOf(JsonElement part) {
    return part instanceof JsonObject object ? string(object.get("type")) : "";
  }

  private static String string(JsonElement value) {
    return value instanceof JsonPrimitive text ? LinkedText.plain(text.getAsString()) : "";
  }

  private String literal(String name) {
    return string(json.get(name));
  }

  private String field(String name) {
    return field(name, "\n");
  }

  private String field(String name, String separator) {
    return join(separator, items(json.get(name)).map(this::child));
  }

  private String child(JsonElement value) {
    if (value instanceof JsonPrimitive) {
      return withoutMarkup(string(value).strip());
    }
    return value instanceof JsonObject object && depth < DEPTH_MAX
        ? new SlackMessage(object, depth + 1).part()
        : "";
  }

  private static String withoutMarkup(String text) {
    StringBuilder result = new StringBuilder();
    int end = 0;
    for (Matcher found = LINK.matcher(text); found.find(); end = found.end()) {
      result.append(unescape(text.substring(end, found.start()))).append(markup(found));
    }
    return result + unescape(text.substring(end));
  }

  private static String unescape(String text) {
    return text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
  }

  private static String markup(MatchResult found) {
    String target = unescape(found.group(1));
    String label = unescape(Objects.requireNonNullElse(found.group(2), ""));
    return switch (target.charAt(0)) {
      case '@', '#' -> target.charAt(0) + either(label, target.substring(1));
      case '!' -> either(label, "@" + target.substring(1));
      default -> link(label, target);
    };
  }

  private static String either(String preferred, String otherwise) {
    return preferred.isEmpty() ? otherwise : preferred;
  }

  private static String join(String separator, String... parts) {
    return join(separator, Stream.of(parts));
  }

  private static String join(String separator, Stream<String> parts) {
    return parts.filter(part -> !part.isEmpty()).collect(Collectors.joining(separator));
  }
}
