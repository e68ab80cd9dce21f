package parley.frontend.v1.pages;

import com.google.common.collect.Lists;
import com.google.protobuf.util.Timestamps;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.log.Poll;
import parley.proto.store.PollResults;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.NewPoll;

/** Converts polls between {@code parley.v1} and the log. Stateless. */
public final class PollMapping {
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cf}]*");

  private PollMapping() {}

  /**
   * Validates a new poll.
   *
   * @param field its path in the request, such as "post.poll"
   * @throws InvalidInput if no post can have it
   */
  public static void check(String field, NewPoll poll) {
    int count = poll.getOptionsCount();
    int countMax = poll.hasSheet() ? Poll.SHEET_OPTIONS_MAX : Poll.OPTIONS_MAX;
    int countMin = poll.hasSheet() ? 1 : Poll.OPTIONS_MIN;
    String noun = poll.hasSheet() ? "a sign-up" : "a poll";
    if (count < countMin || count > countMax) {
      throw invalid(field, noun + " needs {} to {} options, not {}", countMin, countMax, count);
    }
    checkOptions(field + ".options", options(poll));
    if (poll.hasSheet()) {
      SheetMapping.check(field + ".sheet", poll);
    }
    Duration longest = poll.hasSheet() ? Poll.SHEET_DURATION_MAX : Poll.DURATION_MAX;
    int seconds = poll.getDurationSeconds();
    if (seconds < Poll.DURATION_MIN.toSeconds() || seconds > longest.toSeconds()) {
      throw invalid(
          field + ".duration_seconds",
          noun + " lasts from {} minutes to {} days, not {} seconds",
          Poll.DURATION_MIN.toMinutes(),
          longest.toDays(),
          seconds);
    }
  }

  /** Validates stripped options, or throws {@link InvalidInput}. */
  public static void checkOptions(String field, List<String> options) {
    for (String option : options) {
      if (isBlank(option)) {
        throw invalid(field, "an option is blank: fill it in, or remove it");
      }
      int chars = option.codePointCount(0, option.length());
      if (chars > Poll.OPTION_CHARS_MAX) {
        throw invalid(
            field,
            "the option '{}' has {} characters: use 1 to {}",
            option,
            chars,
            Poll.OPTION_CHARS_MAX);
      }
      if (Collections.frequency(options, option) > 1) {
        throw invalid(field, "the post has the option '{}' twice: remove one", option);
      }
      InputRules.checkOneLine(field, option);
    }
  }

  /** Returns whether a text has no visible character. */
  public static boolean isBlank(String text) {
    return INVISIBLE.matcher(text).matches();
  }

  public static InvalidInput invalid(String field, String template, Object... values) {
    return new InvalidInput(field, ErrorReason.INVALID_POLL, template, values);
  }

  private static List<String> options(NewPoll poll) {
    return Lists.transform(poll.getOptionsList(), String::strip);
  }

  /** Converts a valid new poll that starts at this cluster time. */
  public static Poll start(NewPoll poll, long nowMs) {
    long latestMs = nowMs + TimeUnit.SECONDS.toMillis(poll.getDurationSeconds());
    long wantedMs =
        poll.getSheet().hasEndTime() ? SheetMapping.millis(poll.getSheet().getEndTime()) : latestMs;
    return new Poll(
        options(poll),
        poll.getMultiple(),
        poll.getHideTotals(),
        Math.min(latestMs, Math.max(wantedMs, nowMs + Poll.DURATION_MIN.toMillis())),
        Optional.of(poll).filter(NewPoll::hasSheet).map(SheetMapping::start));
  }

  /**
   * Converts a poll as it was posted. The result depends on neither time nor reader, so it can be
   * cached.
   */
  public static parley.proto.v1.Poll encode(Poll poll, String language) {
    var encoded =
        parley.proto.v1.Poll.newBuilder()
            .setMultiple(poll.multiple())
            .setHideTotals(poll.hideTotals())
            .setTotalsHidden(poll.hideTotals())
            .setEndTime(PostMapping.time(poll.endsMs()));
    poll.options().forEach(text -> encoded.addOptionsBuilder().setText(text));
    poll.sheet().ifPresent(sheet -> SheetMapping.encode(sheet, language, encoded));
    return encoded.build();
  }

  /**
   * Adds the results that readers may see at this cluster time to an {@linkplain #encode encoded}
   * poll.
   */
  public static parley.proto.v1.Poll withResults(
      parley.proto.v1.Poll poll, PollResults results, boolean withOwnChoices, long nowMs) {
    boolean hasEnded =
        poll.getEnded() || results.getClosed() || nowMs >= Timestamps.toMillis(poll.getEndTime());
    var counted =
        poll.toBuilder()
            .setEnded(hasEnded)
            .setTotalsHidden(poll.getHideTotals() && !hasEnded)
            .setVoterCount(results.getVoters());
    if (!counted.getTotalsHidden()) {
      // An edit may have added an option between the two reads.
      for (int i = 0; i < Math.min(poll.getOptionsCount(), results.getTotalsCount()); i++) {
        counted.getOptionsBuilder(i).setVoteCount(results.getTotalsList().get(i));
      }
    }
    if (poll.hasSheet()) {
      SheetMapping.addResults(results, withOwnChoices, nowMs, counted);
    }
    return counted
        .addAllOwnChoices(withOwnChoices ? results.getOwnChoicesList() : List.of())
        .build();
  }
}
