package parley.timelineservice.state.community;

import static parley.timelineservice.state.core.Changes.join;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.RecordKind;
import parley.timelineservice.state.groups.Groups;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.records.Records;
import parley.timelineservice.state.sheets.Sheets;
import parley.timelineservice.state.values.Change;

/**
 * Frees the places on sign-up sheets of users whom any command takes out of a sheet's audience. For
 * the replica's loop, before any of the command's changes is made.
 */
public record FreedPlaces(Users users, Records records, Groups groups, Sheets sheets) {
  /** Returns a command's changes, after those that end such answers. */
  public List<Change> with(Entry entry, List<Change> changes) {
    if (changes.isEmpty() || sheets.isEmpty()) {
      return changes;
    }
    return join(
        changes.stream()
            .flatMap(change -> lostBy(entry, change))
            .flatMap(sheet -> sheet.withoutOwnAnswer(List.of(), entry.sender()).stream())
            .distinct()
            .toList(),
        changes);
  }

  private Stream<Sheets.Snapshot> lostBy(Entry entry, Change change) {
    if (change instanceof Change.UserRemoved user) {
      return answers(users.name(user.id()), any -> true);
    } else if (change instanceof Change.MembershipSet set && !set.role().isMember()) {
      return isProvisional(entry, set)
          ? Stream.empty()
          : answers(users.name(set.user()), sheet -> sheet.group().id() == set.group());
    } else if (change instanceof Change.ForceEnded ended
        && (entry.command() instanceof Command.Drop
            || entry.command() instanceof Command.SetPassword)) {
      return lostForGood(entry.command().user(), ended.index());
    } else if (change instanceof Change.Unfollowed end) {
      return answers(users.name(end.follower()), sheet -> sheet.group().id() == end.followee());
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
    return records
            .find(users.name(set.user()), RecordKind.PROVISIONAL_REMOVAL, set.group())
            .isPresent()
        && (entry.deed().by().equals(Deed.SIGN_ON) || !isMember(set.user(), set.group()));
  }

  /** Returns the answers that only the provisional removal at this index has kept. */
  private Stream<Sheets.Snapshot> lostForGood(String user, long ended) {
    return records.of(user, RecordKind.PROVISIONAL_REMOVAL.number()).stream()
        .filter(removal -> removal.index() == ended)
        .map(removal -> (int) removal.put().key())
        .filter(group -> !isMember(users.id(user), group))
        .flatMap(group -> answers(user, sheet -> sheet.group().id() == group));
  }

  private boolean isMember(int user, int group) {
    return groups.withHidden(user, group).role().isMember();
  }

  private Stream<Sheets.Snapshot> answers(String user, Predicate<Sheets.Snapshot> which) {
    return sheets.answeredBy(user).stream().filter(sheet -> !sheet.isClosed() && which.test(sheet));
  }
}
