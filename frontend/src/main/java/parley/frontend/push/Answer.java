package parley.frontend.push;

import java.time.DateTimeException;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The result of one attempt to send a message.
 *
 * @param status the HTTP status, or {@link #NO_STATUS}
 * @param waitMs how long the push service wants to be left alone; from a second to an hour
 * @param why one line for the log. It never has the endpoint's path, which is a secret
 */
public record Answer(Kind kind, int status, OptionalLong waitMs, String why) {
  /** The status of an attempt that got no response. */
  public static final int NO_STATUS = 0;

  /** Microsoft's service answers 406 when it throttles a sender. */
  private static final Set<Integer> TEMPORARY = Set.of(406, 408, 425, 429, 503);

  private static final long WAIT_MS_MIN = TimeUnit.SECONDS.toMillis(1);
  private static final long WAIT_MS_MAX = TimeUnit.HOURS.toMillis(1);

  /** The kinds of answers, by what the sender should do next. */
  public enum Kind {
    /** The push service has taken the message. */
    ACCEPTED,
    /** The subscription no longer exists. */
    GONE,
    /** The push service may take the message later. */
    LATER,
    /** The push service will never take this message. Redirects count as this. */
    REFUSED,
    /** Parley has sent nothing, and will never send this message: the address is not public. */
    UNSENT,
    /** No answer has come. The message may have arrived all the same. */
    SILENCE
  }

  /** Creates the result of an attempt that got no response. */
  public Answer(Kind kind, String why) {
    this(kind, NO_STATUS, OptionalLong.empty(), why);
  }

  /**
   * @param retryAfter the header of this name; empty if there is none
   * @param nowMs the cluster's time
   */
  static Answer of(int status, String retryAfter, long nowMs) {
    String why = "status " + status;
    return TEMPORARY.contains(status)
        ? new Answer(Kind.LATER, status, waitMs(retryAfter, nowMs), why)
        : new Answer(kind(status), status, OptionalLong.empty(), why);
  }

  private static Kind kind(int status) {
    if (status == 404 || status == 410) {
      return Kind.GONE;
    } else if (status / 100 == 5) {
      return Kind.LATER;
    }
    return status / 100 == 2 ? Kind.ACCEPTED : Kind.REFUSED;
  }

  /** Adds the push service's own reason, unless it is empty. */
  Answer because(String reason) {
    return reason.isEmpty() ? this : new Answer(kind, status, waitMs, why + ": " + reason);
  }

  private static OptionalLong waitMs(String retryAfter, long nowMs) {
    try {
      long wanted =
          retryAfter.matches("\\d{1,18}")
              ? TimeUnit.SECONDS.toMillis(Long.parseLong(retryAfter))
              : dateMs(retryAfter) - nowMs;
      return OptionalLong.of(Math.max(WAIT_MS_MIN, Math.min(wanted, WAIT_MS_MAX)));
    } catch (DateTimeException neitherSecondsNorDate) {
      return OptionalLong.empty();
    }
  }

  private static long dateMs(String date) {
    return ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME)
        .toInstant()
        .toEpochMilli();
  }
}
