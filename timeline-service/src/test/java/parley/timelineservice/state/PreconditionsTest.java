package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.log.Outcome.ALREADY_FOLLOWING;
import static parley.log.Outcome.ALREADY_POSTED;
import static parley.log.Outcome.DONE;
import static parley.log.Outcome.NOT_PROVEN;
import static parley.log.Outcome.NO_SUCH_TOKEN;
import static parley.log.Outcome.OUT_OF_SEQUENCE;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.log.Picture;
import parley.log.Precondition;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.log.TokenRights;
import parley.proto.store.Expected;
import parley.timelineservice.state.values.Account;

/**
 * The log refuses a write whose token, defaults or profile is outdated, and renews Ann's tokens.
 */
class PreconditionsTest extends TimelineTest {
  private static final Deed HOST = new Deed(Deed.host(1), 0);

  /** Each slot, for a replay. */
  private final List<Entry> log = new ArrayList<>(Script.register(F1, 1, 0));

  private long token;

  @BeforeEach
  void signIn() {
    apply(log);
    send(DONE, new Command.CreateUser("ann", Command.Profile.EMPTY, "hash", 1));
    token = send(DONE, token(1, days(90)));
  }

  private static long days(int count) {
    return Duration.ofDays(count).toMillis();
  }

  private static ByteString digest(int number) {
    return ByteString.copyFromUtf8("%032d".formatted(number));
  }

  private static Command token(int number, long expiresMs) {
    return new Command.AddToken(
        "ann", new Command.Token(digest(number), "phone", 1, expiresMs, digest(0), true));
  }

  private long send(Outcome expected, Command command) {
    return send(expected, Deed.NONE, Precondition.NONE, command);
  }

  private long send(Outcome expected, Deed deed, Precondition precondition, Command command) {
    Entry entry =
        new Entry(F1, timeline.nextSequence(F1), true, deed, GroupRef.NONE, precondition, command);
    log.add(entry);
    Result.Executed result =
        (Result.Executed)
            apply(EntryCodec.decode(EntryCodec.encode(List.of(entry)))).results().get(0);
    assertThat(result.outcome()).as("outcome of %s", command).isEqualTo(expected);
    return result.index();
  }

  private static Precondition expecting(Expected.State state, boolean staff) {
    Expected.Builder expected = Expected.newBuilder();
    expected.getMemberBuilder().setState(state).setStaff(staff);
    return new Precondition(0, Precondition.ANY_DEFAULTS, expected.build());
  }

  @Test
  void aCommandTakesEffectOnlyInTheStateThatItExpects() {
    Command suspension = new Command.SetStanding("ann", Standing.SUSPENDED);
    send(OUT_OF_SEQUENCE, HOST, expecting(Expected.State.APPLICANT, false), suspension);
    send(OUT_OF_SEQUENCE, HOST, expecting(Expected.State.MEMBER, true), suspension);
    send(NOT_PROVEN, new Deed("bob", 0), expecting(Expected.State.APPLICANT, false), suspension);
    send(DONE, HOST, expecting(Expected.State.MEMBER, false), suspension);
    send(Outcome.ALREADY_FOLLOWING, HOST, expecting(Expected.State.MEMBER, false), suspension);
  }

  private void renew(Outcome expected, int today, int until) {
    send(expected, new Command.RenewToken("ann", token, days(until), days(today)));
  }

  private List<Command.Token> tokens() {
    return timeline.community().accounts().of(0).tokens().stream()
        .map(Account.GivenToken::token)
        .toList();
  }

  private void raiseFormat() {
    apply(List.of(new Entry(0, 0, new Command.RaiseFormat(EntryCodec.FORMAT))));
  }

  @Test
  void entryOfARevokedTokenHasNoAuthority() {
    Precondition first = new Precondition(token, Precondition.ANY_DEFAULTS);
    Precondition second =
        new Precondition(send(DONE, token(2, days(90))), Precondition.ANY_DEFAULTS);
    send(DONE, HOST, Precondition.NONE, new Command.SetStanding("ann", Standing.ADMINISTRATOR));
    send(DONE, new Command.CreateUser("bob"));
    send(DONE, Deed.NONE, first, post("ann", "before"));

    send(DONE, Deed.NONE, first, new Command.RemoveToken("ann", digest(1)));

    send(NOT_PROVEN, Deed.NONE, first, post("ann", "after"));
    send(
        NOT_PROVEN,
        Deed.NONE,
        first,
        new Command.SetSecondFactors("ann", digest(3), digest(4), false, 0, ByteString.EMPTY));
    send(NOT_PROVEN, new Deed("ann", 0), first, new Command.RemoveUser("bob"));
    send(DONE, new Deed("ann", 0), second, new Command.RemoveUser("bob"));
  }

  @Test
  void othersSignAUserOutOnlyFromFormat28On() {
    Command everywhere = new Command.RemoveToken("ann", ByteString.EMPTY);
    send(NOT_PROVEN, HOST, Precondition.NONE, everywhere);
    raiseFormat();
    send(NOT_PROVEN, new Deed("bob", 0), Precondition.NONE, everywhere);
    send(DONE, HOST, Precondition.NONE, everywhere);
    assertThat(tokens()).isEmpty();
  }

  @Test
  void streamGoesOnOnceAnybodyMayPostInItsName() {
    send(DONE, new Command.SetPassword("ann", ""));
    send(DONE, Deed.NONE, new Precondition(token, Precondition.ANY_DEFAULTS), post("ann", "after"));
  }

  @Test
  void postNeedsTheNewestDefaultsUnlessItIsADuplicate() {
    Command first = new Command.Post("ann", "first", 0, 0, false, new Command.PostKey(7, 1));
    Command second = new Command.Post("ann", "second", 0, 0, false, new Command.PostKey(8, 1));
    send(DONE, Deed.NONE, new Precondition(token, 0), first);
    long defaults =
        send(DONE, RecordKind.PREFERENCES.put("ann", 0, digest(5), Command.RecordWrite.NEW));

    send(ALREADY_POSTED, Deed.NONE, new Precondition(token, 0), first);
    send(OUT_OF_SEQUENCE, Deed.NONE, new Precondition(token, 0), second);
    send(DONE, Deed.NONE, new Precondition(token, defaults), second);
  }

  @Test
  void profileReplacesOnlyWhatItHasReadAlsoInAnErasedLog() {
    Picture picture = new Picture(1, digest(6), 8, 6, "", 99);
    long first = send(DONE, new Command.SetProfile("ann", new Command.Profile("", "", picture), 0));
    send(OUT_OF_SEQUENCE, new Command.SetProfile("ann", new Command.Profile("Ann", ""), 0));
    send(DONE, new Command.SetProfile("ann", new Command.Profile("Ann", "", picture), first));
    send(OUT_OF_SEQUENCE, new Command.SetProfile("ann", Command.Profile.EMPTY, first));
    send(DONE, new Command.SetProfile("ann", Command.Profile.EMPTY));
    send(DONE, new Command.SetProfile("ann", new Command.Profile("", "tea"), 0));

    StateMachine replay = new StateMachine();
    for (Entry entry : log) {
      byte[] erased =
          EntryCodec.withoutTexts(EntryCodec.encode(List.of(entry)), (position, user) -> true);
      replay.apply(replay.appliedSlot() + 1, EntryCodec.decode(erased));
    }
    assertThat(replay.stateHash()).isEqualTo(timeline.stateHash());
  }

  @Test
  void renewalChangesOnlyTheEndOfATokenThatStillWorks() {
    Command.Token created = tokens().get(0);
    renew(DONE, 10, 100);
    renew(ALREADY_FOLLOWING, 9, 99);
    renew(DONE, 99, 189);
    assertThat(tokens()).containsExactly(created.until(days(189)));
    send(DONE, Deed.NONE, new Precondition(token, 0), post("ann", "under way during the renewal"));

    renew(NO_SUCH_TOKEN, 189, 279);
    send(DONE, new Command.RemoveToken("ann", digest(1)));
    renew(NO_SUCH_TOKEN, 100, 190);
    assertThat(tokens()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void tokenOfStaffOrAnAdministratorEndsWithinAYear(boolean isStaff) {
    Command promotion =
        isStaff
            ? new Command.SetStaff("ann", true)
            : new Command.SetStanding("ann", Standing.ADMINISTRATOR);
    renew(DONE, 1, 366);
    token = send(DONE, token(2, days(90)));
    renew(DONE, 1, 300);

    send(DONE, HOST, Precondition.NONE, promotion);

    assertThat(tokens()).map(Command.Token::digest).containsExactly(digest(2));
    renew(OUT_OF_SEQUENCE, 290, 366);
    renew(DONE, 290, 365);
  }

  @Test
  void tokensForScriptsHaveTheirOwnLimitAndEndNoSignIn() {
    raiseFormat();
    TokenRights rights = TokenRights.ofWebhook(new GroupRef(7, "ops"));
    for (int number = 1; number <= TokenRights.SCRIPTS_MAX + 1; number++) {
      // It would expire first, so only its kind protects it.
      var script =
          new Command.Token(digest(100 + number), "script", 1, days(1), digest(0), true, rights);
      send(DONE, token(1 + number, days(95)));
      send(
          number <= TokenRights.SCRIPTS_MAX ? DONE : Outcome.TOO_MANY,
          new Command.AddToken("ann", script));
    }
    assertThat(tokens())
        .hasSize(Account.TOKENS_MAX + TokenRights.SCRIPTS_MAX)
        .filteredOn(it -> it.rights().equals(rights))
        .hasSize(TokenRights.SCRIPTS_MAX);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void tokenInUseOutlastsTwentyNewOnesFromFormat22On(boolean isRaised) {
    if (isRaised) {
      raiseFormat();
    }
    renew(DONE, 10, 100);
    for (int number = 2; number <= Account.TOKENS_MAX + 1; number++) {
      send(DONE, token(number, days(95)));
    }
    assertThat(tokens())
        .hasSize(Account.TOKENS_MAX)
        .map(Command.Token::digest)
        .doesNotContain(digest(isRaised ? 2 : 1));
  }
}
