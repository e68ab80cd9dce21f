package parley.frontend.v1.email;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import parley.frontend.call.FairRateLimit;
import parley.frontend.call.TokenBuckets;
import parley.frontend.error.ApiError;
import parley.frontend.v1.steps.Call;
import parley.proto.v1.ErrorReason;

/** Limits the resets and verifications that people can request. Owned by the loop. */
final class MailLimits {
  /** How long a mailed code or link works. */
  static final long CODE_MS = TimeUnit.HOURS.toMillis(1);

  private static final int PER_ACCOUNT_AND_DAY = 5;
  private static final int PER_CLIENT_AND_HOUR = 100;
  private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

  private final TokenBuckets<String> clients =
      new TokenBuckets<>(TimeUnit.HOURS.toNanos(1) / PER_CLIENT_AND_HOUR, PER_CLIENT_AND_HOUR);

  /** Counts a request. Fails if email is off, or if the caller's IP address has sent too many. */
  void admit(Call call) {
    call.requireMail();
    long now = call.services().platform().nanoTime();
    long waitNanos = clients.waitNanos(call.unary().address(), now);
    if (waitNanos > 0) {
      throw refusal("from your IP address", TimeUnit.NANOSECONDS.toMillis(waitNanos));
    }
    clients.take(call.unary().address(), 1, now);
  }

  /**
   * Returns how long an account must wait after requests at these times; 0 or less if it need not.
   */
  static long waitMs(List<Long> timesMs, long nowMs) {
    return timesMs.size() < PER_ACCOUNT_AND_DAY ? 0 : timesMs.get(0) + DAY_MS - nowMs;
  }

  /** Appends a request, and keeps only the times that {@link #waitMs} needs. */
  static List<Long> withRequest(List<Long> timesMs, long nowMs) {
    return Stream.concat(timesMs.stream(), Stream.of(nowMs))
        .skip(Math.max(0, timesMs.size() + 1 - PER_ACCOUNT_AND_DAY))
        .toList();
  }

  static ApiError refusal(String scope, long waitMs) {
    return FairRateLimit.refusal(
        ErrorReason.TOO_MANY_MAILS,
        "too many emails were requested " + scope,
        TimeUnit.MILLISECONDS.toSeconds(waitMs) + 1);
  }
}
