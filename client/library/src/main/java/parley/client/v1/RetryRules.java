package parley.client.v1;

import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.rpc.BadRequest;
import com.google.rpc.ErrorInfo;
import com.google.rpc.PreconditionFailure;
import com.google.rpc.RetryInfo;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import parley.client.PlaintextGuard;
import parley.client.WrongPort;
import parley.client.v1.ParleyException.Kind;
import parley.common.StatusWords;
import parley.proto.v1.CreateGroupPostRequest;
import parley.proto.v1.ErrorReason;

/**
 * Decides whether a status is a final failure, or a reason to repeat the call. No other class
 * decides this.
 */
final class RetryRules {

  /** The default limit of gRPC servers. */
  private static final int MESSAGE_BYTES_MAX = 4 << 20;

  private static final String REQUEST_ID = "request_id";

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

  /** Gives a request a random {@code request_id}, if it has this field and the field is empty. */
  @SuppressWarnings("unchecked") // A message builds its own type.
  static <Q extends Message> Q withRequestId(Q request) {
    if (request instanceof CreateGroupPostRequest outer) {
      return (Q) outer.toBuilder().setPost(withRequestId(outer.getPost())).build();
    }
    FieldDescriptor id = request.getDescriptorForType().findFieldByName(REQUEST_ID);
    return id == null || request.hasField(id)
        ? request
        : (Q) request.toBuilder().setField(id, UUID.randomUUID().toString()).build();
  }

  /** Returns the rule for an arbitrary call, from its {@code idempotency_level} and its key. */
  static Repeat repeat(MethodDescriptor<?, ?> method, Message request) {
    if (request instanceof CreateGroupPostRequest outer) {
      return repeat(method, outer.getPost());
    }
    if (method.isSafe()) {
      return Repeat.ALWAYS;
    }
    FieldDescriptor id = request.getDescriptorForType().findFieldByName(REQUEST_ID);
    boolean hasId = id != null && request.hasField(id);
    return hasId || method.isIdempotent() ? Repeat.UNLESS_FULL : Repeat.NEVER;
  }

  /** Returns the failure to report for a single call. Empty if it should be repeated. */
  static Optional<ParleyException> permanent(Repeat repeat, Throwable failure) {
    Status status = Status.fromThrowable(failure);
    if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
      // The call had no effect. After a wait, a one-time code would be stale, and count as wrong.
      boolean mayWait =
          !details(failure, RetryInfo.class).isEmpty()
              && !hasReason(failure, ErrorReason.TOO_MANY_WRONG_CODES);
      return repeat == Repeat.ALWAYS || mayWait
          ? Optional.empty()
          : Optional.of(failure(Kind.REFUSED, failure));
    }
    return permanent(failure)
        .or(() ->
            repeat == Repeat.NEVER && !PlaintextGuard.hasWithheld(status)
                ? Optional.of(unclear(words(status), failure))
                : Optional.empty());
  }

  /** Returns the failure of a call that was sent, is not answered, and must not be repeated. */
  static ParleyException unclear(String why, Throwable cause) {
    return new ParleyException(
        Kind.UNREACHABLE, "no answer, but the call may have had an effect: " + why, cause);
  }

  /** Returns the failure to report. Empty if the call should be repeated. */
  static Optional<ParleyException> permanent(Throwable failure) {
    Kind kind =
        switch (Status.fromThrowable(failure).getCode()) {
          case INVALID_ARGUMENT, OUT_OF_RANGE -> Kind.INVALID;
          case NOT_FOUND -> Kind.NOT_FOUND;
          case ALREADY_EXISTS, FAILED_PRECONDITION, UNIMPLEMENTED, PERMISSION_DENIED, DATA_LOSS ->
              Kind.REFUSED;
          case UNAUTHENTICATED -> Kind.NOT_SIGNED_IN;
          default -> null;
        };
    return Optional.ofNullable(kind).map(k -> failure(k, failure));
  }

  /** Returns the failure for a status, also where other calls would be repeated. */
  static ParleyException failure(Kind kind, Throwable failure) {
    Status status = Status.fromThrowable(failure);
    return new ParleyException(
        kind, words(status), status.asException(Status.trailersFromThrowable(failure)));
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
    return Stream.concat(
            details(failure, BadRequest.class).stream()
                .flatMap(detail -> detail.getFieldViolationsList().stream())
                .map(BadRequest.FieldViolation::getField),
            details(failure, PreconditionFailure.class).stream()
                .flatMap(detail -> detail.getViolationsList().stream())
                .map(PreconditionFailure.Violation::getSubject))
        .anyMatch(name -> name.equals(field) || name.startsWith(field + "."));
  }

  static boolean hasReason(Throwable failure, ErrorReason reason) {
    return details(failure, ErrorInfo.class).stream()
        .anyMatch(info -> info.getReason().equals(reason.name()));
  }

  /** Returns a failure's details of one type; none if they can't be decoded. */
  static <T extends Message> List<T> details(Throwable failure, Class<T> type) {
    com.google.rpc.Status status = StatusProto.fromThrowable(failure);
    List<T> found = new ArrayList<>();
    try {
      for (Any detail : status == null ? List.<Any>of() : status.getDetailsList()) {
        if (detail.is(type)) {
          found.add(detail.unpack(type));
        }
      }
      return found;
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
