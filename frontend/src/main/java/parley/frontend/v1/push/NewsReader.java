package parley.frontend.v1.push;

import com.google.common.collect.Maps;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.PendingCall;
import parley.frontend.push.PushRequest;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.v1.pages.AnnouncementReader;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.ResumeToken;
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
    FrontendServices services,
    NotificationPages pages,
    PendingCall call,
    String user,
    PrivateAccount account) {

  static final Set<Notification.Kind> ALL_KINDS = Set.of();
  static final Set<Notification.Kind> URGENT_KINDS =
      Set.of(
          Notification.Kind.REPLY,
          Notification.Kind.MENTION,
          Notification.Kind.QUOTED,
          Notification.Kind.MESSAGE);

  /** An announcement or a notification with its wording. */
  record Entry<T>(T source, Ring ring) {}

  /** Reads the newest announcements between two indexes, newest first. */
  void announcements(long behind, long upTo, Consumer<List<Entry<Posting>>> then) {
    new AnnouncementReader(services, call::isPending, call.reader(), Phone.URGENT_MAX)
        .readCurrent(behind, upTo, all -> sinceJoining(all, kept -> word(kept, then)));
  }

  /** A new member can read a group's earlier announcements, but they are no news. */
  private void sinceJoining(List<Posting> all, Consumer<List<Posting>> then) {
    List<Integer> ids =
        all.stream()
            .map(Posting::group)
            .filter(group -> !group.isNone())
            .map(GroupRef::id)
            .distinct()
            .toList();
    Consumer<List<GroupView>> found =
        groups -> {
          Map<GroupRef, Long> since = new HashMap<>(Map.of(GroupRef.NONE, 0L));
          groups.stream()
              .filter(GroupView::isMember)
              .forEach(group -> since.put(group.ref(), group.reply().getSince()));
          then.accept(
              all.stream()
                  .filter(one -> since.getOrDefault(one.group(), Long.MAX_VALUE) < one.index())
                  .toList());
        };
    services.ask(call, call.reader(), Queries.groups(List.of(), ids), found);
  }

  private void word(List<Posting> announcements, Consumer<List<Entry<Posting>>> then) {
    List<Posting> fresh =
        announcements.stream()
            .filter(one -> isFresh(PostMapping.time(one.command().timeMs())))
            .toList();
    profiles(
        fresh.stream().map(Posting::user),
        known ->
            then.accept(
                fresh.stream()
                    .filter(one -> known.containsKey(one.user()))
                    .map(
                        one ->
                            new Entry<>(
                                one,
                                Ring.announcement(
                                    one.index(), one.post().orElseThrow(), known.get(one.user()))))
                    .toList()));
  }

  /**
   * Reads the newest page of notifications between two indexes.
   *
   * @param then see {@link NotificationPages#read}
   */
  void notifications(
      long behind,
      long upTo,
      Set<Notification.Kind> kinds,
      ObjLongConsumer<List<Entry<Notification>>> then) {
    Stretch stretch =
        new Stretch(ResumeToken.NOTIFICATIONS, services.timeline().cluster(), behind, upTo, upTo);
    pages.read(call, user, account, stretch, kinds, (page, next) -> word(page, next, then));
  }

  private void word(
      List<Notification> page, long next, ObjLongConsumer<List<Entry<Notification>>> then) {
    List<Notification> fresh = page.stream().filter(it -> isFresh(it.getTime())).toList();
    profiles(
        fresh.stream().map(this::actor),
        known ->
            then.accept(
                fresh.stream()
                    .filter(notification -> known.containsKey(actor(notification)))
                    .map(one -> new Entry<>(one, ring(one, known.get(actor(one)))))
                    .toList(),
                fresh.size() < page.size() ? 0 : next));
  }

  private Ring ring(Notification notification, Profile actor) {
    return notification.getKind() == Notification.Kind.GROUP_JOINED && actor.getName().equals(user)
        ? Ring.added(notification, actor)
        : Ring.of(notification, actor);
  }

  private String actor(Notification notification) {
    return notification.getUser().isEmpty() ? user : notification.getUser();
  }

  private boolean isFresh(Timestamp time) {
    return Timestamps.toMillis(time) > services.time().nowMs() - PushRequest.KEPT_MS;
  }

  /** Reads users by name. A user may have been deleted or blocked since the news were read. */
  private void profiles(Stream<String> users, Consumer<Map<String, Profile>> then) {
    services.ask(
        call,
        call.reader(),
        Queries.profiles(users.distinct().toList(), user),
        found -> then.accept(Maps.uniqueIndex(found, Profile::getName)));
  }
}
