package parley.frontend.mail.smtp;

/** A mail was not accepted. The message is one line for operators, without the recipient. */
public final class MailException extends Exception {
  /** Tells the sender what to retry. */
  public enum Kind {
    /** No mail can be sent now: an outage, refused credentials or an exhausted quota. */
    UNAVAILABLE,
    /** The mailbox does not exist. */
    UNKNOWN_RECIPIENT,
    /** A 4xx reply to this mail. */
    DEFERRED,
    /** Another 5xx reply to this mail, or the mail is malformed. */
    REJECTED
  }

  private final Kind kind;

  public MailException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }
}
