package parley.log;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The poll of a post, without its results. The post's text is the question. Immutable.
 *
 * @param multiple whether a voter may choose several options
 * @param hideTotals whether the totals of the options are withheld until the end
 * @param endsMs cluster time in milliseconds since 1970
 */
public record Poll(List<String> options, boolean multiple, boolean hideTotals, long endsMs) {
  public static final int OPTIONS_MIN = 2;
  public static final int OPTIONS_MAX = MarkedField.named("Vote", "choices").maxCount();

  /** The longest option, in Unicode code points. */
  public static final int OPTION_CHARS_MAX = 100;

  public static final Duration DURATION_MIN = Duration.ofMinutes(5);
  public static final Duration DURATION_MAX = Duration.ofDays(31);

  public Poll {
    options = List.copyOf(options);
  }

  /** Returns the poll of a command, if it is a post that has one. */
  public static Optional<Poll> in(Command command) {
    return command instanceof Command.Post post
        ? More.decode(post.more()).poll()
        : Optional.empty();
  }

  /** Returns the same poll with a later end. */
  public Poll delayedBy(long ms) {
    return new Poll(options, multiple, hideTotals, endsMs + ms);
  }

  /** Returns whether a vote at this cluster time is too late. */
  public boolean hasEnded(long nowMs) {
    return nowMs >= endsMs;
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
        message.getEndsMs());
  }

  parley.proto.store.Poll message() {
    return parley.proto.store.Poll.newBuilder()
        .addAllOptions(options)
        .setMultiple(multiple)
        .setHideTotals(hideTotals)
        .setEndsMs(endsMs)
        .build();
  }
}
