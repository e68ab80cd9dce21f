package parley.frontend.v1.notifications;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import parley.frontend.notifications.NotificationKind;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Query;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.SheetMapping;
import parley.log.Command;
import parley.log.SeriesRecords;
import parley.log.SheetCommands.Step;
import parley.proto.records.HealthNotice;
import parley.proto.records.StoredSeries;
import parley.proto.store.PollResults;
import parley.proto.store.SheetAction.KindCase;
import parley.proto.store.SheetClaim;
import parley.proto.v1.Notification;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.proto.v1.Report;

/** Converts an entry into a notification, according to the subject of its kind. */
final class NotificationMapping {
  private NotificationMapping() {}

  static boolean isGone(NotificationKind row, Posting posting) {
    return row.subject() == NotificationKind.Subject.POLL
        && posting.post().map(post -> isObsolete(posting.command(), post)).orElse(true);
  }

  /**
   * The reminded user is notified of the change instead. That is not so for a refused voter, whose
   * step is a reminder without a round before log format 39.
   */
  private static boolean isObsolete(Command command, Post post) {
    return command instanceof Step step
        && (step.is(KindCase.REMIND) || step.is(KindCase.REFUSED))
        && (post.getPoll().getSheet().getCancelled()
            || step.action().getRemind().getAskedMs() != 0
                && post.getPoll().getSheet().getChangesList().stream()
                    .anyMatch(it ->
                        SheetMapping.isMove(it)
                            && SheetMapping.millis(it.getTime()) >= step.timeMs()));
  }

  private static Notification.Builder ofSheet(
      Step step, Poll poll, Notification.Builder notification) {
    notification.setAbout(step.by());
    if (step.is(KindCase.CHANGED)) {
      poll.getSheet().getChangesList().stream()
          .filter(change -> change.getRevision() == step.action().getChanged().getRevision())
          .forEach(notification::addSheetChanges);
    }
    List<Integer> lost = step.action().getFreed().getLostList();
    IntStream.range(0, Math.min(lost.size(), poll.getOptionsCount()))
        .filter(option -> lost.get(option) > 0)
        .forEach(notification::addFreedOptions);
    return notification;
  }

  /**
   * Adds who has got a place, for a reader who is the notified user. The step cannot name them,
   * because names must stay erasable.
   */
  static Query<List<Notification>> withPlacedPeople(List<Notification> page) {
    Predicate<Notification> isPlace = it -> it.getKind() == Notification.Kind.SHEET_PLACE_GIVEN;
    if (page.stream().noneMatch(isPlace)) {
      return Query.answered(page);
    }
    Lookup lookup = new Lookup();
    page.stream()
        .filter(isPlace)
        .map(it -> it.getPost().getIndex())
        .distinct()
        .forEach(lookup::poll);
    return lookup.map(found ->
        page.stream().map(it -> isPlace.test(it) ? withPlacedPeople(it, found) : it).toList());
  }

  private static Notification withPlacedPeople(Notification one, Lookup.Found found) {
    List<SheetClaim> placed =
        found
            .reply()
            .getPollsOrDefault(one.getPost().getIndex(), PollResults.getDefaultInstance())
            .getOwnClaimsList()
            .stream()
            .filter(claim -> claim.getWaited() && !claim.getWaits())
            .toList();
    return one.toBuilder().addAllPlacedPeople(SheetMapping.people(placed)).build();
  }

  /** Begins the notification for an entry of the given kind. */
  static Notification.Builder describe(NotificationKind row, Posting posting) {
    Notification.Builder notification = Notification.newBuilder().setGroup(posting.group().name());
    return switch (row.subject()) {
      case ACTOR -> notification.setUser(posting.user());
      case POLL ->
          (posting.command() instanceof Step step
                  ? ofSheet(step, posting.post().orElseThrow().getPoll(), notification)
                  : notification)
              .setUser(posting.user());
      case MEMBER -> {
        var set = (Command.SetMembership) posting.command();
        boolean isByManager = !set.name().equals(set.member());
        yield notification
            .setUser(set.member())
            .setAbout(isByManager ? set.name() : posting.deed().by());
      }
      case REPORT ->
          notification
              .setUser(posting.user())
              .setAbout(((Command.Report) posting.command()).about());
      case REPORT_RESULT -> {
        var close = (Command.CloseReport) posting.command();
        yield notification
            .setUser(posting.user())
            .setAbout(close.about())
            .setReportResult(Report.Result.valueOf(close.result().name()));
      }
      case RULE -> notification.setRule(posting.deed().rule());
      case HEALTH -> {
        HealthNotice notice = HealthNotifier.decode(((Command.Put) posting.command()).value());
        yield notification
            .setUser(posting.user())
            .setTime(PostMapping.time(notice.getTimeMs()))
            .addAllProblems(notice.getProblemsList());
      }
      case SERIES -> {
        StoredSeries series =
            SeriesRecords.in(posting.command()).orElse(StoredSeries.getDefaultInstance());
        yield notification
            .setUser(posting.user())
            .setGroup(series.getGroup().getName())
            .setTime(PostMapping.time(series.getStoppedMs()));
      }
      case DATES -> {
        Step step = (Step) posting.command();
        var notice = step.action().getSeriesChanged();
        notification
            .getDatesBuilder()
            .setAdded(notice.getAdded())
            .setMoved(notice.getMoved())
            .setRemoved(notice.getRemoved())
            .setFirstTime(PostMapping.time(notice.getFirstMs()));
        yield notification.setUser(posting.user()).setAbout(step.by());
      }
      case NOTHING -> notification;
    };
  }
}
