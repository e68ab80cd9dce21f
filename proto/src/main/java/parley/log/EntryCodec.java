package parley.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import parley.proto.store.EditPost;
import parley.proto.store.Entries;
import parley.proto.store.Mute;
import parley.proto.store.Post;
import parley.proto.store.React;
import parley.proto.store.Report;
import parley.proto.store.SetPush;
import parley.proto.store.TalkMessage;

/**
 * Encodes and decodes entries as the log and the wire hold them ({@code parley/store/log.proto}),
 * and cuts entries out of a batch without decoding it. Stateless and thread-safe. All methods throw
 * {@link MalformedEntries} if the bytes are not encoded entries.
 */
public final class EntryCodec {

  /**
   * The newest format of the log that this release knows. A release that adds a command or a field,
   * or changes the effect of one, adds 1 here. No host may propose it before {@link
   * Command.RaiseFormat} says that every host knows it. Format 1 has the same commands as 0; the
   * constants below name the others.
   */
  public static final int FORMAT = 9;

  /**
   * The first format with replies, mentions, warnings, reactions, mutes, and the times of follows.
   */
  public static final int CONVERSATION_FORMAT = 2;

  /** The first format with pictures. */
  public static final int PICTURE_FORMAT = 3;

  /**
   * The first format with unlisted posts, hidden pictures, blurred previews, and mutes that end.
   */
  public static final int AUDIENCE_FORMAT = 4;

  /** The first format with the settings of a community, standings, links, blocks and reports. */
  public static final int COMMUNITY_FORMAT = 5;

  /** The first format with talks, edits, announcements and push subscriptions. */
  public static final int TALK_FORMAT = 6;

  /**
   * The first format in which reports outlast deleted accounts, threads outlast deleted replies,
   * and the name of a declined user is free again. It also has conditional edits, dismissed
   * announcements, and reasons and links of waiting users.
   */
  public static final int SAFEGUARD_FORMAT = 7;

  /**
   * The first format whose hosts keep a search index. It has no new command, but locks out builds
   * that would leave removed texts in the index.
   */
  public static final int SEARCH_FORMAT = 8;

  /** The first format with records, see {@link RecordKind}. */
  public static final int RECORD_FORMAT = 9;

  /** The longest name of a user. The setting name.bytes.max cannot be higher. */
  public static final int NAME_CHARS_MAX = 1_024;

  /** Selects commands of a batch by their position and user. */
  @FunctionalInterface
  public interface TextChoice {

    /**
     * @param position in the batch, from 0
     * @param user the acting user: the author of a post, or the owner of a profile
     */
    boolean includes(int position, String user);
  }

  private EntryCodec() {}

  /** Decodes all entries of a batch, in order. */
  public static List<Entry> decode(byte[] bytes) {
    Entries message;
    try {
      message = Entries.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new MalformedEntries(
          "a batch of " + bytes.length + " bytes cannot be decoded: " + e.getMessage(), e);
    }
    if (EntryBounds.of(bytes).length - 1 != message.getEntriesCount()) {
      throw new MalformedEntries("a batch of " + bytes.length + " bytes holds more than entries");
    }
    List<Entry> entries = new ArrayList<>(message.getEntriesCount());
    for (parley.proto.store.Entry entry : message.getEntriesList()) {
      entries.add(entry(entry));
    }
    return entries;
  }

  /** Encodes a batch in the newest format. */
  public static byte[] encode(List<Entry> entries) {
    return encode(entries, Integer.MAX_VALUE);
  }

  /**
   * Encodes a batch in an older format. Leaves out the time of a follow, the additions to a post
   * and the preview of an uploaded picture if the format has none. The batch must not have anything
   * else that the format does not know.
   */
  public static byte[] encode(List<Entry> entries, int format) {
    Entries.Builder message = Entries.newBuilder();
    for (Entry entry : entries) {
      message.addEntries(message(entry, format));
    }
    return message.build().toByteArray();
  }

  /**
   * Checks a producer's submission before it gets into the log, where a wrong one would stop every
   * replica. The bytes must be commands of this producer with consecutive sequences. Names must be
   * short enough for a list of users to fit into a message, and accounts may not take more memory
   * than others need.
   *
   * @throws MalformedEntries if the submission is wrong; no part of it may be proposed
   */
  public static void check(byte[] bytes, long producerId, long firstSequence, int count) {
    List<Entry> entries = decode(bytes);
    if (entries.size() != count) {
      throw new MalformedEntries(entries.size() + " entries where " + count + " were announced");
    }
    long sequence = firstSequence;
    for (Entry entry : entries) {
      if (entry.producerId() != producerId
          || entry.sequence() != sequence
          || isMadeByReplicas(entry.command())) {
        throw new MalformedEntries(
            "command %d of producer %x was to come, not %d of producer %x"
                .formatted(sequence, producerId, entry.sequence(), entry.producerId()));
      }
      EntryLimits.check(entry);
      sequence++;
    }
  }

  private static boolean isMadeByReplicas(Command command) {
    return command instanceof Command.Register
        || command instanceof Command.RaiseFormat
        || command instanceof Command.RemovedPost
        || command instanceof Command.Post post && post.editedMs() != 0
        || command instanceof Command.EditPost edit && edit.removed()
        || command instanceof Command.TalkMessage message && message.removed()
        || command instanceof Command.AddPicture add && add.removed();
  }

  /**
   * Writes the cluster's time into the commands of a batch that have one. Changes the given array.
   *
   * @param timeMs since 1970
   */
  public static void writeTimes(byte[] bytes, long timeMs) {
    CommandTimes.write(bytes, timeMs);
  }

  /** Decodes only the entry at this position, from 0. */
  public static Entry decodeAt(byte[] bytes, int position) {
    return decode(part(bytes, position, position + 1)).get(0);
  }

  /** Returns the entries of a batch from one position on, and before another. */
  public static byte[] part(byte[] bytes, int from, int before) {
    int start = EntryBounds.skip(bytes, 0, from);
    return Arrays.copyOfRange(bytes, start, EntryBounds.skip(bytes, start, before - from));
  }

  /**
   * Returns a batch without some of its entries. Returns the given array if no entry is to go.
   *
   * @param positions those of the entries to leave out, from 0 and ascending
   */
  public static byte[] without(byte[] bytes, List<Integer> positions) {
    if (positions.isEmpty()) {
      return bytes;
    }
    int[] bounds = EntryBounds.of(bytes);
    byte[] kept = new byte[bytes.length];
    int length = 0;
    int from = 0;
    for (int position : positions) {
      int until = bounds[position];
      System.arraycopy(bytes, from, kept, length, until - from);
      length += until - from;
      from = bounds[position + 1];
    }
    System.arraycopy(bytes, from, kept, length, bytes.length - from);
    return Arrays.copyOf(kept, length + bytes.length - from);
  }

  /** Returns a batch without its first entries. Returns the given array if {@code count} is 0. */
  public static byte[] withoutFirst(byte[] bytes, int count) {
    return count == 0
        ? bytes
        : Arrays.copyOfRange(bytes, EntryBounds.of(bytes)[count], bytes.length);
  }

  /**
   * Returns a batch without the texts that people wrote in some commands. Its length stays the
   * same, and only the texts change. A post becomes a {@link Command.RemovedPost}. Texts of other
   * commands become zeros. It is safe to remove a text again, also after a crash that left it half
   * overwritten. Returns the given array if no command is selected.
   */
  public static byte[] withoutTexts(byte[] bytes, TextChoice removed) {
    return erased(bytes, ErasableText.find(bytes, removed));
  }

  /**
   * Returns a batch with zeros in place of access tokens and the values of secret records. Returns
   * the given array if it has none.
   */
  public static byte[] withoutSecrets(byte[] bytes) {
    return erased(bytes, ErasableText.secrets(bytes));
  }

  private static byte[] erased(byte[] bytes, List<ErasableText> texts) {
    if (texts.isEmpty()) {
      return bytes;
    }
    byte[] erased = bytes.clone();
    texts.forEach(text -> text.erase(erased));
    return erased;
  }

  /**
   * Returns a batch in which some posts and edits have the text, the additions and the time of an
   * edit, also if their own were erased. An edit without a text takes theirs out. Returns the given
   * array if there is no edit.
   *
   * @param edits by position in the batch, from 0
   */
  public static byte[] withEdits(byte[] bytes, Map<Integer, Command.EditPost> edits) {
    return edits.isEmpty() ? bytes : EditedEntries.with(bytes, edits);
  }

  /**
   * An entry by itself.
   *
   * @throws MalformedEntries it holds no command that this release knows
   */
  public static Entry entry(parley.proto.store.Entry message) {
    return new Entry(
        message.getProducerId(),
        message.getSequence(),
        message.getAuthenticated(),
        message.getBy().isEmpty()
            ? Deed.NONE
            : new Deed(message.getBy(), message.getRule(), message.getTimeMs()),
        command(message));
  }

  private static Command command(parley.proto.store.Entry message) {
    return switch (message.getCommandCase()) {
      case REGISTER ->
          new Command.Register(
              message.getRegister().getHost(), message.getRegister().getReplaces());
      case RAISE_FORMAT -> new Command.RaiseFormat(message.getRaiseFormat().getFormat());
      case CREATE_USER ->
          new Command.CreateUser(
              message.getCreateUser().getName(),
              new Command.Profile(
                  message.getCreateUser().getDisplayName(), message.getCreateUser().getAbout()),
              message.getCreateUser().getPassword(),
              message.getCreateUser().getLink(),
              message.getCreateUser().getToldList(),
              message.getCreateUser().getTimeMs());
      case FOLLOW ->
          new Command.Follow(
              message.getFollow().getFollower(),
              message.getFollow().getFollowee(),
              message.getFollow().getTimeMs());
      case UNFOLLOW ->
          new Command.Unfollow(
              message.getUnfollow().getFollower(), message.getUnfollow().getFollowee());
      case POST ->
          message.getPost().hasRemovedText()
              ? new Command.RemovedPost(
                  message.getPost().getAuthor(),
                  key(message.getPost()),
                  message.getPost().getParent())
              : post(message.getPost());
      case REMOVE_POST ->
          new Command.RemovePost(
              message.getRemovePost().getAuthor(),
              message.getRemovePost().getIndex(),
              message.getRemovePost().getKeepPictures(),
              message.getRemovePost().getParent());
      case REMOVE_USER -> new Command.RemoveUser(message.getRemoveUser().getName());
      case SET_PROFILE ->
          new Command.SetProfile(
              message.getSetProfile().getName(),
              new Command.Profile(
                  message.getSetProfile().getDisplayName(),
                  message.getSetProfile().getAbout(),
                  Picture.decode(message.getSetProfile().getPicture())));
      case SET_PASSWORD ->
          new Command.SetPassword(
              message.getSetPassword().getName(),
              message.getSetPassword().getPassword(),
              message.getSetPassword().getLink(),
              message.getSetPassword().getTimeMs());
      case ADD_TOKEN ->
          new Command.AddToken(
              message.getAddToken().getName(),
              new Command.Token(
                  message.getAddToken().getDigest(),
                  message.getAddToken().getDevice(),
                  message.getAddToken().getTimeMs(),
                  message.getAddToken().getExpiresMs()));
      case REMOVE_TOKEN ->
          new Command.RemoveToken(
              message.getRemoveToken().getName(), message.getRemoveToken().getDigest());
      case MARK_READ ->
          new Command.MarkRead(
              message.getMarkRead().getName(),
              message.getMarkRead().getIndex(),
              message.getMarkRead().getNotificationsIndex(),
              message.getMarkRead().getClearedIndex(),
              message.getMarkRead().getTalk(),
              message.getMarkRead().getTalkIndex(),
              message.getMarkRead().getAnnouncement());
      case REACT -> react(message.getReact());
      case ADD_PICTURE ->
          new Command.AddPicture(
              message.getAddPicture().getName(),
              Picture.of(message.getAddPicture().getPicture())
                  .withAbout(message.getAddPicture().getAbout()),
              message.getAddPicture().getAgain(),
              message.getAddPicture().hasRemovedAbout(),
              message.getAddPicture().getTimeMs());
      case REMOVE_PICTURE ->
          new Command.RemovePicture(
              message.getRemovePicture().getName(), message.getRemovePicture().getIndex());
      case MUTE -> muteOrBlock(message.getMute());
      case SET_COMMUNITY ->
          new Command.SetCommunity(
              CommunitySettings.of(message.getSetCommunity()),
              message.getSetCommunity().getReplaces());
      case SET_STANDING ->
          new Command.SetStanding(
              message.getSetStanding().getName(),
              Standing.of(message.getSetStanding().getStandingValue()));
      case ADD_LINKS ->
          new Command.AddLinks(
              message.getAddLinks().getDigestsList(),
              message.getAddLinks().getFor(),
              message.getAddLinks().getPeople(),
              message.getAddLinks().getUntilMs(),
              message.getAddLinks().getCluster());
      case REMOVE_LINKS -> new Command.RemoveLinks(message.getRemoveLinks().getIndex());
      case REPORT -> report(message.getReport());
      case CLOSE_REPORT -> new Command.CloseReport(message.getCloseReport().getIndex());
      case EDIT_POST -> edit(message.getEditPost());
      case MESSAGE -> talkMessage(message.getMessage());
      case REMOVE_MESSAGE ->
          new Command.RemoveMessage(
              message.getRemoveMessage().getAuthor(),
              message.getRemoveMessage().getIndex(),
              message.getRemoveMessage().getTalk(),
              message.getRemoveMessage().getOthersList());
      case LEAVE_TALK ->
          new Command.LeaveTalk(
              message.getLeaveTalk().getName(),
              message.getLeaveTalk().getTalk(),
              message.getLeaveTalk().getOthersList(),
              message.getLeaveTalk().getTimeMs());
      case SET_PUSH -> setPush(message.getSetPush());
      case MARK_PUSHED -> new Command.MarkPushed(message.getMarkPushed().getIndex());
      case SET_PUSH_KEY ->
          new Command.SetPushKey(
              message.getSetPushKey().getPrivateKey(), message.getSetPushKey().getPublicKey());
      case SET_JOIN_REASON ->
          new Command.SetJoinReason(
              message.getSetJoinReason().getName(), message.getSetJoinReason().getText());
      case USE_LINK ->
          new Command.UseLink(
              message.getUseLink().getName(),
              message.getUseLink().getLink(),
              message.getUseLink().getTimeMs());
      case PUT ->
          new Command.Put(
              message.getPut().getOwner(),
              message.getPut().getKind(),
              message.getPut().getKey(),
              message.getPut().getValue(),
              message.getPut().getSecretValue(),
              message.getPut().getLimit(),
              message.getPut().getReplaces());
      case DROP ->
          new Command.Drop(
              message.getDrop().getOwner(),
              message.getDrop().getKind(),
              message.getDrop().getKey(),
              message.getDrop().getReplaces());
      case COMMAND_NOT_SET ->
          throw new MalformedEntries(
              "entry "
                  + message.getSequence()
                  + " of producer "
                  + Long.toHexString(message.getProducerId())
                  + " holds no command that this release knows");
    };
  }

  private static Command muteOrBlock(Mute message) {
    return message.getBlock()
        ? new Command.Block(message.getName(), message.getMuted(), message.getOff())
        : new Command.Mute(
            message.getName(), message.getMuted(), message.getOff(), message.getUntilMs());
  }

  private static Command report(Report message) {
    return new Command.Report(
        message.getName(),
        message.getAbout(),
        message.getPostsList(),
        message.getText(),
        message.getCopy(),
        message.getToldList(),
        message.getTimeMs());
  }

  /** A crash may have left the text erased, and its additions not yet. */
  private static Command edit(EditPost edit) {
    boolean removed = edit.hasRemovedText();
    return new Command.EditPost(
        edit.getAuthor(),
        edit.getIndex(),
        edit.getText(),
        removed ? ByteString.EMPTY : edit.getMore(),
        removed,
        edit.getTimeMs(),
        edit.getReadIndex());
  }

  private static Command talkMessage(TalkMessage message) {
    boolean removed = message.hasRemovedText();
    return new Command.TalkMessage(
        message.getAuthor(),
        message.getTalk(),
        message.getOthersList(),
        message.getText(),
        removed ? ByteString.EMPTY : message.getMore(),
        new Command.PostKey(message.getWriter(), message.getSequence()),
        removed,
        message.getTimeMs());
  }

  /** Converts a message to a push subscription. */
  public static Command.SetPush setPush(SetPush message) {
    return new Command.SetPush(
        message.getName(),
        message.getToken(),
        message.getSubscription(),
        message.getAccessToken(),
        message.getReplaces(),
        message.getTimeMs());
  }

  /** Converts a message to a reaction. */
  public static Command.React react(React message) {
    return new Command.React(
        message.getName(),
        message.getAuthor(),
        message.getIndex(),
        Command.React.Kind.of(message.getKindValue())
            .orElseThrow(
                () -> new MalformedEntries("no reaction has number " + message.getKindValue())),
        message.getEnds(),
        message.getWriter(),
        message.getTimeMs());
  }

  /** Converts a message to a post. */
  public static Command.Post post(Post message) {
    return new Command.Post(
        message.getAuthor(),
        message.getText(),
        message.getSeconds(),
        message.getNanos(),
        message.getHasTime(),
        key(message),
        message.getTimeMs(),
        message.getMore(),
        message.getEditedMs(),
        message.getParent());
  }

  private static Command.PostKey key(Post message) {
    return message.getWriter() == 0 && message.getSequence() == 0
        ? Command.PostKey.NONE
        : new Command.PostKey(message.getWriter(), message.getSequence());
  }

  /** Converts a post to a message. */
  public static Post message(Command.Post post) {
    return message(post, Integer.MAX_VALUE);
  }

  static Post message(Command.Post post, int format) {
    Post.Builder message =
        Post.newBuilder()
            .setAuthor(post.author())
            .setText(post.text())
            .setSeconds(post.seconds())
            .setNanos(post.nanos())
            .setHasTime(post.hasTime())
            .setWriter(post.key().writer())
            .setSequence(post.key().sequence())
            .setTimeMs(post.timeMs())
            .setEditedMs(post.editedMs())
            .setParent(post.parent());
    if (!post.more().isEmpty() && format >= CONVERSATION_FORMAT) {
      message.setMore(post.more());
    }
    return message.build();
  }

  /** Converts a push subscription to a message. */
  public static SetPush message(Command.SetPush set) {
    return SetPush.newBuilder()
        .setName(set.name())
        .setToken(set.token())
        .setSubscription(set.subscription())
        .setAccessToken(set.accessToken())
        .setReplaces(set.replaces())
        .setTimeMs(set.timeMs())
        .build();
  }

  /** Converts a reaction to a message. */
  public static React message(Command.React react) {
    return React.newBuilder()
        .setName(react.name())
        .setAuthor(react.author())
        .setIndex(react.index())
        .setKindValue(react.kind().number())
        .setEnds(react.ends())
        .setWriter(react.writer())
        .setTimeMs(react.timeMs())
        .build();
  }

  /**
   * Converts an entry to a message.
   *
   * @throws MalformedEntries if this release does not know the command
   */
  public static parley.proto.store.Entry message(Entry entry) {
    return message(entry, Integer.MAX_VALUE);
  }

  private static parley.proto.store.Entry message(Entry entry, int format) {
    return entry.command().passTo(new EntryMessage(entry, format)).build();
  }
}
