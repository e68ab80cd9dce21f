package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.log.Outcome.DONE;
import static parley.log.Outcome.NEEDS_SECOND_FACTOR;
import static parley.log.Outcome.NOT_PROVEN;
import static parley.log.Outcome.OUT_OF_SEQUENCE;

import com.google.protobuf.ByteString;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.Identity;
import parley.log.Outcome;
import parley.log.Standing;
import parley.timelineservice.state.accounts.SecondFactors;

/**
 * The log lets nothing bypass Ann's second factor, whatever a frontend believes. Head administers.
 */
class SecondFactorsTest extends TimelineTest {
  private static final Deed HOST = new Deed(Deed.host(1), 0);
  private static final Deed HEAD = new Deed("head", 0);
  private static final Command REMOVAL = new Command.RemoveSecondFactors("ann", 0);
  private static final ByteString SECRET = ByteString.copyFromUtf8("12345678901234567890");

  private final SecondFactors factors = timeline.community().secondFactors();
  private long first;

  @BeforeEach
  void turnOn() {
    registeredWithUsers("anybody");
    expect(DONE, user("ann"), user("bob"), user("head"));
    deed(DONE, HOST, new Command.SetStanding("head", Standing.ADMINISTRATOR));
    expect(DONE, set("ann", false, 0));
    first = timeline.appliedIndex();
  }

  private static Command user(String name) {
    return new Command.CreateUser(name, Command.Profile.EMPTY, "hash", 1);
  }

  private static Command set(String name, boolean operatorOnly, long replaces) {
    return new Command.SetSecondFactors(
        name,
        ByteString.copyFromUtf8("passkeys"),
        SECRET,
        operatorOnly,
        replaces,
        ByteString.EMPTY);
  }

  private static Command token(boolean secondFactor) {
    return new Command.AddToken(
        "ann",
        new Command.Token(
            ByteString.copyFrom(new byte[32]), "", 1, 9, ByteString.EMPTY, secondFactor));
  }

  private static Command link(long checkedIndex) {
    return new Command.SetPassword(
        "ann",
        Identity.LOCKED_PASSWORD,
        ByteString.EMPTY,
        Identity.of("https://id.example", "1"),
        false,
        0,
        checkedIndex);
  }

  private void deed(Outcome outcome, Deed by, Command command) {
    expect(outcome, F1, true, by, command);
  }

  private void assertErased() {
    assertThat(factors.of("ann")).isEmpty();
    assertThat(timeline.removals().hasText(first)).isTrue();
  }

  @Test
  void tokenNeedsAVerifiedFactorAlsoAfterANewPassword() {
    expectProven(DONE, new Command.SetPassword("ann", "another hash"));
    expectProven(NEEDS_SECOND_FACTOR, token(false), new Command.SetPassword("ann", ""));
    expectProven(DONE, token(true), REMOVAL, token(false), new Command.SetPassword("ann", ""));
    assertErased();
  }

  @Test
  void onlyOneOfTwoWritesOnTheSameFactorsTakesEffect() {
    expect(DONE, set("ann", false, first));
    expect(OUT_OF_SEQUENCE, set("ann", false, first), set("ann", false, 0));
    expectProven(OUT_OF_SEQUENCE, new Command.RemoveSecondFactors("ann", first));
    assertThat(timeline.removals().hasText(first)).isTrue();
    assertThat(factors.indexOf("ann")).isEqualTo(timeline.appliedIndex());
  }

  @Test
  void signInErasesNothingSoARunningBackupKeepsTheFactors() {
    expect(DONE, use("ann", first));
    expect(DONE, use("ann", first + 1));
    expect(OUT_OF_SEQUENCE, use("ann", first + 1), set("ann", false, first), use("bob", 0));
    assertThat(timeline.removals().hasText(first)).isFalse();

    expectProven(DONE, REMOVAL);
    assertErased();
    assertThat(timeline.community().inForce().has(first + 1)).isFalse();
    assertThat(timeline.community().inForce().has(first + 2)).isFalse();
  }

  private static Command use(String name, long replaces) {
    return new Command.UseSecondFactors(name, ByteString.copyFromUtf8("usage"), replaces);
  }

  @Test
  void linkingNeedsAVerifiedFactorAndEndsThem() {
    expectProven(NEEDS_SECOND_FACTOR, link(0), link(first - 1));
    expectProven(DONE, link(first));
    assertErased();
    expect(Outcome.ALREADY_LINKED, set("ann", false, 0));
  }

  @Test
  void factorsNeedAUserWithAPasswordAndEndWithTheUser() {
    expect(NOT_PROVEN, set("anybody", false, 0));
    expectProven(DONE, new Command.RemoveUser("ann"));
    assertErased();
    expect(Outcome.INVALID_USER, set("ann", false, 0));
  }

  @Test
  void administratorRemovesOnlyThoseOfAMember() {
    expect(NOT_PROVEN, REMOVAL);
    deed(NOT_PROVEN, new Deed("bob", 0), REMOVAL);
    deed(DONE, HOST, new Command.SetStanding("ann", Standing.ADMINISTRATOR));
    deed(NOT_PROVEN, HEAD, REMOVAL);
    expect(DONE, set("ann", true, first));
    deed(DONE, HEAD, new Command.SetStanding("ann", Standing.MEMBER));
    deed(NOT_PROVEN, HEAD, REMOVAL);
    deed(DONE, HOST, REMOVAL);

    expect(DONE, set("ann", false, 0));
    deed(DONE, HEAD, REMOVAL);
    deed(Outcome.NOT_FOLLOWING, HEAD, REMOVAL);
  }

  @Test
  void newChallengeKeyErasesTheOldOne() {
    expect(DONE, new Command.SetChallengeKey(SECRET, 0));
    long old = timeline.appliedIndex();
    expect(OUT_OF_SEQUENCE, new Command.SetChallengeKey(SECRET, 0));
    expect(DONE, new Command.SetChallengeKey(SECRET, old));
    assertThat(timeline.removals().hasText(old)).isTrue();
  }

  @Test
  void backupsKeepPasskeysButNoSecretAndNoHashDependsOnEither() {
    Entry entry = new Entry(F1, 9, set("ann", true, 7));
    byte[] batch =
        EntryCodec.encode(
            List.of(entry, new Entry(F1, 10, new Command.SetChallengeKey(SECRET, 0))));
    byte[] backup = EntryCodec.withoutSecrets(batch);
    byte[] erased = EntryCodec.withoutTexts(batch, (at, user) -> true);

    assertThat(ByteString.copyFrom(backup).toStringUtf8())
        .contains("passkeys")
        .doesNotContain("1234");
    assertThat(ByteString.copyFrom(erased).toStringUtf8()).doesNotContain("passkeys", "1234");
    assertThat(EntryHash.hashOf(EntryCodec.decodeAt(erased, 0))).isEqualTo(EntryHash.hashOf(entry));
  }
}
