package parley.log;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import parley.log.PostCommands.React;

/** Decides in which lists of the posting index a command is entered. */
public final class PostingKeys {

  /**
   * Raise this when the keys of stored entries change. Replicas then build their posting index
   * again.
   */
  public static final int VERSION = 7;

  private static final long[] NONE = {};
  private static final int NOBODY = -1;

  private PostingKeys() {}

  /**
   * Returns the keys of all lists for an entry that took effect, each once.
   *
   * @param ids returns the id of the user who had a name at this index, also of a deleted one; -1
   *     for any other name
   */
  public static long[] of(long index, Entry entry, ToIntFunction<String> ids) {
    GroupRef group = entry.group();
    long[] keys = of(index, entry.command(), group, ids);
    if (entry.deed().isNone()) {
      return keys;
    }
    LongStream ofDeed =
        entry.isAnnouncement() && !group.isNone()
            ? LongStream.of(PostingKind.ANNOUNCEMENTS.key(group.id()))
            : LongStream.concat(
                LongStream.of(PostingKind.DEEDS.key(PostingKind.EVERYBODY)),
                entry.isAnnouncement()
                    ? LongStream.of(PostingKind.ANNOUNCEMENTS.key(PostingKind.EVERYBODY))
                    : notices(entry.command(), moderated(entry), group, ids));
    return LongStream.concat(Arrays.stream(keys), ofDeed).toArray();
  }

  private static long[] of(long index, Command command, GroupRef group, ToIntFunction<String> ids) {
    return switch (command.commandCase()) {
      case POST ->
          command instanceof Command.Post post
              ? ofPost(post, group, ids)
              : ofErasedPost((Command.RemovedPost) command, group, ids);
      case REMOVE_POST -> ofRemoval((Command.RemovePost) command);
      case MARK_READ -> ofDismissal((Command.MarkRead) command, ids);
      case EDIT_POST -> ofEdit((Command.EditPost) command, group, ids);
      case REACT -> ofReaction((React) command, group, ids);
      case VOTE -> ofVote((Command.Vote) command, ids);
      case ANSWER -> ofAnswer((Command.Answer) command, group, ids);
      case SHEET_STEP, SHEET_WORK ->
          command instanceof Command.Step step && step.action().hasClose()
              ? ofClosing(step, group, ids)
              : noticesOf(command, group, ids).distinct().toArray();
      case MESSAGE, REMOVE_MESSAGE, LEAVE_TALK -> ofTalk(index, (Command.InTalk) command, ids);
      case ADD_PICTURE -> ofUpload((Command.AddPicture) command, ids);
      case SET_RETENTION_CLOCK ->
          new long[] {PostingKind.RETENTION_TICKS.key(PostingKind.EVERYBODY)};
      case END_POLL ->
          LongStream.concat(
                  LongStream.of(PostingKind.POLLS.key(((Command.EndPoll) command).index())),
                  noticesOf(command, group, ids))
              .distinct()
              .toArray();
      // Which files they show is an option in log.proto, and whom they notify stands below.
      default ->
          Picture.shownBy(command).isEmpty() && noticed(command).isEmpty()
              ? NONE
              : LongStream.concat(picturesOf(command), noticesOf(command, group, ids))
                  .distinct()
                  .toArray();
    };
  }

  private static long[] ofErasedPost(
      Command.RemovedPost post, GroupRef group, ToIntFunction<String> ids) {
    long[] posts = ofAuthor(ids.applyAsInt(post.author()), group);
    return post.parent() == 0
        ? posts
        : LongStream.concat(
                Arrays.stream(posts), LongStream.of(PostingKind.DELETED_REPLIES.key(post.parent())))
            .toArray();
  }

  private static long[] ofAuthor(int author, GroupRef group) {
    return group.isNone()
        ? new long[] {PostingKind.POSTS.key(author)}
        : new long[] {PostingKind.groupPosts(author), PostingKind.GROUP.key(group.id())};
  }

  private static long[] ofRemoval(Command.RemovePost remove) {
    return remove.parent() == 0
        ? NONE
        : LongStream.of(remove.parent(), remove.index())
            .map(PostingKind.REPLY_REMOVALS::key)
            .distinct()
            .toArray();
  }

  private static long[] ofDismissal(Command.MarkRead read, ToIntFunction<String> ids) {
    return read.announcement() == 0
        ? NONE
        : new long[] {
          PostingKind.DISMISSALS.mine(ids.applyAsInt(read.name()), read.announcement())
        };
  }

  /** No list that others read has a message: none of tags, replies or notifications. */
  private static long[] ofTalk(long index, Command.InTalk command, ToIntFunction<String> ids) {
    LongStream talk = LongStream.of(PostingKind.TALK.key(command.talkAt(index)));
    if (command instanceof Command.TalkMessage message) {
      LongStream sent = LongStream.of(PostingKind.SENT.key(ids.applyAsInt(message.author())));
      return LongStream.concat(LongStream.concat(talk, sent), picturesOf(message))
          .distinct()
          .toArray();
    }
    return command instanceof Command.LeaveTalk ? talk.toArray() : NONE;
  }

  private static long[] ofUpload(Command.AddPicture add, ToIntFunction<String> ids) {
    LongStream.Builder keys = LongStream.builder();
    add.picture().files().forEach(file -> keys.add(PostingKind.picture(file)));
    keys.add(PostingKind.UPLOADS.key(ids.applyAsInt(add.name())));
    keys.add(PostingKind.UPLOADS.key(PostingKind.EVERYBODY));
    if (add.isConversion()) {
      keys.add(PostingKind.conversion(add.again()));
    }
    return keys.build().distinct().toArray();
  }

  private static LongStream picturesOf(Command command) {
    return Picture.shownBy(command).stream()
        .flatMap(picture -> picture.files().stream())
        .mapToLong(PostingKind::picture);
  }

  /** Returns the users that an entry notifies, without its sender and a reported user. */
  public static List<String> noticed(Entry entry) {
    List<String> moderated = moderated(entry);
    return moderated.isEmpty() ? noticed(entry.command()) : moderated;
  }

  /**
   * Returns the user whose post or second factors somebody else has removed, or whose report
   * somebody else has closed.
   */
  private static List<String> moderated(Entry entry) {
    String user = "";
    if (entry.command() instanceof Command.RemovePost remove) {
      user = remove.author();
    } else if (entry.command() instanceof Command.CloseReport close) {
      user = close.reporter();
    } else if (entry.command() instanceof Command.RemoveSecondFactors remove) {
      user = remove.name();
    }
    return user.isEmpty() || user.equals(entry.sender()) ? List.of() : List.of(user);
  }

  /** It has no default, so a new command compiles only once it says whom it notifies. */
  private static List<String> noticed(Command command) {
    return switch (command.commandCase()) {
      case POST ->
          command instanceof Command.Post post && !post.more().isEmpty()
              ? addressed(post)
              : List.of();
      case REACT -> noticed((React) command);
      case REPORT ->
          ((Command.Report) command)
              .told().stream().filter(name -> !command.users().contains(name)).toList();
      case CREATE_USER, USE_LINK, SET_MEMBERSHIP, END_POLL, SHEET_STEP, SHEET_WORK ->
          ((Command.Notifying) command).told();
      case PUT ->
          ScheduledPosts.isFailure(command) || RecordKind.SERVER_HEALTH.isStoredBy(command)
              ? command.users()
              : SeriesRecords.told(command);
      case REQUEST_FOLLOW -> List.of(((Command.RequestFollow) command).followee());
      // Follows from before format 2 have no time. They notify nobody, because users would find
      // years of them at once.
      case FOLLOW ->
          command.timeMs() == 0 ? List.of() : List.of(((Command.Follow) command).followee());
      case ADD_LINKS,
          ADD_PICTURE,
          ADD_TOKEN,
          ANSWER,
          ANSWER_FOLLOW,
          CLOSE_REPORT,
          CLOSE_THREAD,
          CREATE_GROUP,
          DROP,
          EDIT_POST,
          LEAVE_TALK,
          MARK_EXPIRED,
          MARK_PUSHED,
          MARK_READ,
          MESSAGE,
          MUTE,
          NOTE_RESTORE,
          RAISE_FORMAT,
          REGISTER,
          REMOVE_LINKS,
          REMOVE_MESSAGE,
          REMOVE_PICTURE,
          REMOVE_POST,
          REMOVE_SECOND_FACTORS,
          REMOVE_TOKEN,
          REMOVE_USER,
          RENEW_TOKEN,
          SET_ASSET,
          SET_CHALLENGE_KEY,
          SET_COMMUNITY,
          SET_DELETION,
          SET_GROUP,
          SET_JOIN_REASON,
          SET_LOCKED,
          SET_PASSWORD,
          SET_PROFILE,
          SET_PUSH,
          SET_PUSH_KEY,
          SET_RETENTION,
          SET_RETENTION_CLOCK,
          SET_SECOND_FACTORS,
          SET_STAFF,
          SET_STANDING,
          SIGN_OUT_EVERYBODY,
          UNFOLLOW,
          USE_SECOND_FACTORS,
          VOTE ->
          List.of();
      case COMMAND_NOT_SET -> throw new IllegalArgumentException("has no case: " + command);
    };
  }

  private static List<String> noticed(React react) {
    boolean isTold =
        !react.isEnd()
            && react.kind() != React.Kind.BOOKMARK
            && !react.author().equals(react.name());
    return isTold ? List.of(react.author()) : List.of();
  }

  private static List<String> addressed(Command.Post post) {
    More more = More.decode(post.more());
    return Stream.concat(
            Stream.of(more.replyToAuthor(), more.quotedAuthor()), more.mentions().stream())
        .filter(name -> !name.isEmpty() && !name.equals(post.author()))
        .distinct()
        .toList();
  }

  private static LongStream noticesOf(Command command, GroupRef group, ToIntFunction<String> ids) {
    return notices(command, noticed(command), group, ids);
  }

  private static LongStream notices(
      Command command, List<String> users, GroupRef group, ToIntFunction<String> ids) {
    LongStream.Builder keys = LongStream.builder();
    for (String user : users) {
      int id = ids.applyAsInt(user);
      if (id != NOBODY) {
        keys.add(noticeKind(command, user).key(id, group));
      }
    }
    return keys.build();
  }

  private static PostingKind noticeKind(Command command, String notified) {
    if (command instanceof Command.Post post) {
      More more = More.decode(post.more());
      if (more.replyToAuthor().equals(notified)) {
        return PostingKind.REPLY_NOTICES;
      }
      return more.onlyQuotes(notified) ? PostingKind.QUOTE_NOTICES : PostingKind.NOTICES;
    }
    if (command instanceof React react) {
      return react.kind() == React.Kind.LIKE ? PostingKind.LIKE_NOTICES : PostingKind.BOOST_NOTICES;
    }
    if (command instanceof Command.Follow) {
      return PostingKind.FOLLOW_NOTICES;
    }
    return command instanceof Command.RequestFollow
        ? PostingKind.REQUEST_NOTICES
        : PostingKind.OTHER_NOTICES;
  }

  private static long[] ofPost(Command.Post post, GroupRef group, ToIntFunction<String> ids) {
    int author = ids.applyAsInt(post.author());
    long[] posts = ofAuthor(author, group);
    List<String> tags = TextLinks.tags(post.text());
    if (post.more().isEmpty() && tags.isEmpty()) {
      return posts;
    }
    More more = More.decode(post.more());
    LongStream.Builder keys = LongStream.builder();
    Arrays.stream(posts).forEach(keys);
    if (more.isReply()) {
      keys.add(PostingKind.REPLIES.key(more.replyTo()));
    }
    if (more.isQuote()) {
      keys.add(
          (group.isNone() ? PostingKind.QUOTES : PostingKind.GROUP_QUOTES).key(more.quoteOf()));
    }
    if (more.poll().isPresent()) {
      keys.add(PostingKind.POLLS.key(PostingKind.EVERYBODY));
    }
    if (more.message().getPoll().hasSheet()) {
      keys.add(PostingKind.POLLS.key(PostingKind.SHEETS));
    }
    if (post.parent() != 0) {
      keys.add(PostingKind.DELETED_REPLIES.key(post.parent()));
    }
    noticesOf(post, group, ids).forEach(keys);
    if (!group.isNone() && !group.isFollowers()) {
      tags.forEach(tag -> keys.add(PostingKind.groupTag(PostingKind.tag(tag), group)));
    } else if (group.isNone() && !more.unlisted()) {
      tags.forEach(tag -> keys.add(PostingKind.tag(tag)));
    }
    picturesOf(post).forEach(keys);
    // A profile does not show the replies of others in its followers-only threads.
    if (!more.pictures().isEmpty() && (!group.isFollowers() || group.id() == author)) {
      keys.add(
          group.isNone() ? PostingKind.MEDIA.key(author) : PostingKind.GROUP_MEDIA.key(group.id()));
    }
    return keys.build().distinct().toArray();
  }

  /**
   * Only a correction notifies. An edit stands in the lists of its pictures, so that their files
   * stay.
   */
  private static long[] ofEdit(Command.EditPost edit, GroupRef group, ToIntFunction<String> ids) {
    Command.Post post = new Command.Post(edit.author(), "", 0, 0, false).after(edit);
    LongStream.Builder keys = LongStream.builder();
    keys.add(PostingKind.EDITED.key(ids.applyAsInt(edit.author())));
    picturesOf(edit).forEach(keys);
    if (!edit.isAmendment() && More.decode(edit.more()).isCorrected()) {
      keys.add(PostingKind.ANNOUNCEMENTS.key(group.isNone() ? PostingKind.EVERYBODY : group.id()))
          .add(PostingKind.CORRECTIONS.key(edit.index()));
    }
    Arrays.stream(ofPost(post, group, ids))
        .filter(PostingKind::followsText)
        .map(PostingKind::edits)
        .forEach(keys);
    return keys.build().distinct().toArray();
  }

  private static long[] ofReaction(React react, GroupRef group, ToIntFunction<String> ids) {
    int user = ids.applyAsInt(react.name());
    if (react.isEnd()) {
      return switch (react.kind()) {
        case LIKE -> new long[] {PostingKind.LIKES_ENDED.key(react.index())};
        case BOOST -> new long[] {PostingKind.BOOSTS_ENDED.key(react.index())};
        case BOOKMARK -> NONE;
      };
    }
    LongStream.Builder keys = LongStream.builder();
    keys.add(react.kind().mine().mine(user, react.index()))
        .add(react.kind().byUser().key(user, group));
    if (react.kind() != React.Kind.BOOKMARK) {
      keys.add(
          (react.kind() == React.Kind.LIKE ? PostingKind.LIKES : PostingKind.BOOSTS)
              .key(react.index()));
    }
    noticesOf(react, group, ids).forEach(keys);
    return keys.build().toArray();
  }

  private static long[] ofVote(Command.Vote vote, ToIntFunction<String> ids) {
    LongStream.Builder keys = LongStream.builder();
    keys.add(PostingKind.VOTES.key(vote.index()))
        .add(PostingKind.MY_VOTES.mine(ids.applyAsInt(vote.name()), vote.index()));
    vote.choices().forEach(choice -> keys.add(PostingKind.optionVotes(vote.index(), choice)));
    return keys.build().toArray();
  }

  private static long[] ofAnswer(Command.Answer answer, GroupRef group, ToIntFunction<String> ids) {
    if (answer.choices().isEmpty()) {
      return NONE;
    }
    int user = ids.applyAsInt(answer.name());
    LongStream.Builder keys = LongStream.builder();
    keys.add(PostingKind.VOTES.key(answer.index()))
        .add(PostingKind.MY_VOTES.mine(user, answer.index()));
    if (group.isNone() || group.isFollowers()) {
      keys.add(PostingKind.ANSWERED.key(user));
    }
    return keys.build().toArray();
  }

  private static long[] ofClosing(Command.Step step, GroupRef group, ToIntFunction<String> ids) {
    LongStream.Builder keys = LongStream.builder();
    keys.add(PostingKind.SHEET_TOTALS.key(step.index()))
        .add(PostingKind.CLOSED_SHEETS.key(ids.applyAsInt(step.author())));
    if (!group.isNone() && !group.isFollowers()) {
      keys.add(PostingKind.CLOSED_SHEETS.key(group.id()));
    }
    return keys.build().toArray();
  }
}
