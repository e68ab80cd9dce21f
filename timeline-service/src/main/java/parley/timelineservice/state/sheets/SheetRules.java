package parley.timelineservice.state.sheets;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.join;

import java.util.List;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Hash64;
import parley.log.Outcome;
import parley.log.SheetCommands.SheetStep;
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
                  : sheet.withoutOwnAnswer(answer.choices(), answer.name()));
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
    for (int i = 0; i < answer.choices().size(); i++) {
      int places = answer.places().get(i);
      if (places != 0 && sheet.heldByOthers(answer.choices().get(i)) >= places) {
        return Outcome.OPTION_FULL;
      }
    }
    return Outcome.DONE;
  }

  public Rule of(SheetStep step, Context at) {
    return Rule.of(() -> judge(step), () -> changes(step, at))
        .thenTally(
            () -> {
              if (step.kind() == SheetStep.Kind.CLOSE) {
                posts
                    .reactions()
                    .take(users.id(step.author()), closingKey(step.index()), at.index());
              }
            });
  }

  private List<Change> changes(SheetStep step, Context at) {
    return switch (step.kind()) {
      case RELEASE -> released(step.index());
      case REMOVED ->
          sheets.at(step.index(), step.told().get(0)).withoutOwnAnswer(List.of(), step.organizer());
      case REMIND, CHANGED, DELETED, CLOSE, CANCELLED, FREED, LIST ->
          join(at.inForce(), ended(step.replaces()));
    };
  }

  @Override
  public List<Change> released(long post) {
    return ended(sheets.entriesOf(post));
  }

  private Outcome judge(SheetStep step) {
    Sheets.Snapshot sheet = sheets.at(step.index(), "");
    boolean isGone = posts.isRemoved(step.index(), step.author());
    boolean isOpen = !isGone && !sheet.isClosed() && !wasClosed(step.index(), step.author());
    boolean isDue =
        switch (step.kind()) {
          case REMIND -> isOpen;
          case FREED, LIST -> isOpen && !posts.reactions().mayHaveForgottenAfter(step.round());
          case REMOVED ->
              isOpen
                  && step.told().size() == 1
                  && sheets
                      .answerOf(step.told().get(0), step.index())
                      .filter(held -> held.index() == step.round())
                      .isPresent();
          case CHANGED, CANCELLED -> isOpen && sheet.exists();
          case DELETED -> isGone && sheet.exists();
          // The author may just have postponed the event.
          case CLOSE ->
              isOpen
                  && sheet.exists()
                  && !posts.edits().mayHaveEditAfter(step.index(), step.round())
                  && step.totals().equals(sheet.totals())
                  && step.voters() == sheet.voters();
          case RELEASE -> sheet.exists() && (isGone || sheet.isClosed());
        };
    return isDue && step.replaces() == sheet.indexOf(step.kind())
        ? Outcome.DONE
        : Outcome.OUT_OF_SEQUENCE;
  }

  /**
   * Returns whether an edit has not seen an answer. Its frontend has compared new places with the
   * answers that it read, so either the edit or the answer must read again ({@code
   * SheetCorrectionsTest}).
   */
  @Override
  public boolean isMissedBy(Command.EditPost edit, int format) {
    return format >= EntryCodec.ORGANIZER_FORMAT
        && !sheets.answers(edit.index(), edit.readIndex() + 1, 1).isEmpty();
  }

  private boolean wasClosed(long post, String author) {
    return posts.reactions().judge(users.id(author), closingKey(post)) == Outcome.ALREADY_POSTED;
  }

  private boolean blockedAfterRead(Command.Answer answer) {
    return blocks.since(answer.name(), answer.author()) > answer.readIndex()
        || blocks.since(answer.author(), answer.name()) > answer.readIndex();
  }
}
