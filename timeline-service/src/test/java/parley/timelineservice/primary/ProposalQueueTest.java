package parley.timelineservice.primary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.log.Outcome;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.primary.FromFrontend.Hello;
import parley.timelineservice.primary.FromFrontend.Submit;
import parley.timelineservice.primary.ToFrontend.ProducerFenced;
import parley.timelineservice.primary.ToFrontend.Registered;
import parley.timelineservice.primary.ToFrontend.Resend;
import parley.timelineservice.primary.ToFrontend.Submitted;

/** Each command is one letter; {@link ProposalQueueRandomTest} sends again and loses primaries. */
class ProposalQueueTest {

  private static final int BATCH_MAX = 40;
  private static final long STREAM_MAX = 200;
  private static final long F1 = 1001;
  private static final long F2 = 1002;

  private final Map<Long, Long> lastSequences = new HashMap<>(Map.of(F1, 0L, F2, 0L));
  private final RecordingStream one = new RecordingStream("frontend 1");
  private final RecordingStream two = new RecordingStream("frontend 2");
  private ProposalQueue proposals;

  @BeforeEach
  void becomePrimary() {
    proposals =
        new ProposalQueue(
            new ProposalQueue.ProducerSequences() {
              @Override
              public OptionalLong lastOfFenced(long producerId) {
                return OptionalLong.empty();
              }

              @Override
              public long next(long producerId) {
                return lastSequences.get(producerId) + 1;
              }

              @Override
              public boolean knows(long producerId) {
                return lastSequences.containsKey(producerId);
              }
            },
            (host, producerId, replaces) ->
                ("[" + host + "," + producerId + "," + replaces + "]").getBytes(UTF_8),
            BATCH_MAX,
            STREAM_MAX);
    proposals.opened(one);
    proposals.opened(two);
  }

  private void submit(RecordingStream from, long producerId, long firstSequence, String commands) {
    proposals.onSubmit(
        from,
        new Submit(producerId, firstSequence, commands.length(), commands.getBytes(UTF_8), 0));
  }

  private String batch() {
    return proposals
        .nextBatch()
        .map(Batch::bytes)
        .map(bytes -> new String(bytes, UTF_8))
        .orElse("");
  }

  private void apply(long producerId, long... sequences) {
    for (long sequence : sequences) {
      lastSequences.merge(producerId, sequence, Math::max);
      proposals.onApplied(producerId, sequence, Outcome.DONE, 0);
    }
  }

  private static Submitted done(long firstSequence, int count) {
    return new Submitted(firstSequence, Collections.nCopies(count, Outcome.DONE), 0, 0);
  }

  @Test
  void waitingSubmitsAreJoinedWholeAndAnsweredOneByOne() {
    submit(one, F1, 1, "ab");
    submit(one, F1, 3, "c");
    assertThat(proposals.nextBatch()).contains(new Batch(3, "abc".getBytes(UTF_8)));
    assertThat(proposals.nextBatch()).isEmpty();
    apply(F1, 1);
    assertThat(one.heard()).isEmpty();
    apply(F1, 2, 3);
    assertThat(one.heard()).containsExactly(done(1, 2), done(3, 1));
  }

  @Test
  void whatIsNotNextForItsProducerIsRefusedAtIntakeAndNamesTheNextSequence() {
    lastSequences.put(F1, 4L);
    submit(one, F1, 6, "xx");
    assertThat(one.heard()).containsExactly(new Resend(6, 5));
    submit(one, F1, 5, "ab");
    submit(one, F1, 8, "x");
    assertThat(one.heard()).containsExactly(new Resend(8, 7));
    assertThat(batch()).isEqualTo("ab");
  }

  @Test
  void unknownAndFencedProducersAreToldSoAndNeverTakenForNewOnes() {
    submit(one, 77, 1, "a");
    assertThat(one.heard()).containsExactly(new ProducerFenced(1));
    assertThat(batch()).isEmpty();
    submit(one, F1, 1, "ab");
    batch();
    proposals.onFenced(F1, 1);
    proposals.onFenced(F1, 2);
    assertThat(one.heard()).containsExactly(new ProducerFenced(1));
  }

  /** One may be longer than a batch: its frontend may run with another {@code batch.bytes.max}. */
  @Test
  void batchesAreBoundedAndNeverSplitASubmit() {
    submit(one, F1, 1, "a".repeat(25));
    submit(one, F1, 26, "b".repeat(15));
    submit(one, F1, 41, "c".repeat(BATCH_MAX + 1));
    submit(two, F2, 1, "d");
    assertThat(batch()).isEqualTo("a".repeat(25) + "d");
    assertThat(batch()).isEqualTo("b".repeat(15));
    assertThat(batch()).isEqualTo("c".repeat(BATCH_MAX + 1));
    assertThat(one.closed()).isNull();
  }

  @Test
  void manyStreamsShareEachBatch() {
    for (long producerId = 1; producerId <= 4; producerId++) {
      lastSequences.put(producerId, 0L);
      RecordingStream stream = new RecordingStream("stream " + producerId);
      proposals.opened(stream);
      for (int sequence = 1; sequence <= 100; sequence += 10) {
        submit(stream, producerId, sequence, Long.toString(producerId).repeat(10));
      }
    }
    for (int batch = 0; batch < 10; batch++) {
      assertThat(batch()).contains("1", "2", "3", "4");
    }
  }

  @Test
  void copyWithOtherBoundsIsAppliedAgainAsADouble() {
    submit(one, F1, 1, "ab");
    submit(one, F1, 1, "abc");
    assertThat(batch()).isEqualTo("ababc");
    apply(F1, 1, 2);
    assertThat(one.heard()).containsExactly(done(1, 2));
    apply(F1, 1, 2, 3);
    assertThat(one.heard()).containsExactly(done(1, 3));
  }

  @Test
  void submissionWithoutEffectIsAnsweredByTheSequenceToSendAgainFrom() {
    submit(one, F1, 1, "ab");
    batch();
    proposals.onSequenceGap(F1, 1);
    proposals.onSequenceGap(F1, 2);
    assertThat(one.heard()).containsExactly(new Resend(1, 1));
    submit(one, F1, 3, "c");
    assertThat(one.heard()).containsExactly(new Resend(3, 1));
    submit(one, F1, 1, "ab");
    assertThat(batch()).isEqualTo("ab");
  }

  @Test
  void registerGoesIntoTheLogOnceAndIsAnsweredWhereItWasAskedLast() {
    Hello hello = new Hello(1, 2001, List.of(), true, true, F1, 0);
    proposals.onHello(one, hello);
    proposals.onHello(one, hello);
    proposals.onHello(two, new Hello(2, 2002, List.of(), true, false, 0, 0));
    assertThat(batch()).isEqualTo("[1,2001,1001]");
    proposals.onHello(two, hello);
    assertThat(batch()).isEmpty();
    proposals.onRegistered(2001, 2001);
    assertThat(one.heard()).isEmpty();
    assertThat(two.heard()).containsExactly(new Registered(2001, Map.of()));
  }

  @Test
  void streamWithTooMuchWaitingOrASenselessSubmitIsClosedWithAClearReason() {
    for (int sequence = 1; sequence <= STREAM_MAX; sequence += 40) {
      submit(one, F1, sequence, "x".repeat(40));
    }
    assertThat(one.closed()).isNull();
    submit(one, F1, STREAM_MAX + 1, "x");
    assertThat(one.closed()).contains("more than 200 bytes");
    submit(one, F1, STREAM_MAX + 2, "x");
    assertThat(proposals.waitingBytes()).isEqualTo(201);
    assertThat(proposals.waiting()).isEqualTo(201);

    submit(two, F2, 0, "x");
    assertThat(two.closed()).contains("from sequence 0");
  }
}
