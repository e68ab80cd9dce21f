package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.log.Outcome.DONE;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.log.Standing;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.follows.AccountLocks;

/** Ann is locked, and Bob asks to follow her. Early followed before, and has no password. */
class AccountLocksTest extends TimelineTest {
  private static final Command APPROVAL = new Command.AnswerFollow("ann", "bob", true);
  private static final Command UNLOCK = new Command.SetLocked("ann", false);
  private final Community community = timeline.community();
  private final AccountLocks locks = community.locks();

  @BeforeEach
  void lock() {
    registeredWithUsers("early", "late");
    expect(DONE, user("ann"), user("bob"), user("cy"), new Command.Follow("early", "ann"));
    expectProven(DONE, new Command.SetLocked("ann", true), request("bob"));
  }

  private static Command user(String name) {
    return new Command.CreateUser(name, Command.Profile.EMPTY, "hash", 1);
  }

  private static Command request(String follower) {
    return new Command.RequestFollow(follower, "ann", 1);
  }

  private boolean follows(String user) {
    return community
            .follows()
            .since(community.users().idEver(user), community.users().idEver("ann"))
        != 0;
  }

  @Test
  void onlyTheOwnersApprovalOfARequestBeginsAFollow() {
    expectProven(Outcome.ACCOUNT_LOCKED, new Command.Follow("bob", "ann"), request("late"));
    expectProven(Outcome.ALREADY_POSTED, request("bob"));
    expectProven(Outcome.NOT_FOLLOWING, new Command.AnswerFollow("ann", "cy", true));
    expect(
        Outcome.NOT_PROVEN, APPROVAL, UNLOCK, request("cy"), new Command.SetLocked("late", true));
    assertThat(follows("bob")).isFalse();

    expectProven(DONE, APPROVAL);
    expectProven(Outcome.ALREADY_FOLLOWING, request("bob"), new Command.Follow("early", "ann"));
    assertThat(locks.isApproved("bob", "ann")).isTrue();
    assertThat(locks.isApproved("early", "ann")).isFalse();
    assertThat(locks.requestsTo("ann")).isEmpty();
  }

  @Test
  void unlockingApprovesNobody() {
    expectProven(DONE, UNLOCK);
    expectProven(Outcome.OUT_OF_SEQUENCE, request("cy"));
    assertThat(follows("bob")).isFalse();
    assertThat(locks.requestsTo("ann")).hasSize(1);

    expectProven(DONE, new Command.Follow("bob", "ann"));
    assertThat(locks.requestsTo("ann")).isEmpty();
    assertThat(locks.isApproved("bob", "ann")).isFalse();
  }

  static Stream<Command> endings() {
    return Stream.of(
        new Command.Unfollow("bob", "ann"),
        new Command.Block("ann", "bob", false),
        new Command.Block("bob", "ann", false),
        new Command.RemoveUser("ann"),
        new Command.RemoveUser("bob"),
        new Command.SetPassword("bob", ""));
  }

  @ParameterizedTest
  @MethodSource("endings")
  void aRequestEndsWith(Command ending) {
    expectProven(DONE, ending);
    assertThat(locks.requestsTo("ann")).isEmpty();
    assertThat(locks.requestsBy("bob")).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("endings")
  void anApprovalEndsWith(Command ending) {
    expectProven(DONE, APPROVAL, ending);
    assertThat(follows("bob")).isFalse();
    assertThat(locks.isApproved("bob", "ann")).isFalse();
  }

  @Test
  void aSuspensionEndsTheUsersRequests() {
    Command suspension = new Command.SetStanding("bob", Standing.SUSPENDED);
    Deed byHost = new Deed(Deed.host(1), 0);
    apply(
        List.of(new Entry(F1, timeline.nextSequence(F1), true, byHost, GroupRef.NONE, suspension)));
    assertThat(locks.requestsTo("ann")).isEmpty();
  }

  @Test
  void claimingANameInheritsNoFollowFromALockedPeriod() {
    expectProven(DONE, APPROVAL, UNLOCK, new Command.Follow("late", "ann"));
    List<String> followers = List.of("early", "late", "bob");
    followers.forEach(name -> expectProven(DONE, new Command.SetPassword(name, "new")));
    assertThat(followers).filteredOn(this::follows).containsExactly("late", "bob");
  }

  @Test
  void anAccountStaysLockedWithoutItsPassword() {
    expectProven(DONE, new Command.SetPassword("ann", ""));
    expect(Outcome.NOT_PROVEN, APPROVAL);
    assertThat(locks.isLocked("ann")).isTrue();
  }

  @Test
  void sentAndReceivedRequestsAreLimited() {
    for (int i = 1; i < AccountLocks.REQUESTS_EACH_MAX; i++) {
      String name = "user" + i;
      expectProven(
          DONE,
          user(name),
          request(name),
          new Command.SetLocked(name, true),
          new Command.RequestFollow("bob", name, 1));
    }
    Command[] further = {request("cy"), new Command.RequestFollow("bob", "cy", 1)};
    expectProven(DONE, new Command.SetLocked("cy", true));
    expectProven(Outcome.TOO_MANY, further);
    expectProven(DONE, new Command.AnswerFollow("ann", "bob", false));
    expectProven(DONE, further);
  }
}
