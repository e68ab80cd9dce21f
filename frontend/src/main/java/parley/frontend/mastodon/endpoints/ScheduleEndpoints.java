package parley.frontend.mastodon.endpoints;

import com.google.common.collect.Lists;
import com.google.gson.JsonObject;
import com.google.protobuf.Timestamp;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import parley.frontend.error.ApiError;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.mastodon.entities.QuoteEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.Form;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.proto.v1.CancelScheduledPostRequest;
import parley.proto.v1.ListScheduledPostsRequest;
import parley.proto.v1.MoveScheduledPostRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.proto.v1.ScheduledPost;

/** Lists, moves and cancels scheduled statuses. */
final class ScheduleEndpoints {
  static final String TIME = "scheduled_at";
  private static final int PAGE_MAX = 40;

  private ScheduleEndpoints() {}

  static Response list(AppRequest request) {
    List<ScheduledPost> newestFirst =
        all(request).sorted(Comparator.comparingLong(ScheduledPost::getId).reversed()).toList();
    return PageLinks.of(request, PAGE_MAX)
        .slice(
            newestFirst,
            ScheduledPost::getId,
            page -> page.stream().map(one -> JsonText.of(entity(request, one))).toList());
  }

  static Response one(AppRequest request) {
    long id = request.id();
    return all(request)
        .filter(one -> one.getId() == id)
        .findFirst()
        .map(one -> Response.json(entity(request, one)))
        .orElseThrow(() -> AppErrors.notFound("there is no scheduled post " + id));
  }

  static Response move(AppRequest request) {
    var move = MoveScheduledPostRequest.newBuilder().setUser(request.self()).setId(request.id());
    all(request)
        .filter(one -> one.getId() == move.getId())
        .forEach(one -> StatusAudience.of(request.form()).checkUnchanged(request, one.getPost()));
    time(request.form()).ifPresent(move::setPublishTime);
    if (!move.hasPublishTime()) {
      return one(request);
    }
    return Response.json(
        entity(request, request.call(ParleyGrpc.getMoveScheduledPostMethod(), move.build())));
  }

  /** Keeps the files, because apps edit a scheduled status by deleting and resending it. */
  static Response cancel(AppRequest request) {
    request.call(
        ParleyGrpc.getCancelScheduledPostMethod(),
        CancelScheduledPostRequest.newBuilder()
            .setUser(request.self())
            .setId(request.id())
            .setKeepPictures(true)
            .build());
    return Response.json(Json.object());
  }

  private static Stream<ScheduledPost> all(AppRequest request) {
    var own = ListScheduledPostsRequest.newBuilder().setUser(request.self()).build();
    return request
        .call(ParleyGrpc.getListScheduledPostsMethod(), own)
        .getScheduledPostsList()
        .stream();
  }

  /** Reads when to publish a status; empty for now. */
  static Optional<Timestamp> time(Form form) {
    return form.has(TIME) ? Optional.of(time(form.value(TIME))) : Optional.empty();
  }

  /** Reads a time of ISO 8601. One without an offset is UTC. */
  private static Timestamp time(String text) {
    try {
      Instant time =
          DateTimeFormatter.ISO_DATE_TIME.withZone(ZoneOffset.UTC).parse(text, Instant::from);
      return Timestamp.newBuilder()
          .setSeconds(time.getEpochSecond())
          .setNanos(time.getNano())
          .build();
    } catch (DateTimeParseException e) {
      throw AppErrors.impossible(
          "The time in scheduled_at must look like 2030-01-31T08:00:00Z, not "
              + ApiError.quote(text));
    }
  }

  static JsonObject entity(AppRequest request, ScheduledPost scheduled) {
    return Json.object(
        "id",
        Json.id(scheduled.getId()),
        TIME,
        Json.time(scheduled.getPublishTime()),
        "params",
        parameters(scheduled),
        "media_attachments",
        MediaEndpoints.own(request, scheduled.getPost().getPicturesList()));
  }

  /** Apps edit a scheduled status by sending these again. */
  private static JsonObject parameters(ScheduledPost scheduled) {
    Post post = scheduled.getPost();
    return Json.object(
        "text",
        RedraftText.of(post),
        "poll",
        post.hasPoll() ? poll(post.getPoll(), scheduled.getPublishTime()) : null,
        "media_ids",
        Lists.transform(post.getPicturesList(), picture -> Json.id(picture.getId())),
        "sensitive",
        post.getSensitive(),
        "spoiler_text",
        post.getWarning(),
        "visibility",
        Entities.visibility(post),
        "in_reply_to_id",
        post.getReplyTo() == 0 ? null : Json.id(post.getReplyTo()),
        "quoted_status_id",
        post.getQuoteOf() == 0 ? null : Json.id(post.getQuoteOf()),
        "quote_approval_policy",
        QuoteEntities.POLICIES.get(post.getQuotePolicy()),
        "language",
        post.getLanguage().isEmpty() ? null : post.getLanguage(),
        "application_id",
        0,
        TIME,
        null,
        "idempotency",
        null,
        "with_rate_limit",
        false);
  }

  private static JsonObject poll(Poll poll, Timestamp start) {
    return Json.object(
        "options",
        Lists.transform(poll.getOptionsList(), Poll.Option::getText),
        "expires_in",
        poll.getEndTime().getSeconds() - start.getSeconds(),
        "multiple",
        poll.getMultiple(),
        "hide_totals",
        poll.getHideTotals());
  }
}
