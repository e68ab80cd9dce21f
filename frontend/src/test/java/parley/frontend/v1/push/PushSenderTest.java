package parley.frontend.v1.push;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.runUntilAsserted;
import static parley.proto.v1.ParleyGrpc.getAddReportMethod;
import static parley.proto.v1.ParleyGrpc.getCloseReportMethod;
import static parley.proto.v1.ParleyGrpc.getCreatePostMethod;
import static parley.proto.v1.ParleyGrpc.getCreateUserMethod;
import static parley.proto.v1.ParleyGrpc.getGetClusterMethod;
import static parley.proto.v1.ParleyGrpc.getGetPushMethod;
import static parley.proto.v1.ParleyGrpc.getRenewPushKeyMethod;
import static parley.proto.v1.ParleyGrpc.getSendMessageMethod;
import static parley.proto.v1.ParleyGrpc.getSetPushMethod;
import static parley.proto.v1.ParleyGrpc.getSignOutMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateCommunityMethod;

import com.google.gson.JsonParser;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.call.AccessToken;
import parley.frontend.fake.FakeAuthenticator;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeConverter;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePhone.Ring;
import parley.frontend.fake.FakePushService;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.PostCommands.React;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.v1.TalkMessage;
import parley.testing.Sampled;

/**
 * Phones ring for what their users would read, whatever push services answer and whichever host
 * sends. The cluster's time stands still unless a test moves it.
 */
@Tag("exhaustive")
class PushSenderTest {
  private static final long START_MS = DAYS.toMillis(20_000);
  private static final String ALL = "alerts: ['mention', 'favourite', 'reblog', 'follow']";

  @AutoClose private final FakePushService service = FakePushService.inMemory();
  @AutoClose private final FakeCluster cluster = service.cluster();
  private final FakeStore store = cluster.store();
  private long nowMs = START_MS;
  private ParleyClient alice;

  /** A phone with the client of its token. */
  private record Device(String user, ParleyClient client, FakePhone phone) {
    List<Long> ids() {
      return phone.rings().stream().map(Ring::id).toList();
    }

    List<String> titles() {
      return phone.rings().stream().map(ring -> ring.text("title")).toList();
    }

    List<String> topics() {
      return phone.rings().stream().map(ring -> ring.headers().get("topic")).toList();
    }

    void awaitId(long index) {
      runUntil(() -> ids().contains(index));
    }

    void awaitAttempts(int count) {
      runUntil(() -> phone.attempts().size() >= count);
    }

    boolean isSubscribed() {
      try {
        return client.call(getGetPushMethod(), "user: '%s'".formatted(user)).getId() > 0;
      } catch (StatusRuntimeException e) {
        assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND);
        return false;
      }
    }
  }

  @BeforeEach
  void start() {
    store.setTime(nowMs);
    alice = cluster.parleyClient(1, "Bearer " + store.signUp("alice"));
    store.signUp("bob");
    store.signUp("carol");
  }

  private Device device(String user, String wishes) {
    return device(user, store.signIn(user), wishes);
  }

  private Device device(String user, String token, String wishes) {
    return device(user, token, service.phone(), "origin: 'https://talk.example.org' " + wishes);
  }

  private Device device(String user, String token, FakePhone phone, String fields) {
    Device device = new Device(user, cluster.parleyClient(1, "Bearer " + token), phone);
    device.client.call(getSetPushMethod(), phone.request(user) + " " + fields);
    return device;
  }

  private long mention(String author, String... users) {
    return post(author, "hello", new More(0, "", List.of(users), ""));
  }

  private long post(String author, String text, More more) {
    return store.commit(new Command.Post(author, text, 0, 0, false).with(more).at(nowMs));
  }

  private void pass(long ms) {
    nowMs += ms;
    store.setTime(nowMs);
  }

  /** Lets time pass in steps. A pause begins only when the sender has read the last answer. */
  private void passUntil(long stepMs, Callable<Boolean> condition) {
    runUntil(() -> {
      pass(stepMs);
      return condition.call();
    });
  }

  private long mark() {
    return LongStream.rangeClosed(1, store.index())
        .map(index -> store.command(index) instanceof Command.MarkPushed mark ? mark.index() : 0)
        .max()
        .orElse(0);
  }

  /** Waits until the sender has done all that it does for news up to this index. */
  private void awaitMark(long index) {
    runUntil(() -> mark() >= index);
  }

  @Test
  @Sampled
  void phonesOfStaffAreSilentWhileASecondFactorIsMissingAndRingForItsRemoval() {
    Device bob = device("bob", ALL);
    Device carol = device("carol", ALL);
    store.commitDeed(new Command.SetStaff("bob", true), 0);
    cluster.operator(1).call(getUpdateCommunityMethod(), "staff_need_second_factor: true");
    long missed = mention("alice", "bob", "carol");
    carol.awaitId(missed);

    FakeAuthenticator.setUp(store, bob.client, "bob");
    bob.awaitId(mention("alice", "bob"));
    assertThat(bob.ids()).doesNotContain(missed);

    FakeAuthenticator.setUp(store, carol.client, "carol");
    carol.awaitId(store.commitDeed(new Command.RemoveSecondFactors("carol", 0), 0));
    assertThat(carol.titles()).endsWith("An administrator removed your second factor");
  }

  @Test
  void afterANewKeyOnlyDevicesThatHaveSubscribedAgainAreCalled() {
    Device stale = device("bob", ALL);
    long before = mention("alice", "bob");
    stale.awaitId(before);
    String old = stale.phone().rings().get(0).serverKey();

    String request = "replaces: '%s'".formatted(old);
    String key = cluster.operator(2).call(getRenewPushKeyMethod(), request).getPushKey();
    Device fresh = device("bob", ALL);
    long after = mention("alice", "bob");
    passUntil(1_000, () -> fresh.ids().contains(after) && mark() >= after);

    assertThat(fresh.phone().attempts()).extracting(Ring::serverKey).containsExactly(key);
    assertThat(stale.phone().attempts()).extracting(Ring::id).containsExactly(before);
  }

  @Test
  void replyRingsInBothEncodings() {
    String token = store.signIn("bob");
    Device app = device("bob", token, ALL + " with_token: true");
    Device browser = device("bob", ALL + " standard: true");
    long own = store.post("bob", "tea?");

    long reply = post("alice", "ü".repeat(141), new More(own, "bob", List.of(), ""));

    Ring old = app.phone.runUntilRung(1).get(0);
    assertThat(old.json())
        .isEqualTo(
            JsonParser.parseString(
                """
                {"access_token": "%s", "preferred_locale": "en", "notification_id": %d,
                 "notification_type": "mention", "icon": "https://talk.example.org/avatars/alice",
                 "title": "alice replied to you", "body": "%s…", "url": "/@alice/%d"}\
                """
                    .formatted(token, reply, "ü".repeat(139), reply)));
    assertThat(old.headers())
        .containsAllEntriesOf(
            Map.of("content-encoding", "aesgcm", "ttl", "172800", "urgency", "high"))
        .doesNotContainKey("topic");
    assertThat(old.claims().get("sub").getAsString()).isEqualTo("https://talk.example.org");
    assertThat(old.claims().get("exp").getAsLong() * 1_000).isEqualTo(nowMs + HOURS.toMillis(12));
    assertThat(old.serverKey())
        .isEqualTo(app.client.call(getGetPushMethod(), "user: 'bob'").getServerKey());
    Ring standard = browser.phone.runUntilRung(1).get(0);
    assertThat(standard.headers()).containsEntry("content-encoding", "aes128gcm");
    assertThat(standard.text("access_token")).isEmpty();
    assertThat(standard.id()).isEqualTo(reply);
  }

  @Test
  void phonesGoOnRingingAfterTheClockWasSetBack() {
    Device phone = device("bob", ALL);
    pass(DAYS.toMillis(1));
    long last = LongStream.range(0, 5).map(i -> mention("alice", "bob")).max().orElseThrow();
    phone.awaitId(last);

    pass(-DAYS.toMillis(1));
    long later = mention("alice", "bob");

    passUntil(1_000, () -> phone.ids().contains(later));
  }

  @Test
  void aTitleHasTheStartOfTheDisplayNameAndTheUsername() {
    Device device = device("bob", ALL);
    store.commit(
        new Command.SetProfile("alice", new Command.Profile("Frau Weber (Klasse 3b)", "")));

    device.awaitId(mention("alice", "bob"));

    assertThat(device.titles()).containsExactly("Frau Weber (Klasse … (@alice) mentioned you");
  }

  @Test
  void eachKindHasItsWordsAndItsAlert() {
    Device all = device("bob", ALL);
    Device follows = device("bob", "alerts: 'follow' ring: true");
    long own = store.post("bob", "tea?");

    post("alice", "the butler did it", new More(0, "", List.of("bob"), "spoiler"));
    store.react("alice", React.Kind.LIKE, own);
    store.react("carol", React.Kind.BOOST, own);
    store.commit(new Command.Follow("carol", "bob").at(nowMs));

    List<Ring> rings = all.phone.runUntilRung(4);
    assertThat(rings)
        .extracting(ring ->
            String.join(
                "|",
                ring.text("notification_type"),
                ring.text("title"),
                ring.text("body"),
                ring.headers().get("urgency")))
        .containsExactly(
            "mention|alice mentioned you|spoiler|high",
            "favourite|alice liked your post|tea?|normal",
            "reblog|carol boosted your post|tea?|normal",
            "follow|carol followed you||normal");
    assertThat(rings.get(1).headers().get("topic"))
        .hasSize(32)
        .isEqualTo(rings.get(2).headers().get("topic"));
    assertThat(follows.phone.runUntilRung(2).get(0).text("body"))
        .isEqualTo("This device will ring from now on.");
    assertThat(follows.titles()).containsExactly("Notifications are on", "carol followed you");
  }

  @Test
  void topicIsAHashThatDependsOnPostAndSubscriptionButNotOnTheHost() {
    Device phone = device("bob", ALL);
    Device tablet = device("bob", ALL);
    long tea = store.post("bob", "tea?");
    store.react("alice", React.Kind.LIKE, tea);
    awaitMark(store.react("alice", React.Kind.LIKE, store.post("bob", "coffee?")));

    cluster.stop(1);
    cluster.frontend(2);
    store.changePrimary(2);
    awaitMark(store.react("carol", React.Kind.LIKE, tea));

    List<String> topics = phone.topics();
    assertThat(topics).hasSize(3).allMatch(topic -> topic.matches("[\\w-]{32}"));
    assertThat(topics.get(0)).isEqualTo(topics.get(2)).isNotEqualTo(topics.get(1));
    assertThat(tablet.topics()).hasSize(3).doesNotContainAnyElementsOf(topics);
  }

  @Test
  void secondSignInOnOnePhoneReplacesTheSubscriptionOfTheSameUserOnly() {
    FakePhone phone = service.phone();
    Device first = device("bob", store.signIn("bob"), phone, ALL + " with_token: true");
    Device carol = device("carol", store.signIn("carol"), phone, ALL);
    String token = store.signIn("bob");
    Device second = device("bob", token, phone, ALL + " with_token: true");

    awaitMark(mention("alice", "bob", "carol"));

    assertThat(phone.rings())
        .extracting(ring -> ring.text("access_token"))
        .containsExactlyInAnyOrder(token, "");
    runUntil(() -> !first.isSubscribed());
    second.client.call(getSignOutMethod(), "name: 'bob'");
    mention("alice", "bob");
    long forCarol = mention("alice", "carol");
    awaitMark(forCarol);
    assertThat(carol.ids()).hasSize(3).endsWith(forCarol);
  }

  @Test
  void storedSubscriptionsOfOneEndpointRingOnce() {
    // The primary's frontend does not run yet, so nobody sends or ends anything.
    store.changePrimary(2);
    alice.post("alice", "the first frontend knows the new primary now", "1");
    FakePhone phone = service.phone();
    device("bob", store.signIn("bob"), phone, ALL);
    Device newer = device("bob", store.signIn("bob"), phone, ALL);
    long mention = mention("alice", "bob");

    cluster.frontend(2);

    awaitMark(mention);
    assertThat(newer.ids()).containsExactly(mention);
    assertThat(newer.isSubscribed()).isTrue();
  }

  @Test
  void contactIsNoLocalNameAndFollowsTheCommunity() {
    store.setStanding("alice", Standing.ADMINISTRATOR);
    Device bob =
        device("bob", store.signIn("bob"), service.phone(), ALL + " origin: 'https://nas.local'");
    mention("alice", "bob");
    assertThat(bob.phone.runUntilRung(1).get(0).claims().keySet()).containsOnly("aud", "exp");

    alice.call(getUpdateCommunityMethod(), "contact: 'Alice, alice@example.org'");
    mention("alice", "bob");

    assertThat(bob.phone.runUntilRung(2).get(1).claims().get("sub").getAsString())
        .isEqualTo("mailto:alice@example.org");
  }

  @Test
  void throttledAndTimedOutNotificationsAreSentAgain() {
    List<Device> devices = List.of(answering(406, Map.of()), answering(408, Map.of()));
    long mention = mention("alice", "bob");
    awaitMark(mention);

    devices.forEach(one -> one.phone.answer(201));
    pass(60_000);

    devices.forEach(one -> one.awaitId(mention));
    assertThat(devices).allSatisfy(one -> assertThat(one.phone.attempts()).hasSize(2));
  }

  @Test
  void statusNamesAServiceThatOnlyRefuses() {
    Device bob = answering(403, Map.of());
    IntStream.range(0, 2).forEach(i -> mention("alice", "bob"));
    awaitMark(mention("alice", "bob"));

    assertThat(runUntil(this::problem, problem -> !problem.isEmpty()))
        .isEqualTo(
            "all push notifications are refused by %s (status 403); this host's frontend log has"
                + " the reason; try push.contact in parley.conf",
            service.origin().replace("http://", ""));
    bob.phone.answer(201);
    bob.awaitId(mention("alice", "bob"));
    runUntil(() -> problem().isEmpty());
  }

  @Test
  void policiesMutesAndEndedTokensKeepPhonesSilent() {
    store.signUp("dave");
    store.follow("bob", "alice");
    store.follow("carol", "bob");
    store.commit(new Command.Mute("bob", "dave", false));
    mention("alice", "bob");
    Device all = device("bob", ALL);
    Device followed = device("bob", ALL + " policy: 'followed'");
    Device follower = device("bob", ALL + " policy: 'follower'");
    Device none = device("bob", ALL + " policy: 'none'");
    Device ended = device("bob", ALL);
    ended.client.call(getSignOutMethod(), "name: 'bob'");

    mention("dave", "bob");
    long byAlice = mention("alice", "bob");
    long byCarol = mention("carol", "bob");

    awaitMark(byCarol);
    assertThat(all.ids()).containsExactly(byAlice, byCarol);
    assertThat(followed.ids()).containsExactly(byAlice);
    assertThat(follower.ids()).containsExactly(byCarol);
    assertThat(none.ids()).isEmpty();
    assertThat(ended.ids()).isEmpty();
  }

  @Test
  void aClipWithoutTextRingsAsAVideo() {
    Device bob = device("bob", ALL);
    alice.call(
        getSendMessageMethod(),
        "author: 'alice' people: 'bob' pictures { id: %d } request_id: '1'"
            .formatted(alice.addClip("alice", FakeConverter.video(1_000)).getId()));
    assertThat(bob.phone.runUntilRung(1).get(0).text("body")).isEqualTo("A video");
  }

  @Test
  void aDocumentWithoutTextRingsWithoutItsName() {
    Device bob = device("bob", ALL);
    alice.call(
        getSendMessageMethod(),
        "author: 'alice' people: 'bob' documents { id: %d name: 'a.pdf' } request_id: '1'"
            .formatted(store.addDocument("alice", "").upload()));
    assertThat(bob.phone.runUntilRung(1).get(0).text("body")).isEqualTo("A document");
  }

  @Test
  void messageRingsOnlyForItsPeople() {
    Device bob = device("bob", ALL);
    Device carol = device("carol", ALL);
    Device own = device("alice", ALL);

    TalkMessage message =
        alice.call(
            getSendMessageMethod(),
            "author: 'alice' people: 'bob' text: 'psst @carol' request_id: '1'");

    awaitMark(message.getIndex());
    assertThat(bob.titles()).containsExactly("alice sent you a message");
    assertThat(bob.phone.rings().get(0).text("body")).isEqualTo("psst @carol");
    assertThat(bob.phone.rings().get(0).text("url")).isEqualTo("/messages/" + message.getTalk());
    assertThat(carol.ids()).isEmpty();
    assertThat(own.ids()).isEmpty();
  }

  @Test
  void announcementRingsEachPhoneOnce() {
    store.setStanding("alice", Standing.ADMINISTRATOR);
    store.commit(new Command.Mute("carol", "alice", false));
    List<Device> devices = List.of(device("bob", ALL), device("carol", "policy: 'none'"));

    String request = "author: 'alice' text: 'closed today, @bob' announce: true request_id: '1'";
    awaitMark(alice.call(getCreatePostMethod(), request).getIndex());

    assertThat(devices)
        .allSatisfy(one -> assertThat(one.titles()).containsExactly("Announcement from alice"));
  }

  @Test
  void mattersOfAdministrationRing() {
    store.setStanding("carol", Standing.ADMINISTRATOR);
    store.setCommunity(true, Joiners.APPROVED);
    Device carol = device("carol", "alerts: ['admin.sign_up', 'admin.report'] policy: 'followed'");
    Device bob = device("bob", ALL);

    cluster.parleyClient(1).call(getCreateUserMethod(), "name: 'dave' password: '12345678'");
    alice.call(getAddReportMethod(), "user: 'alice' about: 'bob'");
    awaitMark(store.commitDeed(new Command.RemovePost("bob", store.post("bob", "rude")), 0));

    assertThat(carol.titles()).containsExactly("dave wants to join", "alice reported bob");
    assertThat(bob.titles()).containsExactly("An administrator deleted a post of yours");
  }

  @Test
  void aClosedReportRingsOnlyDevicesThatAskForIt() {
    Device page = device("bob", "alerts: 'report_closed' policy: 'followed'");
    Device app = device("bob", ALL);
    long report = page.client.call(getAddReportMethod(), "user: 'bob' about: 'alice'").getIndex();

    cluster.operator(1).call(getCloseReportMethod(), "result: NO_ACTION index: " + report);
    awaitMark(page.phone.runUntilRung(1).get(0).id());

    assertThat(page.titles()).containsExactly("Your report was reviewed");
    assertThat(app.titles()).isEmpty();
  }

  @Test
  void floodOfLikesHidesNoMention() {
    Device bob = device("bob", ALL);
    long own = store.post("bob", "tea?");
    like(own, 0, 10);
    bob.phone.runUntilRung(5);

    long mention = mention("alice", "bob");
    List<Long> likes = new ArrayList<>(like(own, 10, 249));
    Device carol = device("carol", ALL);
    awaitMark(mention("alice", "carol"));

    assertThat(carol.ids()).hasSize(1);
    assertThat(bob.ids()).as("five at once").hasSize(5);
    pass(15_000);
    assertThat(bob.phone.runUntilRung(6).get(5).id()).isEqualTo(mention);
    // The mark passes this like only in Bob's next round. By then, his pause has begun.
    likes.addAll(like(own, 249, 250));
    awaitMark(mention("alice", "carol"));
    pass(60_000);
    bob.phone.runUntilRung(11);
    assertThat(bob.ids().subList(6, 11)).isEqualTo(likes.subList(likes.size() - 5, likes.size()));
  }

  private List<Long> like(long post, int from, int to) {
    IntStream.range(from, to).forEach(fan -> store.createUsers("fan" + fan));
    return IntStream.range(from, to)
        .mapToObj(fan -> store.react("fan" + fan, React.Kind.LIKE, post))
        .toList();
  }

  @Test
  void eachAnswerHasItsConsequence() {
    Device refused = answering(400, Map.of());
    Device redirected = answering(307, Map.of("Location", service.origin() + "/elsewhere"));
    Device unknown = answering(404, Map.of());
    Device gone = answering(410, Map.of());
    Device busy = answering(429, Map.of("Retry-After", "600"));
    Device broken = answering(500, Map.of());

    long first = mention("alice", "bob");
    awaitMark(first);

    runUntil(() -> !unknown.isSubscribed() && !gone.isSubscribed());
    List.of(refused, redirected, busy, broken).forEach(one -> one.phone.answer(201));
    pass(60_000);
    broken.awaitId(first);
    long second = mention("alice", "bob");
    awaitMark(second);
    assertThat(refused.ids()).containsExactly(second);
    assertThat(redirected.ids()).containsExactly(second);
    assertThat(busy.phone.attempts()).hasSize(1);
    assertThat(gone.phone.attempts()).hasSize(1);
    pass(600_000);
    busy.awaitId(second);
    assertThat(busy.ids()).containsExactly(first, second);
  }

  private Device answering(int status, Map<String, String> headers) {
    Device device = device("bob", ALL);
    device.phone.answer(status, headers);
    return device;
  }

  @Test
  void waitingNewsEndWithTheirPostOrAfterTwoDaysAndRefusedPhonesAfterThree() {
    Device refused = answering(403, Map.of());
    Device broken = answering(500, Map.of());
    awaitMark(mention("alice", "bob"));

    pass(DAYS.toMillis(3) - HOURS.toMillis(2));
    long deleted = mention("alice", "bob");
    awaitMark(deleted);
    assertThat(refused.isSubscribed()).isTrue();
    store.commit(new Command.RemovePost("alice", deleted));
    broken.phone.answer(201);
    pass(HOURS.toMillis(3));
    long last = mention("alice", "bob");

    broken.awaitId(last);
    assertThat(broken.ids()).containsExactly(last);
    runUntil(() -> !refused.isSubscribed());
  }

  @Test
  void slowPushServiceGetsNoPostThatWasDeletedLongAgo() {
    Device bob = device("bob", ALL);
    // These come during the first round, so the second one reads all three.
    bob.phone.beforeNextAnswer(() -> {
      mention("alice", "bob");
      long deleted = post("alice", "oops", new More(0, "", List.of("bob"), ""));
      mention("alice", "bob");
      alice.post("alice", "the frontend has seen all three now", "1");
      bob.phone.beforeNextAnswer(() -> {
        store.commit(new Command.RemovePost("alice", deleted));
        passForTheFrontend(60_000);
      });
    });

    mention("alice", "bob");

    assertThat(bob.phone.runUntilRung(3))
        .extracting(ring -> ring.text("body"))
        .containsOnly("hello");
  }

  /** Lets time pass, and waits until the frontend knows that. It then refuses an ended token. */
  private void passForTheFrontend(long ms) {
    AccessToken token = AccessToken.draw("carol");
    Command.Token ending = new Command.Token(token.digest(), "", nowMs, nowMs + ms);
    store.commit(new Command.AddToken("carol", ending));
    ParleyClient carol = cluster.parleyClient(1, "Bearer " + token.text());
    pass(ms + 1_000);
    runUntilAsserted(() ->
        assertThatThrownBy(() -> carol.call(getGetPushMethod(), "user: 'carol'"))
            .hasMessageStartingWith("UNAUTHENTICATED"));
  }

  @Test
  void phoneLearnsOnceThatItsTokenEnds() {
    AccessToken token = AccessToken.draw("bob");
    long endMs = nowMs + DAYS.toMillis(90);
    store.commit(new Command.AddToken("bob", new Command.Token(token.digest(), "", nowMs, endMs)));
    Device ending = device("bob", token.text(), "");
    Device other = device("bob", ALL);
    awaitMark(mention("alice", "bob"));
    assertThat(ending.ids()).isEmpty();

    pass(DAYS.toMillis(89) + 1);

    assertThat(ending.phone.runUntilRung(1).get(0).text("body")).startsWith("Sign in again");
    awaitMark(mention("alice", "bob"));
    assertThat(ending.ids()).hasSize(1);
    assertThat(other.ids()).hasSize(2);
  }

  @Test
  void phoneWhoseTokenIsRenewedKeepsRingingWithoutAWarning() {
    AccessToken token = AccessToken.draw("bob");
    long added =
        store.commit(
            new Command.AddToken(
                "bob", new Command.Token(token.digest(), "", nowMs, nowMs + DAYS.toMillis(90))));
    Device renewed = device("bob", token.text(), ALL);
    long first = mention("alice", "bob");
    awaitMark(first);
    store.commit(new Command.RenewToken("bob", added, nowMs + DAYS.toMillis(170), nowMs));

    pass(DAYS.toMillis(100));

    long second = mention("alice", "bob");
    awaitMark(second);
    assertThat(renewed.ids()).containsExactly(first, second);
    assertThat(renewed.phone.rings()).hasSize(2);
  }

  @Test
  void nextSenderGoesOnBehindTheMark() {
    Device bob = device("bob", ALL);
    Device carol = device("carol", ALL);
    long rung = mention("alice", "bob");
    awaitMark(rung);
    carol.phone.hang();
    long hanging = mention("alice", "carol");
    carol.awaitAttempts(1);

    cluster.stop(1);
    long unseen = mention("alice", "bob");
    carol.phone.answer(201);
    cluster.frontend(3);
    cluster.frontend(2);
    store.changePrimary(2);

    awaitMark(unseen);
    assertThat(bob.ids()).containsExactly(rung, unseen);
    assertThat(carol.ids()).containsExactly(hanging);
  }

  private void failOver(int from, int to) {
    cluster.stop(from);
    cluster.frontend(to);
    store.changePrimary(to);
  }

  private boolean hasDelayedPushes(String user) {
    return !store.records(user, RecordKind.DELAYED_PUSHES).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {429, 500})
  void notificationsThatAwaitARetryOutlastTwoFailovers(int status) {
    Device delayed = answering(status, Map.of());
    Device other = device("bob", ALL);
    long like = store.react("carol", React.Kind.LIKE, store.post("bob", "tea?"));
    long mention = mention("alice", "bob");
    awaitMark(mention);
    int attempts = delayed.phone.attempts().size();

    failOver(1, 2);
    delayed.awaitAttempts(attempts + 1);
    long later = mention("alice", "bob");
    awaitMark(later);
    delayed.phone.answer(201);
    failOver(2, 3);

    runUntil(() -> !hasDelayedPushes("bob"));
    assertThat(delayed.ids()).containsExactly(mention, later, like);
    assertThat(other.ids()).containsExactlyInAnyOrder(like, mention, later);
  }

  @Test
  void notificationsThatTheLimitHasDelayedOutlastAFailover() {
    Device bob = device("bob", ALL);
    List<Long> mentions = IntStream.range(0, 8).mapToObj(i -> mention("alice", "bob")).toList();
    awaitMark(mentions.get(7));
    assertThat(bob.ids()).hasSize(5);

    failOver(1, 2);

    runUntil(() -> !hasDelayedPushes("bob"));
    assertThat(bob.ids()).isEqualTo(mentions);
  }

  @Test
  void aRetryThatFailsAgainWritesNothingAndASignOutEndsTheRecord() {
    String token = store.signIn("bob");
    Device bob = device("bob", token, ALL);
    bob.phone.answer(500);
    awaitMark(mention("alice", "bob"));
    long end = store.index();

    passUntil(60_000, () -> bob.phone.attempts().size() > 3);
    assertThat(store.index()).isEqualTo(end);

    cluster.stop(1);
    store.commit(new Command.RemoveToken("bob", new AccessToken(token).digest()));
    assertThat(hasDelayedPushes("bob")).isTrue();
    cluster.frontend(2);
    store.changePrimary(2);
    runUntil(() -> !hasDelayedPushes("bob"));
  }

  @Test
  void duringAnUpgradeADelayedPhoneStillGetsItsRetry() {
    cluster.stop(1);
    store.setFormat(EntryCodec.SEASON_FORMAT);
    Device bob = answering(500, Map.of());
    long mention = mention("alice", "bob");
    awaitMark(mention);
    assertThat(hasDelayedPushes("bob")).isFalse();

    bob.phone.answer(201);
    passUntil(10_000, () -> bob.ids().contains(mention));
  }

  @Test
  void formerPrimarySendsNoMore() {
    Device bob = device("bob", ALL);
    long before = mention("alice", "bob");
    awaitMark(before);

    store.changePrimary(2);
    cluster.frontend(2);
    // The first frontend can commit this post only when it knows the new primary.
    long after = alice.post("alice", "hello @bob", "1").getIndex();

    awaitMark(after);
    assertThat(bob.ids()).containsExactly(before, after);
  }

  @Test
  void withoutInternetTheMarkStaysAndTheStatusSaysWhy() {
    Device bob = device("bob", ALL);
    service.vanish();
    long waiting = mention("alice", "bob");

    passUntil(1_000, () -> !problem().isEmpty());

    assertThat(problem())
        .isEqualTo(
            "phones stay silent: this host can't reach %s; check that it runs, and that Java trusts"
                + " its certificate if it has one",
            service.origin().replace("http://", ""));
    assertThat(mark()).isLessThan(waiting);
    service.comeBack();
    passUntil(10_000, () -> bob.ids().contains(waiting));
    awaitMark(waiting);
    assertThat(problem()).isEmpty();
  }

  /** Skips answers for which the replica came too late, because they name only that problem. */
  private String problem() {
    return runUntil(
            () -> alice.call(getGetClusterMethod(), "").getHosts(0),
            host -> !host.getRole().isEmpty())
        .getProblem();
  }

  @Test
  void onlyMessagesToPhonesMoveTheMark() {
    long before = store.index();
    mention("alice", "bob");
    Device bob = device("bob", ALL);
    mention("alice", "carol");
    long rung = mention("alice", "bob");
    awaitMark(rung);
    long marked = store.index();

    Simulation.advance(Duration.ofSeconds(3));
    assertThat(store.index()).isEqualTo(marked);

    assertThat(bob.ids()).containsExactly(rung);
    assertThat(service.requests()).isOne();
    assertThat(marked - before).as("three posts, a token, the key, a phone, a mark").isEqualTo(7);
  }
}
