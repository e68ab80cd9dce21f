package parley.frontend.v1.push;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import com.google.protobuf.util.Timestamps;
import io.grpc.Status;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.frontend.error.Requester;
import parley.frontend.i18n.HealthText;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.SheetText;
import parley.frontend.notifications.Ring;
import parley.frontend.push.PushMessage;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.notifications.NotificationMethods;
import parley.frontend.v1.pages.AnnouncementReader;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.push.NewsItem.Kind;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.talks.TalkNews;
import parley.proto.v1.Notification;
import parley.proto.v1.Post;

/**
 * Reads a member's unread announcements, direct messages, mentions, replies and news of sign-up
 * sheets of the last two days, under the rules of push notifications. It needs no token, so the
 * result may go only to that member. Owned by the loop.
 */
public record UnreadNews(
    FrontendServices services,
    NotificationMethods notifications,
    TalkNews talks,
    PersonalRulesCache personal) {
  private static final Logger LOG = LoggerFactory.getLogger(UnreadNews.class);
  private static final int ITEMS_MAX = 20;

  /** Selects a member's items after an index. */
  public record Query(String user, PrivateAccount account, Set<Kind> kinds, long afterIndex) {}

  /**
   * The answer to a query.
   *
   * @param items at most 20, ordered by kind, then newest first
   * @param lastIndex the last index that was searched
   * @param language the member's language
   */
  public record Found(List<NewsItem> items, long lastIndex, Language language) {}

  /** Reads as of the newest applied index. Cancelling the result stops the search. */
  public void read(Query query, CompletableFuture<Found> result) {
    personal.read(
        query.user,
        Requester.of(result),
        rules -> new Search(this, query, rules.language(), result).begin());
  }

  private static final class Search implements PendingCall {
    private final UnreadNews parts;
    private final Query query;
    private final Language language;
    private final CompletableFuture<Found> result;
    private final NewsReader news;
    private final long lastIndex;
    private final long seenIndex;

    /** By index, so that an announcement that mentions the member appears once. */
    private final Map<Long, NewsItem> items = new HashMap<>();

    private final Set<Long> dismissed = new HashSet<>();

    Search(UnreadNews parts, Query query, Language language, CompletableFuture<Found> result) {
      this.parts = parts;
      this.query = query;
      this.language = language;
      this.result = result;
      news = new NewsReader(parts.notifications, this, query.user, query.account);
      lastIndex = parts.services.timeline().appliedIndex();
      seenIndex = query.account.seenIndex();
    }

    void begin() {
      ask(reader(), news.announcements(query.afterIndex, lastIndex), this::onAnnouncements);
    }

    private void onAnnouncements(List<NewsReader.Entry<Posting>> announcements) {
      List<Posting> listed = Lists.transform(announcements, NewsReader.Entry::source);
      ask(
          reader(),
          AnnouncementReader.dismissed(query.user, query.account.id(), listed),
          versions -> {
            dismissed.addAll(versions);
            announcements.forEach(one -> addAnnouncement(one.source(), one.ring()));
            readTalks();
          });
    }

    private void readTalks() {
      NamedUser user = new NamedUser("user", query.user);
      ask(
          reader(),
          parts.talks.findUnread(this, user, query.account, query.afterIndex, lastIndex),
          unreadTalks -> readNotifications(lastIndex, unreadTalks));
    }

    private void readNotifications(long upTo, List<Long> unreadTalks) {
      ask(
          reader(),
          news.notifications(query.afterIndex, upTo, NotificationMethods.URGENT_KINDS),
          page -> {
            page.entries().forEach(one -> addNotification(one.source(), one.ring(), unreadTalks));
            if (page.next() != 0 && items.size() < ITEMS_MAX) {
              readNotifications(page.next() - 1, unreadTalks);
            } else {
              finish();
            }
          });
    }

    private void addAnnouncement(Posting posting, Ring ring) {
      Post post = posting.post().orElseThrow();
      // Seeing or clearing the list of notifications does not mark an announcement as read.
      if (!dismissed.contains(posting.index()) && !posting.user().equals(query.user)) {
        add(
            posting.group().isNone() ? Kind.COMMUNITY_ANNOUNCEMENT : Kind.GROUP_ANNOUNCEMENT,
            ring,
            posting.command().timeMs(),
            post.getWarning().isEmpty()
                ? SheetText.withDetails(post, language)
                : post.getWarning());
      }
    }

    private void addNotification(Notification one, Ring ring, List<Long> unreadTalks) {
      Notification.Kind kind = one.getKind();
      long timeMs = Timestamps.toMillis(one.getTime());
      if (kind == Notification.Kind.MESSAGE && unreadTalks.contains(one.getMessage().getTalk())) {
        add(Kind.MESSAGE, ring, timeMs, "");
      } else if (kind != Notification.Kind.MESSAGE
          && one.getIndex() > seenIndex
          && !dismissed.contains(one.getIndex())) {
        boolean namesEvent = kind == Notification.Kind.SHEET_CANCELLED;
        String text =
            namesEvent ? SheetText.title(one.getPost()) : HealthText.details(one, language);
        add(Kind.MENTION, ring, timeMs, text);
      }
    }

    private void add(Kind kind, Ring ring, long timeMs, String text) {
      if (query.kinds.contains(kind)) {
        PushMessage words = ring.message();
        items.putIfAbsent(
            ring.index(),
            new NewsItem(kind, ring.index(), timeMs, words.title(), text, words.url()));
      }
    }

    private void finish() {
      Comparator<NewsItem> order =
          Comparator.comparing(NewsItem::kind)
              .thenComparing(NewsItem::index, Comparator.reverseOrder());
      result.complete(
          new Found(
              items.values().stream().sorted(order).limit(ITEMS_MAX).toList(),
              lastIndex,
              language));
    }

    @Override
    public FrontendServices services() {
      return parts.services;
    }

    @Override
    public boolean isPending() {
      return !result.isDone();
    }

    @Override
    public Principal caller() {
      return new Principal.SignedIn(query.user, ByteString.EMPTY, query.account.standing())
          .withGroups();
    }

    /** Finds nothing, for example because the member was suspended during the search. */
    @Override
    public void fail(Status status) {
      LOG.debug("The notifications of '{}' can't be read: {}", query.user, status);
      items.clear();
      finish();
    }
  }
}
