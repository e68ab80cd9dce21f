package parley.frontend.timing;

import com.google.common.base.Ascii;
import io.grpc.Status;

/** Groups the statuses of gRPC and HTTP, so that one alert covers all interfaces. */
public enum CallOutcome {
  OK,
  /** The request was wrong, or not allowed. */
  REFUSED,
  /** A rate limit, a quota or an overload has refused it. */
  LIMITED,
  /** The cluster could not answer. */
  FAILED,
  /** The client left first. */
  CANCELLED;

  final String label = Ascii.toLowerCase(name());

  /** Classifies the end of a gRPC call. */
  public static CallOutcome of(Status status) {
    return switch (status.getCode()) {
      case OK -> OK;
      case CANCELLED -> CANCELLED;
      case RESOURCE_EXHAUSTED -> LIMITED;
      case UNAVAILABLE, DEADLINE_EXCEEDED, INTERNAL, DATA_LOSS, UNKNOWN -> FAILED;
      default -> REFUSED;
    };
  }

  /** Classifies the status of an HTTP response. */
  public static CallOutcome ofHttp(int status) {
    if (status < 400) {
      return OK;
    } else if (status == 429) {
      return LIMITED;
    }
    return status < 500 || status == 501 ? REFUSED : FAILED;
  }
}
