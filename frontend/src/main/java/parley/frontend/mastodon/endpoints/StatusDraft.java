package parley.frontend.mastodon.endpoints;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Ints;
import com.google.protobuf.Timestamp;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.Form;
import parley.log.ContentId;
import parley.log.More;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.CreatePostRequest.ShownPicture;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.proto.v1.SendMessageRequest;
import parley.proto.v1.UpdatePostRequest;

/**
 * The content of an app's status form. Apps send the same fields for a post, an edit and a message.
 *
 * @param post its text is as written, with the names at its beginning and the lines of a redraft
 * @param time when to publish it; empty for now
 * @param allowed the ids of the accounts that it may reach; empty if the app sets no limit
 * @param to the only recipients of a message, if an app for Pleroma lists any
 */
record StatusDraft(
    CreatePostRequest post,
    StatusAudience audience,
    Optional<Timestamp> time,
    Optional<List<Long>> allowed,
    List<String> to) {
  private static final Text NOT_SCHEDULABLE =
      Text.of("Direct messages and edits can't be scheduled.");
  private static final Text EMPTY_POST =
      Text.of("The post is empty. Write something, or add a picture.");
  private static final String OPTIONS = "poll[options]";
  private static final int KEY_BYTES_MAX = 64;

  /** Reads a new status. */
  static StatusDraft of(AppRequest request) {
    String author = request.self();
    Form form = request.form();
    StatusAudience audience = StatusAudience.of(form);
    CreatePostRequest.Builder post =
        content(author, form)
            .setReplyTo(idIfAny(form.value("in_reply_to_id")))
            .setQuoteOf(idIfAny(form.value("quoted_status_id")));
    if (!audience.visibility().isEmpty()) {
      post.setUnlisted(audience.visibility().equals("unlisted"));
    }
    // Settings without any option are not a poll.
    if (form.has(OPTIONS)) {
      post.getPollBuilder()
          .addAllOptions(form.all(OPTIONS))
          .setMultiple(form.flag("poll[multiple]"))
          .setHideTotals(form.flag("poll[hide_totals]"))
          .setDurationSeconds(Ints.saturatedCast(form.number("poll[expires_in]", 0)));
    }
    Optional<List<Long>> allowed =
        Optional.of("allowed_mentions").filter(form::hasList).map(form::ids);
    Optional<Timestamp> time = ScheduleEndpoints.time(form);
    String key = form.http().header("idempotency-key").orElse("");
    if (key.isEmpty()) {
      // The other fields can only refuse a status, so they do not make it a different one.
      List<String> content =
          List.of(
              post.build().toByteString().toString(StandardCharsets.ISO_8859_1),
              audience.visibility(),
              time.map(at -> at.getSeconds() + "." + at.getNanos()).orElse(""));
      post.setRequestId(ContentId.of(request.token(), content));
    } else {
      post.setRequestId(requestId(key));
    }
    return new StatusDraft(post.build(), audience, time, allowed, form.all("to"));
  }

  /**
   * Reads an edit. Apps resend the poll with it. Mastodon's Poll has neither the duration nor
   * {@code hide_totals}, so they guess the first and may send false for the second.
   */
  static StatusDraft ofEdit(String author, Form form, Poll old) {
    StatusAudience audience = StatusAudience.of(form);
    if (form.has(ScheduleEndpoints.TIME)) {
      throw AppErrors.impossible(NOT_SCHEDULABLE);
    }
    List<String> options = Lists.transform(old.getOptionsList(), Poll.Option::getText);
    if (form.has(OPTIONS)
        && (options.isEmpty()
            || !options.equals(Lists.transform(form.all(OPTIONS), String::strip))
            || form.flag("poll[multiple]", old.getMultiple()) != old.getMultiple()
            || form.flag("poll[hide_totals]") && !old.getHideTotals())) {
      throw AppErrors.impossible(
          old.hasSheet()
              ? Text.of("To change the options, open the sign-up with the link in its post.")
              : Text.of("An edit can't add or change a poll. Delete the post, and post it again."));
    }
    return new StatusDraft(
        content(author, form).build(), audience, Optional.empty(), Optional.empty(), List.of());
  }

  private static CreatePostRequest.Builder content(String author, Form form) {
    // Apps send what the phone is set to, such as "en_US".
    String language = form.value("language").replace('_', '-');
    String warning = form.value("spoiler_text");
    CreatePostRequest.Builder post = CreatePostRequest.newBuilder();
    QuoteEndpoints.policy(form, QuoteEndpoints.POLICY).ifPresent(post::setQuotePolicy);
    return post.setAuthor(author)
        .setText(form.value("status"))
        .setWarning(CharMatcher.whitespace().matchesAllOf(warning) ? "" : warning)
        .addAllPictures(pictures(form))
        .setSensitive(form.flag("sensitive"))
        .setLanguage(More.isLanguage(language) ? language : "");
  }

  /** Reads the pictures. An app may send their descriptions again. */
  private static List<ShownPicture> pictures(Form form) {
    Map<String, String> descriptions = new HashMap<>();
    form.objects("media_attributes").stream()
        .filter(each -> each.containsKey("description"))
        .forEach(each -> descriptions.put(each.get("id"), each.get("description")));
    List<ShownPicture> pictures = new ArrayList<>();
    for (String id : form.all("media_ids")) {
      ShownPicture.Builder picture = ShownPicture.newBuilder().setId(Form.id(id));
      Optional.ofNullable(descriptions.get(id)).ifPresent(picture::setDescription);
      pictures.add(picture.build());
    }
    return pictures;
  }

  private static long idIfAny(String id) {
    return id.isEmpty() ? 0 : Form.id(id);
  }

  /** Shortens the app's key, because {@code parley.v1} takes only short ones. */
  private static String requestId(String key) {
    byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
    if (bytes.length <= KEY_BYTES_MAX) {
      return key;
    }
    byte[] hash = Hashing.sha256().hashBytes(bytes).asBytes();
    return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
  }

  /** Converts this draft into a post, given its text without the group's name. */
  CreatePostRequest.Builder asPost(String text) {
    CreatePostRequest.Builder whole = RedraftText.parse(text, post.toBuilder());
    boolean hasMore = whole.getDocumentsCount() > 0 || whole.getQuoteOf() != 0;
    return hasMore ? whole : nonEmpty(whole, post.hasPoll(), EMPTY_POST);
  }

  /**
   * Does the same for an edit. As in Mastodon, the post loses what the app leaves out. It keeps
   * only its language, its poll, its quote, and the descriptions of the pictures that stay.
   */
  UpdatePostRequest.Builder asEdit(String text, Post old) {
    CreatePostRequest.Builder written = post.toBuilder().setText(text);
    boolean hasMore = old.getDocumentsCount() > 0 || old.getQuoteOf() != 0;
    var edit = hasMore ? written : nonEmpty(written, old.hasPoll(), EMPTY_POST);
    return UpdatePostRequest.newBuilder()
        .setAuthor(edit.getAuthor())
        .setText(edit.getText())
        .setWarning(edit.getWarning())
        .addAllPictures(edit.getPicturesList())
        .setSensitive(edit.getSensitive())
        .setLanguage(edit.getLanguage())
        .setKeepLanguage(edit.getLanguage().isEmpty());
  }

  /** Does the same for a message, given its text without the recipients' names. */
  SendMessageRequest.Builder asMessage(String text) {
    if (time.isPresent()) {
      throw AppErrors.impossible(NOT_SCHEDULABLE);
    }
    if (post.hasPoll()) {
      throw AppErrors.impossible(
          Text.of("A direct message can't have a poll. Ask in a post or in a group."));
    }
    if (post.getQuoteOf() != 0) {
      throw AppErrors.impossible(
          Text.of("A direct message can't quote a post. Write the post's address into it."));
    }
    Text ifEmpty = Text.of("The message is empty. Write something, or add a picture.");
    var message = nonEmpty(post.toBuilder().setText(text), false, ifEmpty);
    return SendMessageRequest.newBuilder()
        .setAuthor(message.getAuthor())
        .setText(message.getText())
        .setWarning(message.getWarning())
        .addAllPictures(message.getPicturesList())
        .setSensitive(message.getSensitive())
        .setLanguage(message.getLanguage())
        .setRequestId(message.getRequestId());
  }

  /** Refuses an empty status. A warning with nothing behind it becomes the text. */
  private static CreatePostRequest.Builder nonEmpty(
      CreatePostRequest.Builder post, boolean hasPoll, Text ifEmpty) {
    if (post.getPicturesCount() > 0 || !CharMatcher.whitespace().matchesAllOf(post.getText())) {
      return post;
    }
    if (post.getWarning().isEmpty()) {
      Text noQuestion = Text.of("The poll has no question. Write it as the text of the post.");
      throw AppErrors.impossible(hasPoll ? noQuestion : ifEmpty);
    }
    return post.setText(post.getWarning()).clearWarning();
  }
}
