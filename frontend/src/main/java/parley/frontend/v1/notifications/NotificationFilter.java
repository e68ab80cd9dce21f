package parley.frontend.v1.notifications;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.log.Command;
import parley.log.Command.React;
import parley.log.GroupRole;
import parley.log.More;
import parley.log.NoticeGroup;
import parley.log.PostingKind;
import parley.log.ScheduledPosts;
import parley.proto.v1.ListNotificationsRequest;
import parley.proto.v1.Notification.Kind;
import parley.proto.v1.Post;

/**
 * Selects notifications by kind and group. It remembers the groups it has seen, so use it for one
 * page.
 */
final class NotificationFilter {
  private static final List<Kind> GROUPABLE = List.of(Kind.LIKED, Kind.BOOSTED, Kind.FOLLOWED);

  private final String user;
  private final Collection<Kind> kinds;
  private final boolean withQuotes;
  private final List<PostingKind> grouped;
  private final Optional<NoticeGroup> onlyGroup;
  private final Set<NoticeGroup> seen = new HashSet<>();
  private long lastAdmitted;

  /** Selects some kinds, or all if none is named. */
  NotificationFilter(String user, Collection<Kind> kinds) {
    this(user, kinds, true, List.of(), Optional.empty());
  }

  private NotificationFilter(
      String user,
      Collection<Kind> kinds,
      boolean withQuotes,
      List<PostingKind> grouped,
      Optional<NoticeGroup> onlyGroup) {
    this.user = user;
    this.kinds = kinds;
    this.withQuotes = withQuotes;
    this.grouped = grouped;
    this.onlyGroup = onlyGroup;
  }

  static NotificationFilter of(String user, ListNotificationsRequest request) {
    List<Kind> kinds = request.getKindsList();
    if (kinds.contains(Kind.KIND_UNSPECIFIED) || kinds.contains(Kind.UNRECOGNIZED)) {
      throw new InvalidInput(
          "kinds",
          "the kinds can be REPLY, MENTION, QUOTED, LIKED, BOOSTED, FOLLOWED, WAITS, REPORTED,"
              + " MODERATED, FOLLOW_REQUEST, MESSAGE, POSTED, POLL_CLOSED, SCHEDULE_FAILED,"
              + " SHEET_REMINDER, SHEET_CHANGED, SHEET_DELETED,"
              + " REPORT_CLOSED, SECOND_FACTORS_RESET, GROUP_REQUEST and GROUP_JOINED");
    }
    if (!GROUPABLE.containsAll(request.getGroupedKindsList())) {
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
        user, kinds, request.getWithQuotes(), lists(request.getGroupedKindsList()), group);
  }

  boolean wants(Kind kind) {
    return kinds.isEmpty() || kinds.contains(kind);
  }

  boolean isGrouping() {
    return !grouped.isEmpty();
  }

  /** Tells the replica which lists it can skip. */
  Lookup narrow(Lookup lookup) {
    List<Kind> stored = new ArrayList<>(kinds);
    if (!withQuotes && kinds.contains(Kind.MENTION)) {
      stored.add(Kind.QUOTED);
    }
    return lookup.notices(
        kinds.isEmpty() ? PostingKind.NOTICE_KINDS : lists(stored),
        grouped,
        onlyGroup.map(NoticeGroup::key).orElse(""));
  }

  boolean matches(Posting posting) {
    return wants(kind(posting))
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
        .filter(kind -> kind != Kind.MESSAGE && kind != Kind.POSTED)
        .map(
            kind ->
                switch (kind) {
                  case MENTION -> PostingKind.NOTICES;
                  case REPLY -> PostingKind.REPLY_NOTICES;
                  case QUOTED -> PostingKind.QUOTE_NOTICES;
                  case LIKED -> PostingKind.LIKE_NOTICES;
                  case BOOSTED -> PostingKind.BOOST_NOTICES;
                  case FOLLOWED -> PostingKind.FOLLOW_NOTICES;
                  case FOLLOW_REQUEST -> PostingKind.REQUEST_NOTICES;
                  default -> PostingKind.OTHER_NOTICES;
                })
        .distinct()
        .toList();
  }

  Kind kind(Posting posting) {
    if (posting.command() instanceof React react) {
      return react.kind() == React.Kind.LIKE ? Kind.LIKED : Kind.BOOSTED;
    } else if (posting.command() instanceof Command.CreateUser) {
      return Kind.WAITS;
    } else if (posting.command() instanceof Command.RequestFollow) {
      return Kind.FOLLOW_REQUEST;
    } else if (posting.command() instanceof Command.SetMembership set) {
      return set.role() == GroupRole.REQUESTED ? Kind.GROUP_REQUEST : Kind.GROUP_JOINED;
    } else if (posting.command() instanceof Command.Report) {
      return Kind.REPORTED;
    } else if (posting.command() instanceof Command.CloseReport) {
      return Kind.REPORT_CLOSED;
    } else if (posting.command() instanceof Command.RemovePost) {
      return Kind.MODERATED;
    } else if (posting.command() instanceof Command.RemoveSecondFactors) {
      return Kind.SECOND_FACTORS_RESET;
    } else if (posting.command() instanceof Command.EndPoll) {
      return Kind.POLL_CLOSED;
    } else if (posting.command() instanceof Command.SheetStep step) {
      return switch (step.kind()) {
        case REMIND -> Kind.SHEET_REMINDER;
        case CHANGED -> Kind.SHEET_CHANGED;
        case DELETED -> Kind.SHEET_DELETED;
        case CLOSE, RELEASE ->
            throw new IllegalArgumentException(
                "step %d notifies nobody".formatted(posting.index()));
      };
    } else if (ScheduledPosts.isFailure(posting.command())) {
      return Kind.SCHEDULE_FAILED;
    } else if (posting.command() instanceof Command.TalkMessage) {
      return Kind.MESSAGE;
    } else if (posting.command() instanceof Command.Post post
        && More.decode(post.more()).onlyQuotes(user)) {
      return withQuotes ? Kind.QUOTED : Kind.MENTION;
    } else if (posting.source() == PostingPage.Source.POST_ALERTS
        && posting.post().filter(post -> addresses(post, user)).isEmpty()) {
      return Kind.POSTED;
    }
    return posting
        .post()
        .map(post -> post.getReplyToAuthor().equals(user) ? Kind.REPLY : Kind.MENTION)
        .orElse(Kind.FOLLOWED);
  }

  private static boolean addresses(Post post, String user) {
    return post.getReplyToAuthor().equals(user) || post.getMentionsList().contains(user);
  }
}
