package parley.frontend.mail.smtp;

/** A connection to a mail server that opens on demand. One thread sends; any thread may close. */
public interface MailTransport extends AutoCloseable {
  /** Blocks until the server has accepted the mail, and returns its reply. Each wait is bounded. */
  String send(Mail mail) throws MailException;

  /** Ends the connection without blocking. The next mail opens a new one. */
  @Override
  void close();
}
