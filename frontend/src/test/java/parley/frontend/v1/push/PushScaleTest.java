package parley.frontend.v1.push;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.proto.v1.ParleyGrpc.getSetPushMethod;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.background.LogReplay;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.RecordKind;
import parley.log.Standing;

/**
 * The sender's work depends on the log, and not on the number of subscribers. Each test begins
 * after the first sender has stopped. Each round makes one {@code Account} call.
 */
@Tag("exhaustive")
class PushScaleTest {
  private static final int LARGE = Shift.UNPACED_MAX + 100;
  private static final Duration TOKEN_LIFE = Duration.ofDays(90);

  @AutoClose private final FakePushService service = FakePushService.inMemory();
  @AutoClose private final FakeCluster cluster = service.cluster();
  private final FakeStore store = cluster.store();
  private final FakePhone crowd = service.phone();
  private final FakePhone zoe = service.phone();
  private ByteString crowdSubscription;

  @BeforeEach
  void start() {
    store.setTime(Duration.ofDays(20_000).toMillis());
    store.signUp("ann");
    store.setStanding("ann", Standing.ADMINISTRATOR);
    subscribe("zoe", zoe);
    subscribe("fan", crowd);
    crowdSubscription = ((Command.SetPush) store.command(store.index())).subscription();
    cluster.stop(1);
    addFans(0);
  }

  @ParameterizedTest
  @ValueSource(ints = {20, LARGE})
  void failoverAndDeletionVisitOnlyUsersWhomTheLogNames(int fans) {
    addFans(fans);
    long missed = mention();
    int before = store.calls("Account");

    failOver(2);
    awaitMark(missed);
    assertThat(zoe.rings()).extracting(FakePhone.Ring::id).containsExactly(missed);
    store.commit(new Command.RemoveUser("ann"));
    Simulation.advance(Duration.ofSeconds(2));

    assertThat(store.calls("Account") - before).isOne();
  }

  @Test
  void mentionOvertakesAPacedAnnouncementAlsoAfterAFailover() {
    addFans(LARGE);
    failOver(2);
    Simulation.advance(Duration.ofSeconds(1));
    long announcement = announce(GroupRef.NONE);
    crowd.runUntilRung(1);

    awaitRing(mention());
    assertThat(crowd.rings().size()).as("in one tick").isLessThan(50);
    cluster.stop(2);
    long missed = mention();
    failOver(3);
    awaitRing(missed);

    assertThat(crowd.rings().size()).isLessThan(100);
    assertThat(mark()).isLessThan(announcement);
    crowd.runUntilRung(crowd.rings().size() + 1);
  }

  @Test
  void announcementToHangingEndpointsLeavesConnectionsForMentions() {
    addFans(LARGE);
    crowd.hang();
    announce(GroupRef.NONE);
    failOver(2);
    Simulation.advance(Duration.ofSeconds(2));

    long mention = mention();
    Simulation.advance(Duration.ofMillis(400));

    assertThat(crowd.attempts()).hasSize(24);
    assertThat(zoe.rings()).extracting(FakePhone.Ring::id).contains(mention);
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 1_500})
  void mentionBeforeAFloodOfLikesCostsOnePageOfThem(int fans) {
    addFans(fans);
    long post = store.post("zoe", "tea?");
    long mention = mention();
    IntStream.range(0, fans).forEach(i -> store.react("fan" + i, Command.React.Kind.LIKE, post));
    int before = store.calls("Profiles");

    failOver(2);
    awaitRing(mention);

    assertThat(store.calls("Profiles") - before).as("one for each page").isEqualTo(2);
  }

  @Test
  void missedAnnouncementReachesItsGroup() {
    GroupRef group = store.createGroup("choir", "ann", "zoe");
    addFans(20);
    long announcement = announce(group);
    int before = store.calls("Account");

    failOver(2);
    awaitMark(announcement);

    assertThat(zoe.rings()).extracting(FakePhone.Ring::id).containsExactly(announcement);
    assertThat(store.calls("Account") - before).isOne();
  }

  @Test
  void postAlertsSurviveAFailover() {
    store.follow("zoe", "ann");
    store.commit(RecordKind.POST_ALERT.put("zoe", 0, ByteString.EMPTY, Command.RecordWrite.NEW));
    addFans(1);
    long missed = store.commit(post());

    failOver(2);

    awaitRing(missed);
    awaitRing(store.commit(post()));
  }

  @Test
  void mentionBeforeTheReplayedEntriesIsNotLost() {
    long missed = mention();
    appendOtherEntries(LogReplay.ENTRIES_MAX);

    failOver(2);

    awaitRing(missed);
  }

  @Test
  void replayThatGetsNoAnswerLosesNothing() {
    long missed = mention();
    store.beforeNext("Users", () -> store.stopTails(1, 2, 3));

    failOver(2);

    awaitRing(missed);
  }

  @Test
  void markFollowsALogWithoutNotifications() {
    appendOtherEntries(10_001);
    long last = store.index();

    failOver(2);

    awaitMark(last);
    assertThat(service.requests()).isZero();
  }

  @Test
  void subscribersWithoutNewsLearnOnceThatTheirTokensEnd() {
    addFans(3);
    failOver(2);
    Simulation.advance(Duration.ofSeconds(1));

    pass(TOKEN_LIFE.minusHours(12));
    crowd.runUntilRung(3);
    pass(Duration.ofMinutes(1));
    Simulation.advance(Duration.ofSeconds(17));
    awaitMark(announce(GroupRef.NONE));

    assertThat(crowd.rings())
        .filteredOn(ring -> ring.text("body").startsWith("Sign in again"))
        .hasSize(3);
  }

  @Test
  void idleDeviceGetsNothingTwice() {
    long first = mention();
    failOver(2);
    awaitMark(first);
    pass(Duration.ofMinutes(1));
    Simulation.advance(Duration.ofSeconds(17));

    long second = mention();
    awaitMark(second);

    assertThat(zoe.rings()).extracting(FakePhone.Ring::id).containsExactly(first, second);
  }

  private void subscribe(String user, FakePhone phone) {
    cluster
        .parleyClient(1, "Bearer " + store.signUp(user))
        .call(
            getSetPushMethod(),
            phone.request(user) + " alerts: ['mention', 'status', 'favourite']");
  }

  /** Adds subscribers who follow Ann and share one endpoint, and moves the mark past them. */
  private void addFans(int count) {
    long nowMs = store.timeMs();
    for (int i = 0; i < count; i++) {
      String name = "fan" + i;
      ByteString digest = ByteString.copyFromUtf8("%32d".formatted(i));
      store.commit(new Command.CreateUser(name, Command.Profile.EMPTY, "hash", nowMs));
      store.commit(
          new Command.AddToken(
              name, new Command.Token(digest, "", nowMs, nowMs + TOKEN_LIFE.toMillis())));
      store.commit(new Command.SetPush(name, digest, crowdSubscription, "", 0, nowMs));
      store.follow(name, "ann");
    }
    store.commit(new Command.MarkPushed(store.index()));
  }

  private void appendOtherEntries(int count) {
    IntStream.range(0, count).forEach(i -> store.post("fan", "a"));
  }

  private Command post(String... mentions) {
    return new Command.Post("ann", "hello", 0, 0, false)
        .with(new More(0, "", List.of(mentions), ""))
        .at(store.timeMs());
  }

  private long mention() {
    return store.commit(post("zoe"));
  }

  private long announce(GroupRef group) {
    return store.commitIn(group, new Deed("ann", 0, store.timeMs()), post());
  }

  private void failOver(int host) {
    store.changePrimary(host);
    cluster.frontend(host);
  }

  private void pass(Duration time) {
    store.setTime(store.timeMs() + time.toMillis());
  }

  private void awaitRing(long index) {
    runUntil(() -> zoe.rings().stream().anyMatch(ring -> ring.id() == index));
  }

  private void awaitMark(long index) {
    runUntil(() -> mark() >= index);
  }

  private long mark() {
    return LongStream.iterate(store.index(), index -> index - 1)
        .map(index -> store.command(index) instanceof Command.MarkPushed mark ? mark.index() : 0)
        .filter(index -> index > 0)
        .findFirst()
        .orElseThrow();
  }
}
