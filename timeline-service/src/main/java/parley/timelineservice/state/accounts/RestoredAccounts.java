package parley.timelineservice.state.accounts;

import java.util.BitSet;
import java.util.function.IntConsumer;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;
import parley.log.AccountEntries;
import parley.timelineservice.state.collections.ByteArena;
import parley.timelineservice.state.values.PackedAccount;

/**
 * Holds accounts as storage has read them, without an object for each. It gets all headers first,
 * and then the commands in any order. Not thread-safe.
 */
public final class RestoredAccounts {
  private final ByteArena arena = new ByteArena();

  /** By user: the address of the header, and the position after the last command. */
  private final LongArrayList headers = new LongArrayList();

  private final IntArrayList ends = new IntArrayList();

  /** By position: the address of each command. Null before the first one. */
  private long[] commands;

  private final BitSet withPassword = new BitSet();
  private final BitSet withIdentity = new BitSet();
  private int positions;
  private long bytes;

  /** Adds the account of a user with a higher id than all before. */
  public void add(int user, PackedAccount.Header header) {
    while (headers.size() < user) {
      headers.addLong(ByteArena.EMPTY);
      ends.addInt(positions);
    }
    byte[] packed = header.pack(0);
    headers.addLong(arena.add(packed, 0, packed.length));
    positions += header.sources();
    ends.addInt(positions);
    if (header.password() != 0) {
      withPassword.set(positions - header.tokens().length - 1);
    }
    bytes += packed.length + Long.BYTES + Integer.BYTES;
  }

  /**
   * Copies an encoded entry from a range of a batch.
   *
   * @param position counts the {@linkplain PackedAccount.Header#forEachSource sources} of all
   *     accounts, from 0
   * @throws parley.log.MalformedEntries if it cannot be a part of an account
   */
  public void setCommand(int position, byte[] batch, int from, int to) {
    if (commands == null) {
      commands = new long[positions];
    }
    commands[position] = arena.add(batch, from, to);
    if (AccountEntries.hasIdentity(batch, from, to) && withPassword.get(position)) {
      withIdentity.set(position);
    }
    bytes += to - from + Long.BYTES;
  }

  /** Assembles a user's account. */
  public PackedAccount get(int user) {
    long header = user < headers.size() ? headers.getLong(user) : ByteArena.EMPTY;
    if (header == ByteArena.EMPTY) {
      return PackedAccount.NONE;
    }
    int length = ByteArena.length(header);
    for (int position = first(user); position < ends.getInt(user); position++) {
      length += ByteArena.length(commands[position]);
    }
    byte[] packed = new byte[length];
    int at = arena.copy(header, packed, 0);
    for (int position = first(user); position < ends.getInt(user); position++) {
      at = arena.copy(commands[position], packed, at);
    }
    return PackedAccount.of(packed, isLinked(user));
  }

  void forEachLinked(IntConsumer to) {
    for (int user = 0; user < headers.size(); user++) {
      if (isLinked(user)) {
        to.accept(user);
      }
    }
  }

  private boolean isLinked(int user) {
    for (int position = first(user); position < ends.getInt(user); position++) {
      if (withIdentity.get(position)) {
        return true;
      }
    }
    return false;
  }

  private int first(int user) {
    return user == 0 ? 0 : ends.getInt(user - 1);
  }

  long bytes() {
    return bytes;
  }
}
