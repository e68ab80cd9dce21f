package parley.frontend.web;

import com.google.rpc.ErrorInfo;
import io.grpc.Status;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.frontend.cache.Memo;
import parley.frontend.call.AccessToken;
import parley.frontend.error.ApiError;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.SheetNotice;
import parley.frontend.i18n.SheetText;
import parley.log.EntryCodec;
import parley.log.TokenRights;
import parley.log.TokenScope;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListUpcomingRequest;
import parley.proto.v1.ListUpcomingResponse;
import parley.proto.v1.ListUpcomingResponse.Entry;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Sheet;

/**
 * Serves one event, or a member's whole calendar, as a {@link CalendarFile}. A calendar's address
 * is secret. It is below {@code /hooks/}, which operators keep out of their proxies' logs.
 */
record CalendarRoutes(LongSupplier clusterMs, Memo<CalendarFile.EventKey, String> events) {
  private static final ApiError MALFORMED =
      new ApiError(
          ErrorReason.SIGN_IN_REQUIRED,
          "this is no calendar address: copy all of it, or create a new one at /upcoming");

  /** The refusals that no retry overcomes. After any other error, an app keeps its events. */
  private static final Set<Status.Code> ENDED =
      Set.of(Status.Code.UNAUTHENTICATED, Status.Code.PERMISSION_DENIED, Status.Code.NOT_FOUND);

  private static final Set<TokenRights> ADDRESSES =
      Set.of(TokenRights.CALENDAR, TokenRights.CALENDAR_WITH_NAMES);

  CalendarRoutes(LongSupplier clusterMs) {
    this(clusterMs, new Memo<>((key, lines) -> 6 * lines.length()));
  }

  void addTo(Router router) {
    router.add("GET /hooks/{token}/calendar.ics", this::calendar);
    router.add("GET /v1/posts/{index}/event.ics", CalendarRoutes::event);
  }

  private static CompletionStage<Response> event(Request request) {
    var getPost = ParleyGrpc.getGetPostMethod();
    return request
        .call(getPost, ParleyRoutes.question(request, getPost))
        .thenApply(post -> eventFile(request, post));
  }

  /** The file has no answer, because people pass it on, and it never follows a change. */
  private static Response eventFile(Request request, Post post) {
    if (!post.getPoll().getSheet().getEvent().hasStartTime()) {
      throw new ApiError(
              ErrorReason.POLL_NOT_FOUND,
              "post {} has no sign-up with a start time",
              post.getIndex())
          .toGrpc();
    }
    Sheet sheet = post.getPoll().getSheet();
    Entry.Builder entry =
        Entry.newBuilder()
            .setIndex(post.getIndex())
            .setGroup(post.getGroup())
            .setTitle(SheetText.title(post))
            .setCreateTime(post.getCreateTime())
            .setUpdateTime(post.hasEditTime() ? post.getEditTime() : post.getCreateTime())
            .setEvent(sheet.getEvent())
            .setCancelled(sheet.getCancelled())
            .setRevision(sheet.getRevision());
    return new CalendarFile(request.origin(), request.language())
        .add(
            (sheet.hasSeries() ? entry.setSeries(sheet.getSeries()) : entry).build(),
            SheetNotice.written(post).strip())
        .toResponse()
        .with("content-disposition", DocumentAnswer.disposition("event.ics"));
  }

  private CompletionStage<Response> calendar(Request request) {
    AccessToken token = Webhook.token(request).orElseThrow(MALFORMED::toGrpc);
    // A provider's server does not know the member's language.
    Language language = request.value("lang").map(Language::accepted).orElseGet(request::language);
    CalendarFile file = new CalendarFile(request.origin(), language);
    Request own = Webhook.authorized(request, token).withScope(TokenScope.CALENDAR);
    // A tag is the version of the events, followed by all else on which their text depends.
    String style = "-" + language.tag() + "-" + EntryCodec.FORMAT + "\"";
    Matcher tag =
        Pattern.compile("\"(\\w+)" + Pattern.quote(style))
            .matcher(request.header("if-none-match").orElse(""));
    String known = tag.find() ? tag.group(1) : "";
    var question =
        ListUpcomingRequest.newBuilder()
            .setUser(token.user())
            .setForCalendar(true)
            .setWithSeries(true)
            .setKnownVersion(known);
    return own.call(ParleyGrpc.getListUpcomingMethod(), question.build())
        .handle((calendar, failure) -> {
          if (failure != null && !ENDED.contains(Status.fromThrowable(failure).getCode())) {
            throw new CompletionException(failure);
          }
          // A token with further rights must never be worth giving to a provider.
          if (failure != null || !ADDRESSES.contains(own.rights())) {
            boolean isTurnedOff =
                failure != null
                    && ApiError.detail(failure, ErrorInfo.class)
                        .filter(it -> it.getReason().equals(ErrorReason.CALENDARS_OFF.name()))
                        .isPresent();
            return file.subscribedAs("")
                .addEndNotice(clusterMs.getAsLong(), isTurnedOff)
                .toResponse();
          }
          String version = calendar.getVersion();
          Response response =
              !known.isEmpty() && known.equals(version)
                  ? new Response(304, Map.of(), new byte[0], null)
                  : write(file, calendar);
          return (version.isEmpty() ? response : response.with("etag", "\"" + version + style))
              .with("cache-control", "private, no-cache");
        });
  }

  private Response write(CalendarFile file, ListUpcomingResponse calendar) {
    file.subscribedAs(calendar.getCalendarName());
    calendar.getEntriesList().forEach(entry -> file.addLinked(entry, events));
    return (calendar.getIncomplete() ? file.addLimitNotice(clusterMs.getAsLong()) : file)
        .toResponse();
  }
}
