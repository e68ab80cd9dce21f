package parley.timelineservice.state.values;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Identity;
import parley.log.Picture;
import parley.log.ProfileDetails;

/** A packed account answers as the account does, after any sequence of changes. */
class PackedAccountTest {
  private static final long FIRST_INDEX = 1L << 40;
  private static final ByteString DIGEST = ByteString.copyFromUtf8("x".repeat(32));

  private final Random random = new Random(1);

  @Test
  void packingLosesNothing() {
    for (int run = 0; run < 20; run++) {
      Account account =
          withPassword(
              Account.NONE.withProfile(new Command.Profile("Änn".repeat(run % 2), ""), FIRST_INDEX),
              FIRST_INDEX);
      for (long index = FIRST_INDEX + 1; index < FIRST_INDEX + 30; index++) {
        assertPacks(account);
        account = changed(account, index);
      }
    }
  }

  private static void assertPacks(Account account) {
    PackedAccount packed = PackedAccount.of(account);
    assertThat(packed.unpack()).isEqualTo(account);
    assertThat(packed.profile()).isEqualTo(account.profile());
    assertThat(packed.isProtected()).isEqualTo(account.isProtected());
    assertThat(packed.isLinked()).isEqualTo(account.isLinked());
    for (long source : account.sources()) {
      assertThat(packed.hasTokenAt(source)).isEqualTo(account.tokenAt(source).isPresent());
    }
  }

  private Account changed(Account account, long index) {
    Picture picture = new Picture(5, DIGEST, 3, 4, "a cat", 100);
    ProfileDetails details =
        new ProfileDetails(picture, List.of(new ProfileDetails.Field("a", "b")));
    return switch (random.nextInt(10)) {
      case 0 -> withPassword(account, index);
      case 1 -> account.withProfile(Command.Profile.EMPTY, index);
      case 2 -> account.withProfile(new Command.Profile("Ann", "€", picture, details), index);
      case 3 -> account.after(new Command.MarkRead("ann", index - 1), index);
      case 4, 5, 6 ->
          account.after(new Command.RenewToken("ann", index - random.nextInt(4), index, 2), index);
      default ->
          account.withToken(
              new Command.Token(DIGEST, "phone", 1, index, DIGEST, random.nextBoolean()),
              index,
              EntryCodec.FORMAT);
    };
  }

  private Account withPassword(Account account, long index) {
    return switch (random.nextInt(3)) {
      case 0 -> account.withPassword("", Identity.NONE, index);
      case 1 -> account.withPassword("hash", Identity.NONE, index);
      default -> account.withPassword(Identity.LOCKED_PASSWORD, new Identity(DIGEST), index);
    };
  }
}
