package parley.client.v1;

import com.google.rpc.ErrorInfo;
import java.util.Map;
import java.util.Optional;
import parley.proto.v1.ErrorReason;

/** A call has failed, and was not repeated any more. The message is one line for people. */
public final class ParleyException extends Exception {

  /** Tells a program what it may believe about the call. */
  public enum Kind {
    /** An argument is wrong; nothing happened. */
    INVALID,
    /** There is no such user or post; nothing happened. */
    NOT_FOUND,
    /**
     * The caller is not signed in as the user who acts, or as a member of a closed community. Or
     * the password is wrong, or {@linkplain ParleyException#needsSecondFactor not enough}. Nothing
     * happened.
     */
    NOT_SIGNED_IN,
    /**
     * No frontend answered in time. The call may have had an effect. It is safe to call again,
     * except for {@link Community#invite}, {@link Community#report}, calls with a code, and the
     * writes of {@link ParleyClient#call}.
     */
    UNREACHABLE,
    /**
     * The cluster refused the call, or does not know it. Or none of the addresses belongs to a
     * frontend, because other servers answer there.
     */
    REFUSED,
    /** The client was closed, or has failed; the message says why. */
    CLOSED;

    /** Tells whether a future has failed with this kind. */
    boolean isOf(Throwable failure) {
      return failure instanceof ParleyException why && why.kind() == this;
    }
  }

  private final Kind kind;

  ParleyException(Kind kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }

  /**
   * Returns the cluster's stable code for this error, such as {@code USER_NOT_FOUND}: a name of
   * {@code ErrorReason} in parley.proto. Later releases add names. Empty if the error arose in the
   * client, except for {@code INSECURE_CONNECTION}.
   */
  public Optional<String> reason() {
    return info().map(ErrorInfo::getReason);
  }

  /**
   * Tells whether the password was right, and the account also needs a code: see {@link
   * Accounts#signIn(String, String, String, String)}. The {@link #metadata} {@code methods} lists
   * what the user has, separated by spaces: {@code authenticator}, {@code passkey} and {@code
   * recovery_code}.
   */
  public boolean needsSecondFactor() {
    return RetryRules.hasReason(this, ErrorReason.SECOND_FACTOR_REQUIRED);
  }

  /** Returns the values that belong to the {@link #reason}, such as {@code limit}. */
  public Map<String, String> metadata() {
    return info().map(ErrorInfo::getMetadataMap).orElse(Map.of());
  }

  private Optional<ErrorInfo> info() {
    return RetryRules.details(this, ErrorInfo.class).stream().findFirst();
  }
}
