package parley.timelineservice.store.tables;

import java.sql.SQLException;
import org.agrona.collections.LongArrayList;
import parley.log.AccountEntries;
import parley.timelineservice.state.Account;
import parley.timelineservice.state.PackedAccount;

/**
 * Joins rows of the {@link AccountsTable} with their commands, in one pass over the log and without
 * decoding them. For one thread.
 */
final class AccountLoader {
  interface Receiver {
    void accept(int user, PackedAccount account);
  }

  /** The rows as plain numbers, because the garbage collector would copy millions of objects. */
  private final LongArrayList numbers = new LongArrayList();

  private final LongArrayList sources = new LongArrayList();
  private int position;

  void add(AccountsTable.Row row) {
    PackedAccount.Header header = row.header();
    numbers.addLong(row.user());
    numbers.addLong(header.tokens().length);
    for (long token : header.tokens()) {
      numbers.addLong(token);
    }
    numbers.addLong(header.profile());
    numbers.addLong(header.password());
    numbers.addLong(header.read().timeline());
    numbers.addLong(header.read().notifications());
    numbers.addLong(header.read().cleared());
    header.forEachSource(sources::addLong);
  }

  /** Passes on the accounts in the order of their rows. */
  void load(LogScan log, Receiver to) throws SQLException {
    LogScan.Encoded entries = log.readEncoded(sources.toLongArray());
    while (position < numbers.size()) {
      int user = (int) next();
      PackedAccount.Header header = nextHeader();
      byte[] commands = entries.next(header.sources());
      int password = header.password() == 0 ? -1 : header.sources() - header.tokens().length - 1;
      to.accept(user, header.with(commands, AccountEntries.hasIdentity(commands, password)));
    }
  }

  private PackedAccount.Header nextHeader() {
    long[] tokens = new long[(int) next()];
    for (int i = 0; i < tokens.length; i++) {
      tokens[i] = next();
    }
    return new PackedAccount.Header(
        next(), next(), tokens, new Account.ReadMarks(next(), next(), next()));
  }

  private long next() {
    return numbers.getLong(position++);
  }
}
