package parley.frontend.mastodon.endpoints;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.request.AppRequest;
import parley.log.More;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.CreatePostRequest.ShownPicture;
import parley.proto.v1.Post;
import parley.proto.v1.SendMessageRequest;
import parley.proto.v1.UpdatePostRequest;

/** Reads what a user has written. Apps send the same fields for a post, an edit and a message. */
record Draft(AppRequest request, String text, String warning, List<ShownPicture> pictures) {
  private static final Text EMPTY_POST =
      Text.of("The post is empty. Write something, or add a picture.");

  private static final String QUOTED = "quoted_status_id";
  private static final int KEY_BYTES_MAX = 64;

  /** Reads a new post. */
  static CreatePostRequest.Builder post(AppRequest request, String text) {
    CreatePostRequest.Builder post = RedraftText.parse(text);
    Post.Builder kept = Post.newBuilder();
    post.getDocumentsList().forEach(document -> kept.addDocumentsBuilder().setId(document.getId()));
    if (!request.value(QUOTED).isEmpty()) {
      post.setQuoteOf(AppRequest.id(request.value(QUOTED)));
      kept.setQuoteOf(post.getQuoteOf());
    }
    Draft draft = of(request, EMPTY_POST, post.getText(), kept.build());
    // An app may send its default with a redraft, so the parameter can only narrow the text's
    // limit.
    QuoteEndpoints.policy(request, QuoteEndpoints.POLICY)
        .filter(policy -> !post.hasQuotePolicy() || policy == Post.Policy.NOBODY)
        .ifPresent(post::setQuotePolicy);
    if (request.has("visibility")) {
      post.setUnlisted(request.value("visibility").equals("unlisted"));
    }
    if (PollEndpoints.isDrafted(request)) {
      post.setPoll(PollEndpoints.draft(request));
    }
    return post.setAuthor(request.self())
        .setText(draft.text)
        .setWarning(draft.warning)
        .addAllPictures(draft.pictures)
        .setSensitive(request.flag("sensitive"))
        .setLanguage(draft.language())
        .setRequestId(draft.requestId());
  }

  /**
   * Reads an edit. As in Mastodon, the post loses what the app leaves out. It keeps only its
   * language, its poll, its quote, and the descriptions of the pictures that stay.
   */
  static UpdatePostRequest.Builder edit(AppRequest request, String text, Post old) {
    ScheduleEndpoints.refuseTime(request);
    PollEndpoints.checkUnchanged(request, old);
    Draft draft = of(request, EMPTY_POST, text, old);
    return UpdatePostRequest.newBuilder()
        .setAuthor(request.self())
        .setText(draft.text)
        .setWarning(draft.warning)
        .addAllPictures(draft.pictures)
        .setSensitive(request.flag("sensitive"))
        .setLanguage(draft.language())
        .setKeepLanguage(draft.language().isEmpty());
  }

  /**
   * Reads a message.
   *
   * @param text without the names at its beginning
   */
  static SendMessageRequest.Builder message(AppRequest request, String text) {
    ScheduleEndpoints.refuseTime(request);
    if (PollEndpoints.isDrafted(request)) {
      throw AppErrors.impossible(
          Text.of("A direct message can't have a poll. Ask in a post or in a group."));
    }
    if (!request.value(QUOTED).isEmpty()) {
      throw AppErrors.impossible(
          Text.of("A direct message can't quote a post. Write the post's address into it."));
    }
    Draft draft =
        of(
            request,
            Text.of("The message is empty. Write something, or add a picture."),
            text,
            Post.getDefaultInstance());
    return SendMessageRequest.newBuilder()
        .setAuthor(request.self())
        .setText(draft.text)
        .setWarning(draft.warning)
        .addAllPictures(draft.pictures)
        .setSensitive(request.flag("sensitive"))
        .setLanguage(draft.language())
        .setRequestId(draft.requestId());
  }

  /** A warning with nothing behind it becomes the text. */
  private static Draft of(AppRequest request, Text ifEmpty, String text, Post old) {
    String warning = request.value("spoiler_text");
    List<ShownPicture> pictures = pictures(request);
    if (!isBlank(text)
        || !pictures.isEmpty()
        || old.getDocumentsCount() > 0
        || old.getQuoteOf() != 0) {
      return new Draft(request, text, isBlank(warning) ? "" : warning, pictures);
    }
    if (isBlank(warning)) {
      throw AppErrors.impossible(
          PollEndpoints.isDrafted(request) || old.hasPoll()
              ? Text.of("The poll has no question. Write it as the text of the post.")
              : ifEmpty);
    }
    return new Draft(request, warning, "", pictures);
  }

  /** Reads the pictures. An app may send their descriptions again. */
  private static List<ShownPicture> pictures(AppRequest request) {
    Map<String, String> descriptions = new HashMap<>();
    request.objects("media_attributes").stream()
        .filter(attributes -> attributes.containsKey("description"))
        .forEach(
            attributes -> descriptions.put(attributes.get("id"), attributes.get("description")));
    return request.all("media_ids").stream()
        .map(
            id -> {
              ShownPicture.Builder picture = ShownPicture.newBuilder().setId(AppRequest.id(id));
              Optional.ofNullable(descriptions.get(id)).ifPresent(picture::setDescription);
              return picture.build();
            })
        .toList();
  }

  /** Reads the language. Apps send what the phone is set to, such as "en_US". */
  private String language() {
    String language = request.value("language").replace('_', '-');
    return !language.isEmpty() && More.isLanguage(language) ? language : "";
  }

  private static boolean isBlank(String text) {
    return text.codePoints().allMatch(c -> Character.isWhitespace(c) || Character.isSpaceChar(c));
  }

  /** Shortens the app's key, because {@code parley.v1} takes only short ones. */
  private String requestId() {
    String key = request.http().header("idempotency-key").orElse("");
    byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
    return key.isEmpty()
        ? UUID.randomUUID().toString()
        : bytes.length > KEY_BYTES_MAX
            ? Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(Hashing.sha256().hashBytes(bytes).asBytes())
            : key;
  }
}
