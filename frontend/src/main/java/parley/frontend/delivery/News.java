package parley.frontend.delivery;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import parley.log.Command;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.PostingKeys;

/**
 * Collects what one run means for {@link NoticeListener}s, so that they hear of each user once. One
 * thread fills it, and then hands it to the loop.
 */
public final class News {
  private final Set<String> noticed = new HashSet<>();
  private final Set<String> inTalks = new HashSet<>();
  private final Set<String> talkReaders = new HashSet<>();
  private final Set<String> withPush = new HashSet<>();
  private final Set<String> withNewRoles = new HashSet<>();
  private final Map<Long, GroupRef> announcements = new LinkedHashMap<>();

  /** Adds the entry at this index of the run. */
  public void add(long index, Entry entry) {
    noticed.addAll(PostingKeys.noticed(entry));
    noticed.addAll(alsoNoticed(entry.command()));
    if (entry.command().revealsTalk()) {
      inTalks.addAll(entry.command().users());
      if (entry.command() instanceof Command.MarkRead read) {
        talkReaders.add(read.user());
      }
    } else if (entry.command() instanceof Command.SetPush set) {
      withPush.add(set.name());
    } else if (entry.isAnnouncement() || entry.isCorrection()) {
      announcements.put(index, entry.group());
    } else if (entry.command() instanceof Command.SetMembership set) {
      withNewRoles.add(set.member());
    }
  }

  /** Returns the users whose notifications change, although the command is no notification. */
  private static List<String> alsoNoticed(Command command) {
    return switch (command.commandCase()) {
      case REACT ->
          command instanceof Command.React react && react.isEnd()
              ? List.of(react.author())
              : List.of();
      // The follower loses the notifications of a post alert.
      case UNFOLLOW -> command.users();
      // A removal also ends the author's notifications about likes and boosts of the post.
      case REMOVE_POST, MARK_READ -> List.of(command.user());
      case EDIT_POST -> More.decode(((Command.EditPost) command).more()).mentions();
      case MUTE -> command instanceof Command.Block ? command.users() : List.of(command.user());
      case REGISTER,
          CREATE_USER,
          FOLLOW,
          POST,
          REMOVE_USER,
          SET_PROFILE,
          SET_PASSWORD,
          ADD_TOKEN,
          REMOVE_TOKEN,
          RAISE_FORMAT,
          ADD_PICTURE,
          REMOVE_PICTURE,
          SET_COMMUNITY,
          SET_STANDING,
          ADD_LINKS,
          REMOVE_LINKS,
          REPORT,
          CLOSE_REPORT,
          MESSAGE,
          REMOVE_MESSAGE,
          LEAVE_TALK,
          SET_PUSH,
          MARK_PUSHED,
          SET_PUSH_KEY,
          SET_JOIN_REASON,
          USE_LINK,
          PUT,
          DROP,
          CREATE_GROUP,
          SET_GROUP,
          SET_MEMBERSHIP,
          VOTE,
          COMMAND_NOT_SET ->
          List.of();
    };
  }

  void tell(NoticeListener listener) {
    talkReaders.forEach(listener::onTalkRead);
    noticed.forEach(listener::onNoticed);
    inTalks.forEach(listener::onTalkChanged);
    withPush.forEach(listener::onPushChanged);
    withNewRoles.forEach(listener::onRoleChanged);
    announcements.forEach(listener::onAnnounced);
  }
}
