package parley.frontend.v1.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.advance;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.settle;
import static parley.proto.v1.ParleyGrpc.getListFiltersMethod;
import static parley.proto.v1.ParleyGrpc.getListTokensMethod;
import static parley.proto.v1.ParleyGrpc.getSignInMethod;
import static parley.proto.v1.ParleyGrpc.getSignOutMethod;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.log.Standing;
import parley.proto.v1.ListTokensResponse;

/** A sign-in lasts while it is used, and a sign-out ends it at every host at once. */
class SignInLifetimeTest {
  private static final long START_MS = Duration.ofDays(20_000).toMillis();

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private ParleyClient first;
  private ParleyClient second;

  private void signIn() {
    store.signUp("ann");
    String token =
        cluster
            .parleyClient(1)
            .call(getSignInMethod(), "name: 'ann' password: '%s'".formatted(FakeStore.PASSWORD))
            .getToken();
    first = cluster.parleyClient(1, "Bearer " + token);
    second = cluster.parleyClient(2, "Bearer " + token);
    use(first);
    use(second);
  }

  @BeforeEach
  void setTime() {
    store.setTime(START_MS);
  }

  private void goToDay(int day) {
    store.setTime(START_MS + Duration.ofDays(day).toMillis());
    settle();
  }

  private static void use(ParleyClient client) {
    client.call(getListFiltersMethod(), "user: 'ann'");
    settle();
  }

  private static long day(Timestamp time) {
    return Duration.ofMillis(Timestamps.toMillis(time) - START_MS).toDays();
  }

  private static Status failureOf(Future<?> call) {
    return Status.fromThrowable(catchThrowable(finished(call)::get));
  }

  @Test
  void endsNinetyDaysAfterItsLastUseAtAnyHost() {
    signIn();
    for (int day = 80; day <= 800; day += 80) {
      goToDay(day);
      use(first);
    }

    ListTokensResponse.Token token =
        second.call(getListTokensMethod(), "name: 'ann'").getTokensList().stream()
            .filter(ListTokensResponse.Token::getCurrent)
            .findFirst()
            .orElseThrow();
    assertThat(day(token.getCreateTime())).isZero();
    assertThat(day(token.getExpireTime())).isEqualTo(890);
    goToDay(891);
    assertRefused(Code.UNAUTHENTICATED, "the token has expired", () -> use(first));
  }

  @Test
  void allHostsTogetherWriteOnceADay() {
    signIn();
    long before = store.index();
    for (int day : new int[] {0, 2, 2, 4, 4}) {
      goToDay(day);
      use(first);
      use(second);
    }
    assertThat(store.index()).isEqualTo(before + 2);
  }

  @Test
  void openStreamIsAUse() {
    signIn();
    ParleyClient.WatchStream watch = first.watch("ann", "");
    for (int day = 80; day <= 160; day += 80) {
      goToDay(day);
      advance(Duration.ofSeconds(2));
    }
    assertThat(watch.hasEnded()).isFalse();
    use(second);
  }

  @Test
  void administratorSignsInAgainAfterAYear() {
    signIn();
    store.setStanding("ann", Standing.ADMINISTRATOR);
    for (int day : new int[] {80, 160, 240, 320, 364}) {
      goToDay(day);
      use(first);
    }
    goToDay(366);
    assertRefused(Code.UNAUTHENTICATED, "the token has expired", () -> use(first));
  }

  @Test
  void promotionEndsTheStreamOfAnOlderToken() {
    signIn();
    for (int day = 80; day <= 400; day += 80) {
      goToDay(day);
      use(first);
    }
    ParleyClient.WatchStream watch = first.watch("ann", "");
    settle();

    store.setStanding("ann", Standing.ADMINISTRATOR);

    assertThat(watch.end().getCode()).isEqualTo(Code.UNAUTHENTICATED);
  }

  @Test
  void frontendThatLagsNeitherWritesNorReadsForARevokedToken() {
    signIn();
    second.post("ann", "before", "1");
    ParleyClient.PostingStream stream = second.posting("ann", 7);
    stream.post(1, "streamed");
    runUntil(() -> stream.acknowledged().size() == 1);
    store.stopTails(2);

    first.call(getSignOutMethod(), "name: 'ann'");

    assertRefused(Code.UNAUTHENTICATED, "", () -> second.post("ann", "after", "2"));
    stream.post(2, "streamed after");
    assertThat(stream.end().getCode()).isEqualTo(Code.UNAUTHENTICATED);
    Future<?> read = second.begin(getListFiltersMethod(), "user: 'ann'");
    settle();
    assertThat(read).isNotDone();
    store.resumeTails();
    assertThat(failureOf(read).getCode()).isEqualTo(Code.UNAUTHENTICATED);
    assertThat(store.posts("ann")).containsExactly("before", "streamed");
  }
}
