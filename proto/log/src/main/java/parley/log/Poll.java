package parley.log;

import com.google.common.primitives.Longs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import parley.proto.store.Sheet;

/**
 * The poll of a post, without its results. The post's text is the question. Immutable.
 *
 * @param multiple whether a voter may choose several options
 * @param hideTotals whether the totals of the options are withheld until the end
 * @param endsMs cluster time in milliseconds since 1970
 * @param sheet present if the poll is a sign-up sheet
 */
public record Poll(
    List<String> options,
    boolean multiple,
    boolean hideTotals,
    long endsMs,
    Optional<Sheet> sheet) {
  public static final int OPTIONS_MIN = 2;
  public static final int OPTIONS_MAX = MarkedField.named("Vote", "choices").maxCount();

  /** The longest option, in Unicode code points. */
  public static final int OPTION_CHARS_MAX = 100;

  public static final Duration DURATION_MIN = Duration.ofMinutes(5);
  public static final Duration DURATION_MAX = Duration.ofDays(31);
  public static final Duration SHEET_DURATION_MAX = Duration.ofDays(366);
  public static final int SHEET_OPTIONS_MAX = MarkedField.named("Answer", "choices").maxCount();

  /** The longest location of a sheet's event, in Unicode code points. */
  public static final int LOCATION_CHARS_MAX = 200;

  /** The same for a location that is a web address. */
  public static final int ADDRESS_CHARS_MAX = 2_000;

  /** How long hosts wait after an end, so that the commands from just before it can commit. */
  public static final long GRACE_MS = 2_000;

  /** How long after its event a sheet can still be postponed. */
  private static final Duration EVENT_GRACE = Duration.ofDays(1);

  private static final long DRAFTS_FROM_MS = Instant.parse("5000-01-01T00:00:00Z").toEpochMilli();

  public Poll {
    options = List.copyOf(options);
  }

  /** Creates an anonymous poll. */
  public Poll(List<String> options, boolean multiple, boolean hideTotals, long endsMs) {
    this(options, multiple, hideTotals, endsMs, Optional.empty());
  }

  /** Returns the poll of a command, if it is a post that has one. */
  public static Optional<Poll> in(Command command) {
    return command instanceof Command.Post post
        ? More.decode(post.more()).poll()
        : Optional.empty();
  }

  /**
   * Returns whether a scheduled sheet with this end is a draft, of which only the duration counts.
   * Some apps store a draft as a post for a distant year.
   */
  public static boolean isDraft(long endsMs) {
    return endsMs >= DRAFTS_FROM_MS;
  }

  /** Returns the same poll with a later end. */
  public Poll delayedBy(long ms) {
    return new Poll(options, multiple, hideTotals, endsMs + ms, sheet);
  }

  /** Returns the same sheet, ended by an organizer at this cluster time. */
  public Poll endedAt(long nowMs) {
    return with(it -> it.setEndedEarly(true)).delayedBy(nowMs - endsMs);
  }

  /** Returns the next revision of a sheet. An anonymous poll has none, and stays as it is. */
  public Poll revised() {
    return with(it -> it.setRevision(it.getRevision() + 1));
  }

  /** Returns the same sheet with another time and place. */
  public Poll withEvent(Sheet.Event event) {
    return with(it -> it.setEvent(event));
  }

  /** Returns the same sheet with other options, and one number of places for each. */
  public Poll withOptions(List<String> texts, List<Integer> places) {
    return new Poll(texts, multiple, hideTotals, endsMs, sheet)
        .with(it -> it.clearPlaces().addAllPlaces(places));
  }

  /** Returns the same sheet, cancelled at this cluster time. */
  public Poll cancelledAt(long nowMs) {
    return endedAt(Math.min(nowMs, endsMs)).with(it -> it.setCancelled(true));
  }

  /**
   * Records a change under the present revision, in place of the last one of its kind and option.
   */
  public Poll recording(Sheet.Change change) {
    return with(it -> {
      List<Sheet.Change> others =
          it.getChangesList().stream()
              .filter(
                  old -> old.getKind() != change.getKind() || old.getOption() != change.getOption())
              .toList();
      return it.clearChanges()
          .addAllChanges(others)
          .addChanges(change.toBuilder().setRevision(it.getRevision()));
    });
  }

  public boolean isCancelled() {
    return sheet.filter(Sheet::getCancelled).isPresent();
  }

  /** Returns the same poll with a changed sheet, if it has one. */
  public Poll with(UnaryOperator<Sheet.Builder> change) {
    return new Poll(
        options,
        multiple,
        hideTotals,
        endsMs,
        sheet.map(it -> change.apply(it.toBuilder()).build()));
  }

  /**
   * Returns the cluster time at which a sheet becomes final. Answers often end before the event,
   * and a later cancellation must still reach the people who come.
   */
  public long closesMs() {
    return closesMs(endsMs, sheet.orElseThrow().getEvent());
  }

  /** Does the same for a sheet with this end and event. */
  public static long closesMs(long endsMs, Sheet.Event event) {
    long overMs = Math.max(event.getStartMs(), event.getEndMs()) + EVENT_GRACE.toMillis();
    return event.getStartMs() == 0
        ? endsMs
        : Longs.constrainToRange(overMs, endsMs, endsMs + SHEET_DURATION_MAX.toMillis());
  }

  public boolean endedEarly() {
    return sheet.filter(Sheet::getEndedEarly).isPresent();
  }

  /** Returns whether a vote at this cluster time is too late. */
  public boolean hasEnded(long nowMs) {
    return nowMs >= endsMs || endedEarly();
  }

  /** Returns whether these positions of options, from 0, are a valid vote. */
  public boolean allows(List<Integer> choices) {
    return (multiple || choices.size() == 1) && areChoices(choices, options.size());
  }

  static boolean areChoices(List<Integer> choices, int options) {
    return !choices.isEmpty()
        && choices.stream().filter(choice -> choice >= 0 && choice < options).distinct().count()
            == choices.size();
  }

  static Poll of(parley.proto.store.Poll message) {
    return new Poll(
        message.getOptionsList(),
        message.getMultiple(),
        message.getHideTotals(),
        message.getEndsMs(),
        message.hasSheet() ? Optional.of(message.getSheet()) : Optional.empty());
  }

  parley.proto.store.Poll message() {
    var message = parley.proto.store.Poll.newBuilder();
    sheet.ifPresent(message::setSheet);
    return message
        .addAllOptions(options)
        .setMultiple(multiple)
        .setHideTotals(hideTotals)
        .setEndsMs(endsMs)
        .build();
  }
}
