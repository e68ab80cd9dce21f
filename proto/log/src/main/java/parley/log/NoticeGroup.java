package parley.log;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Notifications that are shown as one: the likes of a post, its boosts, or the follows of a day.
 * Immutable.
 *
 * @param kind the list that has its members
 * @param subject the index of the post, or the day (UTC) since 1970
 */
public record NoticeGroup(PostingKind kind, long subject) {
  /** The most groups that one lookup summarizes. */
  public static final int PAGE_MAX = 100;

  private static final Map<PostingKind, String> NAMES =
      Map.of(
          PostingKind.LIKE_NOTICES,
          "favourite",
          PostingKind.BOOST_NOTICES,
          "reblog",
          PostingKind.FOLLOW_NOTICES,
          "follow");
  private static final Pattern KEY = Pattern.compile("([a-z]+)-(\\d{1,16})");

  /** Returns the group of a command that notifies; empty if its kind has no groups. */
  public static Optional<NoticeGroup> of(Command command) {
    if (command instanceof Command.React react) {
      return Optional.of(
          new NoticeGroup(
              react.kind() == Command.React.Kind.LIKE
                  ? PostingKind.LIKE_NOTICES
                  : PostingKind.BOOST_NOTICES,
              react.index()));
    }
    return command instanceof Command.Follow
        ? Optional.of(ofFollowAt(command.timeMs()))
        : Optional.empty();
  }

  /** Returns the group of a follow, by its time in milliseconds since 1970. */
  public static NoticeGroup ofFollowAt(long timeMs) {
    return new NoticeGroup(PostingKind.FOLLOW_NOTICES, TimeUnit.MILLISECONDS.toDays(timeMs));
  }

  /** Parses a {@link #key}; empty for any other text. */
  public static Optional<NoticeGroup> parse(String key) {
    Matcher parts = KEY.matcher(key);
    if (!parts.matches()) {
      return Optional.empty();
    }
    return NAMES.keySet().stream()
        .filter(kind -> NAMES.get(kind).equals(parts.group(1)))
        .findAny()
        .map(kind -> new NoticeGroup(kind, Long.parseLong(parts.group(2))));
  }

  /** Returns a text such as {@code favourite-4700}. Apps store it, so its form must not change. */
  public String key() {
    return NAMES.get(kind) + "-" + subject;
  }
}
