package parley.log;

import java.util.List;
import parley.log.Command.Cases;
import parley.log.Command.Notifying;
import parley.log.Command.OfPost;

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
      long timeMs)
      implements OfPost {
    /** The most answers on one sheet. Outcomes depend on it. */
    public static final int PER_SHEET_MAX = 10_000;

    /** The most answers of one user on sheets that are not released. Outcomes depend on it. */
    public static final int PER_USER_MAX = 1_000;

    public Answer {
      choices = List.copyOf(choices);
      places = List.copyOf(places);
    }

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }

  /** One step of the hosts' work on a sign-up sheet. {@code log.proto} describes the fields. */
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
      implements OfPost, Notifying {
    /** The most users that one command notifies. */
    public static final int TOLD_MAX = MarkedField.named("SheetStep", "told").maxCount();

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

    /** Creates a step that names no manager. */
    public SheetStep(
        String author,
        long index,
        SheetStep.Kind kind,
        long replaces,
        long round,
        long next,
        List<String> told,
        List<Integer> totals,
        int voters,
        long timeMs) {
      this(author, index, kind, replaces, round, next, told, totals, voters, "", timeMs);
    }

    /** Creates a step that notifies nobody. */
    public SheetStep(String author, long index, SheetStep.Kind kind, long replaces, long round) {
      this(author, index, kind, replaces, round, 0, List.of(), List.of(), 0, 0);
    }

    /** Returns the same step with a batch of users, after which its round continues. */
    public SheetStep telling(List<String> users, long continueAt) {
      return new SheetStep(
          author, index, kind, replaces, round, continueAt, users, totals, voters, by, timeMs);
    }

    /** Returns the same step for the action of an organizer. */
    public SheetStep causedBy(String organizer) {
      return new SheetStep(
          author,
          index,
          kind,
          replaces,
          round,
          next,
          told,
          totals,
          voters,
          organizer.equals(author) ? "" : organizer,
          timeMs);
    }

    /** Returns whose action the step reports. */
    public String organizer() {
      return by.isEmpty() ? author : by;
    }

    @Override
    public int sinceFormat() {
      return kind.compareTo(SheetStep.Kind.RELEASE) > 0 || !by.isEmpty()
          ? EntryCodec.ORGANIZER_FORMAT
          : OfPost.super.sinceFormat();
    }

    @Override
    public <R> R passTo(Cases<R> cases) {
      return cases.of(this);
    }
  }
}
