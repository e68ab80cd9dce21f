package parley.log;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The kinds of records that users and groups keep in the log. A new kind is one line here, and
 * needs a log format that no release has, because older replicas refuse to read it. Its number is
 * stored, so it is never changed or reused. The limits may change between releases.
 *
 * <p>Every replica keeps all records in memory, so mass data belongs in the posting index. A value
 * is UTF-8 text or an encoded message, because a value of only zeros counts as erased.
 *
 * <p>A key is never erased, and even its hash could be guessed. That is why all followed hashtags
 * of a user are one record.
 */
public enum RecordKind {
  /** A list of people, by its id. */
  LIST(1, 50, 8_192, Readers.OWNER, EntryCodec.RECORD_FORMAT),
  /** A filter with its keywords, by its id. */
  FILTER(2, 100, 8_192, Readers.OWNER, EntryCodec.RECORD_FORMAT),
  /** All followed hashtags, under key 0. */
  FOLLOWED_TAGS(3, 1, 20_480, Readers.OWNER, EntryCodec.RECORD_FORMAT),
  /** A muted thread, by the index of its first post. */
  MUTED_THREAD(4, 1_000, 16, Readers.OWNER, EntryCodec.RECORD_FORMAT),
  /** The defaults for new posts and the language of notifications, under key 0. */
  PREFERENCES(5, 1, 1_024, Readers.OWNER, EntryCodec.RECORD_FORMAT),
  /** A request to be notified of each post of a user or a group, by its id. */
  POST_ALERT(6, 200, 16, Readers.OWNER, EntryCodec.RECORD_FORMAT),
  /** A private note on a user, by that user's id. */
  NOTE(7, 200, 8_192, Readers.OWNER, EntryCodec.RECORD_FORMAT),
  /** The refresh token from a sign-on provider, under key 0. */
  REFRESH_TOKEN(8, 1, 16_384, Readers.HOSTS, EntryCodec.SIGN_ON_FORMAT),
  /** A group that is kept out of the home timeline, by its id. The value is not empty. */
  HIDDEN_GROUP(9, 2_000, 16, Readers.OWNER, EntryCodec.GROUP_FORMAT),
  /** The index up to which a group is read, as an Int64Value, by the group's id. */
  GROUP_READ(10, 2_000, 20, Readers.OWNER, EntryCodec.GROUP_FORMAT),
  /** A pinned post of a user or a group, by its index. It has no value. */
  PIN(11, 5, 0, Readers.OWNER, EntryCodec.POLL_FORMAT),
  /**
   * Each write under key 0 asks the primary's frontend to check the owner at the sign-on provider.
   * The value has the ids of the newest logout tokens, separated by spaces.
   */
  SIGN_ON_CHECK(12, 1, 1_024, Readers.HOSTS, EntryCodec.SIGN_ON_FORMAT),
  /** Pauses the owner's invitations until the provider confirms them. Key 0, without a value. */
  SIGN_ON_HOLD(13, 1, 0, Readers.HOSTS, EntryCodec.STRICT_FORMAT),
  /** A group that the owner managed until a claim went missing, by its id. It has no value. */
  FORMER_MANAGER(14, 2_000, 0, Readers.HOSTS, EntryCodec.STRICT_FORMAT),
  /** A sign-in waits for the primary to check the owner and delete this. Key 0, without a value. */
  AWAITED_CHECK(15, 1, 0, Readers.HOSTS, EntryCodec.STRICT_FORMAT),
  /** The verified email address and its notification switches, under key 0. */
  EMAIL(16, 1, 1_024, Readers.OWNER, EntryCodec.MAIL_FORMAT),
  /** How far notifications are mailed, under key 0, and the owner's requests, under key 1. */
  MAIL_STATE(17, 2, 2_048, Readers.HOSTS, EntryCodec.MAIL_FORMAT),
  /** A queued mail, by the first 64 bits of its link's digest, or by a random number. */
  MAIL_JOB(18, 2_000, 2_048, Readers.HOSTS, EntryCodec.MAIL_FORMAT),
  /** The last message of a hidden conversation, as an Int64Value, by the conversation's id. */
  HIDDEN_TALK(24, 2_000, 20, Readers.OWNER, EntryCodec.PROTECTED_FORMAT),
  /** A post that waits for its time, by a hash of its request id. See {@link ScheduledPosts}. */
  SCHEDULED_POST(21, 50, 16_384, Readers.OWNER, EntryCodec.PROTECTED_FORMAT),
  /** The PolicyChange of one of the owner's posts, by its index. */
  POST_POLICY(25, 1_500, 4, Readers.OWNER, EntryCodec.POLICY_FORMAT),
  /** A user whose boosts stay out of the home timeline and lists, by id. The value is not empty. */
  HIDDEN_BOOSTS(26, 1_000, 16, Readers.OWNER, EntryCodec.RELATIONSHIP_FORMAT),
  /** A user whose notifications come despite a mute, by id. The value is not empty. */
  KEPT_NOTIFICATIONS(27, 1_000, 16, Readers.OWNER, EntryCodec.RELATIONSHIP_FORMAT),

  /**
   * A group that the owner has lost until the sign-on provider decides, by its id. It has no value.
   * Meanwhile, she keeps her answers on the group's sheets.
   */
  PROVISIONAL_REMOVAL(28, 2_000, 0, Readers.HOSTS, EntryCodec.PROVISIONAL_FORMAT),

  /** An administrator's last HealthNotice, under key 0. Each write is a notification. */
  SERVER_HEALTH(29, 1, 16_384, Readers.OWNER, EntryCodec.HEALTH_FORMAT),

  /** The name of a person for whom the owner answers on sheets, by a random number. */
  ANSWER_NAME(30, 30, 256, Readers.OWNER, EntryCodec.SEASON_FORMAT),
  /** A sheet that the owner repeats in a group. See {@link SeriesRecords}. */
  SERIES(31, 60, 32_768, Readers.OWNER, EntryCodec.SEASON_FORMAT),
  /** The days on which the owner's people miss a series, by the key of that series. */
  ABSENCES(33, 500, 2_048, Readers.OWNER, EntryCodec.TRANSACTION_FORMAT),

  /** The DelayedPushes of a user, which the next primary sends, under key 0. */
  DELAYED_PUSHES(32, 1, 4_096, Readers.HOSTS, EntryCodec.SAFE_DEFAULTS_FORMAT);

  /** Who may read the records of a kind. */
  public enum Readers {
    /** Callers who may act as the owner, and hosts. */
    OWNER,
    /** Only hosts. The values are secrets, so backups have zeros in their place. */
    HOSTS
  }

  private static final Map<Integer, RecordKind> BY_NUMBER =
      Arrays.stream(values())
          .collect(Collectors.toUnmodifiableMap(kind -> kind.number, kind -> kind));

  private final int number;
  private final int limit;
  private final int valueBytesMax;
  private final Readers readers;
  private final int format;

  RecordKind(int number, int limit, int valueBytesMax, Readers readers, int format) {
    this.number = number;
    this.limit = limit;
    this.valueBytesMax = valueBytesMax;
    this.readers = readers;
    this.format = format;
  }

  /** Finds the kind with a number. Empty for the kinds of later releases. */
  public static Optional<RecordKind> of(int number) {
    return Optional.ofNullable(BY_NUMBER.get(number));
  }

  /** Returns the first log format whose hosts all know this kind. */
  public int format() {
    return format;
  }

  /**
   * Returns whether a log of this format has the kind. If not, frontends read no such records and
   * refuse to write them.
   */
  public boolean existsIn(int logFormat) {
    return logFormat >= format;
  }

  /** Returns whether a command stores a record of this kind. */
  public boolean isStoredBy(Command command) {
    return command instanceof Command.Put put && put.kind() == number;
  }

  public int number() {
    return number;
  }

  /** Returns how many records of this kind one owner may have. */
  public int limit() {
    return limit;
  }

  public int valueBytesMax() {
    return valueBytesMax;
  }

  public Readers readers() {
    return readers;
  }

  /**
   * Returns the command that stores a record. Its outcome is {@link Outcome#TOO_MANY} if a new key
   * exceeds the limit.
   *
   * @param replaces see {@link Command.RecordWrite#replaces}
   * @throws IllegalArgumentException if the value is longer than {@link #valueBytesMax}
   */
  public Command.Put put(String owner, long key, ByteString value, long replaces) {
    if (value.size() > valueBytesMax) {
      throw new IllegalArgumentException(
          "a %s record has %d bytes, more than %d".formatted(this, value.size(), valueBytesMax));
    }
    return readers == Readers.HOSTS
        ? new Command.Put(owner, number, key, ByteString.EMPTY, value, limit, replaces)
        : new Command.Put(owner, number, key, value, ByteString.EMPTY, limit, replaces);
  }

  /**
   * Returns the command that deletes a record. Its outcome is {@link Outcome#NOT_FOLLOWING} if
   * there is none.
   *
   * @param replaces see {@link Command.RecordWrite#replaces}
   */
  public Command.Drop drop(String owner, long key, long replaces) {
    return new Command.Drop(owner, number, key, replaces, false);
  }
}
