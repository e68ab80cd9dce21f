package parley.frontend.pictures;

import java.io.IOException;
import parley.proto.v1.ErrorReason;

/** Tells a user why a file cannot become a picture, and what to send instead. */
public final class UnreadablePictureException extends IOException {
  private final ErrorReason reason;

  UnreadablePictureException(ErrorReason reason, String message) {
    this(reason, message, null);
  }

  UnreadablePictureException(ErrorReason reason, String message, Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  /** Returns the reason for programs. */
  public ErrorReason reason() {
    return reason;
  }
}
