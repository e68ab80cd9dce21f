package parley.frontend.error;

import com.google.common.base.Ascii;
import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.rpc.BadRequest;
import com.google.rpc.ErrorInfo;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.proto.v1.ErrorReason;

/**
 * An error for a client: a text for people, and a reason with values for programs. Handlers throw
 * it. Code on the loop passes its {@link #status} on. It has no stack trace.
 */
public class ApiError extends RuntimeException {
  private static final Pattern PLACEHOLDER = Pattern.compile("('?)\\{(\\w*)}\\1");
  private static final int REASONS_PER_CODE = 100;
  private static final int SHOWN_CHARS = 40;

  /** Keeps the trailers below gRPC's limit, whatever a request contains. */
  private static final int VALUE_CHARS_MAX = 400;

  private final ErrorReason reason;
  private String text;
  private String field;
  private final Map<String, String> metadata = new TreeMap<>();
  private final List<Any> details = new ArrayList<>();

  /**
   * Creates an error whose metadata come from its text, so they reveal nothing else.
   *
   * @param template {@code {limit}} inserts the next value and adds it to the metadata; {@code {}}
   *     only inserts it. In single quotes, the value is {@linkplain #quote quoted}. Without values,
   *     the template is the text
   */
  public ApiError(ErrorReason reason, String template, Object... values) {
    super(null, null, false, false);
    this.reason = reason;
    Iterator<Object> rest = List.of(values).iterator();
    text =
        values.length == 0
            ? template
            : PLACEHOLDER.matcher(template).replaceAll(at -> insert(at, rest.next().toString()));
  }

  private String insert(MatchResult placeholder, String value) {
    if (!placeholder.group(2).isEmpty()) {
      with(placeholder.group(2), value);
    }
    return Matcher.quoteReplacement(placeholder.group(1).isEmpty() ? value : quote(value));
  }

  /** Returns the error behind a result of {@link #status}. */
  public static ApiError of(Status status) {
    return (ApiError) Objects.requireNonNull(status.getCause(), status::toString);
  }

  /** Returns the error for a bug, which the caller has logged. */
  public static ApiError internal() {
    return new ApiError(
        ErrorReason.INTERNAL_ERROR, "internal error; the frontend's log has the details");
  }

  /** Adds a value to the metadata. */
  public final ApiError with(String key, Object value) {
    metadata.put(key, Ascii.truncate(value.toString(), VALUE_CHARS_MAX, "…"));
    return this;
  }

  /** Adds a detail of {@code google.rpc.Status}. */
  public final ApiError with(Message detail) {
    details.add(Any.pack(detail));
    return this;
  }

  /** Names the date of a series that the error concerns, by its start in two forms. */
  public final ApiError about(LocalDateTime local, Instant start) {
    text = "the date %s: %s".formatted(local, text);
    return with("date", start);
  }

  /** Names the field of the request that causes the error. */
  public final ApiError at(String field) {
    this.field = field;
    return this;
  }

  /** Returns the reason for programs. */
  public final ErrorReason reason() {
    return reason;
  }

  /** Returns the values for programs. */
  public final Map<String, String> metadata() {
    return Map.copyOf(metadata);
  }

  @Override
  public String getMessage() {
    return text;
  }

  /** Returns the gRPC status, whose cause is this error. */
  public Status status() {
    return Status.fromCodeValue(reason.getNumber() / REASONS_PER_CODE)
        .withDescription(text)
        .withCause(this);
  }

  /** Returns the trailers for a status: the details and the reason of its error, if it has one. */
  public static Metadata trailers(Status status) {
    return status.getCause() instanceof ApiError error
        ? error.toGrpc().getTrailers()
        : new Metadata();
  }

  /** Returns the error as a gRPC client receives it. */
  public StatusRuntimeException toGrpc() {
    ErrorInfo info =
        ErrorInfo.newBuilder()
            .setDomain("parley")
            .setReason(reason.name())
            .putAllMetadata(metadata)
            .build();
    List<Any> all = new ArrayList<>(details);
    if (field != null) {
      var violation = BadRequest.FieldViolation.newBuilder().setField(field).setDescription(text);
      all.add(Any.pack(BadRequest.newBuilder().addFieldViolations(violation).build()));
    }
    com.google.rpc.Status encoded =
        com.google.rpc.Status.newBuilder()
            .setCode(status().getCode().value())
            .setMessage(Ascii.truncate(text, VALUE_CHARS_MAX, "…"))
            .addAllDetails(all)
            .addDetails(Any.pack(info))
            .build();
    return status().asRuntimeException(StatusProto.toStatusRuntimeException(encoded).getTrailers());
  }

  /** Returns the value for a message: quoted, cut, and with control characters escaped. */
  public static String quote(String value) {
    StringBuilder shown = new StringBuilder("'");
    value
        .codePoints()
        .limit(SHOWN_CHARS)
        .forEach(c -> {
          if (Character.isISOControl(c)) {
            shown.append("\\u%04x".formatted(c));
          } else {
            shown.appendCodePoint(c);
          }
        });
    boolean cut = value.codePointCount(0, value.length()) > SHOWN_CHARS;
    return shown.append(cut ? "…'" : "'").toString();
  }

  /** Returns a detail of an error of {@code parley.v1}. */
  public static <T extends Message> Optional<T> detail(Throwable why, Class<T> kind) {
    try {
      for (Any detail : StatusProto.fromThrowable(why).getDetailsList()) {
        if (detail.is(kind)) {
          return Optional.of(detail.unpack(kind));
        }
      }
      return Optional.empty();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("this frontend's own errors cannot be read", e);
    }
  }
}
