package parley.frontend.v1.notifications;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Set;
import parley.frontend.notifications.NotificationKind;
import parley.proto.v1.ListNotificationsRequest;
import parley.proto.v1.Notification.Kind;
import parley.proto.v1.WatchHomeTimelineRequest;

/**
 * The kinds of notification that a client can show. A request's flags stand for the kinds that they
 * were released with, so a new kind is never added to one.
 */
public record KnownKinds(Set<Kind> kinds) {
  static final KnownKinds ALL = new KnownKinds(Set.copyOf(NotificationKind.where(row -> true)));

  private static final Set<Kind> WITH_TIMED_EVENTS = Set.of(Kind.POLL_CLOSED, Kind.SCHEDULE_FAILED);
  private static final Set<Kind> WITH_SHEETS =
      Set.of(Kind.SHEET_REMINDER, Kind.SHEET_CHANGED, Kind.SHEET_DELETED);

  /** Keeps a compact copy, because each stream has its own. */
  public KnownKinds {
    kinds = Sets.immutableEnumSet(kinds);
  }

  static KnownKinds of(ListNotificationsRequest request) {
    return named(request.getKnownKindsList())
        .plus(request.getWithQuotes(), Set.of(Kind.QUOTED))
        .plus(request.getWithPostAlerts(), Set.of(Kind.POSTED))
        .plus(request.getWithTimedEvents(), WITH_TIMED_EVENTS)
        .plus(request.getWithSheets(), WITH_SHEETS)
        .plus(request.getWithReportResults(), Set.of(Kind.REPORT_CLOSED));
  }

  /** Returns the kinds that a stream counts. */
  public static KnownKinds of(WatchHomeTimelineRequest request) {
    return named(request.getKnownKindsList())
        .plus(request.getWithPostAlerts(), Set.of(Kind.POSTED))
        .plus(request.getWithTimedEvents(), WITH_TIMED_EVENTS)
        .plus(request.getWithSheets(), WITH_SHEETS)
        .plus(request.getWithReportResults(), Set.of(Kind.REPORT_CLOSED));
  }

  boolean has(Kind kind) {
    return kinds.contains(kind);
  }

  private static KnownKinds named(List<String> names) {
    return new KnownKinds(
        Set.copyOf(
            NotificationKind.where(
                row -> !row.is(NotificationKind.Trait.ON_REQUEST) || names.contains(row.name()))));
  }

  private KnownKinds plus(boolean flag, Set<Kind> more) {
    return flag ? new KnownKinds(Sets.union(kinds, more)) : this;
  }
}
