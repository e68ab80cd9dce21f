package parley.frontend.v1.posts;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import parley.frontend.error.ApiError;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.writing.DraftRules;
import parley.frontend.v1.writing.PostChange;
import parley.frontend.v1.writing.PostPipeline;
import parley.log.LinkPreview;
import parley.log.More;
import parley.log.Poll;
import parley.proto.store.Sheet;
import parley.proto.store.Sheet.Change;
import parley.proto.store.Sheet.Change.Kind;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.UpdateSheetRequest;
import parley.proto.v1.UpdateSheetRequest.OptionChange;

/**
 * Applies an UpdateSheet request to a sheet as it was read, and records what differs. For one
 * attempt of one call.
 */
final class SheetCorrection {
  private final Call call;
  private final String organizer;
  private final Tally tally;
  private final Sheet before;
  private final long nowMs;
  private final List<Change.Builder> changes = new ArrayList<>();
  private Poll poll;
  private String text;

  SheetCorrection(Call call, String organizer, Tally tally) {
    this.call = call;
    this.organizer = organizer;
    this.tally = tally;
    poll = tally.poll();
    text = tally.content().text();
    before = poll.sheet().orElseThrow();
    nowMs = call.services().time().nowMs();
  }

  static Change.Builder ofText(boolean rewords) {
    return Change.newBuilder().setKind(rewords ? Kind.TEXT_REWORDED : Kind.POST_EDITED);
  }

  /** Lets the change also store which option is which in the sheet's series. */
  SheetCorrection identifying(List<Integer> optionIds) {
    poll =
        poll.with(it ->
            it.setSeries(it.getSeries().toBuilder().clearOptionIds().addAllOptionIds(optionIds)));
    return this;
  }

  /** Returns the change to send; empty if the sheet already is as the request wants it. */
  Optional<PostChange> apply(UpdateSheetRequest request) {
    More more = More.decode(tally.content().more());
    if (request.hasText()) {
      reword(SheetMapping.withoutNotice(request.getText(), more), more);
    }
    if (request.hasEvent()) {
      move(SheetMapping.decode(request.getEvent()));
    }
    if (request.hasEndTime()) {
      endAt(SheetMapping.millis(request.getEndTime()));
    } else if (!tally.hasEnded(call) && !request.getEnd()) {
      keepEndBeforeEvent();
    }
    changeOptions(request.getOptionsList());
    boolean corrects = !changes.isEmpty();
    boolean cancels = request.getCancel() && !before.getCancelled();
    if (corrects || cancels) {
      if (before.getCancelled() || tally.isFinal(call)) {
        throw tally.ended();
      } else if (request.hasReplaces() && request.getReplaces() != before.getRevision()) {
        throw EditMethod.conflict(request.getIndex());
      }
      poll = poll.revised();
    }
    if (cancels) {
      add(Kind.CANCELLED);
      poll = poll.cancelledAt(nowMs);
    } else if (request.getEnd() && !tally.hasEnded(call)) {
      add(Kind.END).setOldEndsMs(tally.poll().endsMs());
      poll = poll.endedAt(nowMs);
    }
    if (request.hasReminds() && request.getReminds() != before.getReminds()) {
      setReminds(request.getReminds());
    } else if (changes.isEmpty()) {
      return Optional.empty();
    }

    changes.forEach(
        change -> poll = poll.recording(change.setBy(organizer).setTimeMs(nowMs).build()));
    return Optional.of(
        corrects
            ? new PostChange.Edit(text, withPreview(more).withPoll(poll))
            : new PostChange.End(poll));
  }

  private void setReminds(boolean isOn) {
    if (!before.getWaitingList()
        || tally.post().group().isNone()
        || tally.post().group().isFollowers()) {
      throw PollMapping.invalid(
          "reminds", "only a new sign-up in a group reminds by itself: leave out 'reminds'");
    }
    poll = poll.with(sheet -> sheet.setReminds(isOn));
  }

  /** A new text may have another link. */
  private More withPreview(More more) {
    return LinkPreview.keptFrom(
        tally.content(), text, new More(more.message().toBuilder().clearLinkPreview().build()));
  }

  private Change.Builder add(Kind kind) {
    Change.Builder change = Change.newBuilder().setKind(kind);
    changes.add(change);
    return change;
  }

  private void reword(String wanted, More more) {
    if (wanted.equals(text)) {
      return;
    }
    checkText(call, organizer.equals(tally.post().author()), wanted, more);
    changes.add(ofText(!EditMethod.keeps(text, wanted)));
    text = wanted;
  }

  /** Validates an organizer's new text for a sheet. */
  static void checkText(Call call, boolean isAuthor, String text, More more) {
    if (!isAuthor) {
      throw new ApiError(
          ErrorReason.SHEET_AUTHOR_ONLY, "only the author of the sign-up can change its text");
    }
    call.rules().checkPost("", text, more.warning());
    DraftRules.checkNotEmpty(text, more, "write something, or cancel the sign-up");
  }

  private void move(Sheet.Event wanted) {
    Sheet.Event old = before.getEvent();
    if (before.hasSeries() && wanted.getStartMs() == 0 && old.getStartMs() != 0) {
      throw PollMapping.invalid("event.start_time", "a date of a series needs a start");
    }
    // With a mistyped year, the date would be final at once.
    if (before.hasSeries()
        && wanted.getStartMs() != old.getStartMs()
        && wanted.getStartMs() <= nowMs) {
      throw DateChange.inPast("event.start_time");
    }
    // The zone of its series decides who is away on a date.
    Sheet.Event event =
        before.hasSeries() ? wanted.toBuilder().setTimeZone(old.getTimeZone()).build() : wanted;
    if (!event.toBuilder().setLocation(old.getLocation()).build().equals(old)) {
      add(Kind.TIME).setOldEvent(old.toBuilder().clearLocation());
    }
    if (!event.getLocation().equals(old.getLocation())) {
      add(Kind.LOCATION).getOldEventBuilder().setLocation(old.getLocation());
    }
    poll = poll.withEvent(event);
  }

  /** Moves the end along if the event has moved from after it to before it. */
  private void keepEndBeforeEvent() {
    long startMs = poll.sheet().orElseThrow().getEvent().getStartMs();
    long leadMs = before.getEvent().getStartMs() - poll.endsMs();
    if (leadMs >= 0 && nowMs < startMs && startMs < poll.endsMs()) {
      endAt(startMs - leadMs > nowMs + Poll.DURATION_MIN.toMillis() ? startMs - leadMs : startMs);
    }
  }

  private void endAt(long endsMs) {
    if (endsMs == poll.endsMs()) {
      return;
    }
    Duration length = Duration.ofMillis(endsMs - tally.content().timeMs());
    if (poll.endedEarly()) {
      throw tally.ended();
    } else if (endsMs <= nowMs || length.compareTo(Poll.SHEET_DURATION_MAX) > 0) {
      throw PollMapping.invalid(
          "end_time",
          "the sign-up can't end at {}: choose a future time within {} days of its post",
          Instant.ofEpochMilli(endsMs),
          Poll.SHEET_DURATION_MAX.toDays());
    }
    if (endsMs > poll.endsMs()) {
      PostPipeline.checkRetention(call, tally.post().group(), length.toSeconds(), "end_time");
    }
    add(Kind.END).setOldEndsMs(poll.endsMs());
    poll = poll.delayedBy(endsMs - poll.endsMs());
  }

  private void changeOptions(List<OptionChange> wanted) {
    Poll changed = withOptions(poll, wanted);
    for (int at = 0; at < changed.options().size(); at++) {
      compareOption(at, changed.options().get(at), changed.sheet().orElseThrow().getPlaces(at));
    }
    poll = changed;
  }

  /** Returns a sheet with changed options, or throws if these are not valid. */
  static Poll withOptions(Poll poll, List<OptionChange> wanted) {
    List<String> texts = new ArrayList<>(poll.options());
    List<Integer> places = new ArrayList<>(poll.sheet().orElseThrow().getPlacesList());
    for (OptionChange option : wanted) {
      int at = option.getPosition();
      int last = Math.min(texts.size(), Poll.SHEET_OPTIONS_MAX - 1);
      if (at < 0 || at > last) {
        throw PollMapping.invalid(
            "options.position", "an option can't have position {}: use 0 to {}", at, last);
      } else if (at == texts.size()) {
        texts.add("");
        places.add(0);
      }
      texts.set(at, option.hasText() ? option.getText().strip() : texts.get(at));
      places.set(at, option.hasPlaces() ? option.getPlaces() : places.get(at));
    }
    PollMapping.checkOptions("options.text", texts);
    SheetMapping.checkPlaces("options.places", places);
    return poll.withOptions(texts, places);
  }

  private void compareOption(int at, String wording, int places) {
    if (at >= poll.options().size()) {
      add(Kind.OPTION_ADDED).setOption(at);
      return;
    }
    if (!wording.equals(poll.options().get(at))) {
      add(Kind.OPTION_REWORDED).setOption(at).setOldText(poll.options().get(at));
    }
    if (places != before.getPlaces(at)) {
      int taken = tally.results().getTotals(at);
      if (places != 0 && places < taken) {
        throw new ApiError(
                ErrorReason.PLACES_TAKEN,
                "{count} places of '{}' are taken: keep at least that many, or remove answers"
                    + " first",
                taken,
                wording)
            .at("options.places");
      }
      add(Kind.PLACES).setOption(at).setOldPlaces(before.getPlaces(at));
    }
  }
}
