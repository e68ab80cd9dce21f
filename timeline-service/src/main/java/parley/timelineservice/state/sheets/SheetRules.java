package parley.timelineservice.state.sheets;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.join;
import static parley.timelineservice.state.core.Rule.require;

import java.util.ArrayList;
import java.util.List;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Hash64;
import parley.log.Outcome;
import parley.log.Poll;
import parley.log.SheetCommands.Answer.Claim;
import parley.log.SheetCommands.Step;
import parley.proto.store.SheetAction;
import parley.proto.store.SheetAction.KindCase;
import parley.timelineservice.state.accounts.Accounts;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.moderation.Blocks;
import parley.timelineservice.state.posts.PostRules;
import parley.timelineservice.state.posts.Posts;
import parley.timelineservice.state.values.Change;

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
public record SheetRules(Users users, Accounts accounts, Blocks blocks, Posts posts, Sheets sheets)
    implements PostRules.Attachments {
  /** Returns the key that the closing of a sheet has among its author's reactions. */
  private static Command.PostKey closingKey(long post) {
    return new Command.PostKey(Hash64.mix(~post), 1);
  }

  public Rule of(Command.Answer answer, Context at) {
    return Rule.of(
        () -> judge(answer),
        () -> {
          Sheets.Snapshot sheet = sheets.at(answer.index(), answer.name());
          return join(
              answer.choices().isEmpty() ? List.of() : at.inForce(),
              sheet.own().isEmpty()
                  ? List.of()
                  : sheet.withoutOwnAnswer(
                      answer.choices(), answer.by().isEmpty() ? answer.name() : answer.by()));
        });
  }

  private Outcome judge(Command.Answer answer) {
    long post = answer.index();
    Sheets.Snapshot sheet = sheets.at(post, answer.name());
    if (!accounts.isProtected(answer.name())) {
      return Outcome.NOT_PROVEN;
    } else if (posts.isRemoved(post, answer.author())) {
      return Outcome.NO_SUCH_POST;
    } else if (answer.timeMs() >= answer.endsMs()
        || sheet.isClosed()
        || wasClosed(post, answer.author())) {
      return Outcome.POLL_ENDED;
    } else if (posts.edits().mayHaveEditAfter(post, answer.readIndex())
        || posts.reactions().mayHaveForgottenAfter(answer.readIndex())
        || blockedAfterRead(answer)
        || answer.replaces() != sheet.own().map(Sheets.Held::index).orElse(0L)) {
      return Outcome.OUT_OF_SEQUENCE;
    } else if (sheet.own().isEmpty()
        && (sheet.voters() >= Command.Answer.PER_SHEET_MAX
            || sheets.answerCount(answer.name()) >= Command.Answer.PER_USER_MAX)) {
      return Outcome.TOO_MANY;
    }
    return judgePlaces(answer, sheet);
  }

  /** Those who wait count as if they held a place, so nobody passes them. */
  private static Outcome judgePlaces(Command.Answer answer, Sheets.Snapshot sheet) {
    List<Claim> before = sheet.own().map(Sheets.Held::claims).orElse(List.of());
    List<Claim> claims = answer.claimsAt(0);
    int[] own = new int[Poll.SHEET_OPTIONS_MAX];
    List<Integer> added = new ArrayList<>();
    for (int i = 0; i < claims.size(); i++) {
      if (answer.tickets().isEmpty() || answer.tickets().get(i) == 0) {
        added.add(i);
      } else if (before.contains(claims.get(i))) {
        own[claims.get(i).option()]++;
      } else {
        return Outcome.OUT_OF_SEQUENCE;
      }
    }
    for (int i : added) {
      int option = claims.get(i).option();
      int places = answer.places().get(i);
      if (places != 0
          && !claims.get(i).waited()
          && sheet.claimedByOthers(option) + own[option] >= places) {
        return Outcome.OPTION_FULL;
      }
      own[option]++;
    }
    return Outcome.DONE;
  }

  public Rule of(Step step, Context at) {
    if (step.onlyNotifies()) {
      return Rule.of(() -> Outcome.DONE);
    }
    return Rule.of(() -> judge(step), () -> changes(step, at))
        .thenTally(() -> {
          if (step.is(KindCase.CLOSE)) {
            posts.reactions().take(users.id(step.author()), closingKey(step.index()), at.index());
          }
        });
  }

  private List<Change> changes(Step step, Context at) {
    return switch (step.action().getKindCase()) {
      case RELEASE -> released(step.index());
      case REMOVE ->
          sheets.at(step.index(), step.told().get(0)).withoutOwnAnswer(List.of(), step.organizer());
      default -> join(at.inForce(), ended(step.replaces()));
    };
  }

  @Override
  public List<Change> released(long post) {
    return ended(sheets.entriesOf(post));
  }

  private Outcome judge(Step step) {
    Sheets.Snapshot sheet = sheets.at(step.index(), "");
    SheetAction action = step.action();
    boolean isGone = posts.isRemoved(step.index(), step.author());
    boolean isOpen = !isGone && !sheet.isClosed() && !wasClosed(step.index(), step.author());
    boolean isDue =
        switch (action.getKindCase()) {
          case REMIND -> isOpen;
          case FREED ->
              isOpen && !posts.reactions().mayHaveForgottenAfter(action.getFreed().getReadIndex());
          case LIMITS ->
              isOpen && !posts.reactions().mayHaveForgottenAfter(action.getLimits().getReadIndex());
          case REMOVE ->
              isOpen
                  && step.told().size() == 1
                  && sheets
                      .answerOf(step.told().get(0), step.index())
                      .filter(held -> held.index() == action.getRemove().getAnswer())
                      .isPresent();
          case CHANGED, CANCELLED, PROMOTED -> isOpen && sheet.exists();
          case DELETED -> isGone && sheet.exists();
          // The author may just have postponed the event.
          case CLOSE ->
              isOpen
                  && sheet.exists()
                  && !posts.edits().mayHaveEditAfter(step.index(), action.getClose().getReadIndex())
                  && action.getClose().getTotalsList().equals(sheet.totals())
                  && action.getClose().getVoters() == sheet.voters();
          case RELEASE -> sheet.exists() && (isGone || sheet.isClosed());
          case REFUSED, ANSWERED, SERIES_CHANGED, KIND_NOT_SET -> false;
        };
    return require(
        isDue && step.replaces() == sheet.indexOf(action.getKindCase()), Outcome.OUT_OF_SEQUENCE);
  }

  /**
   * Returns whether an edit has not seen an answer. Its frontend has compared new places with the
   * answers that it read, so either the edit or the answer must read again ({@code
   * SheetCorrectionsTest}).
   */
  @Override
  public boolean isMissedBy(Command.EditPost edit, int format) {
    return format >= EntryCodec.ORGANIZER_FORMAT
        && sheets.hasAnswerAfter(edit.index(), edit.readIndex());
  }

  private boolean wasClosed(long post, String author) {
    return posts.reactions().judge(users.id(author), closingKey(post)) == Outcome.ALREADY_POSTED;
  }

  private boolean blockedAfterRead(Command.Answer answer) {
    return blocks.since(answer.name(), answer.author()) > answer.readIndex()
        || blocks.since(answer.author(), answer.name()) > answer.readIndex();
  }
}
