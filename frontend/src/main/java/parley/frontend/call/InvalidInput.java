package parley.frontend.call;

import parley.frontend.error.ApiError;
import parley.proto.v1.ErrorReason;

/** Tells a client in one line which field of its request is wrong, and why. */
public final class InvalidInput extends ApiError {
  private final String what;

  /**
   * Creates an error that only a faulty program causes. Errors that people meet need a reason of
   * their own.
   */
  public InvalidInput(String what, String message) {
    this(what, ErrorReason.INVALID_FIELD, message);
  }

  /** Creates an error about a field: see {@link ApiError#ApiError}. */
  public InvalidInput(String what, ErrorReason reason, String template, Object... values) {
    super(reason, template, values);
    this.what = what;
    at(what);
  }

  /** Returns the name of the wrong field. */
  public String what() {
    return what;
  }
}
