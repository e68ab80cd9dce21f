package parley.frontend.mail.smtp;

/** A connection to a mail server that opens on demand. One thread sends; any thread may close. */
public interface MailTransport extends AutoCloseable {
  /** Blocks until the server has accepted the mail, and returns its reply. Each wait is bounded. */
  String send(Mail mail) throws MailException;

  /** Fails the mail in flight, if there is one, without blocking. */
  void abort();

  /**
   * Ends the session, and waits briefly for the server. Aborts a mail in flight instead. The next
   * mail opens a new connection.
   */
  @Override
  void close();
}
