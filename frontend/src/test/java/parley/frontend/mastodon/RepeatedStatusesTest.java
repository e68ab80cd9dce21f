package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.Simulation.runUntil;

import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.testing.Sampled;

/** Alice's app repeats each kind of status without an idempotency key. */
@Tag("exhaustive")
class RepeatedStatusesTest extends MastodonTest {
  private static final String STATUSES = "/api/v1/statuses";
  private static final Duration DAY = Duration.ofDays(1);

  private final FakeStore store = cluster.store();

  enum Kind {
    PUBLIC("status=Tea"),
    POLL("status=Tea&poll[options][]=Yes&poll[options][]=No&poll[expires_in]=600"),
    FOLLOWERS("status=Tea&visibility=private"),
    GROUP("status=@choir+Tea"),
    MESSAGE("status=@bob+Tea&visibility=direct"),
    SCHEDULED("status=Tea&scheduled_at=2999-01-01T00:00:00Z");

    private final String form;

    Kind(String form) {
      this.form = form;
    }

    String path(String id) {
      return (this == SCHEDULED ? "/api/v1/scheduled_statuses" : STATUSES) + "/" + id;
    }
  }

  @BeforeEach
  void addAudiences() {
    store.setTime(DAY.multipliedBy(20_000).toMillis());
    store.createGroup("choir", "alice", "bob");
    store.commit(new Command.SetLocked("alice", true));
  }

  private CompletableFuture<HttpResponse<String>> begin(int host, String token, String form) {
    return begin(cluster.browser(host), token, form);
  }

  private static CompletableFuture<HttpResponse<String>> begin(
      Browser browser, String token, String form) {
    var request =
        browser
            .request(STATUSES)
            .headers("authorization", "Bearer " + token, "content-type", FORM)
            .POST(BodyPublishers.ofString(form));
    return browser.client().sendAsync(request.build(), BodyHandlers.ofString());
  }

  private static String id(CompletableFuture<HttpResponse<String>> request) {
    HttpResponse<String> answer = Simulation.finished(request).join();
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return fields(answer, "id");
  }

  private String send(int host, Kind kind) {
    return id(begin(host, alice, kind.form));
  }

  private void moveClocks(Duration time) {
    store.setTime(store.timeMs() + time.toMillis());
    Simulation.settle();
  }

  @ParameterizedTest
  @EnumSource
  void aRepeatAtAnyHostGetsTheFirstStatusForThirtySeconds(Kind kind) {
    String first = send(1, kind);
    long end = store.index();

    moveClocks(Duration.ofSeconds(29));
    assertThat(List.of(send(1, kind), send(2, kind))).containsOnly(first);
    assertThat(store.index()).isEqualTo(end);

    moveClocks(Duration.ofSeconds(3));
    String second = send(2, kind);
    assertThat(second).isNotEqualTo(first);
    assertThat(send(3, kind)).isEqualTo(second);
  }

  @ParameterizedTest
  @EnumSource
  void aDeletedStatusCanBeWrittenAgainAtOnce(Kind kind) throws Exception {
    String last = send(1, kind);
    for (int i = 0; i < 3; i++) {
      json(alice, "DELETE " + kind.path(last));

      String anew = send(2, kind);

      assertThat(anew).isNotEqualTo(last).isEqualTo(send(3, kind));
      json(alice, "GET " + kind.path(anew));
      last = anew;
    }
  }

  /** In the second round, both copies must first learn that the earlier status is too old. */
  @ParameterizedTest
  @EnumSource
  void concurrentCopiesAtTwoHostsMakeOneStatus(Kind kind) {
    for (int round = 0; round < 2; round++) {
      moveClocks(DAY);
      long end = store.index();
      List<Integer> hosts = List.of(1, 2);
      hosts.forEach(host -> id(begin(host, bob, "status=" + host + "+" + end)));
      store.holdCommits();
      var copies = hosts.stream().map(host -> begin(host, alice, kind.form)).toList();
      runUntil(() -> store.waiting() == 2);

      store.release();

      assertThat(copies.stream().map(RepeatedStatusesTest::id)).containsOnly("" + (end + 3));
      assertThat(store.index()).isEqualTo(end + 3);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aRepeatFindsWhatAStoppedFrontendNeverAnswered(Kind kind) {
    id(begin(2, bob, "status=Ready"));
    long end = store.index();
    store.holdCommits();
    var _ = begin(2, alice, kind.form);
    runUntil(() -> store.waiting() == 1);
    store.loseReplies(1);
    store.release();
    cluster.stop(2);
    assertThat(store.index()).isEqualTo(end + 1);

    assertThat(send(3, kind)).isEqualTo("" + (end + 1));
    assertThat(store.index()).isEqualTo(end + 1);
  }

  @ParameterizedTest
  @EnumSource
  void clocksThatAreSetBackSwallowNoLaterStatus(Kind kind) {
    String first = send(1, kind);
    moveClocks(Duration.ofSeconds(-5));
    assertThat(send(2, kind)).isEqualTo(first);

    moveClocks(DAY.negated());

    assertThat(send(2, kind)).isNotEqualTo(first);
  }

  @Test
  @Sampled
  void onlyTheSameTokenAndContentWithoutAKeyAreARepeat() throws Exception {
    String first = send(1, Kind.PUBLIC);
    String[] keyed = {
      "authorization", "Bearer " + alice, "content-type", FORM, "idempotency-key", "1"
    };

    assertThat(
            List.of(
                first,
                id(begin(1, store.signIn("alice"), "status=Tea")),
                id(begin(1, alice, "status=Tea&spoiler_text=Food")),
                id(begin(1, alice, "status=Tea&visibility=unlisted")),
                id(begin(1, alice, "status=Tea&in_reply_to_id=" + first)),
                id(begin(1, alice, "status=Tea&scheduled_at=2998-01-01T00:00:00Z")),
                send(1, Kind.SCHEDULED),
                send(1, Kind.FOLLOWERS),
                fields(http.send("POST " + STATUSES, "status=Tea", keyed), "id")))
        .doesNotHaveDuplicates();
    assertThat(send(2, Kind.PUBLIC)).isEqualTo(first);
  }

  @Test
  void aRepeatedReplyOutlastsItsParent() throws Exception {
    for (String audience : List.of("public", "direct")) {
      long parent = store.post("bob", "Tea?");
      String form = "status=@bob+Yes&visibility=%s&in_reply_to_id=%d".formatted(audience, parent);
      String first = id(begin(1, alice, form));
      store.commit(new Command.RemovePost("bob", parent));

      assertThat(id(begin(2, alice, form))).isEqualTo(first);
      moveClocks(DAY);
      assertThat(Simulation.finished(begin(2, alice, form)).join().statusCode()).isEqualTo(404);
    }
  }

  @Test
  void manyNewerPostsHideNoRepeat() {
    String first = send(1, Kind.PUBLIC);
    IntStream.range(0, 1_100).forEach(i -> store.post("alice", "later"));

    assertThat(send(2, Kind.PUBLIC)).isEqualTo(first);
  }

  @Test
  void onlyAnUpgradedReplicaIsAskedForTheLastStatus() {
    try (FakeCluster upgrading = new FakeCluster()) {
      upgrading.store().setFormat(EntryCodec.FLOOR_FORMAT);
      upgrading.store().useLastRelease(1, 2, 3);
      String token = upgrading.store().signUp("alice");
      String first = id(begin(upgrading.browser(2), token, Kind.PUBLIC.form));
      var status = begin(upgrading.browser(1), token, Kind.PUBLIC.form);
      Simulation.advance(Duration.ofSeconds(1));
      assertThat(status).isNotDone();
      upgrading.parleyClient(1, "Bearer " + token).post("alice", "Other calls go on", "1");

      upgrading.store().useLastRelease(1, 2);
      assertThat(id(status)).isEqualTo(first);
    }
  }
}
