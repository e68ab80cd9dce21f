package parley.frontend.v1.posts;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Destination;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Verdict;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.PlannedSeries;
import parley.frontend.v1.steps.RequestIds;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.writing.Draft;
import parley.frontend.v1.writing.DraftRules;
import parley.frontend.v1.writing.PostPipeline;
import parley.frontend.v1.writing.PostingRights;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Poll;
import parley.log.RecordKind;
import parley.log.SeriesRecords;
import parley.log.TokenScope;
import parley.proto.records.StoredSeries;
import parley.proto.store.Sheet;
import parley.proto.store.SheetRequest;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.CreateSeriesRequest;
import parley.proto.v1.EndSeriesRequest;
import parley.proto.v1.EndSeriesResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.GetSeriesRequest;
import parley.proto.v1.NewSheet;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Preferences;
import parley.proto.v1.Series;
import parley.proto.v1.UpdateSeriesRequest;

/**
 * Answers the calls that create, read, change and end series. {@code SeriesTask} posts their dates.
 */
public record SeriesMethods(PersonalRulesCache personal) {
  public static final List<Rpc<SeriesMethods>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getCreateSeriesMethod(), "POST /v1/series", SeriesMethods::create)
              .seesGroups()
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getGetSeriesMethod(),
                  "GET /v1/users/{user}/series/{id}",
                  SeriesMethods::get)
              .seesGroups()
              .needs(TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getUpdateSeriesMethod(),
                  "PATCH /v1/users/{user}/series/{id}",
                  SeriesMethods::update)
              .seesGroups()
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getEndSeriesMethod(),
                  "DELETE /v1/users/{user}/series/{id}",
                  SeriesMethods::end)
              .seesGroups()
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES));

  private static final int DAYS_AHEAD = 6;
  private static final int DAYS_AHEAD_MAX = 28;
  private static final int DAYS_MAX = 366;

  /** The room that a record keeps for the indexes of its posts, and for the managers' names. */
  private static final int RESERVED_BYTES = 2_500;

  private Series create(Call call, CreateSeriesRequest request) {
    Draft draft = DraftRules.validate(call.rules(), draft(request));
    call.rules().checkAsked("group", request.getGroup());
    call.sync();
    call.requireOwnToken(draft.user(), "use sign-up sheets");
    Destination to = PostPipeline.resolveAudience(call, draft);
    long key =
        SeriesRecords.key(
            to.group().id(),
            Long.hashCode(RequestIds.writer(draft.author() + " " + draft.key().writer())));
    while (true) {
      List<PlannedSeries> others =
          PlannedSeries.read(call, SheetRequest.newBuilder().setGroup(to.group().id()));
      for (PlannedSeries other : others) {
        if (other.key() == key) {
          return encode(call, other);
        }
      }
      PlannedSeries series = plan(call, request, draft, to.group(), key);
      Outcome right = PostingRights.predict(call, draft.author(), to, false);
      if (right != Outcome.DONE) {
        Command post = series.post(series.date(0), 0);
        throw PostingRights.refusal(
            "", new CommandResult(call.caller(), to, post, new Verdict.Decided(right), 0));
      }
      ApiError tooMany =
          new ApiError(
              ErrorReason.LIMIT_REACHED,
              "a member and a group can each have at most {limit} series: end one first",
              SeriesRecords.PER_GROUP_MAX);
      if (others.size() >= SeriesRecords.PER_GROUP_MAX) {
        throw tooMany;
      }
      checkSize(call, series);
      call.requireRoom("series");
      if (call.submit(PostPipeline.write(series.put()))
          .failWith(tooMany, Outcome.TOO_MANY)
          .checkOrConflict()) {
        return encode(call, series);
      }
      call.sync();
    }
  }

  private static Draft draft(CreateSeriesRequest request) {
    CreatePostRequest.Builder post = request.getPost().toBuilder();
    if (post.getPicturesCount() + post.getDocumentsCount() > 0
        || post.getReplyTo() != 0
        || post.getQuoteOf() != 0
        || post.getAnnounce()) {
      throw new InvalidInput(
          "post", "a series has no files, and is no reply, quote or announcement: leave that out");
    }
    if (SheetMapping.decode(post.getPoll().getSheet().getEvent()).getTimeZone().isEmpty()) {
      throw PollMapping.invalid(
          "poll.sheet.event", "a series needs a sign-up with a start time and a known time zone");
    }
    post.getPollBuilder().setDurationSeconds((int) Poll.DURATION_MIN.toSeconds());
    return Draft.of(post.build(), request.getGroup(), false);
  }

  private PlannedSeries plan(
      Call call, CreateSeriesRequest request, Draft draft, GroupRef group, long key) {
    long nowMs = call.services().time().nowMs();
    Preferences defaults = call.ask(personal.of(draft.author())).defaults();
    More more = More.decode(PostPipeline.assemble(draft, defaults, 0).more());
    Poll poll = more.poll().orElseThrow();
    Sheet sheet = poll.sheet().orElseThrow();
    Sheet.Event event = sheet.getEvent();
    if (event.getStartMs() <= nowMs) {
      throw PollMapping.invalid("poll.sheet.event.start_time", "a series must start in the future");
    }
    int daysAhead = request.getDaysAhead() == 0 ? DAYS_AHEAD : request.getDaysAhead();
    if (daysAhead < 1 || daysAhead > DAYS_AHEAD_MAX) {
      throw new InvalidInput(
          "days_ahead",
          "a date can't be posted %d days ahead: use 1 to %d".formatted(daysAhead, DAYS_AHEAD_MAX));
    }
    NewSheet wanted = request.getPost().getPoll().getSheet();
    long leadMs =
        wanted.hasEndTime() ? event.getStartMs() - SheetMapping.millis(wanted.getEndTime()) : 0;
    if (leadMs < 0 || leadMs >= TimeUnit.DAYS.toMillis(daysAhead)) {
      throw PollMapping.invalid(
          "poll.sheet.end_time",
          "the answers must end before the event, and after it is posted {} days ahead",
          daysAhead);
    }
    var fields =
        StoredSeries.Fields.newBuilder()
            .setText(draft.text())
            .setLocation(event.getLocation())
            .setDurationMinutes(
                SeriesChange.checkDuration(
                    event.getEndMs() == 0
                        ? 0
                        : TimeUnit.MILLISECONDS.toMinutes(event.getEndMs() - event.getStartMs())))
            .setOptions(
                StoredSeries.Options.newBuilder()
                    .addAllTexts(poll.options())
                    .addAllPlaces(sheet.getPlacesList()));
    // The changes have these texts, so that a later one erases them.
    Poll bare =
        poll.withOptions(List.of("-"), List.of(0))
            .withEvent(event.toBuilder().clearLocation().build());
    StoredSeries value =
        SeriesRecords.to(group)
            .setMore(more.withPoll(bare).encode())
            .setHost(call.unary().host())
            .setEveryWeeks(request.getEveryWeeks())
            .setCount(count(request, event))
            .setDaysAhead(daysAhead)
            .setLeadMinutes((int) TimeUnit.MILLISECONDS.toMinutes(leadMs))
            .addChanges(StoredSeries.Change.newBuilder().setFollowing(true).setFields(fields))
            .setCreatedMs(nowMs)
            .setChangedMs(nowMs)
            .build();
    return new PlannedSeries(draft.author(), key, Command.RecordWrite.NEW, value, true);
  }

  private static int count(CreateSeriesRequest request, Sheet.Event event) {
    if (request.getEveryWeeks() != 1 && request.getEveryWeeks() != 2) {
      throw new InvalidInput(
          "every_weeks",
          "a series can't repeat every %d weeks: use 1 or 2".formatted(request.getEveryWeeks()));
    }
    LocalDate first =
        LocalDate.ofInstant(
            Instant.ofEpochMilli(event.getStartMs()), ZoneId.of(event.getTimeZone()));
    InvalidInput wrong =
        new InvalidInput(
            "last_day",
            "the last day %s doesn't fit: choose one from %s to %s"
                .formatted(ApiError.quote(request.getLastDay()), first, first.plusDays(DAYS_MAX)));
    try {
      long days = ChronoUnit.DAYS.between(first, LocalDate.parse(request.getLastDay()));
      if (days < 0 || days > DAYS_MAX || first.getYear() >= 9_998) {
        throw wrong;
      }
      return (int) days / (7 * request.getEveryWeeks()) + 1;
    } catch (DateTimeParseException e) {
      throw wrong;
    }
  }

  /** The timer could not go on if its writes did not fit. */
  private static void checkSize(Call call, PlannedSeries series) {
    int bytes = series.with(it -> it.clearPosts()).value().getSerializedSize() + RESERVED_BYTES;
    if (bytes > RecordKind.SERIES.valueBytesMax()) {
      throw new InvalidInput(
          "text",
          ErrorReason.TOO_MANY_BYTES,
          "this needs {size} bytes, and a series can have {limit}: shorten its texts, or change"
              + " fewer single dates",
          bytes,
          RecordKind.SERIES.valueBytesMax());
    }
    call.checkSize(
        Write.of(
                RecordKind.SERIES.put(
                    series.author(),
                    series.key(),
                    ByteString.copyFrom(new byte[bytes]),
                    Long.MAX_VALUE))
            .sizedBy("text"));
  }

  private Series get(Call call, GetSeriesRequest request) {
    return encode(call, find(call, call.user("user", request.getUser()), request.getId()));
  }

  /** Corrects the posts first, so that a refusal there leaves the later dates as they are. */
  private Series update(Call call, UpdateSeriesRequest request) {
    NamedUser user = call.user("user", request.getUser());
    while (true) {
      PlannedSeries before = findOrganized(call, user, request.getId());
      SeriesChange change = new SeriesChange(call, user, before, request);
      PlannedSeries after = change.apply();
      checkSize(call, after);
      change.correctPosts(after);
      if (after.equals(before) || maybeWrite(call, user, after.put())) {
        return encode(call, after);
      }
    }
  }

  private EndSeriesResponse end(Call call, EndSeriesRequest request) {
    NamedUser user = call.user("user", request.getUser());
    while (true) {
      if (maybeWrite(call, user, findOrganized(call, user, request.getId()).drop())) {
        return EndSeriesResponse.getDefaultInstance();
      }
    }
  }

  /** The record is the author's, so a host writes it for a manager. */
  private static boolean maybeWrite(Call call, NamedUser user, Command command) {
    Write write = Write.of(command).sizedBy("text");
    return call.submit(user.name().equals(command.user()) ? write : write.by(Principal.OPERATOR))
        .checkOrConflict(Outcome.INVALID_USER);
  }

  private static PlannedSeries findOrganized(Call call, NamedUser user, long id) {
    PlannedSeries series = find(call, user, id);
    if (!series.organizes()) {
      throw SheetMethods.authorOnly("change the series");
    }
    return series;
  }

  private static PlannedSeries find(Call call, NamedUser user, long id) {
    InputRules.checkIndex("id", id);
    call.sync();
    call.requireOwnToken(user, "use sign-up sheets");
    return PlannedSeries.read(
            call, SheetRequest.newBuilder().setIndex(id).setGroup(SeriesRecords.groupOf(id)))
        .stream()
        .findFirst()
        .orElseThrow(
            () ->
                new ApiError(
                        ErrorReason.SERIES_NOT_FOUND,
                        "there is no series {} in your groups: it may have ended",
                        id)
                    .at("id"));
  }

  private static Series encode(Call call, PlannedSeries series) {
    Series.Builder encoded =
        Series.newBuilder()
            .setId(series.key())
            .setAuthor(series.author())
            .setGroup(series.group().name())
            .setEveryWeeks(series.value().getEveryWeeks())
            .setDaysAhead(series.value().getDaysAhead())
            .setRevision(series.value().getRevision())
            .setStopped(series.isStopped())
            .setOrganizes(series.organizes());
    for (PlannedSeries.Date date : series.datesAfter(call.services().time().nowMs())) {
      var poll = PollMapping.encode(date.poll(), "");
      encoded
          .addDatesBuilder()
          .setNumber(date.number())
          .setText(date.text())
          .setEvent(poll.getSheet().getEvent())
          .addAllOptions(poll.getOptionsList())
          .setSkipped(date.skipped())
          .setPublishTime(PostMapping.time(date.publishMs()))
          .setIndex(series.postOf(date.number()).orElse(0L));
    }
    return encoded.build();
  }
}
