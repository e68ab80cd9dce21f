package parley.timelineservice.state;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.Command.SheetStep;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.Hash64;
import parley.log.Outcome;
import parley.log.RecordKind;

/**
 * Decides who holds the places of a sign-up sheet. It never reads the post, which is erasable. For
 * the replica's loop.
 *
 * <p>A delayed answer cannot take a place after the end ({@code SheetsTest}):
 *
 * <ol>
 *   <li>A frontend finds the sheet open at index 90, and sends Bob's answer with that index.
 *   <li>The author ends the sheet by an edit at 95, or a host closes it at 95 and releases it.
 *   <li>The answer arrives. The log remembers recent edits and closings, and refuses it.
 * </ol>
 */
record SheetRules(SocialGraph graph, Writers reactions, RecentEdits edits) {
  /** Returns the key that the closing of a sheet has among its author's reactions. */
  static Command.PostKey closingKey(long post) {
    return new Command.PostKey(Hash64.mix(~post), 1);
  }

  Outcome judge(Command.Answer answer) {
    long post = answer.index();
    Sheets.Snapshot sheet = sheets().at(post, answer.name());
    if (!graph.packedAccount(graph.id(answer.name())).isProtected()) {
      return Outcome.NOT_PROVEN;
    } else if (graph.isRemoved(post, answer.author())) {
      return Outcome.NO_SUCH_POST;
    } else if (answer.timeMs() >= answer.endsMs()
        || sheet.isClosed()
        || wasClosed(post, answer.author())) {
      return Outcome.POLL_ENDED;
    } else if (edits.mayHaveEditAfter(post, answer.readIndex())
        || reactions.mayHaveForgottenAfter(answer.readIndex())
        || blockedAfterRead(answer)
        || answer.replaces() != sheet.own().map(Sheets.Held::index).orElse(0L)) {
      return Outcome.OUT_OF_SEQUENCE;
    } else if (sheet.own().isEmpty()
        && (sheet.voters() >= Command.Answer.PER_SHEET_MAX
            || sheets().answerCount(answer.name()) >= Command.Answer.PER_USER_MAX)) {
      return Outcome.TOO_MANY;
    }
    for (int i = 0; i < answer.choices().size(); i++) {
      int places = answer.places().get(i);
      if (places != 0 && sheet.heldByOthers(answer.choices().get(i)) >= places) {
        return Outcome.OPTION_FULL;
      }
    }
    return Outcome.DONE;
  }

  Outcome judge(SheetStep step) {
    Sheets.Snapshot sheet = sheets().at(step.index(), "");
    boolean isGone = graph.isRemoved(step.index(), step.author());
    boolean isOpen = !isGone && !sheet.isClosed() && !wasClosed(step.index(), step.author());
    boolean isDue =
        switch (step.kind()) {
          case REMIND -> isOpen;
          case CHANGED -> isOpen && sheet.exists();
          case DELETED -> isGone && sheet.exists();
          // The author may just have postponed the event.
          case CLOSE ->
              isOpen
                  && sheet.exists()
                  && !edits.mayHaveEditAfter(step.index(), step.round())
                  && step.totals().equals(sheet.totals())
                  && step.voters() == sheet.voters();
          case RELEASE -> sheet.exists() && (isGone || sheet.isClosed());
        };
    return isDue && step.replaces() == sheet.indexOf(step.kind())
        ? Outcome.DONE
        : Outcome.OUT_OF_SEQUENCE;
  }

  private boolean wasClosed(long post, String author) {
    return reactions.judge(graph.id(author), closingKey(post)) == Outcome.ALREADY_POSTED;
  }

  private boolean blockedAfterRead(Command.Answer answer) {
    Community community = graph.community();
    return community.blocksSince(answer.name(), answer.author()) > answer.readIndex()
        || community.blocksSince(answer.author(), answer.name()) > answer.readIndex();
  }

  /** Frees the places of users whom these changes take out of a sheet's audience. */
  List<Change> freedBy(Entry entry, List<Change> changes) {
    if (changes.isEmpty() || sheets().isEmpty()) {
      return List.of();
    }
    return changes.stream()
        .flatMap(change -> lostBy(entry, change))
        .distinct()
        .flatMap(answer -> CommandChanges.erased(answer).stream())
        .toList();
  }

  private Stream<Long> lostBy(Entry entry, Change change) {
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
  private Stream<Long> lostForGood(String user, long ended) {
    return graph.community().records().of(user, RecordKind.PROVISIONAL_REMOVAL.number()).stream()
        .filter(removal -> removal.index() == ended)
        .map(removal -> (int) removal.put().key())
        .filter(group -> !isMember(graph.id(user), group))
        .flatMap(group -> answers(user, sheet -> sheet.group().id() == group));
  }

  private boolean isMember(int user, int group) {
    return graph.groups().withHidden(user, group).role().isMember();
  }

  private Stream<Long> answers(String user, Predicate<Sheets.Snapshot> which) {
    return sheets().answeredBy(user).stream()
        .filter(sheet -> !sheet.isClosed() && which.test(sheet))
        .map(sheet -> sheet.own().orElseThrow().index());
  }

  private Sheets sheets() {
    return graph.community().sheets();
  }
}
