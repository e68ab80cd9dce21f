package parley.timelineservice.state.messages;

import static parley.timelineservice.state.core.Changes.removedWithPictures;
import static parley.timelineservice.state.core.Rule.require;

import java.util.ArrayList;
import java.util.List;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.WriteRule;
import parley.timelineservice.state.accounts.Accounts;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.members.MemberRules;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.moderation.Blocks;
import parley.timelineservice.state.posts.PostRules;
import parley.timelineservice.state.settings.Settings;
import parley.timelineservice.state.values.Change;

/** The rules for direct messages. For the replica's loop. */
public record MessageRules(
    MemberRules members,
    Users users,
    Settings settings,
    Accounts accounts,
    Blocks blocks,
    PostRules posts,
    Talks talks) {
  public static final int SEATS_EACH_MAX = 10_000;

  public Rule of(Command.TalkMessage message, Context at) {
    int author = users.id(message.author());
    return Rule.of(() -> judge(message, author), () -> seats(message, author, at.index()))
        .thenTally(() -> {
          if (message.key().writer() != 0) {
            posts.posts().writers().take(author, message.key(), at.index());
          }
        });
  }

  /**
   * Judges the key first, so that a repeated message gets the same answer after people have left.
   */
  private Outcome judge(Command.TalkMessage message, int author) {
    Outcome byKey = posts.judgeKey(author, message.author(), message.key());
    if (byKey != Outcome.DONE) {
      return byKey;
    }
    if (message.talk() != 0 && !namesAllSeats(message)) {
      return Outcome.NO_SUCH_POST;
    }
    if (!allowsTalk(settings, members.standings(), message.author(), message.others())) {
      return Outcome.NOT_STAFF;
    }
    List<String> others = message.others();
    if (message.talk() == 0) {
      return beginning(message.author(), others);
    }
    boolean isUnheard =
        others.isEmpty() || others.size() == 1 && blocks.separate(message.author(), others.get(0));
    return require(!isUnheard, Outcome.INVALID_USER);
  }

  /**
   * Only the talks that the author has opened count. Otherwise others could keep a user from
   * beginning a talk, or from getting a new one.
   */
  private Outcome beginning(String author, List<String> others) {
    if (others.isEmpty()
        || others.stream()
            .anyMatch(other -> !members.areTwo(author, other) || blocks.separate(author, other))) {
      return Outcome.INVALID_USER;
    }
    if (!accounts.isProtected(author) || !others.stream().allMatch(accounts::isProtected)) {
      return Outcome.NOT_PROVEN;
    }
    return require(!talks.hasOpened(users.id(author), SEATS_EACH_MAX), Outcome.TOO_MANY);
  }

  /** The author has read the talk up to the own message. */
  private List<Change> seats(Command.TalkMessage message, int author, long index) {
    List<Change> changes = new ArrayList<>();
    changes.add(new Change.SeatStands(author, message.talkAt(index), index));
    if (message.talk() == 0) {
      message
          .others()
          .forEach(other -> changes.add(new Change.SeatStands(users.id(other), index, 0)));
    }
    return changes;
  }

  public Rule of(Command.RemoveMessage remove, Context at) {
    return posts.deletion(
        remove,
        at,
        () ->
            remove.others().stream().anyMatch(other -> users.idEver(other) == Users.UNKNOWN)
                ? Outcome.INVALID_USER
                : posts.removable().judge(remove.author(), remove.index(), at),
        () -> removedWithPictures(remove.index()));
  }

  public Rule of(Command.LeaveTalk leave) {
    return Rule.of(
        () -> users.require(leave.name(), namesAllSeats(leave), Outcome.NO_SUCH_POST),
        () -> List.of(new Change.SeatEnded(users.id(leave.name()), leave.talk())));
  }

  /**
   * Returns whether the users of a command are exactly those with a seat. Frontends deliver it to
   * them.
   */
  private boolean namesAllSeats(Command.InTalk command) {
    int user = users.id(command.user());
    return talks.hasSeat(user, command.talk())
        && talks
            .others(user, command.talk())
            .equals(command.others().stream().map(users::id).sorted().toList());
  }

  /**
   * Returns whether the settings allow messages among these people. Suspended staff count, because
   * a refusal would reveal the suspension. Any thread may call it.
   */
  public static boolean allowsTalk(
      Settings settings, Standings standings, String user, List<String> others) {
    return WriteRule.allowsTalk(
        settings.values(), standings.hasRole(user) || others.stream().anyMatch(standings::hasRole));
  }
}
