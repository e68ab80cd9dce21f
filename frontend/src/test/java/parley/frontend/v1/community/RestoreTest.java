package parley.frontend.v1.community;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.advance;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.proto.v1.ParleyGrpc.getCreateScriptTokenMethod;
import static parley.proto.v1.ParleyGrpc.getGetClusterMethod;
import static parley.proto.v1.ParleyGrpc.getListDeedsMethod;
import static parley.proto.v1.ParleyGrpc.getListTokensMethod;
import static parley.proto.v1.ParleyGrpc.getSetPushMethod;
import static parley.proto.v1.ParleyGrpc.getSignOutEverybodyMethod;

import io.grpc.Status.Code;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakePushService;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Standing;
import parley.proto.v1.Cluster;
import parley.proto.v1.Deed;
import parley.testing.Sampled;

/** A restore is audited once, is shown for a week, and lets administrators sign everybody out. */
@Tag("exhaustive")
class RestoreTest {
  private static final long MOMENT_MS = 1_800_000_000_000L;
  private static final String RESTORED =
      "restored the community to its state of 2027-01-15T08:00:00Z";

  @AutoClose private final FakePushService push = FakePushService.inMemory();
  @AutoClose private final FakeCluster cluster = push.cluster();
  private final FakeStore store = cluster.store();

  @BeforeEach
  void signUp() {
    store.setTime(MOMENT_MS + Duration.ofDays(30).toMillis());
    List.of("admin", "ann").forEach(store::signUp);
    store.setStanding("admin", Standing.ADMINISTRATOR);
    store.setCommunity(true, Joiners.APPROVED);
  }

  private void startHosts() {
    IntStream.of(1, 2, 3).forEach(cluster::frontend);
    advance(Duration.ofSeconds(3));
  }

  private void startRestored() {
    store.leaveReceipt(7, MOMENT_MS, 1, 2, 3);
    startHosts();
  }

  private ParleyClient client(String user) {
    return cluster.groupClient(2, "Bearer " + store.signIn(user));
  }

  private Cluster status() {
    advance(Duration.ofSeconds(1));
    return cluster.operator(2).call(getGetClusterMethod(), "");
  }

  private List<Deed> deeds(Deed.Action action) {
    return cluster.operator(2).call(getListDeedsMethod(), "").getDeedsList().stream()
        .filter(deed -> deed.getAction() == action)
        .toList();
  }

  private static boolean signOut(ParleyClient by) {
    return by.call(getSignOutEverybodyMethod(), "").getChanged();
  }

  private int tokens(String user) {
    return cluster
        .operator(2)
        .call(getListTokensMethod(), "name: '%s'".formatted(user))
        .getTokensCount();
  }

  private <T> List<T> logged(Class<T> kind) {
    return LongStream.rangeClosed(1, store.index())
        .mapToObj(store::command)
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  @Test
  @Sampled
  void eachRestoreIsAuditedOnceAndHasItsOwnSignOut() {
    startRestored();
    store.changePrimary(3);
    cluster.stop(3);
    startHosts();
    assertThat(signOut(cluster.operator(2))).isTrue();
    assertThat(status().getRestore().getSignedOut()).isTrue();

    IntStream.of(1, 2, 3).forEach(cluster::stop);
    store.restore();
    store.leaveReceipt(8, 0, 1, 2, 3);
    startHosts();

    assertThat(deeds(Deed.Action.RESTORE))
        .map(Deed::getText)
        .containsExactly("restored the community to an earlier state", RESTORED);
    assertThat(status().hasRestore()).isTrue();
    assertThat(status().getRestore()).isEqualTo(Cluster.Restore.getDefaultInstance());
    assertThat(signOut(cluster.operator(2))).isTrue();
  }

  @Test
  void theEntryNeedsNoReceiptAtThePrimary() {
    store.leaveReceipt(7, MOMENT_MS, 3);
    startHosts();
    assertThat(status().getRestore().getRestoredTime().getSeconds()).isEqualTo(MOMENT_MS / 1_000);

    advance(Duration.ofSeconds(3));

    assertThat(deeds(Deed.Action.RESTORE))
        .map(Deed::getRestoredTime)
        .containsExactly(status().getRestore().getRestoredTime());
  }

  @Test
  void theNoticeIsNoProblemIsHiddenFromStrangersAndExpires() {
    startRestored();
    store.setTime(store.timeMs() + Duration.ofDays(6).toMillis());
    assertThat(status().hasRestore()).isTrue();
    assertThat(status().getHostsList()).allMatch(host -> host.getProblem().isEmpty());
    assertThat(cluster.parleyClient(2).call(getGetClusterMethod(), "").hasRestore()).isFalse();

    store.setTime(store.timeMs() + Duration.ofDays(2).toMillis());

    assertThat(status().hasRestore()).isFalse();
    assertThat(deeds(Deed.Action.RESTORE)).hasSize(1);
  }

  @Test
  void withoutARestoreNobodyIsSignedOut() {
    startHosts();
    assertRefused(Code.FAILED_PRECONDITION, "no restore", () -> signOut(client("admin")));
    assertThat(status().hasRestore()).isFalse();
  }

  @Test
  @Sampled
  void signingOutEndsEveryKindOfAccessAndARetryChangesNothing() throws Exception {
    store.signUpWaiting("wim");
    store.signIn("ann", "read");
    store.createGroup("ops", "ann");
    startRestored();
    ParleyClient ann = client("ann");
    String hook =
        "POST /hooks/"
            + ann.call(
                    getCreateScriptTokenMethod(),
                    "user: 'ann' label: 'robot' access: POST_TO_GROUP group: 'ops'")
                .getToken();
    String text = "{\"text\": \"Hello\"}";
    assertThat(cluster.browser(3).send(hook, text).statusCode()).isEqualTo(200);
    ann.call(getSetPushMethod(), push.phone().request("ann"));
    WatchStream watch = ann.watch("ann", "");
    runUntil(() -> !watch.cursor().isEmpty());
    assertRefused(Code.PERMISSION_DENIED, "administrator", () -> signOut(ann));
    assertThat(store.hasPush("ann")).isTrue();

    assertThat(signOut(client("admin"))).isTrue();

    assertThat(status().getRestore().getSignedOut()).isTrue();
    assertThat(List.of("admin", "ann", "wim")).map(this::tokens).containsOnly(0);
    assertThat(watch.end().getCode()).isEqualTo(Code.UNAUTHENTICATED);
    assertThat(cluster.browser(3).send(hook, text).statusCode()).isEqualTo(401);
    assertThat(store.hasPush("ann")).isFalse();

    assertThat(signOut(client("admin"))).isFalse();
    advance(Duration.ofSeconds(3));
    assertThat(tokens("admin")).isOne();
    assertThat(deeds(Deed.Action.SIGN_OUT_EVERYBODY)).map(Deed::getBy).containsExactly("admin");
    assertThat(deeds(Deed.Action.SIGN_OUT)).isEmpty();
  }

  @Test
  void theNextPrimaryResumesAfterTheLastPage() {
    int crowd = 3 * RestoreWorker.PAGE_USERS;
    IntStream.range(0, crowd).forEach(i -> store.signUp("fan" + i));
    startRestored();
    signOut(cluster.operator(2));
    runUntil(() -> logged(Command.SignOutEverybody.class).size() == 2);
    IntStream.of(1, 2, 3).forEach(cluster::stop);
    assertThat(logged(Command.RemoveToken.class)).hasSize(RestoreWorker.PAGE_USERS);
    store.signIn("ann");

    store.changePrimary(3);
    startHosts();

    assertThat(status().getRestore().getSignedOut()).isTrue();
    assertThat(logged(Command.RemoveToken.class)).hasSize(crowd + 2).doesNotHaveDuplicates();
    assertThat(tokens("ann")).isOne();
  }
}
