package parley.frontend.mail.smtp;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import jakarta.mail.AuthenticationFailedException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import parley.common.config.MailSettings;
import parley.frontend.mail.smtp.MailException.Kind;

/**
 * Classifies the failures of one mail, and words them for operators.
 *
 * <p>It knows how Microsoft, Google, Amazon SES, Exim and Postfix word a reply about the sender,
 * which affects all mails. Any other wording counts against that one mail, unless it answers {@code
 * MAIL FROM}.
 */
record SmtpFailures(MailSettings settings, Mail mail) {
  private static final int REPLY_LENGTH_MAX = 300;

  /** RFC 3463. Microsoft uses 5.1.10. */
  private static final Pattern UNKNOWN_MAILBOX = Pattern.compile("^5\\d\\d[ -]5\\.1\\.10?\\b");

  /**
   * Replies about the server, or about the sender's account, address or quota. Their codes rarely
   * tell: 5.2.2 is anybody's full mailbox, and 5.7.1 any policy.
   */
  private static final Pattern AFFECTS_ALL =
      Pattern.compile(
          String.join(
              "|",
              // Shutdown, missing authentication, a full disk, and a bad sender (RFC 3463)
              "^(421|530|\\d{3} (4\\.3\\.1|5\\.1\\.[78]))\\b",
              // Microsoft. Submission uses the sender's mailbox, and delivery the recipient's.
              "^\\d{3} 5\\.(1\\.90|7\\.(57|60|64|23[236]|50[123]|70[58]|750))\\b",
              "STOREDRV\\.(ClientSubmit|Submission(?!.*InvalidRecipients))",
              "Submission ?Quota ?Exceeded|SendAsDenied|Concurrent connections limit|Unable to"
                  + " relay",
              // Google
              "^\\d{3} 5\\.4\\.5\\b|(relay|sending) (limit|quota|denied)|credentials for relay",
              // Amazon SES
              "Throttling failure|Sending (paused|suspended)|not authorized to perform",
              // Exim, also as hosting panels configure it
              "Sender verify failed|relay not permitted|authentication required",
              "sending too many|max emails per hour",
              // Postfix
              "(Sender address|Client host|Helo command|SASL login name) rejected",
              "Client host \\S+ blocked|Relay access denied"),
          Pattern.CASE_INSENSITIVE);

  /** Amazon SES lists the sender or, in its sandbox, the recipient after this. */
  private static final String UNVERIFIED = "identities failed the check";

  MailException of(Exception failure) {
    List<Throwable> causes = Throwables.getCausalChain(failure);
    for (Throwable cause : causes) {
      if (cause instanceof SMTPAddressFailedException reply && reply.getReturnCode() >= 400) {
        return ofReply(reply.getReturnCode(), reply.getMessage());
      }
      if (cause instanceof SMTPSendFailedException reply && reply.getReturnCode() >= 400) {
        return reply.getCommand().startsWith("MAIL")
            ? ofAllMails(reply.getMessage())
            : ofReply(reply.getReturnCode(), reply.getMessage());
      }
    }
    Throwable root = Throwables.getRootCause(failure);
    String detail = Objects.requireNonNullElse(root.getMessage(), root.toString());
    if (failure instanceof AuthenticationFailedException) {
      return error(
          Kind.UNAVAILABLE, "refuses the sign-in (%s): check mail.user and mail.password", detail);
    }
    if (causes.stream().anyMatch(CertificateException.class::isInstance)) {
      return error(
          Kind.UNAVAILABLE,
          "has an untrusted certificate (%s): check its name, expiry and authority",
          detail);
    }
    return error(
        Kind.UNAVAILABLE,
        "is unavailable (%s): check the server, the scheme, the port and the firewall",
        detail);
  }

  private MailException ofReply(int code, String reply) {
    if (affectsAll(reply)) {
      return ofAllMails(reply);
    }
    if (UNKNOWN_MAILBOX.matcher(reply).find()) {
      return error(Kind.UNKNOWN_RECIPIENT, "does not know the recipient (%s)", reply);
    }
    return code < 500
        ? error(Kind.DEFERRED, "defers the mail (%s)", reply)
        : error(Kind.REJECTED, "rejects the mail (%s)", reply);
  }

  private boolean affectsAll(String reply) {
    // Postfix quotes the recipient's server after "said:", and Google wraps its sentences.
    String own =
        redact(reply)
            .replaceFirst("(?s) said: .*", "")
            .replaceFirst("^(\\d{3})-", "$1 ")
            .replaceAll("\\s*\\n\\d{3}[ -](\\d\\.\\d+\\.\\d+ +)?", " ");
    return AFFECTS_ALL.matcher(own).find()
        || (own.contains(UNVERIFIED)
            && Ascii.toLowerCase(own).contains(MailAddress.key(settings.fromAddress())));
  }

  private MailException ofAllMails(String reply) {
    return error(
        Kind.UNAVAILABLE,
        "accepts no mail now (%s): check mail.from, mail.user, mail.per.hour, and that account's"
            + " quota and mailbox",
        reply);
  }

  private MailException error(Kind kind, String sentence, String detail) {
    return new MailException(
        kind,
        "mail.server=" + settings.server() + " " + sentence.formatted(oneLine(redact(detail))));
  }

  /** Servers quote the recipient, and spam filters quote links, which contain codes. */
  private String redact(String reply) {
    return reply
        .replaceAll("(?i)" + Pattern.quote(mail.to()), "RECIPIENT")
        .replaceAll(Pattern.quote(settings.origin()) + "/\\S*", "LINK");
  }

  /** Makes a server's text safe for log files and terminals. */
  static String oneLine(String reply) {
    return Ascii.truncate(reply.replaceAll("[^!-~]+", " ").strip(), REPLY_LENGTH_MAX, "...");
  }
}
