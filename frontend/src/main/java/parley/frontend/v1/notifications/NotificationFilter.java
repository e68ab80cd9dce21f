package parley.frontend.v1.notifications;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.notifications.NotificationKind;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.log.NoticeGroup;
import parley.log.PostingKind;
import parley.proto.v1.ListNotificationsRequest;
import parley.proto.v1.Notification.Kind;

/**
 * Selects notifications by kind and group. It remembers the groups it has seen, so use it for one
 * page.
 */
final class NotificationFilter {

  /** What a client gets in place of a kind that it does not know. */
  private static final Map<Kind, Kind> FALLBACKS =
      Map.of(Kind.QUOTED, Kind.MENTION, Kind.SHEET_CANCELLED, Kind.SHEET_CHANGED);

  private final String user;
  private final Collection<Kind> kinds;
  private final KnownKinds known;
  private final List<PostingKind> grouped;
  private final Optional<NoticeGroup> onlyGroup;
  private final Set<NoticeGroup> seen = new HashSet<>();
  private long lastAdmitted;

  /** Selects some kinds, or all if none is named. */
  NotificationFilter(String user, Collection<Kind> kinds, KnownKinds known) {
    this(user, kinds, known, List.of(), Optional.empty());
  }

  private NotificationFilter(
      String user,
      Collection<Kind> kinds,
      KnownKinds known,
      List<PostingKind> grouped,
      Optional<NoticeGroup> onlyGroup) {
    this.user = user;
    this.kinds = kinds;
    this.known = known;
    this.grouped = grouped;
    this.onlyGroup = onlyGroup;
  }

  static NotificationFilter of(String user, ListNotificationsRequest request) {
    List<Kind> kinds = request.getKindsList();
    if (kinds.contains(Kind.KIND_UNSPECIFIED) || kinds.contains(Kind.UNRECOGNIZED)) {
      throw new InvalidInput(
          "kinds",
          "a kind is unspecified or unknown: use values of Notification.Kind, such as MENTION");
    }
    if (!NotificationKind.GROUPABLE.containsAll(request.getGroupedKindsList())) {
      throw new InvalidInput(
          "grouped_kinds", "the grouped_kinds can be LIKED, BOOSTED and FOLLOWED");
    }
    Optional<NoticeGroup> group = NoticeGroup.parse(request.getGroupKey());
    if (group.isEmpty() && !request.getGroupKey().isEmpty()) {
      throw new InvalidInput(
          "group_key",
          "the group_key %s is not valid: use one from a response"
              .formatted(ApiError.quote(request.getGroupKey())));
    }
    return new NotificationFilter(
        user, kinds, KnownKinds.of(request), lists(request.getGroupedKindsList()), group);
  }

  boolean wants(Kind kind) {
    return known.has(kind) && (kinds.isEmpty() || kinds.contains(kind));
  }

  KnownKinds known() {
    return known;
  }

  boolean isGrouping() {
    return !grouped.isEmpty();
  }

  /** Tells the replica which lists it can skip. */
  Lookup narrow(Lookup lookup) {
    List<Kind> stored = new ArrayList<>(kinds);
    FALLBACKS.keySet().stream()
        .sorted()
        .filter(kind -> kinds.contains(shownAs(kind)))
        .forEach(stored::add);
    return lookup.notices(
        kinds.isEmpty() ? PostingKind.NOTICE_KINDS : lists(stored),
        grouped,
        onlyGroup.map(NoticeGroup::key).orElse(""));
  }

  boolean matches(Posting posting) {
    NotificationKind row = row(posting);
    return wants(row.kind())
        && !NotificationMapping.isGone(row, posting)
        && (onlyGroup.isEmpty()
            || onlyGroup.equals(NoticeGroup.of(posting.command())) && !posting.user().equals(user));
  }

  /** Admits a notification to the page, unless an earlier one stands for its group. */
  boolean admit(Posting posting) {
    boolean isFirst = group(posting).map(seen::add).orElse(true);
    if (isFirst) {
      lastAdmitted = posting.index();
    }
    return isFirst;
  }

  /**
   * Returns the index of the last admitted notification, even if the page had no room; 0 for none.
   */
  long lastAdmitted() {
    return lastAdmitted;
  }

  /** Returns the group for which a notification stands; empty if its kind is not grouped. */
  Optional<NoticeGroup> group(Posting posting) {
    return NoticeGroup.of(posting.command()).filter(group -> grouped.contains(group.kind()));
  }

  private static List<PostingKind> lists(Collection<Kind> kinds) {
    return kinds.stream()
        .flatMap(kind -> NotificationKind.of(kind).source().list().stream())
        .distinct()
        .toList();
  }

  /** Classifies an entry for this client. */
  NotificationKind row(Posting posting) {
    return NotificationKind.of(shownAs(NotificationKind.of(posting, user).kind()));
  }

  private Kind shownAs(Kind kind) {
    return known.has(kind) ? kind : FALLBACKS.getOrDefault(kind, kind);
  }
}
