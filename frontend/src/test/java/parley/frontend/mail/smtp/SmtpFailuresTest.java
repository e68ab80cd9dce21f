package parley.frontend.mail.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeMailServer;
import parley.frontend.mail.smtp.MailException.Kind;

/** Tells replies about the sender from those about one mail, in the words of real servers. */
class SmtpFailuresTest {
  private static final String UNVERIFIED =
      "554 Message rejected: Email address is not verified. The following identities failed the"
          + " check in region EU-WEST-1: ";

  @ParameterizedTest
  @ValueSource(
      strings = {
        // Microsoft
        "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException",
        "554 5.2.0 STOREDRV.Submission.Exception:OutboundSpamException; Failed to process",
        "554 5.2.252 SendAsDenied; talk@example.org not allowed to send as head@example.org",
        "554 5.2.2 Submission quota exceeded",
        "432 4.3.2 STOREDRV.ClientSubmit; sender thread limit exceeded",
        "432 4.3.2 Concurrent connections limit exceeded",
        "550 5.1.8 Access denied, bad outbound sender AS(42004)",
        "550 5.1.90 Your message can't be sent because you've reached your daily limit",
        "550 5.7.233 Your message can't be sent because your tenant exceeded its daily limit",
        "550 5.7.501 Access denied, spam abuse detected",
        "550 5.7.64 TenantAttribution; Relay Access Denied",
        "550 5.7.705 Access denied, tenant has exceeded threshold",
        "550 5.7.708 Access denied, traffic not accepted from this IP",
        "550 5.7.54 SMTP; Unable to relay recipient in non-accepted domain",
        // Google
        "550 5.7.1 Daily SMTP relay limit exceeded for user",
        "550-5.7.1 Daily SMTP relay sending\n550 5.7.1 limit exceeded for this customer.\n",
        "450 4.2.1 Peak SMTP relay limit exceeded for customer",
        "550-5.4.5 Daily user sending limit exceeded.\n550 5.4.5 For more information",
        "550 5.7.1 Invalid credentials for relay [192.0.2.1]",
        "550 5.7.0 Mail relay denied [192.0.2.1]",
        "550 5.7.0 Mail sending denied",
        // Amazon SES
        "454 Throttling failure: Daily message quota exceeded",
        "454 Throttling failure: Maximum sending rate exceeded",
        "554 Message rejected: Sending paused for this account",
        "554 Access denied: User 'talk' is not authorized to perform 'ses:SendRawEmail'",
        UNVERIFIED + "School <Talk@example.org>",
        // Exim
        "550-Verification failed for <talk@example.org>\n550 Sender verify failed",
        "550 relay not permitted",
        "550 authentication required",
        "550 Email account talk@example.org is sending too many emails - rate overlimit",
        "550 Domain example.org has exceeded the max emails per hour (200/200) allowed",
        // Postfix
        "553 5.7.1 <talk@example.org>: Sender address rejected: not owned by user head",
        "554 5.7.1 <unknown[192.0.2.1]>: Client host rejected: Access denied",
        "554 5.7.1 Service unavailable; Client host [192.0.2.1] blocked using list.example",
        "504 5.5.2 <talk>: Helo command rejected: need fully-qualified hostname",
        "454 4.7.1 <ann@example.org>: Relay access denied",
        "450 4.7.1 <talk>: SASL login name rejected: You are sending too many emails too fast.",
        "554 5.7.1 <ann@example.org>: Recipient address rejected: Email Sending Quota Exceeded",
        "452 4.3.1 Insufficient system storage"
      })
  void replyAboutTheSenderDelaysAllMails(String reply) {
    assertThat(kind(reply)).isEqualTo(Kind.UNAVAILABLE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "554 5.2.2 mailbox full; STOREDRV.Deliver.Exception:QuotaExceededException",
        "554 5.2.0 STOREDRV.Submission.Exception:InvalidRecipientsException",
        "432 4.3.2 STOREDRV.Deliver; recipient thread limit exceeded",
        "550 5.2.121 Recipient's per hour message receive limit from specific sender exceeded",
        "550 5.7.124 Sender not in allowed-senders list",
        "550 5.7.703 Messages to this recipient are blocked by your organization",
        "552 5.2.2 The recipient's inbox is out of storage space",
        "452 4.2.2 The email account that you tried to reach is over quota",
        "450 4.2.1 The user you are trying to contact is receiving mail too quickly",
        UNVERIFIED + "ann@example.org",
        "550 Mailbox is full / Blocks limit exceeded / Inode limit exceeded",
        "552 5.2.2 <ann@example.org>: Recipient address rejected: Quota exceeded",
        "550 5.7.1 <ann@example.org>: Recipient address rejected: undeliverable address: host"
            + " mx.example.org said: 554 5.7.1 Relay access denied"
      })
  void replyAboutOneMailDelaysNoOther(String reply) {
    assertThat(kind(reply)).isEqualTo(reply.startsWith("4") ? Kind.DEFERRED : Kind.REJECTED);
  }

  private static Kind kind(String reply) {
    int code = Integer.parseInt(reply.substring(0, 3));
    Mail mail = new Mail("7", 0, "ann@example.org", "Hello", "Text", "");
    return new SmtpFailures(FakeMailServer.settings(1, 0), mail)
        .of(new SMTPSendFailedException(".", code, reply, null, null, null, null))
        .kind();
  }
}
