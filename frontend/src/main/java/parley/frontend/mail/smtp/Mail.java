package parley.frontend.mail.smtp;

/**
 * A plain-text mail for one recipient.
 *
 * @param id the local part of the Message-ID. A repeated mail has the same, so that mailboxes can
 *     drop it
 * @param dateMs cluster time in milliseconds since 1970
 * @param unsubscribeUrl for one-click unsubscribing (RFC 8058); empty for none
 */
public record Mail(
    String id, long dateMs, String to, String subject, String text, String unsubscribeUrl) {
  /** Omits the address and the text, which do not belong in log files. */
  @Override
  public String toString() {
    return "mail " + id;
  }
}
