package parley.timelineservice.rpc;

import com.google.common.base.Ascii;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.StatusWords;
import parley.log.DamagedBatch;
import parley.log.EntryCodec;
import parley.timelineservice.pictures.PictureStore;
import parley.timelineservice.query.QueryException;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * The errors of calls, each with a gRPC status and a text for people. The status tells the caller
 * what to do:
 *
 * <ul>
 *   <li>UNAVAILABLE and FAILED_PRECONDITION: try another host, or this one later.
 *   <li>RESOURCE_EXHAUSTED: try later.
 *   <li>INVALID_ARGUMENT and PERMISSION_DENIED: do not try again.
 *   <li>DATA_LOSS: this host cannot answer until it is repaired, but another one may.
 *   <li>INTERNAL: this host has a problem of its own.
 * </ul>
 */
final class RpcErrors {

  private static final Logger log = LoggerFactory.getLogger(RpcErrors.class);

  /** A character takes up to 9 bytes in a trailer. */
  private static final int DESCRIPTION_CHARS_MAX = 500;

  private RpcErrors() {}

  /** Converts an exception that was thrown while a call was served. */
  static StatusRuntimeException of(Throwable failure) {
    if (failure instanceof StatusRuntimeException status) {
      return status;
    }
    if (failure instanceof QueryException refused) {
      return status(refused.reason())
          .withDescription(shortened(refused.getMessage()))
          .asRuntimeException();
    }
    if (failure instanceof IllegalArgumentException) {
      return invalid(failure.getMessage());
    }
    if (failure instanceof RejectedExecutionException) {
      return tooManyReads();
    }
    if (failure instanceof CancellationException) {
      return Status.CANCELLED.withDescription(failure.getMessage()).asRuntimeException();
    }
    if (failure instanceof TimelineReads.Incomplete) {
      return Status.FAILED_PRECONDITION
          .withDescription(
              "This host is making its posting index anew; try another host, or this one later")
          .asRuntimeException();
    }
    Optional<DamagedBatch> damaged = DamagedBatch.causeOf(failure);
    if (damaged.isPresent()) {
      // Each batch is logged once, when it is found.
      return Status.DATA_LOSS
          .withDescription(damaged.get().getMessage() + "; parley status says how to repair it")
          .asRuntimeException();
    }
    log.error("A call failed", failure);
    return Status.INTERNAL
        .withDescription("This host could not answer; its log says why. Try another host")
        .asRuntimeException();
  }

  private static Status status(QueryException.Reason reason) {
    return switch (reason) {
      case INVALID -> Status.INVALID_ARGUMENT;
      case NOT_MEMBER -> Status.PERMISSION_DENIED;
      case NOT_APPLIED -> Status.FAILED_PRECONDITION;
    };
  }

  static StatusRuntimeException tooManyReads() {
    return Status.RESOURCE_EXHAUSTED
        .withDescription("Too many reads wait here already; try again, or at another host")
        .asRuntimeException();
  }

  static StatusRuntimeException invalid(String text) {
    return Status.INVALID_ARGUMENT.withDescription(shortened(text)).asRuntimeException();
  }

  /** A text may quote the request, and trailers above 8 KB end the caller's whole connection. */
  private static String shortened(String text) {
    return Ascii.truncate(String.valueOf(text), DESCRIPTION_CHARS_MAX, "…");
  }

  static StatusRuntimeException noPrimary(int host) {
    return unavailable("Host " + host + " knows of no primary now; try again, or at another host");
  }

  static StatusRuntimeException secondHop(int host) {
    return Status.FAILED_PRECONDITION
        .withDescription("Host " + host + " is not the primary, and the call was passed on before")
        .asRuntimeException();
  }

  /** Refuses a frontend that could take private entries of the log for public ones. */
  static void requireFormat(int frontendFormat, int logFormat) {
    int needed = Math.max(logFormat, EntryCodec.FLOOR_FORMAT);
    if (frontendFormat < needed) {
      throw Status.FAILED_PRECONDITION
          .withDescription(
              "The log has format %d, which this frontend does not know; upgrade its host"
                  .formatted(needed))
          .asRuntimeException();
    }
  }

  static StatusRuntimeException notOperator(int host) {
    return Status.PERMISSION_DENIED
        .withDescription("The log of host " + host + " is for those alone who operate it")
        .asRuntimeException();
  }

  static StatusRuntimeException noPicture(int host, String name) {
    return Status.NOT_FOUND
        .withDescription("Host " + host + " does not have the picture " + name)
        .asRuntimeException();
  }

  static StatusRuntimeException noRoom(int host, PictureStore.NoRoom why) {
    return Status.RESOURCE_EXHAUSTED
        .withDescription("Host " + host + " has " + why.getMessage())
        .asRuntimeException();
  }

  static StatusRuntimeException unavailable(String text) {
    return Status.UNAVAILABLE.withDescription(text).asRuntimeException();
  }

  /**
   * Converts the end of a call that was passed on. The caller should try again, unless the call
   * itself was wrong.
   */
  static StatusRuntimeException passedOn(Status status, int primaryHost) {
    return switch (status.getCode()) {
      case INVALID_ARGUMENT, RESOURCE_EXHAUSTED, INTERNAL -> status.asRuntimeException();
      default ->
          unavailable(
              "The stream to the primary, host "
                  + primaryHost
                  + ", ended: "
                  + StatusWords.of(status));
    };
  }
}
