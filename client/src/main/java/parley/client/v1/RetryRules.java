package parley.client.v1;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.rpc.BadRequest;
import com.google.rpc.PreconditionFailure;
import com.google.rpc.RetryInfo;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import java.util.List;
import java.util.Optional;
import parley.client.WrongPort;
import parley.client.v1.ParleyException.Kind;
import parley.common.StatusWords;

/**
 * Decides whether a status is a final failure, or a reason to repeat the call. No other class
 * decides this.
 */
final class RetryRules {

  /** The default limit of gRPC servers. */
  private static final int MESSAGE_BYTES_MAX = 4 << 20;

  /** Says when a call is sent again. Every call is sent again if a busy frontend names a pause. */
  enum Repeat {
    /** A second call has no further effect. */
    ALWAYS,

    /** The same, but the call may meet a limit that only people can clear: 1,000 users wait. */
    UNLESS_FULL,

    /** Each call has an effect of its own. It may meet such a limit, too. */
    NEVER
  }

  private RetryRules() {}

  /** Returns the failure to report for a single call. Empty if it should be repeated. */
  static Optional<ParleyException> permanent(Repeat repeat, Throwable failure) {
    Status status = Status.fromThrowable(failure);
    if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
      // The call had no effect.
      return repeat == Repeat.ALWAYS || namesPause(failure)
          ? Optional.empty()
          : Optional.of(failure(Kind.REFUSED, status));
    }
    return permanent(status)
        .or(() -> repeat == Repeat.NEVER ? Optional.of(unclear(words(status))) : Optional.empty());
  }

  /** Returns the failure of a call that was sent, is not answered, and must not be repeated. */
  static ParleyException unclear(String why) {
    return new ParleyException(
        Kind.UNREACHABLE, "no answer, but the call may have had an effect: " + why, null);
  }

  private static boolean namesPause(Throwable failure) {
    com.google.rpc.Status status = StatusProto.fromThrowable(failure);
    return status != null
        && status.getDetailsList().stream().anyMatch(detail -> detail.is(RetryInfo.class));
  }

  /** Returns the failure to report. Empty if the call should be repeated. */
  static Optional<ParleyException> permanent(Status status) {
    Kind kind =
        switch (status.getCode()) {
          case INVALID_ARGUMENT, OUT_OF_RANGE -> Kind.INVALID;
          case NOT_FOUND -> Kind.NOT_FOUND;
          case ALREADY_EXISTS, FAILED_PRECONDITION, UNIMPLEMENTED, PERMISSION_DENIED, DATA_LOSS ->
              Kind.REFUSED;
          case UNAUTHENTICATED -> Kind.NOT_SIGNED_IN;
          default -> null;
        };
    return Optional.ofNullable(kind).map(k -> failure(k, status));
  }

  /** Returns the failure for a status, also where other calls would be repeated. */
  static ParleyException failure(Kind kind, Status status) {
    return new ParleyException(kind, words(status), status.asException());
  }

  /**
   * Refuses a request that is larger than any message may be. The cluster cannot refuse it, because
   * gRPC ends such a call with a status that asks to repeat it.
   */
  static Optional<ParleyException> tooLarge(MessageLite request) {
    int bytes = request.getSerializedSize();
    return bytes <= MESSAGE_BYTES_MAX
        ? Optional.empty()
        : Optional.of(
            new ParleyException(
                Kind.INVALID,
                "the request is too large: it has %,d bytes, and a message at most %,d"
                    .formatted(bytes, MESSAGE_BYTES_MAX),
                null));
  }

  /** Tells whether a failure names this field of a request, or a field within it. */
  static boolean isAbout(String field, Throwable failure) {
    com.google.rpc.Status status = StatusProto.fromThrowable(failure);
    return status != null
        && status.getDetailsList().stream()
            .flatMap(detail -> fields(detail).stream())
            .anyMatch(name -> name.equals(field) || name.startsWith(field + "."));
  }

  private static List<String> fields(Any detail) {
    try {
      if (detail.is(BadRequest.class)) {
        return detail.unpack(BadRequest.class).getFieldViolationsList().stream()
            .map(BadRequest.FieldViolation::getField)
            .toList();
      } else if (detail.is(PreconditionFailure.class)) {
        return detail.unpack(PreconditionFailure.class).getViolationsList().stream()
            .map(PreconditionFailure.Violation::getSubject)
            .toList();
      }
      return List.of();
    } catch (InvalidProtocolBufferException garbled) {
      return List.of();
    }
  }

  /** Describes a status in one line for people. */
  static String words(Status status) {
    return switch (status.getCode()) {
      case DEADLINE_EXCEEDED -> "it did not answer in time";
      case UNIMPLEMENTED -> WrongPort.UNKNOWN_CALL + ". Or not all hosts run this release yet";
      default -> StatusWords.of(status);
    };
  }
}
