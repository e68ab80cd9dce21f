package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.RetentionPolicy;
import parley.proto.store.ExpiredReply;
import parley.proto.store.ExpiredRequest;

/** Before the retention clock starts, only the cluster's timestamps date the log. */
class AgeSearchTest {

  private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
  private static final long DAY_0_MS = 1_800_000_000_000L;
  private static final int TODAY = 200;

  private final MemoryTimeline timeline = new MemoryTimeline();

  @BeforeEach
  void createUser() {
    timeline.commit(new Command.CreateUser("ann"));
  }

  /** Returns the index of the last post. Their author claims the year 1970. */
  private long postAt(long timeMs, int count) {
    Command post = new Command.Post("ann", "text", 1, 0, true).at(timeMs);
    for (int left = count; left > 0; left -= 100) {
      timeline.commit(
          Stream.generate(() -> post).limit(Math.min(left, 100)).toArray(Command[]::new));
    }
    return timeline.state().appliedIndex();
  }

  private long post(int day, int count) {
    return postAt(DAY_0_MS + day * DAY_MS, count);
  }

  private long upToDay(int day) {
    return new AgeSearch(timeline.reads(), DAY_0_MS + TODAY * DAY_MS).lastOlderThan(TODAY - day);
  }

  @Test
  void theAuthorsTimeCountsForNothing() {
    long first = post(10, 3);
    long second = post(20, 3);
    assertThat(Stream.of(9, 10, 19, 20).map(this::upToDay))
        .containsExactly(0L, first, first, second);
  }

  @Test
  void aPostOfAClockThatWasSetBackWaitsForTheNextReliableOne() {
    long right = post(100, 1);
    post(5, 1);
    long corrected = post(102, 1);
    assertThat(Stream.of(99, 101, 102).map(this::upToDay)).containsExactly(0L, right, corrected);
  }

  @Test
  void soDoThousandsOfThem() {
    long right = post(100, 5_000);
    post(5, 6_000);
    assertThat(upToDay(99)).isZero();
    assertThat(upToDay(150)).isBetween(1L, right);
  }

  @Test
  void aRuleStopsAtAYoungPostThatTheSamplesMiss() {
    long old = post(1, 2);
    post(199, 500);
    post(5, 3_000);
    timeline.apply(List.of(new Entry(0, 0, new Command.RaiseFormat(EntryCodec.FORMAT))));
    timeline.commit(true, new Deed(Deed.host(1), 0), new Command.SetRetention(30, 0, 0, 0));
    long rule = timeline.state().appliedIndex();
    long nowMs = DAY_0_MS + TODAY * DAY_MS;
    timeline.commit(new Command.SetRetentionClock(0, 1, false, false, 0, nowMs));
    timeline.commit(
        new Command.SetRetentionClock(
            RetentionPolicy.TICKS_PER_DAY + 1, 1, false, false, rule + 1, nowMs + DAY_MS));

    ExpiredReply page =
        RetentionQuery.answer(
            1, timeline.reads(), ExpiredRequest.newBuilder().setRule(rule).build());

    assertThat(page.getDeletionsList())
        .extracting(entry -> entry.getRemovePost().getIndex())
        .containsExactly(old - 1, old);
    assertThat(page.getThroughIndex()).isEqualTo(old);
    assertThat(page.getMore()).isFalse();
  }

  @Test
  void postsWithoutATimeOrWithAnImpossibleOneAreAsOldAsTheNextReliableOne() {
    postAt(0, 3_000);
    postAt(DAY_MS, 1);
    post(9_000, 1);
    assertThat(upToDay(199)).isZero();

    long reliable = post(50, 1);
    post(60, 10);
    assertThat(Stream.of(49, 50).map(this::upToDay)).containsExactly(0L, reliable);
  }

  @Test
  void theCostIsLogarithmic() {
    post(10, 20_000);
    long last = post(20, 20_000);
    post(30, 20_000);
    int[] reads = {0};
    timeline.onRead = () -> reads[0]++;
    assertThat(upToDay(25)).isEqualTo(last);
    assertThat(reads[0]).isBetween(1, 100);
  }
}
