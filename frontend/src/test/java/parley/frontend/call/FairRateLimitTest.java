package parley.frontend.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.RetryInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A user who is alone has everything. Otherwise heavy users give way to light ones. */
class FairRateLimitTest {
  private static final int POSTS = 100;
  private static final int CALLS = 10;
  private static final int USERS = 5;
  private static final int GREEDY = 1;
  private static final int MODEST = 2;

  private long nowNanos = Long.MAX_VALUE - 5; // clocks may begin anywhere
  private final FairRateLimit fairRateLimit =
      new FairRateLimit(POSTS, CALLS, USERS, () -> nowNanos);

  private void pass(long ms) {
    nowNanos += TimeUnit.MILLISECONDS.toNanos(ms);
  }

  private void post(String author, int id, String address) {
    fairRateLimit.takePost(author, address);
    fairRateLimit.onPost(id);
  }

  private void flood(String address) {
    for (int i = 0; i < 100 * POSTS; i++) {
      post("greedy", GREEDY, address);
    }
  }

  @Test
  void whoIsAloneIsNeverHeldUpAlsoWhileAProgramWatchesTheCluster() {
    flood("home");
    assertThat(fairRateLimit.postWaitMs("greedy", "home")).isZero();
    for (int i = 0; i < 100 * CALLS; i++) {
      if (i % CALLS == 0) {
        assertThat(fairRateLimit.takeCall("watcher", "away", Turn.BESIDE_OTHERS)).isZero();
      }
      assertThat(fairRateLimit.takeCall("greedy", "home", Turn.SOON)).isZero();
    }
  }

  @Test
  void manyWhoAllTakeMuchDoNotHoldUpEachOther() {
    for (int i = 0; i < 100 * POSTS; i++) {
      for (int user = 0; user < 8; user++) {
        post("user" + user, user, "home");
      }
    }
    for (int user = 0; user < 8; user++) {
      assertThat(fairRateLimit.postWaitMs("user" + user, "home")).isZero();
    }
  }

  @Test
  void whoTakesMoreThanAShareGetsJustThatWhileSomebodyElsePosts() {
    flood("home");
    int posted = 0;
    for (int ms = 0; ms < 60_000; ms++) {
      if (ms % 500 == 0) {
        assertThat(fairRateLimit.postWaitMs("modest", "home")).isZero();
        post("modest", MODEST, "home");
      }
      if (fairRateLimit.postWaitMs("greedy", "home") == 0) {
        post("greedy", GREEDY, "home");
        posted++;
      }
      pass(1);
    }
    assertThat(posted).isBetween(57 * POSTS, 61 * POSTS);
  }

  @Test
  void whoPostsAtAnotherFrontendCountsToo() {
    flood("home");
    fairRateLimit.onPost(MODEST);
    assertThat(fairRateLimit.postWaitMs("greedy", "home")).isPositive();
    pass(2_001);
    assertThat(fairRateLimit.postWaitMs("greedy", "home"))
        .as("nobody else is there any more")
        .isZero();
  }

  @Test
  void nobodyWaitsForLongBecauseOfWhatWasTakenAlone() {
    flood("home");
    post("modest", MODEST, "home");
    assertThat(fairRateLimit.postWaitMs("greedy", "home")).isBetween(1L, 2_050L);
  }

  @Test
  void anAddressHasTheSharesOfSomeUsersWhateverTheyAreCalled() {
    int names = 100 * USERS;
    for (int i = 0; i < 3 * USERS * CALLS; i++) {
      fairRateLimit.takeCall("name" + i % names, "crowded", Turn.SOON);
    }
    assertThat(fairRateLimit.takeCall("one more", "crowded", Turn.SOON)).isZero();
    assertThat(fairRateLimit.takeCall("somebody", "elsewhere", Turn.SOON)).isZero();
    assertThat(fairRateLimit.takeCall("one more", "crowded", Turn.SOON)).isPositive();
  }

  @Test
  void aMillionAddressesTakeABoundedMemoryAndDoNotHideWhoGoesOn() {
    TokenBuckets<Integer> tokenBuckets = new TokenBuckets<>(TimeUnit.MILLISECONDS.toNanos(10), 100);
    for (int address = 0; address < 1_000_000; address++) {
      tokenBuckets.take(address, 1, nowNanos);
      tokenBuckets.take(-1, 1, nowNanos);
    }
    assertThat(tokenBuckets.remembered()).isEqualTo(TokenBuckets.REMEMBERED_MAX);
    assertThat(tokenBuckets.waitNanos(-1, nowNanos)).isPositive();
  }

  @Test
  void aRefusalSaysWhichLimitItIsAndWhenToTryAgain() throws InvalidProtocolBufferException {
    StatusRuntimeException refusal = fairRateLimit.callRefusal(2_500).toGrpc();
    assertThat(refusal.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
    assertThat(refusal.getStatus().getDescription())
        .isEqualTo(
            "too many calls: while this host is busy, the limit is 10 per second for a user, and 50"
                + " for an address; try again in 3 s");
    assertThat(
            StatusProto.fromThrowable(refusal)
                .getDetails(0)
                .unpack(RetryInfo.class)
                .getRetryDelay()
                .getSeconds())
        .isEqualTo(3);
  }
}
