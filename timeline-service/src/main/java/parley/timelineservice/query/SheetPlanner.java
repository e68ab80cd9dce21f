package parley.timelineservice.query;

import com.google.common.primitives.Longs;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.Poll;
import parley.log.SheetCommands.SheetWork;
import parley.log.SheetCommands.Step;
import parley.proto.store.Sheet;
import parley.proto.store.SheetAction;
import parley.proto.store.SheetAction.KindCase;
import parley.proto.store.SheetAction.Notice;
import parley.timelineservice.state.collections.IdSet;
import parley.timelineservice.state.sheets.Sheets;

/**
 * Decides the next step of a sign-up sheet from its post, its answers and steps, and the time. Each
 * step holds the progress of its round, so any primary continues where another has stopped. It
 * reads nothing else, and changes nothing.
 *
 * @param post the index of the post
 * @param limit the most users whom one step notifies
 */
record SheetPlanner(long post, Sheets.Snapshot sheet, Roster roster, Time time, int limit) {
  /** No event reports a deleted author or a repaired post. */
  private static final long RECHECK_MS = Duration.ofDays(1).toMillis();

  private static final long REMINDER_LEAD_MS = Duration.ofDays(1).toMillis();

  /** A reminder soon after the post would tell nobody anything new. */
  private static final long REMINDER_AGE_MS_MIN = Duration.ofHours(12).toMillis();

  private static final long NEVER = Long.MAX_VALUE;

  /** What has become of the sheet's post. */
  enum Status {
    PRESENT,
    DELETED,
    /** The sheet is closed, or its author is erased. */
    OVER
  }

  /** Shows a sheet's people in parts, because a copy of all for each step would cost too much. */
  interface Roster {
    /** Returns the first answers from an index on. This and the next three are as in Sheets. */
    List<Sheets.Held> answers(long fromIndex, int limit);

    List<Sheets.Queued> queued(int option, int fromRank, int toRank);

    int rank(int option, long ticket);

    List<Integer> freed();

    /** Returns the members of the group who have no answer, from an id on. */
    Stream<Member> unanswered(long fromId);

    boolean isAway(String user, Sheet sheet);
  }

  record Member(int id, String name) {}

  /**
   * The moment of a decision.
   *
   * @param clockWaitMs how much longer {@code nowMs} is too unreliable for closing a sheet
   * @param index the sheet was read at this index
   */
  record Time(long nowMs, long clockWaitMs, long index) {}

  /** A step, or else the cluster time at which to plan again, which is 0 for never. */
  record Plan(Optional<SheetWork> step, long dueMs) {
    static Plan of(SheetWork step) {
      return new Plan(Optional.of(step), 0);
    }

    static Plan at(long dueMs) {
      return new Plan(Optional.empty(), dueMs);
    }
  }

  /** Plans for the sheet in a post's command, which is empty if it is deleted or damaged. */
  Plan next(Status status, Optional<Command> command) {
    Optional<Poll> poll = command.flatMap(Poll::in).filter(it -> it.sheet().isPresent());
    if (!sheet.exists()) {
      // The state machine cannot read the post, so a first step brings the sheet into memory.
      return poll.filter(it -> status == Status.PRESENT && time.nowMs < it.closesMs())
          .map(any -> Plan.of(new SheetWork(command.get().user(), post, freed(List.of()), 0)))
          .orElse(Plan.at(0));
    }
    return switch (status) {
      case OVER -> Plan.of(release());
      case DELETED -> Plan.of(tellAnswered(KindCase.DELETED, 0, sheet.author()).orElse(release()));
      case PRESENT ->
          poll.map(it -> next(it, command.get().timeMs())).orElse(Plan.at(time.nowMs + RECHECK_MS));
    };
  }

  private Plan next(Poll poll, long postedMs) {
    Sheet present = poll.sheet().orElseThrow();
    long reminderMs = reminderMs(poll, postedMs);
    boolean hasEnded = poll.hasEnded(time.nowMs);
    return changes(present)
        .or(() -> placesMatter(poll) ? promotion(present) : Optional.empty())
        .or(() -> hasEnded ? Optional.empty() : reminder(present, reminderMs <= time.nowMs))
        .or(() -> time.nowMs < poll.closesMs() ? watchPlaces(poll) : Optional.empty())
        .map(Plan::of)
        .orElseGet(() -> closeOrWait(poll, reminderMs));
  }

  private Plan closeOrWait(Poll poll, long reminderMs) {
    long closesMs = poll.closesMs() + Poll.GRACE_MS;
    if (time.nowMs < closesMs) {
      long nextMs = !poll.hasEnded(time.nowMs) && endsBeforeEvent(poll) ? poll.endsMs() : closesMs;
      return Plan.at(Longs.min(nextMs, reminderMs, time.nowMs + RECHECK_MS));
    }
    boolean isFinalByHand = poll.endedEarly() && poll.closesMs() == poll.endsMs();
    return time.clockWaitMs == 0 || isFinalByHand
        ? Plan.of(closing(poll.sheet().orElseThrow().getPlacesList()))
        : Plan.at(time.nowMs + time.clockWaitMs);
  }

  private static boolean endsBeforeEvent(Poll poll) {
    return !poll.isCancelled()
        && poll.endsMs() < poll.sheet().orElseThrow().getEvent().getStartMs();
  }

  /** A place is of no use once the answers have ended and the event has begun. */
  private boolean placesMatter(Poll poll) {
    long startMs = poll.sheet().orElseThrow().getEvent().getStartMs();
    return !poll.isCancelled() && time.nowMs < Math.max(poll.endsMs(), startMs);
  }

  /** Creates the step that replaces the last one of its kind. */
  private SheetWork step(SheetAction.Builder action) {
    return new SheetWork(sheet.author(), post, action, sheet.indexOf(action.getKindCase()));
  }

  private SheetWork closing(List<Integer> places) {
    var closing =
        SheetAction.Closing.newBuilder()
            .setReadIndex(time.index)
            .addAllTotals(sheet.totals())
            .setVoters(sheet.voters());
    for (int option = 0; option < places.size() && sheet.hasWaiters(); option++) {
      int first = places.get(option);
      List<Sheets.Queued> waiting =
          first == 0 ? List.of() : roster.queued(option, first, first + 1);
      closing.addFirstWaiting(waiting.isEmpty() ? 0 : waiting.get(0).ticket());
    }
    return step(SheetAction.newBuilder().setClose(closing));
  }

  private SheetWork release() {
    return step(SheetAction.newBuilder().setRelease(SheetAction.Release.getDefaultInstance()));
  }

  /**
   * Returns the cluster time of the automatic reminder. An organizer's reminder of the day before
   * takes its place.
   */
  private long reminderMs(Poll poll, long postedMs) {
    long dueMs = poll.endsMs() - REMINDER_LEAD_MS;
    boolean isWanted =
        poll.sheet().orElseThrow().getReminds()
            && !poll.hasEnded(time.nowMs)
            && dueMs >= postedMs + REMINDER_AGE_MS_MIN
            && sheet.action(KindCase.REMIND).getRemind().getAskedMs() < dueMs - REMINDER_LEAD_MS;
    return isWanted ? dueMs : NEVER;
  }

  /** Continues a round of reminders, or else begins one if it is due. */
  private Optional<SheetWork> reminder(Sheet present, boolean isDue) {
    Optional<Step> last = sheet.last(KindCase.REMIND);
    SheetAction.Reminder round = sheet.action(KindCase.REMIND).getRemind();
    if (last.isPresent() && round.getNextUser() < IdSet.END) {
      return Optional.of(
          remind(present, round.getAskedMs(), round.getNextUser(), last.get().organizer()));
    }
    return isDue ? Optional.of(remind(present, time.nowMs, 0, sheet.author())) : Optional.empty();
  }

  private SheetWork remind(Sheet present, long askedMs, long fromUser, String organizer) {
    List<Member> batch =
        roster
            .unanswered(fromUser)
            .filter(it -> !roster.isAway(it.name, present))
            .limit(limit)
            .toList();
    var round = SheetAction.Reminder.newBuilder().setAskedMs(askedMs).setNextUser(after(batch));
    return telling(
        SheetAction.newBuilder().setRemind(round), organizer, batch.stream().map(Member::name));
  }

  /** Notifies the users whose waiting tickets have moved up into an option's places. */
  private Optional<SheetWork> promotion(Sheet present) {
    List<Long> before = sheet.action(KindCase.PROMOTED).getPromoted().getLastTicketsList();
    var promotion = SheetAction.Promotion.newBuilder();
    Set<String> users = new LinkedHashSet<>();
    for (int option = 0; option < present.getPlacesCount() && sheet.hasWaiters(); option++) {
      long last = option < before.size() ? before.get(option) : 0;
      int places = present.getPlaces(option) == 0 ? Integer.MAX_VALUE : present.getPlaces(option);
      for (Sheets.Queued holder : roster.queued(option, roster.rank(option, last + 1), places)) {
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

  /**
   * Reports a place that has become free, or tells the state machine which places are limited. The
   * author relies on all answers once they have ended, so every option then counts as limited.
   */
  private Optional<SheetWork> watchPlaces(Poll poll) {
    Sheet present = poll.sheet().orElseThrow();
    boolean isLate = poll.hasEnded(time.nowMs) && endsBeforeEvent(poll);
    List<Integer> listed = sheet.action(KindCase.LIMITS).getLimits().getPlacesList();
    if (sheet.indexOf(KindCase.FREED) == 0) {
      return Optional.of(
          listed.isEmpty() || !placesMatter(poll)
              ? step(freed(List.of()))
              : vacancy(present, listed, isLate));
    }
    List<Integer> places =
        present.getPlacesList().stream().map(it -> Math.max(it, isLate ? 1 : 0)).toList();
    var limits = SheetAction.Limits.newBuilder().setReadIndex(time.index).addAllPlaces(places);
    return listed.equals(places)
        ? Optional.empty()
        : Optional.of(step(SheetAction.newBuilder().setLimits(limits)));
  }

  /** Until the deadline, a place that has passed to the waiting list is no news for the author. */
  private SheetWork vacancy(Sheet present, List<Integer> listed, boolean isLate) {
    List<Integer> freed = roster.freed();
    IntPredicate counts =
        option ->
            listed.get(option) != 0
                && (isLate
                    || !sheet.hasWaiters()
                    || present.getPlaces(option) == 0
                    || sheet.total(option) < present.getPlaces(option));
    List<Integer> lost =
        IntStream.range(0, listed.size()).mapToObj(i -> counts.test(i) ? freed.get(i) : 0).toList();
    // A replica that has just started does not know which option has lost an answer.
    boolean isKnown = freed.stream().anyMatch(it -> it > 0);
    boolean isNews =
        !sheet.hasWaiters()
            || IntStream.range(0, listed.size())
                .filter(counts)
                .anyMatch(i -> !isKnown || freed.get(i) > 0);
    return step(freed(lost)).telling(isNews ? List.of(sheet.author()) : List.of());
  }

  private SheetAction.Builder freed(List<Integer> lost) {
    return SheetAction.newBuilder()
        .setFreed(SheetAction.Vacancy.newBuilder().setReadIndex(time.index).addAllLost(lost));
  }

  /** A cancellation comes first, because a later edit of the post must not take its place. */
  private Optional<SheetWork> changes(Sheet present) {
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
            .filter(it ->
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
        .filter(it ->
            it.getKind() == Sheet.Change.Kind.TIME || it.getKind() == Sheet.Change.Kind.LOCATION)
        .max(Comparator.comparingInt(Sheet.Change::getRevision))
        .filter(move ->
            !present.getCancelled() && move.getRevision() >= lastRevision && followsReminder(move))
        .flatMap(move -> tellAll(KindCase.CHANGED, move));
  }

  /** Notifies those who have answered. After a reminder, it then notifies the other members. */
  private Optional<SheetWork> tellAll(KindCase kind, Sheet.Change change) {
    long fromUser = progress(kind, change.getRevision()).map(Notice::getNextUser).orElse(0L);
    return tellChange(kind, change.getRevision(), change.getBy())
        .or(() -> {
          if (!followsReminder(change) || fromUser >= IdSet.END) {
            return Optional.empty();
          }
          List<Member> batch = roster.unanswered(fromUser).limit(limit).toList();
          var notice =
              Notice.newBuilder().setRevision(change.getRevision()).setNextUser(after(batch));
          return Optional.of(
              telling(action(kind, notice), change.getBy(), batch.stream().map(Member::name)));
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
        roster.answers(before.getNextAnswer(), before.hasNextUser() ? 0 : limit).stream()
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

  private long after(List<Member> batch) {
    return batch.size() < limit ? IdSet.END : batch.get(limit - 1).id + 1L;
  }

  private SheetWork telling(SheetAction.Builder action, String organizer, Stream<String> users) {
    return step(action)
        .causedBy(organizer)
        .telling(
            users.filter(user -> !user.equals(sheet.author()) && !user.equals(organizer)).toList());
  }
}
