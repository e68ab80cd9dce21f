package parley.log;

import java.util.List;
import java.util.stream.IntStream;
import parley.log.Command.Notifying;
import parley.log.Command.OfPost;
import parley.proto.store.SheetAction;
import parley.proto.store.SheetAction.KindCase;

/** The commands about sign-up sheets. See {@link Command}. */
public interface SheetCommands {
  /** Sets a user's answer on a sign-up sheet. {@code log.proto} describes the fields. */
  record Answer(
      String name,
      String author,
      long index,
      List<Integer> choices,
      List<Integer> places,
      long endsMs,
      int revision,
      long replaces,
      long readIndex,
      List<Long> people,
      List<Long> tickets,
      List<Boolean> waited,
      String by,
      long timeMs)
      implements OfPost {
    /** The most answers on one sheet. Outcomes depend on it. */
    public static final int PER_SHEET_MAX = 10_000;

    /** The most answers of one user on sheets that are not released. Outcomes depend on it. */
    public static final int PER_USER_MAX = 1_000;

    /** The most people in one answer. */
    public static final int PEOPLE_MAX = 10;

    private static final int TICKETS_PER_INDEX = 32;

    /** One choice of one person. Its ticket is 0 on a sheet without a waiting list. */
    public record Claim(int option, long person, long ticket, boolean waited) {}

    public Answer {
      choices = List.copyOf(choices);
      places = List.copyOf(places);
      people = List.copyOf(people);
      tickets = List.copyOf(tickets);
      waited = List.copyOf(waited);
    }

    /** Creates an answer without tickets. */
    public Answer(
        String name,
        String author,
        long index,
        List<Integer> choices,
        List<Integer> places,
        long endsMs,
        int revision,
        long replaces,
        long readIndex,
        long timeMs) {
      this(
          name, author, index, choices, places, endsMs, revision, replaces, readIndex, List.of(),
          List.of(), List.of(), "", timeMs);
    }

    /** Returns the choices, once the answer has taken effect at this index. */
    public List<Claim> claimsAt(long ownIndex) {
      return IntStream.range(0, choices.size())
          .mapToObj(i ->
              tickets.isEmpty()
                  ? new Claim(choices.get(i), 0, 0, false)
                  : new Claim(
                      choices.get(i),
                      people.get(i),
                      tickets.get(i) == 0 ? ownIndex * TICKETS_PER_INDEX + i : tickets.get(i),
                      waited.get(i)))
          .toList();
    }
  }

  /** One step of the hosts' work on a sign-up sheet, in any log format. */
  sealed interface Step extends OfPost, Notifying {
    /** The most users that one command notifies. */
    int TOLD_MAX = MarkedField.named("SheetWork", "told").maxCount();

    SheetAction action();

    /** Returns the index of the sheet's last step of this kind; 0 for none. */
    long replaces();

    /** Returns the manager whose action the step reports; empty for the author. */
    String by();

    default boolean is(KindCase kind) {
      return action().getKindCase() == kind;
    }

    /** Returns whether the step changes nothing, and so can follow any other. */
    default boolean onlyNotifies() {
      return is(KindCase.REFUSED) || is(KindCase.ANSWERED) || is(KindCase.SERIES_CHANGED);
    }

    /** Returns whose action the step reports. */
    default String organizer() {
      return by().isEmpty() ? author() : by();
    }
  }

  /** A step as code creates it. {@code log.proto} describes the fields. */
  record SheetWork(
      String author,
      long index,
      SheetAction action,
      long replaces,
      List<String> told,
      String by,
      long timeMs)
      implements Step {
    public SheetWork {
      told = List.copyOf(told);
    }

    /** Creates a step that notifies nobody. */
    public SheetWork(String author, long index, SheetAction.Builder action, long replaces) {
      this(author, index, action.build(), replaces, List.of(), "", 0);
    }

    public SheetWork telling(List<String> users) {
      return new SheetWork(author, index, action, replaces, users, by, timeMs);
    }

    /** Returns the same step for the action of an organizer. */
    public SheetWork causedBy(String organizer) {
      return new SheetWork(
          author, index, action, replaces, told, organizer.equals(author) ? "" : organizer, timeMs);
    }
  }

  /** A step in the log formats 30 to 35. Only {@link #action} gives its fields a meaning. */
  record SheetStep(
      String author,
      long index,
      SheetStep.Kind kind,
      long replaces,
      long round,
      long next,
      List<String> told,
      List<Integer> totals,
      int voters,
      String by,
      long timeMs)
      implements Step {
    /** The names and the order are those of {@code log.proto}. */
    public enum Kind {
      REMIND,
      CHANGED,
      DELETED,
      CLOSE,
      RELEASE,
      CANCELLED,
      REMOVED,
      FREED,
      LIST
    }

    public SheetStep {
      told = List.copyOf(told);
      totals = List.copyOf(totals);
    }

    @Override
    public SheetAction action() {
      return OldSheetSteps.action(this);
    }
  }
}
