package parley.frontend.newsmail;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import parley.frontend.background.HostSteps;
import parley.frontend.mail.AddressBook;
import parley.frontend.mail.NewsSource;
import parley.frontend.mail.smtp.Mail;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.v1.push.NewsItem;
import parley.frontend.v1.push.NewsItem.Kind;
import parley.frontend.v1.push.UnreadNews;
import parley.log.Command;
import parley.log.RecordKind;
import parley.log.StoredValues;
import parley.proto.records.MailProgress;
import parley.proto.records.StoredEmail;
import parley.proto.store.RecordsReply;

/**
 * Decides whether a member's notification mail is due. The answer depends only on the log and on
 * cluster time, so a failover changes neither the delay nor the hourly limit.
 */
final class NewsOffers implements NewsSource {
  private static final long INTERVAL_MS = TimeUnit.HOURS.toMillis(1);

  /** A stored time that is further in the future means that the clock was set back. */
  private static final long SKEW_MS_MAX = TimeUnit.MINUTES.toMillis(1);

  private final UnreadNews unread;
  private final String origin;
  private final long delayMs;

  /**
   * The applied index at the first offer, which no restored entry exceeds. A member's own first
   * offer may come hours later, and because of a new item.
   */
  private volatile long startIndex;

  /** 0 until a member's progress reveals a restore. */
  private volatile long restartIndex;

  /**
   * @param origin the beginning of links
   * @param delayMs how long an item stays unread before it causes a mail
   */
  NewsOffers(UnreadNews unread, String origin, long delayMs) {
    this.unread = unread;
    this.origin = origin;
    this.delayMs = delayMs;
  }

  @Override
  public Offer offer(HostSteps host, String member) {
    if (startIndex == 0) {
      startIndex = host.onLoop(host.services().timeline()::appliedIndex);
    }
    Optional<RecordsReply.Record> stored = host.record(member, RecordKind.EMAIL, 0);
    StoredEmail email = stored.map(AddressBook::decode).orElse(StoredEmail.getDefaultInstance());
    if (email.getAddress().isEmpty()) {
      return new Nothing();
    }
    MailProgress progress = progress(host, member);
    PrivateAccount account = host.accountOrBlank(member);
    if (mayHaveLeft(account, host.nowMs())) {
      return new Nothing();
    }
    // A new address or switch applies only to later items.
    long afterIndex = Math.max(progress.getMailedIndex(), stored.orElseThrow().getIndex());
    UnreadNews.Query query = new UnreadNews.Query(member, account, kinds(email), afterIndex);
    UnreadNews.Found found = host.await(result -> unread.read(query, result));
    if (found.items().isEmpty()) {
      return new Nothing();
    }
    long waitMs = waitMs(found.items(), progress.getMailedMs(), host.nowMs());
    return waitMs > 0
        ? new Later(waitMs)
        : new Send(
            mail(host, query, email, found),
            () ->
                store(
                    host,
                    member,
                    progress.toBuilder()
                        .setMailedIndex(found.lastIndex())
                        .setMailedMs(host.nowMs())));
  }

  /** Single sign-on removes only the tokens of a leaver. */
  private static boolean mayHaveLeft(PrivateAccount account, long nowMs) {
    return account.isLinked()
        && account.tokens().stream().noneMatch(token -> token.expiresMs() > nowMs);
  }

  private static Set<Kind> kinds(StoredEmail email) {
    Set<Kind> kinds = EnumSet.allOf(Kind.class);
    kinds.removeIf(kind -> !isWanted(kind, email));
    return kinds;
  }

  private static boolean isWanted(Kind kind, StoredEmail email) {
    return switch (kind) {
      case COMMUNITY_ANNOUNCEMENT, GROUP_ANNOUNCEMENT -> email.getAnnouncements();
      case MESSAGE -> email.getMessages();
      case MENTION -> email.getMentions();
    };
  }

  /** Returns the time until the first item is due. Announcements bypass the hourly limit. */
  private long waitMs(List<NewsItem> items, long mailedMs, long nowMs) {
    long limitMs = remainingMs(mailedMs, INTERVAL_MS, nowMs);
    return items.stream()
        .mapToLong(item ->
            Math.max(
                remainingMs(item.timeMs(), delayMs, nowMs),
                item.kind().isAnnouncement() ? 0 : limitMs))
        .min()
        .orElseThrow();
  }

  private static long remainingMs(long startMs, long durationMs, long nowMs) {
    return startMs > nowMs + SKEW_MS_MAX ? 0 : startMs + durationMs - nowMs;
  }

  private Mail mail(
      HostSteps host, UnreadNews.Query query, StoredEmail email, UnreadNews.Found found) {
    String name = host.community().settings().name();
    NewsMailText text =
        new NewsMailText(
            origin,
            name.isEmpty() ? "Parley" : name,
            query.user(),
            found.language(),
            found.items());
    String link = origin + UnsubscribePage.path(query.user(), email.getUnsubscribeSecret());
    // Mailboxes drop a repeated id, so a mail with a newer item needs another.
    long newestIndex = found.items().stream().mapToLong(NewsItem::index).max().orElseThrow();
    String id = "news.%x.%x.%x".formatted(host.cluster(), query.account().id(), newestIndex);
    return new Mail(id, host.nowMs(), email.getAddress(), text.subject(), text.body(link), link);
  }

  /**
   * Reads the progress, and restarts it at {@link #restartIndex} after a restore. Stores it before
   * the first mail, because only an existing record reveals a restore.
   */
  private MailProgress progress(HostSteps host, String member) {
    Optional<MailProgress> stored =
        host.record(member, RecordKind.MAIL_STATE, 0).map(NewsOffers::decode);
    if (stored.isEmpty()) {
      return store(host, member, MailProgress.newBuilder());
    }
    return stored.get().getCluster() == host.cluster()
        ? stored.get()
        : store(host, member, restarted(host));
  }

  /** Senders check members by name, so the first page shows where an earlier one has restarted. */
  private MailProgress.Builder restarted(HostSteps host) {
    if (restartIndex == 0) {
      long cluster = host.cluster();
      restartIndex =
          host.ask(Queries.recordPage(RecordKind.MAIL_STATE, 0, "")).byOwner().values().stream()
              .map(NewsOffers::decode)
              .filter(other -> other.getCluster() == cluster && other.getRestartIndex() != 0)
              .mapToLong(MailProgress::getRestartIndex)
              .reduce(startIndex, Math::min);
    }
    return MailProgress.newBuilder().setMailedIndex(restartIndex).setRestartIndex(restartIndex);
  }

  private static MailProgress decode(RecordsReply.Record stored) {
    return StoredValues.decode(MailProgress.parser(), stored.getValue());
  }

  /** The log refuses the write only for a removed or suspended member, whom the sender skips. */
  private static MailProgress store(HostSteps host, String member, MailProgress.Builder next) {
    MailProgress progress = next.setCluster(host.cluster()).build();
    host.withoutTimeout()
        .submit(
            RecordKind.MAIL_STATE.put(member, 0, progress.toByteString(), Command.RecordWrite.ANY));
    return progress;
  }
}
