package parley.frontend.v1.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import parley.frontend.v1.accounts.PasswordAttemptLimit.Account;

/** A school's typos lock nobody out, and guessing stays slow. */
class PasswordAttemptLimitTest {
  private static final String SCHOOL = "school";

  private final PasswordAttemptLimit limit = new PasswordAttemptLimit();
  private long nowNanos;

  private static Account account(Object name) {
    return Account.of("user" + name, "hash");
  }

  /** Makes 1,000 wrong attempts at once, and returns how many of them are checked. */
  private long guess(IntFunction<Account> account, IntFunction<String> address) {
    return IntStream.range(0, 1_000)
        .filter(i -> limit.begin(account.apply(i), address.apply(i), nowNanos) == 0)
        .count();
  }

  private void mistype(Account account, int times) {
    for (int i = 0; i < times; i++) {
      assertThat(limit.begin(account, SCHOOL, nowNanos)).isZero();
    }
  }

  private void signIn(Account account) {
    assertThat(limit.begin(account, SCHOOL, nowNanos)).isZero();
    limit.wasRight(account, SCHOOL, nowNanos + 1);
  }

  @Test
  void classAfterClassGetsInWithFourTyposEach() {
    for (int first = 0; first < 900; first += 30) {
      IntStream.range(first, first + 30).forEach(pupil -> mistype(account(pupil), 4));
      signIn(account("teacher"));
      IntStream.range(first, first + 30).forEach(pupil -> signIn(account(pupil)));
    }
  }

  @Test
  void guessingAtOneAccountStaysSlow() {
    assertThat(guess(i -> account("ann"), i -> SCHOOL)).isEqualTo(10);
    assertThat(guess(i -> account("ANN"), i -> "address" + i)).isEqualTo(90);
    nowNanos += TimeUnit.MINUTES.toNanos(1);
    assertThat(guess(i -> account("ann"), i -> "address" + i)).isEqualTo(3);
  }

  @Test
  void guessingAtManyAccountsFromOneAddressStaysSlow() {
    assertThat(guess(i -> account(i), i -> SCHOOL)).isEqualTo(500);
    assertThat(limit.begin(account("ann"), "home", nowNanos)).isZero();
    nowNanos += TimeUnit.MINUTES.toNanos(1);
    assertThat(guess(i -> account(i), i -> SCHOOL)).isEqualTo(3);
  }

  @Test
  void signingInToAnOwnAccountBuysNoGuesses() {
    IntStream.range(0, 400).forEach(i -> mistype(account("victim" + i), 1));
    for (int i = 0; i < 20; i++) {
      mistype(account("own"), i % 9);
      signIn(account("own"));
    }
    assertThat(guess(i -> account(i), i -> SCHOOL)).isEqualTo(100);
  }

  @Test
  void aNewPasswordClearsTheCountsOfAllAddresses() {
    guess(i -> account("ann"), i -> SCHOOL);
    guess(i -> account("ann"), i -> "address" + i);
    assertThat(guess(i -> Account.of("userann", "new hash"), i -> SCHOOL)).isEqualTo(10);
  }
}
