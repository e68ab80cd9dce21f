package parley.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import parley.proto.store.Entries;
import parley.proto.store.Entry.CommandCase;
import parley.proto.store.Mark;
import parley.proto.store.Post;
import parley.proto.store.React;
import parley.proto.store.SetPush;
import parley.proto.store.SetSecondFactors;

/**
 * Encodes and decodes entries as the log and the wire hold them ({@code parley/store/log.proto}),
 * and cuts entries out of a batch without decoding it. Stateless and thread-safe. All methods throw
 * {@link MalformedEntries} if the bytes are not encoded entries.
 */
public final class EntryCodec {

  /**
   * The newest format of the log that this release knows. A release that adds a command or a field,
   * or changes the effect of one, adds 1 here. No host may propose it before {@link
   * Command.RaiseFormat} says that every host knows it. Format 1 has the same commands as 0. The
   * constants below name those that code refers to, and releases.md describes all.
   */
  public static final int FORMAT = 39;

  /**
   * The format of the previous release. A cluster serves only at this format or a later one, so
   * only the code that reads stored data may ask for an older one (R18).
   */
  public static final int FLOOR_FORMAT = 36;

  /**
   * The first format with replies, mentions, warnings, reactions, mutes, and the times of follows.
   */
  public static final int CONVERSATION_FORMAT = 2;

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

  /**
   * The first format with groups. From it on, replicas refuse frontends that do not know the log's
   * format.
   */
  public static final int GROUP_FORMAT = 10;

  /** The first format with polls, documents and pinned posts. */
  public static final int POLL_FORMAT = 11;

  /** The first format with single sign-on, see {@link Identity}. */
  public static final int SIGN_ON_FORMAT = 12;

  /** The first format with results of reports, and labels and states of single invitation links. */
  public static final int MODERATION_FORMAT = 13;

  /** The first format with stricter rules for managers, passwords and single sign-on. */
  public static final int STRICT_FORMAT = 14;

  /** The first format with staff, and with memberships that have ended. */
  public static final int STAFF_FORMAT = 15;

  /** The first format with the records of email. */
  public static final int MAIL_FORMAT = 16;

  /** The first format with protected accounts, scheduled posts and profile fields. */
  public static final int PROTECTED_FORMAT = 17;

  /** The first format with passkeys and one-time codes. */
  public static final int SECOND_FACTOR_FORMAT = 21;

  /** The first format with a {@link Precondition}, conditional profiles, and renewed tokens. */
  public static final int PRECONDITION_FORMAT = 22;

  /**
   * The first format whose replicas keep a checksum of each command in a file. It changes no entry,
   * but keeps out older hosts, which would not erase these checksums with their texts.
   */
  public static final int COMMAND_FILE_FORMAT = 23;

  /** Adds reply, quote and message policies, closed threads, and the community's {@link Asset}s. */
  public static final int POLICY_FORMAT = 25;

  /**
   * The first format that erases each {@link SignUpPart} by itself, and counts no outdated renewal
   * as a removed text. Replicas pack their tables of deletions and edits from it on.
   */
  public static final int ERASURE_FORMAT = 26;

  /** The first format with hidden boosts, and with mutes that keep notifications. */
  public static final int RELATIONSHIP_FORMAT = 27;

  /** The first format with {@link TokenRights}, and in which administrators sign members out. */
  public static final int SCOPE_FORMAT = 28;

  /** The first format with a {@link PendingDeletion}. */
  public static final int PENDING_DELETION_FORMAT = 29;

  /** The first format with sign-up sheets. */
  public static final int SHEET_FORMAT = 30;

  /**
   * The first format with provisional removals from groups, and with moderation in a group whose
   * deletion is pending.
   */
  public static final int PROVISIONAL_FORMAT = 32;

  /** The first format in which organizers correct and cancel sheets, and members list them. */
  public static final int ORGANIZER_FORMAT = 33;

  /** The first format whose replicas store the keys of posts by index. It has no new commands. */
  public static final int POST_KEYS_FORMAT = 34;

  /** The first format that notifies administrators of the hosts' problems. */
  public static final int HEALTH_FORMAT = 35;

  /** The first format with series, waiting lists, answers for several people, and named steps. */
  public static final int SEASON_FORMAT = 36;

  /**
   * The first format in which members and people with single sign-on can wait for approval, and
   * that stores delayed push notifications.
   */
  public static final int SAFE_DEFAULTS_FORMAT = 37;

  /** The first format with transactions, absences, and series whose options have identities. */
  public static final int TRANSACTION_FORMAT = 39;

  /** The year 2025, in milliseconds since 1970. A clock that shows less was not set yet. */
  public static final long EARLIEST_TIME_MS = 1_735_689_600_000L;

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

  static {
    // Every replica loads the schema at its start, so that a new primary need not during a
    // failover.
    CommandType.of(CommandCase.POST);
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

  /** Encodes a batch. */
  public static byte[] encode(List<Entry> entries) {
    Entries.Builder message = Entries.newBuilder();
    for (Entry entry : entries) {
      message.addEntries(CommandCodec.encode(entry));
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
    return command.allows(Mark.Sender.REPLICA)
        || command.removed()
        || command instanceof Command.Post post && post.editedMs() != 0;
  }

  /**
   * Writes the cluster's time into the commands of a batch that have one. Changes the given array.
   *
   * @param timeMs since 1970
   */
  public static void writeTimes(byte[] bytes, long timeMs) {
    // The sender has reserved a field of fixed size, so nothing is encoded again.
    ByteBuffer batch = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    MarkedField.walk(
        bytes,
        0,
        bytes.length,
        (field, tagEnd, from, to) -> {
          if (field.isClusterTime()) {
            batch.putLong(from, timeMs);
          }
        });
  }

  /** Returns the cluster's time of each entry in a batch, also of erased ones; 0 for none. */
  public static long[] times(byte[] bytes) {
    ByteBuffer batch = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    int[] bounds = EntryBounds.of(bytes);
    long[] times = new long[bounds.length - 1];
    for (int i = 0; i < times.length; i++) {
      int position = i;
      MarkedField.walk(
          bytes,
          bounds[i],
          bounds[i + 1],
          (field, tagEnd, from, to) -> {
            if (field.isClusterTime()) {
              times[position] = batch.getLong(from);
            }
          });
    }
    return times;
  }

  /** Decodes only the entry at this position, from 0. */
  public static Entry decodeAt(byte[] bytes, int position) {
    return decode(part(bytes, position, position + 1)).get(0);
  }

  /** Returns the offset of each entry in a batch, and then the length of the batch. */
  public static int[] bounds(byte[] bytes) {
    return EntryBounds.of(bytes);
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
    return ErasableText.erase(bytes, MarkedField::isErasable, removed);
  }

  /** Does the same for one part of some sign-ups. */
  public static byte[] withoutPart(byte[] bytes, SignUpPart part, TextChoice removed) {
    return ErasableText.erase(bytes, part::has, removed);
  }

  /**
   * Returns the names of the {@code ERASABLE} fields of the entry between two {@link #bounds}, if
   * all of them are erased. Otherwise the list is empty.
   */
  public static List<String> erasedFields(byte[] bytes, int from, int to) {
    return ErasableText.erasedFields(bytes, from, to);
  }

  /** Returns a text for readers: empty if it is erased, as after the restore of an old backup. */
  public static String unlessErased(String text) {
    return text.startsWith("\0") && text.chars().allMatch(c -> c == 0) ? "" : text;
  }

  /** Does the same for bytes. */
  static ByteString unlessErased(ByteString value) {
    for (int i = 0; i < value.size(); i++) {
      if (value.byteAt(i) != 0) {
        return value;
      }
    }
    return ByteString.EMPTY;
  }

  /**
   * Returns a batch with zeros in place of access tokens and the values of secret records. Returns
   * the given array if it has none.
   */
  public static byte[] withoutSecrets(byte[] bytes) {
    return ErasableText.erase(
        bytes, field -> field.holds() == Mark.Content.SECRET, (position, user) -> true);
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
        GroupRef.of(message.getGroup()),
        Precondition.of(message),
        CommandCodec.decode(message));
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

  static Command.PostKey key(Post message) {
    return message.getWriter() == 0 && message.getSequence() == 0 && message.getScheduled() == 0
        ? Command.PostKey.NONE
        : new Command.PostKey(message.getWriter(), message.getSequence(), message.getScheduled());
  }

  /** Converts a post to a message. */
  public static Post message(Command.Post post) {
    Post.Builder message =
        Post.newBuilder()
            .setAuthor(post.author())
            .setText(post.text())
            .setSeconds(post.seconds())
            .setNanos(post.nanos())
            .setHasTime(post.hasTime())
            .setWriter(post.key().writer())
            .setSequence(post.key().sequence())
            .setScheduled(post.key().scheduled())
            .setTimeMs(post.timeMs())
            .setEditedMs(post.editedMs())
            .setParent(post.parent());
    if (!post.more().isEmpty()) {
      message.setMore(post.more());
    }
    return message.build();
  }

  /** Converts a push subscription to a message. */
  public static SetPush message(Command.SetPush set) {
    return message(new Entry(0, 0, set)).getSetPush();
  }

  /** Converts a user's second factors to a message. */
  public static SetSecondFactors message(Command.SetSecondFactors set) {
    return message(new Entry(0, 0, set)).getSetSecondFactors();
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
    return CommandCodec.encode(entry);
  }
}
