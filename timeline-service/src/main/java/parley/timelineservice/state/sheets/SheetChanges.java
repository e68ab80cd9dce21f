package parley.timelineservice.state.sheets;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.Command.SheetStep;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.RecordKind;
import parley.timelineservice.state.Change;
import parley.timelineservice.state.SocialGraph;

/**
 * Says what an accepted entry changes on sign-up sheets. For the replica's loop, before any of its
 * changes is made.
 */
public record SheetChanges(SocialGraph graph) {
  /** Returns the changes of an answer, whose own entry is {@code inForce}. */
  public List<Change> of(Command.Answer answer, Change inForce) {
    Sheets.Snapshot sheet = sheets().at(answer.index(), answer.name());
    return Stream.concat(
            answer.choices().isEmpty() ? Stream.of() : Stream.of(inForce),
            sheet.own().isEmpty()
                ? Stream.of()
                : withoutAnswer(sheet, answer.choices(), answer.name()))
        .toList();
  }

  /** Does the same for a step. */
  public List<Change> of(SheetStep step, Change inForce) {
    return switch (step.kind()) {
      case RELEASE -> released(step.index());
      case REMOVED ->
          withoutAnswer(sheets().at(step.index(), step.told().get(0)), List.of(), step.organizer())
              .toList();
      case REMIND, CHANGED, DELETED, CLOSE, CANCELLED, FREED, LIST ->
          step.replaces() == 0
              ? List.of(inForce)
              : List.of(inForce, new Change.ForceEnded(step.replaces()));
    };
  }

  /** Drops the sheet of a post from memory, if it has one. */
  public List<Change> released(long post) {
    return sheets().entriesOf(post).stream().<Change>map(Change.ForceEnded::new).toList();
  }

  /**
   * Erases the snapshot's own answer. If somebody else than the author frees a limited place, the
   * step FREED ends too, which makes a host notify her.
   */
  private static Stream<Change> withoutAnswer(
      Sheets.Snapshot sheet, List<Integer> kept, String sender) {
    Sheets.Held held = sheet.own().orElseThrow();
    long lastNotice = sheet.indexOf(SheetStep.Kind.FREED);
    boolean isNews =
        lastNotice != 0
            && !sender.equals(sheet.author())
            && held.answer().choices().stream()
                .anyMatch(option -> sheet.isLimited(option) && !kept.contains(option));
    return Stream.concat(
        Stream.of(new Change.ForceEnded(held.index()), new Change.TextRemoved(held.index())),
        isNews ? Stream.of(new Change.ForceEnded(lastNotice)) : Stream.of());
  }

  /** Frees the places of users whom these changes take out of a sheet's audience. */
  public List<Change> freedBy(Entry entry, List<Change> changes) {
    if (changes.isEmpty() || sheets().isEmpty()) {
      return List.of();
    }
    return changes.stream()
        .flatMap(change -> lostBy(entry, change))
        .flatMap(sheet -> withoutAnswer(sheet, List.of(), entry.sender()))
        .distinct()
        .toList();
  }

  private Stream<Sheets.Snapshot> lostBy(Entry entry, Change change) {
    if (change instanceof Change.UserRemoved user) {
      return answers(graph.name(user.id()), any -> true);
    } else if (change instanceof Change.MembershipSet set && !set.role().isMember()) {
      return isProvisional(entry, set)
          ? Stream.empty()
          : answers(graph.name(set.user()), sheet -> sheet.group().id() == set.group());
    } else if (change instanceof Change.ForceEnded ended
        && (entry.command() instanceof Command.Drop
            || entry.command() instanceof Command.SetPassword)) {
      return lostForGood(entry.command().user(), ended.index());
    } else if (change instanceof Change.Unfollowed end) {
      return answers(graph.name(end.follower()), sheet -> sheet.group().id() == end.followee());
    } else if (change instanceof Change.CameIntoForce came) {
      Command command = came.entry().command();
      if (command instanceof Command.Block block) {
        return Stream.concat(
            answers(block.name(), sheet -> sheet.author().equals(block.blocked())),
            answers(block.blocked(), sheet -> sheet.author().equals(block.name())));
      } else if (command instanceof Command.SetStanding set && set.membershipEnded()) {
        return answers(set.name(), any -> true);
      }
    }
    return Stream.empty();
  }

  /** A request to join again, or its refusal, does not decide a provisional removal. */
  private boolean isProvisional(Entry entry, Change.MembershipSet set) {
    return graph
            .community()
            .records()
            .find(graph.name(set.user()), RecordKind.PROVISIONAL_REMOVAL, set.group())
            .isPresent()
        && (entry.deed().by().equals(Deed.SIGN_ON) || !isMember(set.user(), set.group()));
  }

  /** Returns the answers that only the provisional removal at this index has kept. */
  private Stream<Sheets.Snapshot> lostForGood(String user, long ended) {
    return graph.community().records().of(user, RecordKind.PROVISIONAL_REMOVAL.number()).stream()
        .filter(removal -> removal.index() == ended)
        .map(removal -> (int) removal.put().key())
        .filter(group -> !isMember(graph.id(user), group))
        .flatMap(group -> answers(user, sheet -> sheet.group().id() == group));
  }

  private boolean isMember(int user, int group) {
    return graph.groups().withHidden(user, group).role().isMember();
  }

  private Stream<Sheets.Snapshot> answers(String user, Predicate<Sheets.Snapshot> which) {
    return sheets().answeredBy(user).stream()
        .filter(sheet -> !sheet.isClosed() && which.test(sheet));
  }

  private Sheets sheets() {
    return graph.community().sheets();
  }
}
