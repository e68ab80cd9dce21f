package parley.frontend.v1.push;

import com.google.common.collect.Maps;
import com.google.protobuf.util.Timestamps;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import parley.frontend.call.PendingCall;
import parley.frontend.notifications.Ring;
import parley.frontend.push.PushRequest;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Query;
import parley.frontend.v1.notifications.NotificationMethods;
import parley.frontend.v1.pages.AnnouncementReader;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Slice;
import parley.frontend.v1.pages.Stretch;
import parley.log.GroupRef;
import parley.proto.store.Profile;
import parley.proto.v1.Notification;

/**
 * Reads the news of one user, as that user would read them. Leaves out those that are older than
 * two days. Owned by the loop.
 *
 * @param call is signed in as the user
 */
record NewsReader(
    NotificationMethods notifications, PendingCall call, String user, PrivateAccount account) {

  static final Set<Notification.Kind> ALL_KINDS = Set.of();

  /** An announcement or a notification with its wording. */
  record Entry<T>(T source, Ring ring) {}

  /** Reads the newest announcements between two indexes, newest first. */
  Query<List<Entry<Posting>>> announcements(long behind, long upTo) {
    return AnnouncementReader.current(
            behind, upTo, Phone.URGENT_MAX, call.services().time().nowMs())
        .flatMap(NewsReader::sinceJoining)
        .flatMap(this::wordAnnouncements);
  }

  /** A new member can read a group's earlier announcements, but they are no news. */
  private static Query<List<Posting>> sinceJoining(List<Posting> all) {
    List<Integer> ids =
        all.stream()
            .map(Posting::group)
            .filter(group -> !group.isNone())
            .map(GroupRef::id)
            .distinct()
            .toList();
    return Queries.groups(List.of(), ids)
        .map(groups -> {
          Map<GroupRef, Long> since = new HashMap<>(Map.of(GroupRef.NONE, 0L));
          groups.stream()
              .filter(GroupView::isMember)
              .forEach(group -> since.put(group.ref(), group.reply().getSince()));
          return all.stream()
              .filter(one -> since.getOrDefault(one.group(), Long.MAX_VALUE) < one.index())
              .toList();
        });
  }

  private Query<List<Entry<Posting>>> wordAnnouncements(List<Posting> all) {
    return word(
        all.stream().filter(one -> isFresh(one.command().timeMs())).toList(),
        Posting::user,
        (one, author) -> Ring.announcement(one.index(), one.post().orElseThrow(), author));
  }

  /** Reads the newest page of notifications between two indexes. */
  Query<Slice<Entry<Notification>>> notifications(
      long behind, long upTo, Set<Notification.Kind> kinds) {
    Stretch stretch =
        new Stretch(
            ResumeToken.NOTIFICATIONS, call.services().timeline().cluster(), behind, upTo, upTo);
    return notifications
        .readForPhones(call, user, account, stretch, kinds)
        .flatMap(this::wordNotifications);
  }

  private Query<Slice<Entry<Notification>>> wordNotifications(Slice<Notification> page) {
    List<Notification> fresh =
        page.entries().stream().filter(it -> isFresh(Timestamps.toMillis(it.getTime()))).toList();
    long next = fresh.size() < page.entries().size() ? 0 : page.next();
    return word(fresh, this::actor, this::ring).map(entries -> new Slice<>(entries, next));
  }

  private Ring ring(Notification notification, Profile actor) {
    return notification.getKind() == Notification.Kind.GROUP_JOINED && actor.getName().equals(user)
        ? Ring.added(notification, actor)
        : Ring.of(notification, actor);
  }

  private String actor(Notification notification) {
    return notification.getUser().isEmpty() ? user : notification.getUser();
  }

  private boolean isFresh(long timeMs) {
    return timeMs > call.services().time().nowMs() - PushRequest.KEPT_MS;
  }

  /**
   * Words news with their actors' profiles. An actor may have been deleted or blocked since the
   * news were read.
   */
  private <T> Query<List<Entry<T>>> word(
      List<T> news, Function<T, String> actor, BiFunction<T, Profile, Ring> ring) {
    return Queries.profiles(news.stream().map(actor).distinct().toList(), user)
        .map(found -> Maps.uniqueIndex(found, Profile::getName))
        .map(known ->
            news.stream()
                .filter(one -> known.containsKey(actor.apply(one)))
                .map(one -> new Entry<>(one, ring.apply(one, known.get(actor.apply(one)))))
                .toList());
  }
}
