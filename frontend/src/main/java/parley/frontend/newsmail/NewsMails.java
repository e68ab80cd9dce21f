package parley.frontend.newsmail;

import java.time.Duration;
import parley.frontend.background.HostSteps;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.mail.MailSender;
import parley.frontend.push.PushRequest;
import parley.frontend.v1.push.UnreadNews;
import parley.frontend.web.Router;
import parley.log.GroupRef;

/** Tells the mail sender which members may have something new. Owned by the loop. */
public final class NewsMails implements NoticeListener {
  private final HostSteps host;
  private final MailSender sender;
  private final long delayMs;

  /**
   * @param delaySeconds how long an item stays unread before it causes a mail
   */
  public NewsMails(HostSteps host, MailSender sender, int delaySeconds) {
    this.host = host;
    this.sender = sender;
    delayMs = Duration.ofSeconds(delaySeconds).toMillis();
  }

  /**
   * Turns notification mails on. Call it before the loop starts.
   *
   * @param origin the beginning of links, such as {@code https://talk.example.org}
   */
  public void start(UnreadNews unread, String origin) {
    sender.takeNewsFrom(new NewsOffers(unread, origin, delayMs));
    host.services().timeline().onNotices(this);
  }

  /** Adds the routes below {@code /mail/unsubscribe}. */
  public void addTo(Router router) {
    new UnsubscribePage(host).addTo(router);
  }

  @Override
  public void onNoticed(String user) {
    sender.checkNews(user, delayMs);
  }

  @Override
  public void onTalkChanged(String user) {
    onNoticed(user);
  }

  @Override
  public void onAnnounced(long index, GroupRef group) {
    sender.checkAudience(group, delayMs, PushRequest.KEPT_MS);
  }

  /** Does nothing, because each attempt reads the items again. */
  @Override
  public void onRemoved(String author, long post) {}
}
