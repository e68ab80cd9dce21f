package parley.frontend.i18n;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Streams;
import com.google.protobuf.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.proto.v1.Notification;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.proto.v1.Sheet;

/** Describes a sign-up sheet in plain text, for apps, notifications and archives. Stateless. */
public final class SheetText {
  private static final Set<String> ZONES = ZoneId.getAvailableZoneIds();

  private static final Pattern WEB_ADDRESS = Pattern.compile("(?i)https?://\\S+");
  private static final CharMatcher LINE_BREAK =
      CharMatcher.anyOf("\n\u000b\f\r\u0085\u2028\u2029").precomputed();
  private static final int TITLE_CHARS_MAX = 200;

  /** A push message has little room. */
  private static final int SUBJECTS_MAX = 3;

  /** A space alone does not end the word, because "No meat" accepts an invitation. */
  private static final Pattern NO =
      Pattern.compile(
          Language.offered().stream()
              .map(tag -> Pattern.quote(Text.of("No").in(Language.accepted(tag))))
              .collect(
                  Collectors.joining("|", "(?iu)(?:", ")(?:[.!]|\\s*[,;:(،].*|\\s+[-–—].*)?")));

  private SheetText() {}

  /** Returns whether an option is "No" in any language, alone or as in "No, sorry". */
  public static boolean declines(String option) {
    return NO.matcher(option).matches();
  }

  /** Returns whether an event's location is nothing but a web address. */
  public static boolean isWebAddress(String location) {
    return WEB_ADDRESS.matcher(location).matches();
  }

  /** Names a sheet in one line. A content warning stands in for the text that it hides. */
  public static String title(String written, String warning) {
    String all = (warning.isBlank() ? written : warning).strip();
    int end = LINE_BREAK.indexIn(all);
    String line = end < 0 ? all : all.substring(0, end).strip();
    return line.codePointCount(0, line.length()) <= TITLE_CHARS_MAX
        ? line
        : line.substring(0, line.offsetByCodePoints(0, TITLE_CHARS_MAX - 1)) + "…";
  }

  /** Does the same for a sheet's post. */
  public static String title(Post post) {
    return title(SheetNotice.written(post), post.getWarning());
  }

  /** Returns the line that precedes the text of a cancelled sheet; empty for any other post. */
  public static Optional<String> cancellation(Post post, Language language) {
    return post.getPoll().getSheet().getChangesList().stream()
        .filter(change -> change.getKind() == Sheet.Change.Kind.CANCELLED)
        .findFirst()
        .map(change -> Text.of("Cancelled by {name}", change.getBy()).in(language));
  }

  /**
   * Says who has changed what since the viewer's answer. Without an answer, it covers all changes.
   */
  public static List<String> changes(Poll poll, Language language) {
    Sheet sheet = poll.getSheet();
    if (sheet.getCancelled()) {
      return List.of();
    }
    int seen = sheet.getOwnRevision();
    Map<String, Set<String>> byOrganizer = new LinkedHashMap<>();
    for (Sheet.Change change : sheet.getChangesList()) {
      if (change.getRevision() > seen) {
        byOrganizer
            .computeIfAbsent(change.getBy(), any -> new LinkedHashSet<>())
            .add(subject(change, poll).in(language));
      }
    }
    List<String> lines = new ArrayList<>();
    byOrganizer.forEach((name, parts) ->
        lines.add(
            Text.of("Changed by {name}: {parts}", name, String.join(" · ", parts)).in(language)));
    if (sheet.getOwnAnswerOutdated()) {
      lines.add(Text.of("You answered before this change.").in(language));
    }
    return lines;
  }

  public static Text placeGiven() {
    return Text.of("You got a place from the waiting list");
  }

  public static Text answerGiven(String organizer) {
    return Text.of("{name} answered a sign-up for you", organizer);
  }

  public static Text seriesStopped(String author) {
    return Text.of("A series has stopped, because {name} can no longer post", author);
  }

  public static Text datesChanged(Notification.Dates dates) {
    return Text.of(
        "Dates of a series have changed. New: {added}, moved: {moved}, removed: {removed}",
        dates.getAdded(),
        dates.getMoved(),
        dates.getRemoved());
  }

  /**
   * Words a SHEET_PLACE_FREED. An option without a limit has no place that could become free, and
   * after the deadline the place may have passed to the waiting list.
   */
  public static Text vacancy(Notification notification) {
    List<Poll.Option> freed = freedOptions(notification);
    boolean freesPlace =
        freed.isEmpty()
            ? notification.getPost().getPoll().getOptionsList().stream()
                .anyMatch(it -> it.getPlaces() > 0)
            : freed.stream().allMatch(it -> it.getPlaces() > 0);
    Poll poll = notification.getPost().getPoll();
    boolean mayBeTaken =
        poll.getSheet().getWaitingList()
            && notification.getTime().getSeconds() >= poll.getEndTime().getSeconds();
    return freesPlace && !mayBeTaken
        ? Text.of("A place became free on your sign-up")
        : Text.of("Somebody withdrew an answer from your sign-up");
  }

  /**
   * Follows a text with the changes, options or people that a notification names, unless a content
   * warning hides them.
   */
  public static Text withSubjects(Text text, Notification notification) {
    Post post = notification.getPost();
    return Streams.concat(
            notification.getSheetChangesList().stream()
                .map(change -> subject(change, post.getPoll())),
            freedOptions(notification).stream().map(option -> Text.verbatim(option.getText())),
            notification.getPlacedPeopleList().stream().flatMap(it -> places(it, post.getPoll())))
        .filter(any -> post.getWarning().isEmpty())
        .limit(SUBJECTS_MAX)
        .reduce(text, Text::and);
  }

  /** An edit may have added an option since the poll was read. */
  private static Stream<Text> places(Sheet.Person person, Poll poll) {
    String name = person.getName().isEmpty() ? "" : person.getName() + ": ";
    return person.getChoicesList().stream()
        .filter(option -> option < poll.getOptionsCount())
        .map(option -> Text.verbatim(name + poll.getOptions(option).getText()));
  }

  private static List<Poll.Option> freedOptions(Notification notification) {
    return notification.getFreedOptionsList().stream()
        .map(notification.getPost().getPoll()::getOptions)
        .toList();
  }

  private static Text subject(Sheet.Change change, Poll poll) {
    return switch (change.getKind()) {
      case OPTION_REWORDED ->
          Text.of(
              "“{option}” instead of “{old}”",
              poll.getOptions(change.getOption()).getText(),
              change.getOldText());
      case OPTION_ADDED ->
          Text.of("new option “{option}”", poll.getOptions(change.getOption()).getText());
      case PLACES -> Text.of("changed|number of places");
      case END, CANCELLED -> Text.of("changed|end of the sign-up");
      case TIME -> Text.of("changed|time");
      case LOCATION -> Text.of("changed|location");
      case TEXT_REWORDED, POST_EDITED, KIND_UNSPECIFIED, UNRECOGNIZED -> Text.of("changed|text");
    };
  }

  /** Returns the author's own text, with a sheet's cancellation, time, location and places. */
  public static String withDetails(Post post, Language language) {
    String mark = cancellation(post, language).map(line -> line + "\n").orElse("");
    return details(post.getPoll(), language).stream()
        .map(line -> "\n" + line)
        .collect(Collectors.joining("", mark + SheetNotice.written(post), ""));
  }

  /** Returns a line each for the time, the location and the places, as far as a poll has them. */
  private static List<String> details(Poll poll, Language language) {
    List<String> lines = eventLines(poll, language);
    list(poll, option -> true, option -> option.getText() + " (" + option.getPlaces() + ")")
        .ifPresent(all -> lines.add(Text.of("Limited places: {options}", all).in(language)));
    return lines;
  }

  /** Returns the details of a poll with results. Until it ends, they say what is free or full. */
  public static List<String> currentDetails(Poll poll, Language language) {
    if (poll.getEnded()) {
      return details(poll, language);
    }
    List<String> lines = eventLines(poll, language);
    list(
            poll,
            option -> !isFull(option),
            option -> option.getText() + " (" + freePlaces(option) + ")")
        .ifPresent(free -> lines.add(Text.of("Places left: {options}", free).in(language)));
    list(poll, SheetText::isFull, Poll.Option::getText)
        .ifPresent(full -> lines.add(Text.of("Full: {options}", full).in(language)));
    return lines;
  }

  /** Returns whether an option has limited places, and all are taken. */
  public static boolean isFull(Poll.Option option) {
    return option.getPlaces() > 0 && freePlaces(option) <= 0;
  }

  private static int freePlaces(Poll.Option option) {
    return option.getPlaces() - option.getVoteCount();
  }

  /** Joins some of the options that have limited places; empty if there are none. */
  private static Optional<String> list(
      Poll poll, Predicate<Poll.Option> which, Function<Poll.Option, String> text) {
    return poll.getOptionsList().stream()
        .filter(option -> option.getPlaces() > 0 && which.test(option))
        .map(text)
        .reduce((left, right) -> left + " · " + right);
  }

  private static List<String> eventLines(Poll poll, Language language) {
    List<String> lines = new ArrayList<>();
    Sheet.Event event = poll.getSheet().getEvent();
    if (event.hasStartTime()) {
      lines.add(Text.of("When: {time} ({zone})", time(event, language), zone(event)).in(language));
    }
    if (!event.getLocation().isEmpty()) {
      lines.add(Text.of("Where: {location}", event.getLocation()).in(language));
    }
    return lines;
  }

  private static String time(Sheet.Event event, Language language) {
    Locale locale = Locale.forLanguageTag(language.tag());
    var withDay =
        DateTimeFormatter.ofLocalizedDateTime(FormatStyle.FULL, FormatStyle.SHORT)
            .withLocale(locale);
    LocalDateTime start = local(event.getStartTime(), event);
    if (!event.hasEndTime()) {
      return withDay.format(start);
    }
    LocalDateTime end = local(event.getEndTime(), event);
    var sameDay = DateTimeFormatter.ofLocalizedTime(FormatStyle.SHORT).withLocale(locale);
    return withDay.format(start)
        + " – "
        + end.format(end.toLocalDate().equals(start.toLocalDate()) ? sameDay : withDay);
  }

  /** Converts a time into the event's {@link #zone}. */
  public static LocalDateTime local(Timestamp time, Sheet.Event event) {
    return LocalDateTime.ofInstant(Instant.ofEpochSecond(time.getSeconds()), zone(event));
  }

  /** Returns the author's zone, or UTC. A host with a newer JDK may have stored an unknown one. */
  public static ZoneId zone(Sheet.Event event) {
    return ZoneId.of(ZONES.contains(event.getTimeZone()) ? event.getTimeZone() : "UTC");
  }

  /** Words a deletion. It can name only the author, because the post is erased. */
  public static Text deleted(String author) {
    return Text.of("A sign-up by {name} that you answered was deleted", author);
  }
}
