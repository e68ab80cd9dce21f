package parley.frontend.mail;

import parley.frontend.background.HostSteps;
import parley.frontend.mail.smtp.Mail;

/**
 * Offers notification mails. Register it with {@link MailSender#takeNewsFrom}.
 *
 * <p>The sender asks about each subscriber once in each term, and about one member after {@link
 * MailSender#checkNews}, after a finished mail or a change of the address record, and for each
 * retry. It skips suspended and waiting users, and pauses addresses that the server does not know.
 * It retries without end, so the source must drop news that has become too old.
 */
public interface NewsSource {
  /** Runs on a blocking thread after a sync. The sender retries if it throws. */
  Offer offer(HostSteps host, String member);

  /** What to do for a member. */
  sealed interface Offer {}

  /** There is no news. */
  record Nothing() implements Offer {}

  /** Ask again after this time. */
  record Later(long delayMs) implements Offer {}

  /**
   * Send this mail.
   *
   * @param onFinished stores the progress, on the same thread, once the server has accepted the
   *     mail or has finally rejected it. It must wait without a timeout, or the mail may repeat
   */
  record Send(Mail mail, Runnable onFinished) implements Offer {}
}
