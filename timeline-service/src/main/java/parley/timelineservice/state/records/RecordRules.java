package parley.timelineservice.state.records;

import static parley.timelineservice.state.core.Changes.erased;
import static parley.timelineservice.state.core.Changes.erasedWithPictures;
import static parley.timelineservice.state.core.Changes.join;

import java.util.List;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.log.ScheduledPosts;
import parley.log.SeriesRecords;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.core.Rule.Senders;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.retention.Retention;
import parley.timelineservice.state.values.Change;

/** The rules for {@code Put} and {@code Drop}, which serve all kinds. For the replica's loop. */
public record RecordRules(Users users, Records records, Retention retention) {
  /** A record can be replaced even if a lowered limit is already exceeded. */
  public Rule of(Command.Put put, Context at) {
    GroupRef group = judgedGroup(at);
    // Otherwise an administrator could suspend a member to take over the account without a mail.
    boolean queuesMail =
        at.format() >= EntryCodec.SECOND_FACTOR_FORMAT
            && put.kind() == RecordKind.MAIL_JOB.number();
    return Rule.of(
            () -> {
              boolean fits =
                  records.indexOf(group, put) != 0
                      || records.of(put.ownerIn(group), put.kind()).size() < put.limit();
              return judge(put, group, fits, Outcome.TOO_MANY);
            },
            () -> join(at.inForce(), erased(records.indexOf(at.group(), put))))
        // Hosts mark a suspended user's scheduled posts as failed.
        .sentBy(Senders.ALSO_SUSPENDED, queuesMail || ScheduledPosts.isWrite(put))
        .sentBy(Senders.ANY_STANDING, isOfSeries(put, at));
  }

  public Rule of(Command.Drop drop, Context at) {
    GroupRef group = judgedGroup(at);
    // Hosts erase email addresses in their owner's name, whatever her standing.
    boolean erasesAddress =
        at.format() >= EntryCodec.MAIL_FORMAT
            && (drop.kind() == RecordKind.EMAIL.number()
                || drop.kind() == RecordKind.MAIL_JOB.number());
    return Rule.of(
            () -> judge(drop, group, records.indexOf(group, drop) != 0, Outcome.NOT_FOLLOWING),
            () -> dropped(drop, at))
        .sentBy(Senders.ALSO_SUSPENDED, ScheduledPosts.isWrite(drop))
        .sentBy(Senders.ANY_STANDING, erasesAddress || isOfSeries(drop, at))
        // Retention needs no rights.
        .sentBy(
            Senders.ANYBODY,
            at.format() >= EntryCodec.SEASON_FORMAT
                && drop.kind() == RecordKind.ANSWER_NAME.number());
  }

  /** Hosts and managers change a series in its author's name, and hosts drop its absences. */
  private static boolean isOfSeries(Command.RecordWrite write, Context at) {
    return at.format() >= EntryCodec.SEASON_FORMAT && SeriesRecords.isWrite(write)
        || at.format() >= EntryCodec.TRANSACTION_FORMAT
            && write.kind() == RecordKind.ABSENCES.number();
  }

  /** Older formats judge the user's own record first, and then refuse an entry with a group. */
  private static GroupRef judgedGroup(Context at) {
    return at.format() >= EntryCodec.POLL_FORMAT ? at.group() : GroupRef.NONE;
  }

  private Outcome judge(
      Command.RecordWrite write, GroupRef group, boolean isPossible, Outcome otherwise) {
    boolean isCurrent =
        write.replaces() == Command.RecordWrite.ANY
            || write.replaces() == records.indexOf(group, write);
    return users.require(
        write.owner(), isCurrent && isPossible, isCurrent ? otherwise : Outcome.OUT_OF_SEQUENCE);
  }

  private List<Change> dropped(Command.Drop drop, Context at) {
    long index = records.indexOf(at.group(), drop);
    if (drop.kind() == RecordKind.PIN.number() && retention.rules() > 0) {
      return join(erased(index), at.inForce()); // Retention must examine the post again.
    }
    return ScheduledPosts.isWrite(drop) && !drop.keepsPictures()
        ? erasedWithPictures(index)
        : erased(index);
  }

  /** Returns the end of all records of a user or a group. */
  public List<Change> withoutRecords(String owner) {
    return records.allOf(owner).stream()
        .flatMap(stored -> erased(stored.index()).stream())
        .toList();
  }
}
