package parley.frontend.archive;

import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import com.google.common.html.HtmlEscapers;
import com.google.common.net.UrlEscapers;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.SheetText;
import parley.frontend.i18n.Text;
import parley.proto.v1.Document;
import parley.proto.v1.Picture;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.proto.v1.ProfileField;
import parley.proto.v1.TalkMessage;
import parley.proto.v1.User;

/**
 * Writes an archive's {@code index.html}, one post at a time. All values pass through {@link
 * #html}, which escapes them. The page has no scripts, and loads only files of the archive.
 */
final class ArchivePage {
  private static final String HEAD =
      """
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src 'self' file:; media-src 'self' file:; style-src 'unsafe-inline'">
      <style>
      body { max-width: 40rem; margin: auto; padding: 1rem; font: 1rem/1.5 system-ui, sans-serif; overflow-wrap: anywhere; }
      nav { display: flex; flex-wrap: wrap; gap: 1rem; }
      article { padding-block: .75rem; border-top: 1px solid #ddd; }
      header, figcaption, footer { color: #555; font-size: .9rem; }
      p { margin-block: .25rem; white-space: pre-wrap; }
      img, video { max-width: 100%; max-height: 20rem; }
      figure { display: inline-block; width: 9rem; margin: .25rem; }
      .oldest-first { display: flex; flex-direction: column-reverse; }
      </style>
      """;

  private final ArchiveWriter zip;
  private final ArchiveFiles files;
  private final Language language;
  private final DateTimeFormatter times;

  /**
   * @param files must have been written
   */
  ArchivePage(ArchiveWriter zip, ArchiveFiles files, Language language, ZoneId zone) {
    this.zip = zip;
    this.files = files;
    this.language = language;
    times =
        DateTimeFormatter.ofLocalizedDateTime(FormatStyle.LONG, FormatStyle.SHORT)
            .withLocale(Locale.forLanguageTag(language.tag()))
            .withZone(zone);
  }

  void write(User profile, Iterable<Post> posts, Iterable<TalkMessage> messages)
      throws IOException {
    zip.begin("index.html");
    zip.text("<!doctype html>\n<html " + language.htmlAttributes() + ">\n" + HEAD);
    Text title =
        Text.of(
            "Archive of {name}",
            profile.getDisplayName().isBlank() ? profile.getName() : profile.getDisplayName());
    html("<title>%s</title>\n<main>\n<h1>%1$s</h1>\n", title);
    paragraph(profile.getAbout());
    for (ProfileField field : profile.getFieldsList()) {
      paragraph(field.getName() + ": " + field.getValue());
    }
    html(
        "<nav><a href='#posts'>%s</a><a href='#messages'>%s</a><a href='#pictures'>%s</a></nav>\n",
        Text.of("Posts"), Text.of("Messages"), Text.of("Pictures"));
    html("<h2 id='posts'>%s</h2>\n", Text.of("Posts"));
    for (Post post : posts) {
      post(post);
    }
    html("<h2 id='messages'>%s</h2>\n", Text.of("Messages"));
    var texts =
        Iterators.peekingIterator(
            Iterators.filter(messages.iterator(), it -> it.getKind() == TalkMessage.Kind.TEXT));
    while (texts.hasNext()) {
      conversation(texts);
    }
    html("<h2 id='pictures'>%s</h2>\n", Text.of("Pictures"));
    for (Map.Entry<String, Long> picture : files.datedPictures()) {
      html("<figure>");
      image(picture.getKey(), "");
      html("<figcaption>%s</figcaption></figure>\n", time(picture.getValue()));
    }
    html("</main>\n<footer>%s</footer>\n</html>\n", Text.of("Time zone: {zone}", times.getZone()));
  }

  private void post(Post post) throws IOException {
    html(
        "<article><header>%s",
        time((post.hasCreateTime() ? post.getCreateTime() : post.getAuthorTime()).getSeconds()));
    if (!post.getGroup().isEmpty()) {
      html(" · <bdi>@%s</bdi>", post.getGroup());
    }
    if (!post.getReplyToAuthor().isEmpty()) {
      html(" · %s", Text.of("In reply to {name}", "@" + post.getReplyToAuthor()));
    }
    if (post.getQuoteOf() != 0) {
      html(" · %s", Text.of("Quotes {address}", "/posts/" + post.getQuoteOf()));
    }
    html("</header>");
    paragraph(post.getWarning());
    paragraph(SheetText.withDetails(post, language));
    for (Poll.Option option : post.getPoll().getOptionsList()) {
      paragraph("○ " + option.getText());
    }
    attachments(post.getIndex(), post.getPicturesList(), post.getDocumentsList());
    html("</article>\n");
  }

  /**
   * Writes messages until one belongs to another conversation. They arrive newest first, and the
   * style reverses them.
   */
  private void conversation(PeekingIterator<TalkMessage> messages) throws IOException {
    TalkMessage newest = messages.peek();
    String people =
        Stream.concat(Stream.of(newest.getAuthor()), newest.getPeopleList().stream())
            .sorted()
            .collect(Collectors.joining(", @", "@", ""));
    html("<h3><bdi>%s</bdi></h3>\n<div class='oldest-first'>\n", people);
    while (messages.hasNext() && messages.peek().getTalk() == newest.getTalk()) {
      TalkMessage message = messages.next();
      html(
          "<article><header><bdi>@%s</bdi> · %s</header>",
          message.getAuthor(), time(message.getCreateTime().getSeconds()));
      paragraph(message.getWarning());
      paragraph(message.getText());
      attachments(message.getIndex(), message.getPicturesList(), message.getDocumentsList());
      html("</article>\n");
    }
    html("</div>\n");
  }

  private void attachments(long index, List<Picture> pictures, List<Document> documents)
      throws IOException {
    for (Picture picture : pictures) {
      Optional<String> path = files.path(picture);
      Optional<String> clip = files.clipPath(picture);
      if (clip.isPresent()) {
        if (picture.getClip().getSoundOnly()) {
          html("<audio src='%s' controls preload='none'></audio>", url(clip.get()));
        } else {
          html(
              "<video src='%s' poster='%s' controls preload='none'></video>",
              url(clip.get()), url(path.orElse("")));
        }
        paragraph(picture.getDescription());
      } else if (path.isPresent()) {
        image(path.get(), picture.getDescription());
      } else {
        paragraph(picture.getDescription());
      }
    }
    for (int position = 0; position < documents.size(); position++) {
      Document document = documents.get(position);
      Optional<String> path = files.path(index, position, document);
      if (path.isPresent()) {
        html("<p><a href='%s' dir='auto'>%s</a></p>", url(path.get()), document.getName());
      } else {
        paragraph(document.getName());
      }
    }
  }

  private void image(String path, String description) throws IOException {
    html(
        "<a href='%s'><img src='%1$s' alt='%2$s' loading='lazy'></a>",
        url(path), description.isBlank() ? Text.of("Picture") : description);
  }

  private void paragraph(String text) throws IOException {
    if (!text.isEmpty()) {
      html("<p dir='auto'>%s</p>", text);
    }
  }

  private String time(long seconds) {
    return seconds == 0 ? "" : times.format(Instant.ofEpochSecond(seconds));
  }

  private static String url(String path) {
    return Stream.of(path.split("/", 2))
        .map(UrlEscapers.urlPathSegmentEscaper()::escape)
        .collect(Collectors.joining("/"));
  }

  /** Writes markup. Values are translated if they are a {@link Text}, and always escaped. */
  private void html(String markup, Object... values) throws IOException {
    zip.text(
        markup.formatted(
            Stream.of(values)
                .map(value -> value instanceof Text text ? text.in(language) : value.toString())
                .map(HtmlEscapers.htmlEscaper()::escape)
                .toArray()));
  }
}
