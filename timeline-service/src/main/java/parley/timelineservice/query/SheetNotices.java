package parley.timelineservice.query;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import parley.log.GroupRole;
import parley.log.Poll;
import parley.log.SheetCommands.SheetWork;
import parley.log.SheetCommands.Step;
import parley.proto.store.Sheet;
import parley.proto.store.SheetAction;
import parley.proto.store.SheetAction.KindCase;
import parley.proto.store.SheetAction.Notice;
import parley.timelineservice.state.collections.IdSet;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.sheets.Sheets;

/**
 * Finds the next batch of users whom a sign-up sheet must notify. Each step holds the progress of
 * its round. For one thread and one request.
 *
 * @param limit the most users of one batch
 */
record SheetNotices(Community community, long post, Sheets.Snapshot sheet, int limit) {
  private static final long REMINDER_LEAD_MS = Duration.ofDays(1).toMillis();

  /** A reminder soon after the post would tell nobody anything new. */
  private static final long REMINDER_AGE_MS_MIN = Duration.ofHours(12).toMillis();

  /** Creates the step that replaces the last one of its kind. */
  SheetWork step(SheetAction.Builder action) {
    return new SheetWork(sheet.author(), post, action, sheet.indexOf(action.getKindCase()));
  }

  /**
   * Returns the cluster time of the automatic reminder; empty if it is off or sent. An organizer's
   * reminder of the day before takes its place.
   */
  Optional<Long> reminderMs(Poll poll, long postedMs, long nowMs) {
    long askedMs = sheet.action(KindCase.REMIND).getRemind().getAskedMs();
    return Optional.of(poll.endsMs() - REMINDER_LEAD_MS)
        .filter(any -> poll.sheet().orElseThrow().getReminds() && !poll.hasEnded(nowMs))
        .filter(
            dueMs -> dueMs >= postedMs + REMINDER_AGE_MS_MIN && askedMs < dueMs - REMINDER_LEAD_MS);
  }

  /** Continues a round of reminders, or else begins one if it is due. */
  Optional<SheetWork> reminder(long nowMs, boolean isDue) {
    Optional<Step> last = sheet.last(KindCase.REMIND);
    SheetAction.Reminder round = sheet.action(KindCase.REMIND).getRemind();
    if (last.isPresent() && round.getNextUser() < IdSet.END) {
      return Optional.of(remind(round.getAskedMs(), round.getNextUser(), last.get().organizer()));
    }
    return isDue ? Optional.of(remind(nowMs, 0, sheet.author())) : Optional.empty();
  }

  private SheetWork remind(long askedMs, long fromUser, String organizer) {
    int[] batch = unanswered(fromUser);
    var round = SheetAction.Reminder.newBuilder().setAskedMs(askedMs).setNextUser(after(batch));
    return telling(SheetAction.newBuilder().setRemind(round), organizer, names(batch));
  }

  /** Notifies the users whose waiting tickets have moved up into an option's places. */
  Optional<SheetWork> promotion(Sheet present) {
    if (!sheet.hasWaiters()) {
      return Optional.empty();
    }
    List<Long> before = sheet.action(KindCase.PROMOTED).getPromoted().getLastTicketsList();
    var promotion = SheetAction.Promotion.newBuilder();
    Set<String> users = new LinkedHashSet<>();
    for (int option = 0; option < present.getPlacesCount(); option++) {
      long last = option < before.size() ? before.get(option) : 0;
      int places = present.getPlaces(option) == 0 ? Integer.MAX_VALUE : present.getPlaces(option);
      int from = community.sheets().rank(post, option, last + 1);
      for (Sheets.Queued holder : community.sheets().queued(post, option, from, places)) {
        if (holder.waited() && users.size() < limit) {
          users.add(holder.user());
          last = holder.ticket();
        }
      }
      promotion.addLastTickets(last);
    }
    return users.isEmpty()
        ? Optional.empty()
        : Optional.of(
            step(SheetAction.newBuilder().setPromoted(promotion)).telling(List.copyOf(users)));
  }

  Optional<SheetWork> deletion() {
    return tellAnswered(KindCase.DELETED, 0, sheet.author());
  }

  /** A cancellation comes first, because a later edit of the post must not take its place. */
  Optional<SheetWork> changes(Sheet present) {
    int revision = present.getRevision();
    Optional<Sheet.Change> cancellation =
        present.getChangesList().stream()
            .filter(it -> it.getKind() == Sheet.Change.Kind.CANCELLED)
            .findFirst();
    Optional<SheetWork> cancelled = cancellation.flatMap(it -> tellAll(KindCase.CANCELLED, it));
    if (cancelled.isPresent()
        || revision == cancellation.map(Sheet.Change::getRevision).orElse(0)) {
      return cancelled;
    }
    // An early end has no revision of its own.
    String organizer =
        present.getChangesList().stream()
            .filter(
                it ->
                    it.getRevision() == revision
                        && !(present.getEndedEarly() && it.getKind() == Sheet.Change.Kind.END))
            .map(Sheet.Change::getBy)
            .findFirst()
            .orElse(sheet.author());
    return tellMove(present).or(() -> tellChange(KindCase.CHANGED, revision, organizer));
  }

  /** After a reminder, a move finishes its own round, because a later edit notifies fewer users. */
  private Optional<SheetWork> tellMove(Sheet present) {
    long lastRevision = sheet.action(KindCase.CHANGED).getChanged().getRevision();
    return present.getChangesList().stream()
        .filter(
            it ->
                it.getKind() == Sheet.Change.Kind.TIME
                    || it.getKind() == Sheet.Change.Kind.LOCATION)
        .max(Comparator.comparingInt(Sheet.Change::getRevision))
        .filter(
            move ->
                !present.getCancelled()
                    && move.getRevision() >= lastRevision
                    && followsReminder(move))
        .flatMap(move -> tellAll(KindCase.CHANGED, move));
  }

  /** Notifies those who have answered. After a reminder, it then notifies the other members. */
  private Optional<SheetWork> tellAll(KindCase kind, Sheet.Change change) {
    long fromUser = progress(kind, change.getRevision()).map(Notice::getNextUser).orElse(0L);
    return tellChange(kind, change.getRevision(), change.getBy())
        .or(
            () -> {
              if (!followsReminder(change) || fromUser >= IdSet.END) {
                return Optional.empty();
              }
              int[] batch = unanswered(fromUser);
              var notice =
                  Notice.newBuilder().setRevision(change.getRevision()).setNextUser(after(batch));
              return Optional.of(telling(action(kind, notice), change.getBy(), names(batch)));
            });
  }

  private boolean followsReminder(Sheet.Change change) {
    long askedMs = sheet.action(KindCase.REMIND).getRemind().getAskedMs();
    return askedMs != 0 && askedMs <= change.getTimeMs();
  }

  /** A manager's change first reaches the author, whether or not she has answered. */
  private Optional<SheetWork> tellChange(KindCase kind, int revision, String organizer) {
    SheetWork first =
        step(action(kind, Notice.newBuilder().setRevision(revision))).causedBy(organizer);
    return progress(kind, revision).isPresent() || first.by().isEmpty()
        ? tellAnswered(kind, revision, organizer)
        : Optional.of(first.telling(List.of(sheet.author())));
  }

  /** Revisions grow with the index, so the outdated answers come first. */
  private Optional<SheetWork> tellAnswered(KindCase kind, int revision, String organizer) {
    Notice before = progress(kind, revision).orElse(Notice.getDefaultInstance());
    List<Sheets.Held> batch =
        community
            .sheets()
            .answers(post, before.getNextAnswer(), before.hasNextUser() ? 0 : limit)
            .stream()
            .takeWhile(held -> kind == KindCase.DELETED || held.answer().revision() < revision)
            .toList();
    if (batch.isEmpty()) {
      return Optional.empty();
    }
    var notice =
        Notice.newBuilder()
            .setRevision(revision)
            .setNextAnswer(batch.get(batch.size() - 1).index() + 1);
    return Optional.of(
        telling(action(kind, notice), organizer, batch.stream().map(held -> held.answer().name())));
  }

  /** Returns the last step of a round; empty if it has not begun. */
  private Optional<Notice> progress(KindCase kind, int revision) {
    return sheet
        .last(kind)
        .map(step -> (Notice) step.action().getField(field(kind)))
        .filter(last -> last.getRevision() == revision);
  }

  private static SheetAction.Builder action(KindCase kind, Notice.Builder notice) {
    return SheetAction.newBuilder().setField(field(kind), notice.build());
  }

  private static FieldDescriptor field(KindCase kind) {
    return SheetAction.getDescriptor().findFieldByNumber(kind.getNumber());
  }

  private int[] unanswered(long fromUser) {
    return community
        .groups()
        .users(sheet.group().id(), GroupRole.MEMBER, (int) fromUser)
        .filter(
            member -> community.sheets().answerOf(community.users().name(member), post).isEmpty())
        .limit(limit)
        .toArray();
  }

  private long after(int[] batch) {
    return batch.length < limit ? IdSet.END : batch[limit - 1] + 1L;
  }

  private Stream<String> names(int[] users) {
    return Arrays.stream(users).mapToObj(community.users()::name);
  }

  private SheetWork telling(SheetAction.Builder action, String organizer, Stream<String> users) {
    return step(action)
        .causedBy(organizer)
        .telling(
            users.filter(user -> !user.equals(sheet.author()) && !user.equals(organizer)).toList());
  }
}
