package parley.timelineservice.store.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.PackedAccount;

/** Accounts get their texts from a log with passwords at odd indexes, and tokens at even ones. */
class AccountsTableTest {
  private static final int USERS = 2_500;
  private static final int PER_SLOT = 100;

  private final List<Long> slotsRead = new ArrayList<>();

  @Test
  void scatteredTextsCostOneReadOfEachBatch() throws SQLException {
    List<AccountsTable.Row> rows = new ArrayList<>();
    for (int user = 0; user < USERS; user++) {
      rows.add(row(2L * user + 1, 2L * (USERS - user)));
    }
    Collections.shuffle(rows, new Random(1));
    assertTexts(rows);
    assertThat(slotsRead).hasSize(2 * USERS / PER_SLOT).isSorted();
  }

  @Test
  void batchesThatNoAccountNeedsAreNotRead() throws SQLException {
    assertTexts(List.of(row(701, 100, 800), row(1)));
    assertThat(slotsRead).containsExactly(1L, 8L);
  }

  private static AccountsTable.Row row(long password, long... tokens) {
    return new AccountsTable.Row(
        0, new PackedAccount.Header(0, password, tokens, Account.ReadMarks.NONE));
  }

  private void assertTexts(List<AccountsTable.Row> rows) throws SQLException {
    List<Account> accounts =
        AccountsTable.withTexts(rows, new LogScan(this::slotContaining, LogScan.Shortcut.NONE))
            .stream()
            .map(stands -> stands.account())
            .toList();
    assertThat(accounts)
        .zipSatisfy(
            rows,
            (account, row) -> {
              assertThat(account.password()).isEqualTo("hash" + row.header().password());
              assertThat(
                      account.tokens().stream()
                          .mapToLong(given -> given.token().expiresMs())
                          .toArray())
                  .isEqualTo(row.header().tokens());
            });
  }

  private EffectiveSlot slotContaining(long index) {
    long slot = (index - 1) / PER_SLOT + 1;
    long first = (slot - 1) * PER_SLOT + 1;
    slotsRead.add(slot);
    List<Entry> entries =
        LongStream.range(first, first + PER_SLOT)
            .mapToObj(at -> new Entry(1, at, commandAt(at)))
            .toList();
    return new EffectiveSlot(slot, first, PER_SLOT, EntryCodec.encode(entries));
  }

  private static Command commandAt(long index) {
    return index % 2 == 1
        ? new Command.SetPassword("ann", "hash" + index)
        : new Command.AddToken(
            "ann", new Command.Token(ByteString.copyFrom(new byte[32]), "phone", 1, index));
  }
}
