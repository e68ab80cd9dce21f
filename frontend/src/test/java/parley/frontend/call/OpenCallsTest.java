package parley.frontend.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import parley.frontend.call.OpenCalls.OpenCall;

/** Open calls are bounded in number and age, and addresses share the places. */
class OpenCallsTest {
  private static final long WAIT_MS = 60_000;

  private final OpenCalls calls = new OpenCalls(WAIT_MS, 4_096, () -> true);
  private final List<String> givenUp = new ArrayList<>();
  private String lastReason;

  private OpenCall call(String name, Duration age) {
    return call(name, age, "home");
  }

  private OpenCall call(String name, Duration age, String address) {
    long started = -age.toNanos();
    return new OpenCall() {
      @Override
      public long startedNanos() {
        return started;
      }

      @Override
      public String address() {
        return address;
      }

      @Override
      public void giveUp(Status status) {
        givenUp.add(name + " " + status.getCode());
        lastReason = status.getDescription();
      }
    };
  }

  @Test
  void aLargeFrontendTakesTwoCallsForEachConnection() {
    OpenCalls many = new OpenCalls(WAIT_MS, 15_000, () -> true);
    assertThat(IntStream.range(0, 30_001).filter(i -> many.add(call("", Duration.ZERO))).count())
        .isEqualTo(30_000);
  }

  @Test
  void takesNoMoreThanItsBoundUntilOneIsOver() {
    List<OpenCall> taken = new ArrayList<>();
    for (int i = 0; i < OpenCalls.CALLS_MAX; i++) {
      OpenCall call = call("call " + i, Duration.ZERO);
      assertThat(calls.add(call)).isTrue();
      taken.add(call);
    }
    assertThat(calls.add(call("one more", Duration.ZERO))).isFalse();

    calls.remove(taken.get(7));

    assertThat(calls.add(call("another", Duration.ZERO))).isTrue();
    assertThat(calls.add(call("and one more", Duration.ZERO))).isFalse();
  }

  @Test
  void whoCallsFromElsewhereGetsThePlaceOfTheOldestCallFromWhereMostAre() {
    for (int i = 0; i < OpenCalls.CALLS_MAX; i++) {
      assertThat(calls.add(call("call " + i, Duration.ZERO))).isTrue();
    }
    assertThat(calls.add(call("another", Duration.ZERO, "elsewhere"))).isTrue();
    assertThat(givenUp).containsExactly("call 0 RESOURCE_EXHAUSTED");
  }

  @Test
  void givesUpWhatHasWaitedTooLongAndNothingElse() {
    calls.add(call("old", Duration.ofMillis(WAIT_MS + 1)));
    calls.add(call("older", Duration.ofMillis(2 * WAIT_MS)));
    OpenCall over = call("over", Duration.ofMillis(WAIT_MS + 1));
    calls.add(over);
    calls.remove(over);
    calls.add(call("young", Duration.ZERO));

    calls.giveUpExpired(0, false);
    calls.giveUpExpired(0, false);

    assertThat(givenUp).containsExactly("old UNAVAILABLE", "older UNAVAILABLE");
    assertThat(lastReason).startsWith("no primary has answered");
  }

  @Test
  void namesTheUpgradeAsTheCauseWhileTheLogIsBelowTheFloor() {
    calls.add(call("old", Duration.ofMillis(WAIT_MS + 1)));
    calls.giveUpExpired(0, true);
    assertThat(lastReason).startsWith("the hosts are upgrading their data");
  }
}
