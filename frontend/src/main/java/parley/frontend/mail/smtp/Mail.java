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
  /** Rejects the mail if a value could end its header or add a recipient. */
  public void validate() throws MailException {
    require(MailAddress.isValid(to), "recipient");
    require(subject.chars().noneMatch(c -> c == '\r' || c == '\n' || c == 0), "subject");
    require(id.matches("[!-~&&[^<>@]]+"), "id");
    require(unsubscribeUrl.matches("[!-~&&[^<>]]*"), "unsubscribe link");
  }

  private static void require(boolean isValid, String part) throws MailException {
    if (!isValid) {
      throw new MailException(MailException.Kind.REJECTED, "the mail has an invalid " + part);
    }
  }

  /** Omits the address and the text, which do not belong in log files. */
  @Override
  public String toString() {
    return "mail " + id;
  }
}
