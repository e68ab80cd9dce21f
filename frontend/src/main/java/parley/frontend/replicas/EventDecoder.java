package parley.frontend.replicas;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import parley.frontend.delivery.AppliedRun;
import parley.frontend.delivery.News;
import parley.frontend.delivery.TimelineEvent;
import parley.frontend.delivery.TimelineEvent.Messaged.Kind;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.RecordKind;
import parley.log.Scope;
import parley.log.Standing;
import parley.log.TimelineSettings;
import parley.proto.store.Applied;

/** Turns entries of the timeline into events. */
public final class EventDecoder {
  private final WatchEncoder watches;

  /** Encodes the events that only {@code parley.v1} has. Several threads call it. */
  public interface WatchEncoder {
    /**
     * Encodes the notice that a post is removed.
     *
     * @param index the index of the post; 0 for all posts of an author who was removed
     */
    byte[] removal(String author, long index);

    /** Encodes the notice that a post is edited. */
    byte[] edit(Command.EditPost edit);

    /** Encodes the command of a talk at this index, without the names of the others. */
    byte[] message(long index, Command.InTalk command);
  }

  /** Creates a decoder. */
  public EventDecoder(WatchEncoder watches) {
    this.watches = watches;
  }

  /**
   * Decodes a run. Any thread may call.
   *
   * @throws IllegalArgumentException if the run contradicts itself
   */
  AppliedRun decode(Applied applied) {
    List<Entry> entries = EntryCodec.decode(applied.getEntries().toByteArray());
    Iterator<Integer> users = applied.getUsersList().iterator();
    List<TimelineEvent> events = new ArrayList<>(entries.size());
    News news = new News();
    try {
      for (Entry entry : entries) {
        long index = applied.getFirstIndex() + events.size();
        events.add(event(index, entry, users));
        news.add(index, entry);
      }
    } catch (NoSuchElementException e) {
      throw new IllegalArgumentException("a run names too few users", e);
    }
    if (events.size() != applied.getCount() || users.hasNext()) {
      throw new IllegalArgumentException(
          "the run at index %d has %d entries, not %d, or names too many users"
              .formatted(applied.getFirstIndex(), events.size(), applied.getCount()));
    }
    return new AppliedRun(applied.getFirstIndex(), events, news);
  }

  private TimelineEvent event(long index, Entry entry, Iterator<Integer> users) {
    Command command = entry.shownCommand();
    GroupRef group = entry.group().at(index);
    int[] ids = new int[command.users().size()];
    Arrays.setAll(ids, any -> users.next());
    int user = ids.length > 0 ? ids[0] : TimelineEvent.NOBODY;
    int other = ids.length > 1 ? ids[1] : TimelineEvent.NOBODY;
    return switch (command.commandCase()) {
      case POST ->
          command instanceof Command.Post post
              ? new TimelineEvent.Posted(post, group, user, other)
              : new TimelineEvent.Other();
      case REACT ->
          group.isNone()
              ? reaction((Command.React) command, user, other)
              : new TimelineEvent.Other();
      case EDIT_POST -> edited((Command.EditPost) command, group, user);
      case MESSAGE, REMOVE_MESSAGE, LEAVE_TALK -> messaged(index, (Command.InTalk) command, ids);
      case MUTE ->
          command instanceof Command.Mute mute
              ? new TimelineEvent.Muted(user, other, mute.off(), mute.untilMs())
              : new TimelineEvent.Blocked(user, other, ((Command.Block) command).off());
      case FOLLOW -> new TimelineEvent.Followed(user, other);
      case ANSWER_FOLLOW ->
          ((Command.AnswerFollow) command).approved()
              ? new TimelineEvent.Followed(other, user, true)
              : new TimelineEvent.Other();
      case UNFOLLOW -> new TimelineEvent.Unfollowed(user, other);
      case REMOVE_POST ->
          removed(group.scope(), user, command.user(), ((Command.RemovePost) command).index());
      case REMOVE_USER -> removed(Scope.PUBLIC, user, command.user(), 0);
      case SET_PASSWORD ->
          new TimelineEvent.AccountChanged(
              command.user(), !((Command.SetPassword) command).password().isEmpty(), any -> true);
      // A new token may have replaced an older one.
      case ADD_TOKEN -> new TimelineEvent.AccountChanged(command.user(), false, any -> false);
      case REMOVE_TOKEN ->
          new TimelineEvent.AccountChanged(
              command.user(), false, ((Command.RemoveToken) command)::includes);
      case SIGN_OUT_EVERYBODY -> new TimelineEvent.SignOutAdvanced();
      case SET_SECOND_FACTORS -> new TimelineEvent.SecondFactorsChanged(command.user(), true);
      case REMOVE_SECOND_FACTORS -> new TimelineEvent.SecondFactorsChanged(command.user(), false);
      case SET_STAFF ->
          new TimelineEvent.StaffChanged(command.user(), ((Command.SetStaff) command).staff());
      case SET_STANDING ->
          new TimelineEvent.StandingChanged(
              command.user(), ((Command.SetStanding) command).standing());
      case USE_LINK -> new TimelineEvent.StandingChanged(command.user(), Standing.MEMBER);
      case SET_COMMUNITY ->
          new TimelineEvent.SettingsChanged(((Command.SetCommunity) command).settings());
      case CLOSE_REPORT -> new TimelineEvent.ReportClosed(((Command.CloseReport) command).index());
      case PUT, DROP -> recordChanged((Command.RecordWrite) command, user, group);
      case CREATE_GROUP -> new TimelineEvent.RoleChanged(user, other, GroupRole.MANAGER);
      case SET_GROUP ->
          new TimelineEvent.GroupChanged(group.id(), ((Command.SetGroup) command).deleted());
      case SET_DELETION -> deletion((Command.SetDeletion) command, group);
      case SET_MEMBERSHIP ->
          new TimelineEvent.RoleChanged(
              ids[ids.length - 1], group.id(), ((Command.SetMembership) command).role());
      case REGISTER,
          CREATE_USER,
          SET_LOCKED,
          REQUEST_FOLLOW,
          SET_PROFILE,
          MARK_READ,
          RAISE_FORMAT,
          ADD_PICTURE,
          REMOVE_PICTURE,
          ADD_LINKS,
          REMOVE_LINKS,
          REPORT,
          SET_PUSH,
          MARK_PUSHED,
          SET_PUSH_KEY,
          SET_CHALLENGE_KEY,
          USE_SECOND_FACTORS,
          RENEW_TOKEN,
          END_POLL,
          ANSWER,
          SHEET_STEP,
          SHEET_WORK,
          SET_JOIN_REASON,
          VOTE,
          CLOSE_THREAD,
          SET_ASSET,
          NOTE_RESTORE,
          SET_RETENTION,
          SET_RETENTION_CLOCK,
          MARK_EXPIRED,
          COMMAND_NOT_SET ->
          new TimelineEvent.Other();
    };
  }

  /** A user has no token at an undo, so no open call needs the exact standing. */
  private static TimelineEvent deletion(Command.SetDeletion set, GroupRef group) {
    if (set.step() == Command.SetDeletion.Step.ERASE) {
      return new TimelineEvent.Other();
    }
    boolean waits = set.step() == Command.SetDeletion.Step.WAIT;
    return group.isNone()
        ? new TimelineEvent.StandingChanged(
            set.name(), waits ? Standing.SUSPENDED : Standing.MEMBER)
        : new TimelineEvent.GroupHidden(group.id(), waits);
  }

  private TimelineEvent removed(Scope scope, int author, String name, long post) {
    return new TimelineEvent.Removed(scope, author, name, post, watches.removal(name, post));
  }

  private static TimelineEvent recordChanged(Command.RecordWrite write, int user, GroupRef group) {
    int owner = group.isNone() ? user : group.id();
    return RecordKind.of(write.kind())
        .<TimelineEvent>map(kind ->
            new TimelineEvent.RecordChanged(
                owner, write.ownerIn(group), kind, write.key(), TimelineSettings.Update.of(write)))
        .orElseGet(TimelineEvent.Other::new);
  }

  private TimelineEvent edited(Command.EditPost edit, GroupRef group, int author) {
    return new TimelineEvent.Edited(
        group.scope(),
        author,
        edit.author(),
        edit.index(),
        watches.edit(edit),
        edit.removed() ? Optional.empty() : Optional.of(post -> post.after(edit)));
  }

  private TimelineEvent messaged(long index, Command.InTalk command, int[] people) {
    if (command instanceof Command.TalkMessage message && message.removed()) {
      return new TimelineEvent.Other();
    }
    return new TimelineEvent.Messaged(
        kind(command),
        command.talkAt(index),
        command instanceof Command.RemoveMessage remove ? remove.index() : index,
        people,
        command.users(),
        command.timeMs(),
        watches.message(index, command));
  }

  private static Kind kind(Command.InTalk command) {
    if (command instanceof Command.TalkMessage) {
      return Kind.TEXT;
    }
    return command instanceof Command.LeaveTalk ? Kind.LEFT : Kind.DELETED;
  }

  private TimelineEvent reaction(Command.React react, int user, int author) {
    if (react.kind() != Command.React.Kind.BOOST) {
      return new TimelineEvent.Other();
    }
    return react.isEnd()
        ? new TimelineEvent.Unboosted(user, watches.removal(react.name(), react.ends()))
        : new TimelineEvent.Boosted(user, react.name(), author, react.index(), react.timeMs());
  }
}
