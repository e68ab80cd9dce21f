package parley.frontend.v1.posts;

import com.google.common.collect.Comparators;
import com.google.protobuf.ByteString;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Destination;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Verdict;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.PlannedSeries;
import parley.frontend.v1.steps.RequestIds;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.writing.Draft;
import parley.frontend.v1.writing.DraftRules;
import parley.frontend.v1.writing.PostChange;
import parley.frontend.v1.writing.PostPipeline;
import parley.frontend.v1.writing.PostingRights;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.GroupRole;
import parley.log.Outcome;
import parley.log.Poll;
import parley.log.RecordKind;
import parley.log.SeriesRecords;
import parley.log.TokenScope;
import parley.log.WriteRule;
import parley.proto.store.Sheet;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;
import parley.proto.v1.CreateSeriesRequest;
import parley.proto.v1.EndSeriesRequest;
import parley.proto.v1.EndSeriesResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.GetSeriesRequest;
import parley.proto.v1.ListSeriesRequest;
import parley.proto.v1.ListSeriesResponse;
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
                  ParleyGrpc.getListSeriesMethod(),
                  "GET /v1/users/{user}/series",
                  SeriesMethods::list)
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

  /** The most series of an author or a group whose last day is to come. */
  private static final int RUNNING_MAX = 20;

  /** The room that a record keeps for the indexes of its posts, and for the managers' names. */
  private static final int RESERVED_BYTES = 2_500;

  private Series create(Call call, CreateSeriesRequest request) {
    Draft draft = DraftRules.validate(call.rules(), NewSeries.draft(request));
    call.rules().checkAsked("group", request.getGroup());
    call.sync();
    call.requireOwnToken(draft.user(), "use sign-up sheets");
    Destination to = PostPipeline.resolveAudience(call, draft);
    long key =
        SeriesRecords.key(
            to.group().id(),
            Long.hashCode(RequestIds.writer(draft.author() + " " + draft.key().writer())));
    ApiError tooMany =
        new ApiError(
            ErrorReason.LIMIT_REACHED,
            "a member and a group can each have at most {limit} series: end one first",
            RUNNING_MAX);
    while (true) {
      List<PlannedSeries> own =
          PlannedSeries.of(draft.author(), call.records(draft.author(), RecordKind.SERIES));
      for (PlannedSeries other : own) {
        if (other.stored().getKey() == key) {
          return SeriesDates.read(call, other).encode(call).build();
        }
      }
      Preferences defaults = call.ask(personal.of(draft.author())).defaults();
      PlannedSeries series =
          NewSeries.plan(call, request, PostPipeline.assemble(draft, defaults, 0), to.group(), key);
      Outcome right = PostingRights.predict(call, draft.author(), to, false);
      if (right != Outcome.DONE) {
        Command post = series.post(series.planned(0), 0);
        throw PostingRights.refusal(
            "", new CommandResult(call.caller(), to, post, new Verdict.Decided(right), 0));
      }
      var inGroup = SheetRequest.newBuilder().setGroup(to.group().id());
      if (isFull(call, own) || isFull(call, PlannedSeries.read(call, inGroup))) {
        throw tooMany;
      }
      checkSize(call, series);
      call.requireRoom("series");
      if (call.submit(PostPipeline.write(series.put()))
          .failWith(tooMany, Outcome.TOO_MANY)
          .checkOrConflict()) {
        return SeriesDates.read(call, series).encode(call).build();
      }
      call.sync();
    }
  }

  private static boolean isFull(Call call, List<PlannedSeries> all) {
    long nowMs = call.services().time().nowMs();
    return all.stream().filter(it -> !it.value().getDeleted() && it.overMs() > nowMs).count()
        >= RUNNING_MAX;
  }

  /** Parses a last day, which must lie in this range. */
  static LocalDate lastDay(String text, LocalDate earliest, LocalDate latest) {
    LocalDate day = day("last_day", text);
    if (day.isBefore(earliest) || day.isAfter(latest) || latest.getYear() >= 9_999) {
      throw new InvalidInput(
          "last_day",
          "the last day %s doesn't fit: choose one from %s to %s".formatted(day, earliest, latest));
    }
    return day;
  }

  /** Parses a day whose year has four digits. Any other year needs a sign. */
  static LocalDate day(String field, String text) {
    try {
      return LocalDate.parse(text.startsWith("+") || text.startsWith("-") ? "" : text);
    } catch (DateTimeParseException e) {
      throw new InvalidInput(
          field, "%s is no day: write one like 2027-06-30".formatted(ApiError.quote(text)));
    }
  }

  /** Fails unless the log takes this version, and all later ones that the timer writes. */
  private static void checkSize(Call call, PlannedSeries series) {
    call.requireFormat(EntryCodec.TRANSACTION_FORMAT);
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
    ByteString largest = ByteString.copyFrom(new byte[bytes]);
    call.checkSize(
        Write.of(RecordKind.SERIES.put(series.stored().getAuthor(), -1, largest, Long.MAX_VALUE))
            .sizedBy("text"));
  }

  private Series get(Call call, GetSeriesRequest request) {
    return current(call, call.user("user", request.getUser()), request.getId()).build();
  }

  /** Reads a series with its coming dates, after all acknowledged writes. */
  static Series.Builder current(Call call, NamedUser user, long id) {
    return SeriesDates.read(call, SeriesDates.find(call, user, id)).encode(call);
  }

  private ListSeriesResponse list(Call call, ListSeriesRequest request) {
    NamedUser user = call.user("user", request.getUser());
    call.rules().checkAskedIfAny("group", request.getGroup());
    var which =
        SheetRequest.newBuilder()
            .setPart(SheetRequest.Part.SERIES)
            .setFrom(SheetMethods.position(request.getPageToken()))
            .setLimit(Math.min(PageSize.of(request.getPageSize()), PlannedSeries.READ_MAX));
    call.sync();
    call.requireOwnToken(user, "use sign-up sheets");
    if (!request.getGroup().isEmpty()) {
      which.setGroup(GroupAccess.find(call, user.name(), request.getGroup()).ref().id());
    }
    SheetReply page = call.ask(Lookup.sheets(which));
    var response =
        ListSeriesResponse.newBuilder()
            .setNextPageToken(page.getNext() == 0 ? "" : Long.toString(page.getNext()));
    PlannedSeries.in(page).forEach(it -> response.addSeries(SeriesDates.describe(it)));
    return response.build();
  }

  private Series update(Call call, UpdateSeriesRequest request) {
    NamedUser user = call.user("user", request.getUser());
    InputRules.checkCount(
        "options", request.getOptionsCount(), Poll.SHEET_OPTIONS_MAX, "options", "per sign-up");
    if (request.hasSkipped() && !request.hasNumber()) {
      throw new InvalidInput("number", "'skipped' needs the number of its date, even if that is 0");
    }
    while (true) {
      PlannedSeries series = findOrganized(call, user, request.getId());
      if (request.hasText()) {
        SheetCorrection.checkText(
            call,
            user.name().equals(series.stored().getAuthor()),
            SheetMapping.withoutNotice(request.getText(), series.more()),
            series.more());
      }
      if (request.getResume() && series.isStopped()) {
        requireAuthorCanPost(call, series);
      }
      SeriesDates before = SeriesDates.read(call, series);
      before.requireAllPosts(call);
      SeriesChange change = new SeriesChange(call, user, before, request);
      Optional<PlannedSeries> next = change.next();
      if (next.isPresent()
          && request.hasReplaces()
          && request.getReplaces() != series.value().getRevision()) {
        throw conflict();
      }
      next.ifPresent(it -> checkSize(call, it));
      if (next.isEmpty() || request.getValidateOnly()) {
        return before.encode(call).addAllEffects(change.effects()).build();
      } else if (maybeWrite(call, user, next.get(), change.edits())) {
        return current(call, user, request.getId()).addAllEffects(change.effects()).build();
      }
    }
  }

  static ApiError conflict() {
    return new ApiError(
        ErrorReason.EDIT_CONFLICT,
        "the series has changed in the meantime: read it again, and retry");
  }

  private static void requireAuthorCanPost(Call call, PlannedSeries series) {
    String author = series.stored().getAuthor();
    boolean isReserved =
        call.ask(Queries.group(series.group().id()))
            .filter(it -> it.reply().getManagersOnly())
            .isPresent();
    if (call.account(author).filter(it -> it.standing().isMember()).isEmpty()
        || call.ask(Queries.members(series.group(), List.of(author))).stream()
            .map(it -> WriteRule.inGroup(GroupRole.of(it.getRoleValue()), isReserved, false, false))
            .noneMatch(Outcome.DONE::equals)) {
      throw new ApiError(
          ErrorReason.AUTHOR_CANNOT_POST,
          "'{name}' still can't post in the group: give her that right first, or end the series",
          author);
    }
  }

  /**
   * Sends a change of any sheet. Returns false if the tally is outdated. The correction of a date
   * also revises its series, so no concurrent change builds on the old post, and the last day moves
   * along.
   */
  static boolean maybeCorrect(Call call, NamedUser user, Tally tally, PostChange change) {
    Sheet.SeriesDate date = tally.sheet().getSeries();
    Optional<PlannedSeries> found =
        date.getId() != 0 && call.services().writer().hasFormat(EntryCodec.TRANSACTION_FORMAT)
            ? PlannedSeries.find(call, date.getId())
                .filter(it -> it.value().getCreatedMs() == date.getCreatedMs())
            : Optional.empty();
    if (found.isEmpty() || !(change instanceof PostChange.Edit edit)) {
      return tally.maybeChange(call, user, change);
    }
    PlannedSeries series = found.get();
    long startMs = edit.more().poll().flatMap(Poll::sheet).orElseThrow().getEvent().getStartMs();
    LocalDate lastDay = Comparators.max(series.local(startMs).toLocalDate(), series.lastDay());
    PlannedSeries next =
        series.withLastDay(lastDay).revising(series, user.name(), call.services().time().nowMs());
    return maybeWrite(call, user, next, tally.write(call, user, change).commands());
  }

  private EndSeriesResponse end(Call call, EndSeriesRequest request) {
    NamedUser user = call.user("user", request.getUser());
    while (true) {
      PlannedSeries series = findOrganized(call, user, request.getId());
      PlannedSeries deleted =
          series
              .withLastDay(series.lastDay())
              .with(it -> it.setDeleted(true))
              .revising(series, user.name(), call.services().time().nowMs());
      if (maybeWrite(call, user, deleted, List.of())) {
        return EndSeriesResponse.getDefaultInstance();
      }
    }
  }

  /**
   * Writes a record and the edits of its posts in one transaction. Returns false if any of them has
   * changed since it was read. They are the author's, so a host writes them for a manager.
   */
  private static boolean maybeWrite(
      Call call, NamedUser user, PlannedSeries series, List<? extends Command> edits) {
    List<Command> commands = new ArrayList<>(edits);
    commands.add(series.put());
    Write write = Write.of(commands).in(series.group()).sizedBy("text").together();
    boolean isAuthor = user.name().equals(series.stored().getAuthor());
    Write own = edits.isEmpty() ? write : write.asPost();
    return call.submit(isAuthor ? own : write.by(Principal.OPERATOR))
        .checkOrConflict(Outcome.INVALID_USER, Outcome.NO_SUCH_POST);
  }

  private static PlannedSeries findOrganized(Call call, NamedUser user, long id) {
    PlannedSeries series = SeriesDates.find(call, user, id);
    if (!series.stored().getOrganizes()) {
      throw SheetMethods.authorOnly("change the series");
    }
    return series;
  }
}
