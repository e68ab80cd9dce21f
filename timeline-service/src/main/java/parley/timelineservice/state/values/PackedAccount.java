package parley.timelineservice.state.values;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.Identity;

/**
 * An {@link Account} in one array, because a million object graphs are slow to load and to collect.
 * A header with the indexes precedes the commands, which are encoded as in the log. So a start only
 * copies them, and frequent questions decode nothing. Immutable.
 */
public final class PackedAccount {
  /** Enough for any index. */
  private static final int NUMBER_BYTES = 6;

  // The header has two single bytes, and then the numbers.
  private static final int LINKED_AT = 0;
  private static final int TOKEN_SOURCES_AT = 1;
  private static final int NUMBERS_AT = 2;

  private static final int PROFILE = 0;
  private static final int PASSWORD = 1;
  private static final int READ_MARKS = 2;
  private static final int TOKENS = 5;

  public static final PackedAccount NONE = new PackedAccount(new byte[offset(TOKENS)]);

  /**
   * What storage keeps of an account outside the log. An index is 0 for none.
   *
   * @param tokens the index of each AddToken, followed by that of its last RenewToken if it has one
   */
  public record Header(long profile, long password, long[] tokens, Account.ReadMarks read) {
    public static Header of(Account account) {
      long[] tokens =
          account.tokens().stream().mapMultiToLong(Account.GivenToken::forEachSource).toArray();
      return new Header(account.profileIndex(), account.passwordIndex(), tokens, account.read());
    }

    /** Passes on the index of each command once. */
    public void forEachSource(LongConsumer source) {
      if (profile != 0) {
        source.accept(profile);
      }
      if (password != 0 && password != profile) {
        source.accept(password);
      }
      for (long token : tokens) {
        source.accept(token);
      }
    }

    /** Returns how many commands the account has. */
    public int sources() {
      return (profile == 0 ? 0 : 1)
          + (password == 0 || password == profile ? 0 : 1)
          + tokens.length;
    }

    /** Encodes the header, with room for the commands in the order of {@link #forEachSource}. */
    public byte[] pack(int commandBytes) {
      byte[] bytes = new byte[offset(TOKENS + tokens.length) + commandBytes];
      bytes[TOKEN_SOURCES_AT] = (byte) tokens.length;
      put(bytes, PROFILE, profile);
      put(bytes, PASSWORD, password);
      put(bytes, READ_MARKS, read.timeline());
      put(bytes, READ_MARKS + 1, read.notifications());
      put(bytes, READ_MARKS + 2, read.cleared());
      for (int i = 0; i < tokens.length; i++) {
        put(bytes, TOKENS + i, tokens[i]);
      }
      return bytes;
    }
  }

  private final byte[] bytes;

  /** Wraps the result of {@link #array}. */
  public PackedAccount(byte[] bytes) {
    this.bytes = bytes;
  }

  public static PackedAccount of(Account account) {
    if (account.equals(Account.NONE)) {
      return NONE;
    }
    byte[] commands = encode(account);
    byte[] bytes = Header.of(account).pack(commands.length);
    System.arraycopy(commands, 0, bytes, bytes.length - commands.length, commands.length);
    return of(bytes, account.isLinked());
  }

  /** Takes ownership of a packed header with its commands. */
  public static PackedAccount of(byte[] bytes, boolean isLinked) {
    bytes[LINKED_AT] = (byte) (isLinked ? 1 : 0);
    return new PackedAccount(bytes);
  }

  private static byte[] encode(Account account) {
    List<Entry> entries = new ArrayList<>();
    boolean hasFirstProfile = account.profileIndex() == account.passwordIndex();
    if (account.profileIndex() != 0 && !hasFirstProfile) {
      entries.add(new Entry(0, 0, new Command.SetProfile("", account.profile())));
    }
    if (account.passwordIndex() != 0) {
      Command.Profile profile = hasFirstProfile ? account.profile() : Command.Profile.EMPTY;
      entries.add(
          new Entry(
              0, 0, new Command.CreateUser("", profile, account.password(), account.identity())));
    }
    for (Account.GivenToken given : account.tokens()) {
      entries.add(new Entry(0, 0, new Command.AddToken("", given.token())));
      if (given.renewalIndex() != 0) {
        entries.add(new Entry(0, 0, new Command.RenewToken("", 0, given.token().expiresMs(), 0)));
      }
    }
    return EntryCodec.encode(entries);
  }

  /** Decodes all commands. */
  public Account unpack() {
    if (isNone()) {
      return Account.NONE;
    }
    Header header = header();
    List<Entry> entries = EntryCodec.decode(commands());
    int firstToken = entries.size() - header.tokens.length;
    Optional<Command.WithPassword> source =
        isProtected()
            ? Optional.of((Command.WithPassword) entries.get(firstToken - 1).command())
            : Optional.empty();
    return new Account(
        header.profile == 0 ? Command.Profile.EMPTY : profileIn(entries.get(0)),
        header.profile,
        source.map(Command.WithPassword::password).orElse(""),
        header.password,
        source.map(Command.WithPassword::identity).orElse(Identity.NONE),
        tokens(header.tokens, entries.listIterator(firstToken)),
        header.read);
  }

  private static List<Account.GivenToken> tokens(long[] indexes, Iterator<Entry> entries) {
    List<Account.GivenToken> given = new ArrayList<>(indexes.length);
    for (long index : indexes) {
      Command command = entries.next().command();
      given.add(
          command instanceof Command.RenewToken renew
              ? given.remove(given.size() - 1).renewed(renew.expiresMs(), index)
              : new Account.GivenToken(((Command.AddToken) command).token(), index, 0));
    }
    return given;
  }

  /** Decodes only the profile. */
  public Command.Profile profile() {
    return profileIndex() == 0
        ? Command.Profile.EMPTY
        : profileIn(EntryCodec.decodeAt(commands(), 0));
  }

  private static Command.Profile profileIn(Entry entry) {
    return ((Command.WithProfile) entry.command()).profile();
  }

  /** See {@link Account#profileIndex}. */
  public long profileIndex() {
    return number(PROFILE);
  }

  /** See {@link Account#passwordIndex}. */
  public long passwordIndex() {
    return number(PASSWORD);
  }

  /** See {@link Account#isProtected}. */
  public boolean isProtected() {
    return passwordIndex() != 0;
  }

  /** See {@link Account#isLinked}. */
  public boolean isLinked() {
    return bytes[LINKED_AT] != 0;
  }

  /** See {@link Account#read}. */
  public Account.ReadMarks read() {
    return new Account.ReadMarks(
        number(READ_MARKS), number(READ_MARKS + 1), number(READ_MARKS + 2));
  }

  /** Returns whether it has a token, which may have expired. */
  public boolean hasTokens() {
    return bytes[TOKEN_SOURCES_AT] != 0;
  }

  /** Returns whether a token that was created at this index still exists. Every write asks. */
  public boolean hasTokenAt(long index) {
    int count = bytes[TOKEN_SOURCES_AT];
    for (int i = 0; i < count; i++) {
      if (number(TOKENS + i) == index) {
        // Only the first source cannot be a renewal.
        return i == 0
            || EntryCodec.decodeAt(commands(), header().sources() - count + i).command()
                instanceof Command.AddToken;
      }
    }
    return false;
  }

  public boolean isNone() {
    return bytes == NONE.bytes;
  }

  public Header header() {
    long[] tokens = new long[bytes[TOKEN_SOURCES_AT]];
    for (int i = 0; i < tokens.length; i++) {
      tokens[i] = number(TOKENS + i);
    }
    return new Header(profileIndex(), passwordIndex(), tokens, read());
  }

  /** Returns the content without this wrapper, for keeping it. Nobody may change it. */
  public byte[] array() {
    return bytes;
  }

  private byte[] commands() {
    return Arrays.copyOfRange(bytes, offset(TOKENS + bytes[TOKEN_SOURCES_AT]), bytes.length);
  }

  private static int offset(int number) {
    return NUMBERS_AT + NUMBER_BYTES * number;
  }

  private long number(int number) {
    long value = 0;
    for (int i = 0; i < NUMBER_BYTES; i++) {
      value |= (bytes[offset(number) + i] & 0xFFL) << Byte.SIZE * i;
    }
    return value;
  }

  private static void put(byte[] bytes, int number, long value) {
    for (int i = 0; i < NUMBER_BYTES; i++) {
      bytes[offset(number) + i] = (byte) (value >>> Byte.SIZE * i);
    }
  }
}
