package parley.frontend.mail.smtp;

import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.UnsupportedEncodingException;
import java.util.Date;
import parley.common.config.MailSettings;

/** A {@link Mail} with the headers and the encoding in which it is sent. */
final class MimeMail extends MimeMessage {
  private static final String CHARSET = "UTF-8";

  MimeMail(Session session, MailSettings settings, Mail mail)
      throws MessagingException, UnsupportedEncodingException {
    super(session);
    String from = settings.fromAddress();
    String name = settings.fromName();
    setFrom(new InternetAddress(from, name.isEmpty() ? null : name, CHARSET));
    setRecipient(Message.RecipientType.TO, new InternetAddress(mail.to()));
    setSubject(mail.subject(), CHARSET);
    setSentDate(new Date(mail.dateMs()));
    setText(mail.text(), CHARSET);
    setHeader("Message-ID", "<" + mail.id() + from.substring(from.indexOf('@')) + ">");
    setHeader("Auto-Submitted", "auto-generated");
    setHeader("X-Auto-Response-Suppress", "All");
    if (!mail.unsubscribeUrl().isEmpty()) {
      setHeader("List-Unsubscribe", "<" + mail.unsubscribeUrl() + ">");
      setHeader("List-Unsubscribe-Post", "List-Unsubscribe=One-Click");
    }
    saveChanges();
  }

  /** Keeps the mail's own id. The default is random, and names this machine. */
  @Override
  protected void updateMessageID() {}
}
