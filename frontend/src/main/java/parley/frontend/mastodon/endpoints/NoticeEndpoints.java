package parley.frontend.mastodon.endpoints;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Predicate;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.Html;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.web.Response;
import parley.proto.v1.GetNoticesRequest;
import parley.proto.v1.Notices;
import parley.proto.v1.ParleyGrpc;

/** Serves the privacy notice, and the legal notice as the terms of service, also to strangers. */
final class NoticeEndpoints {
  private NoticeEndpoints() {}

  static Response privacy(AppRequest request) {
    Notices notices = read(request);
    if (!notices.hasPrivacy()) {
      throw AppErrors.notFound("this community has no privacy notice");
    }
    return Response.json(
        Json.object(
            "updated_at",
            Json.time(notices.getPrivacy().getUpdateTime()),
            "content",
            html(request, notices.getPrivacy())));
  }

  static Response legal(AppRequest request) {
    return terms(request, date -> true);
  }

  /** Finds only the present version, because hosts erase the others. */
  static Response legalOfDate(AppRequest request) {
    return terms(request, request.http().part("date")::equals);
  }

  private static Response terms(AppRequest request, Predicate<String> isWanted) {
    Notices notices = read(request);
    String date =
        LocalDate.ofInstant(
                Instant.ofEpochSecond(notices.getLegal().getUpdateTime().getSeconds()),
                ZoneOffset.UTC)
            .toString();
    if (!notices.hasLegal() || !isWanted.test(date)) {
      throw AppErrors.notFound("this community has no such legal notice");
    }
    return Response.json(
        Json.object(
            "effective_date",
            date,
            "effective",
            true,
            "content",
            html(request, notices.getLegal()),
            "succeeded_by",
            null));
  }

  private static Notices read(AppRequest request) {
    return request.call(ParleyGrpc.getGetNoticesMethod(), GetNoticesRequest.getDefaultInstance());
  }

  private static String html(AppRequest request, Notices.Notice notice) {
    return Html.of(notice.getText(), request.http().origin(), name -> Optional.empty());
  }
}
