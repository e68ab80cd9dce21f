package parley.frontend.v1.posts;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.PlannedSeries;
import parley.frontend.v1.writing.DraftRules;
import parley.frontend.v1.writing.PostChange;
import parley.log.More;
import parley.log.Poll;
import parley.proto.records.StoredSeries.Change;
import parley.proto.records.StoredSeries.Fields;
import parley.proto.store.Sheet;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.UpdateSeriesRequest;
import parley.proto.v1.UpdateSheetRequest;

/**
 * Applies an UpdateSeries request to a series as it was read, and to its dates that are posted. For
 * one attempt of one call.
 *
 * <p>A change of posted dates is one correction for each, and not atomic. Repeating the call
 * completes it.
 */
record SeriesChange(Call call, NamedUser user, PlannedSeries before, UpdateSeriesRequest request) {
  private static final long SHIFT_DAYS_MAX = 28;
  private static final long DURATION_DAYS_MAX = 7;

  /** Returns the record after the request; the same one if no date changes. */
  PlannedSeries apply() {
    if (request.getNumber() < 0 || request.getNumber() >= before.value().getCount()) {
      throw new InvalidInput(
          "number",
          "the series has no date %d: use 0 to %d"
              .formatted(request.getNumber(), before.value().getCount() - 1));
    }
    if (request.getIfNotPosted()
        && numbers().anyMatch(number -> before.postOf(number).isPresent())) {
      throw CallError.stateChanged("if_not_posted", "the date was posted in the meantime");
    }
    PlannedSeries after =
        before.with(
            Change.newBuilder()
                .setNumber(request.getNumber())
                .setFollowing(request.getFollowing())
                .setFields(fields())
                .build());
    boolean resumes = request.getResume() && before.isStopped();
    if (!resumes && numbers().allMatch(number -> after.date(number).equals(before.date(number)))) {
      return before;
    }
    if (request.hasReplaces() && request.getReplaces() != before.value().getRevision()
        || numbers().anyMatch(number -> before.postOf(number).equals(Optional.of(0L)))) {
      throw new ApiError(
          ErrorReason.EDIT_CONFLICT,
          "the series has changed in the meantime: read it again, and retry");
    }
    return after.with(
        it ->
            it.setRevision(it.getRevision() + 1)
                .setChangedMs(Math.max(nowMs(), it.getChangedMs()))
                .setStoppedMs(resumes ? 0 : it.getStoppedMs()));
  }

  private IntStream numbers() {
    return IntStream.range(
        request.getNumber(),
        request.getFollowing() ? before.value().getCount() : request.getNumber() + 1);
  }

  private long nowMs() {
    return call.services().time().nowMs();
  }

  private Fields fields() {
    Fields.Builder fields = Fields.newBuilder();
    PlannedSeries.Date date = before.date(request.getNumber());
    if (request.hasSkipped()) {
      fields.setSkipped(request.getSkipped());
    }
    if (request.hasText()) {
      fields.setText(text(date));
    }
    if (request.hasStartTime()) {
      fields.setShiftMinutes(shiftMinutes());
    }
    if (request.hasDurationMinutes()) {
      fields.setDurationMinutes(checkDuration(request.getDurationMinutes()));
    }
    if (request.hasLocation()) {
      SheetMapping.checkLocation("location", request.getLocation());
      fields.setLocation(request.getLocation().strip());
    }
    InputRules.checkCount(
        "options", request.getOptionsCount(), Poll.SHEET_OPTIONS_MAX, "options", "per sign-up");
    if (request.getOptionsCount() > 0) {
      Poll changed = SheetCorrection.withOptions(date.poll(), request.getOptionsList());
      fields
          .getOptionsBuilder()
          .addAllTexts(changed.options())
          .addAllPlaces(changed.sheet().orElseThrow().getPlacesList());
    }
    return fields.build();
  }

  private String text(PlannedSeries.Date date) {
    More more = More.decode(before.post(date, 0).more());
    String text = SheetMapping.withoutNotice(request.getText(), more);
    if (!user.name().equals(before.author())) {
      throw new ApiError(
          ErrorReason.SHEET_AUTHOR_ONLY, "only the author of the sign-up can change its text");
    }
    call.rules().checkPost("", text, more.warning());
    DraftRules.checkNotEmpty(text, more, "write something, or skip the date");
    return text;
  }

  private int shiftMinutes() {
    long startMs = SheetMapping.millis(request.getStartTime());
    long minutes = before.shiftMinutes(request.getNumber(), startMs);
    if (startMs <= nowMs() || Math.abs(minutes) > TimeUnit.DAYS.toMinutes(SHIFT_DAYS_MAX)) {
      throw PollMapping.invalid(
          "start_time",
          "the date can't start at {}: choose a future time within {} days of its regular one",
          Instant.ofEpochMilli(startMs),
          SHIFT_DAYS_MAX);
    }
    return (int) minutes;
  }

  static int checkDuration(long minutes) {
    if (minutes < 0 || minutes > TimeUnit.DAYS.toMinutes(DURATION_DAYS_MAX)) {
      throw PollMapping.invalid(
          "duration_minutes",
          "a date can't last {} minutes: use at most {} days",
          minutes,
          DURATION_DAYS_MAX);
    }
    return (int) minutes;
  }

  /** Gives the posts of the request's dates its fields. They keep what else was corrected there. */
  void correctPosts(PlannedSeries after) {
    numbers()
        .forEach(
            number -> before.postOf(number).ifPresent(post -> correct(post, after.date(number))));
  }

  private void correct(long post, PlannedSeries.Date date) {
    while (!call.ask(new Lookup().command(post)).post(post).isNone()) {
      Tally tally = Tally.read(call, post);
      if (tally.isFinal(call) || tally.poll().isCancelled()) {
        return;
      }
      Optional<PostChange> change =
          new SheetCorrection(call, user.name(), tally).apply(correction(tally, date));
      if (change.isEmpty() || tally.maybeChange(call, user, change.get())) {
        return;
      }
      call.sync();
    }
  }

  private UpdateSheetRequest correction(Tally tally, PlannedSeries.Date date) {
    Sheet.Event old = tally.poll().sheet().orElseThrow().getEvent();
    long startMs = request.hasStartTime() ? date.event().getStartMs() : old.getStartMs();
    long durationMs =
        request.hasDurationMinutes()
            ? TimeUnit.MINUTES.toMillis(request.getDurationMinutes())
            : Math.max(0, old.getEndMs() - old.getStartMs());
    Sheet.Event event =
        old.toBuilder()
            .setStartMs(startMs)
            .setEndMs(durationMs == 0 || startMs == 0 ? 0 : startMs + durationMs)
            .setLocation(request.hasLocation() ? date.event().getLocation() : old.getLocation())
            .build();
    var correction =
        UpdateSheetRequest.newBuilder()
            .setIndex(tally.post().index())
            .setEvent(SheetMapping.encode(event))
            .addAllOptions(request.getOptionsList())
            .setCancel(request.getSkipped());
    if (request.hasText()) {
      correction.setText(date.text());
    }
    if (startMs != old.getStartMs()
        && !tally.poll().endedEarly()
        && date.poll().endsMs() > nowMs()) {
      correction.setEndTime(PostMapping.time(date.poll().endsMs()));
    }
    return correction.build();
  }
}
