package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.timelineservice.state.ClosedCommunity.link;

import com.google.protobuf.ByteString;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Outcome;
import parley.log.Standing;
import parley.log.TokenDigest;
import parley.timelineservice.state.accounts.Phones;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Change;

/** A subscription lives as long as its token; the key is set once, and the mark only grows. */
class PhonesTest extends TimelineTest {
  private static final ByteString PHONE = link(1);

  private final Phones phones = timeline.community().phones();
  private long subscribed;

  @BeforeEach
  void subscribe() {
    registeredWithUsers();
    expectProven(Outcome.DONE, ClosedCommunity.signUp("ann", 0), signIn(PHONE, 0));
    subscribed = expectProven(Outcome.DONE, push(PHONE)).firstIndex();
  }

  private static Command signIn(ByteString token, long nowMs) {
    return new Command.AddToken("ann", new Command.Token(token, "phone", nowMs, nowMs + 100));
  }

  private static Command push(ByteString token) {
    return new Command.SetPush("ann", token, ByteString.copyFromUtf8("there"), "ann.x", 0, 0);
  }

  static Stream<Command> ends() {
    return Stream.of(
        Command.SetPush.end("ann", PHONE, 0),
        new Command.RemoveToken("ann", PHONE),
        new Command.RemoveToken("ann", ByteString.EMPTY),
        new Command.SetPassword("ann", "other"),
        signIn(link(2), 100),
        new Command.SetStanding("ann", Standing.SUSPENDED),
        new Command.RemoveUser("ann"));
  }

  @ParameterizedTest
  @MethodSource("ends")
  void subscriptionEndsWithItsTokenAndLosesItsTexts(Command end) {
    assertThat(phones.has("ann")).isTrue();

    AppliedSlot applied =
        expect(
            Outcome.DONE, F1, true, Deed.isNeededFor(end) ? ClosedCommunity.HOST : Deed.NONE, end);

    assertThat(applied.changes())
        .containsOnlyOnce(new Change.ForceEnded(subscribed), new Change.TextRemoved(subscribed));
    assertThat(phones.has("ann")).isFalse();
  }

  @Test
  void subscriptionEndsWhenNewerTokensPushItsOwnOut() {
    expectProven(
        Outcome.DONE,
        IntStream.rangeClosed(2, Account.TOKENS_MAX)
            .mapToObj(number -> signIn(link(number), 0))
            .toArray(Command[]::new));
    assertThat(phones.has("ann")).isTrue();

    expectProven(Outcome.DONE, signIn(link(99), 0));

    assertThat(phones.has("ann")).isFalse();
    expectProven(Outcome.NO_SUCH_TOKEN, push(PHONE));
  }

  @Test
  void endOfARefusedSubscriptionSparesANewerOne() {
    AppliedSlot newer = expectProven(Outcome.DONE, push(PHONE));
    assertThat(newer.changes()).contains(new Change.TextRemoved(subscribed));

    expectProven(Outcome.NO_SUCH_TOKEN, Command.SetPush.end("ann", PHONE, subscribed));
    expectProven(Outcome.NO_SUCH_POST, new Command.RemovePost("ann", newer.firstIndex()));

    assertThat(phones.of("ann", new TokenDigest(PHONE)).orElseThrow().index())
        .isEqualTo(newer.firstIndex());
    expectProven(Outcome.DONE, Command.SetPush.end("ann", PHONE, newer.firstIndex()));
    expectProven(Outcome.NOT_FOLLOWING, Command.SetPush.end("ann", PHONE, 0));
  }

  @Test
  void keyIsReplacedOnlyByNameAndLeavesEarlierSubscriptionsUnreachable() {
    TokenDigest token = new TokenDigest(PHONE);
    expect(Outcome.DONE, new Command.SetPushKey(link(1), link(2)));
    expect(Outcome.ALREADY_POSTED, new Command.SetPushKey(link(3), link(4), link(9)));
    assertThat(phones.reachable("ann", token)).isPresent();

    Command.SetPushKey second = new Command.SetPushKey(link(3), link(4), link(2));
    expect(Outcome.DONE, second);
    expect(Outcome.ALREADY_POSTED, new Command.SetPushKey(link(5), link(6), link(2)));
    assertThat(phones.key()).contains(second);
    assertThat(phones.reachable("ann", token)).isEmpty();

    expectProven(Outcome.DONE, push(PHONE));
    assertThat(phones.reachable("ann", token)).isPresent();
  }

  @Test
  void firstKeyCountsAndTheMarkBeginsThereAndOnlyGrows() {
    Command.SetPushKey first = new Command.SetPushKey(link(1), link(2));
    long key = expect(Outcome.DONE, first).firstIndex();
    expect(Outcome.ALREADY_POSTED, new Command.SetPushKey(link(3), link(4)));
    assertThat(phones.key()).contains(first);

    expect(Outcome.DONE, new Command.MarkPushed(1));
    assertThat(phones.pushedIndex()).isEqualTo(key);
    expect(Outcome.DONE, new Command.MarkPushed(key + 1), new Command.MarkPushed(key));
    assertThat(phones.pushedIndex()).isEqualTo(key + 1);
    long last = expect(Outcome.DONE, new Command.MarkPushed(Long.MAX_VALUE)).firstIndex();
    assertThat(phones.pushedIndex()).isEqualTo(last);
  }
}
