package parley.timelineservice.primary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import parley.log.Outcome;

/**
 * Producers that lose streams and send again, primaries that lose batches, and a dumb timeline that
 * applies R12 by the letter: in the end each command took effect once, in order, and was answered,
 * and the answers on a stream came in order.
 */
class ProposalQueueRandomTest {

  private static final int BATCH_MAX = 60;

  private final Map<Long, Long> last = new TreeMap<>();
  private final List<String> effects = new ArrayList<>();
  private final ArrayDeque<String> log = new ArrayDeque<>();
  private List<Producer> producers;
  private ProposalQueue proposals;

  @Test
  void eachCommandTakesEffectOnceInOrderAndIsAnswered() {
    for (int seed = 0; seed < 300; seed++) {
      try {
        run(new Random(seed));
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("Seed " + seed, e);
      }
    }
  }

  private void run(Random random) {
    last.clear();
    effects.clear();
    log.clear();
    last.putAll(Map.of(1L, 0L, 2L, 0L, 3L, 0L));
    newPrimary();
    producers = List.of(new Producer(1), new Producer(2), new Producer(3));
    producers.forEach(Producer::connect);
    for (int step = 0; step < 400; step++) {
      Producer producer = producers.get(random.nextInt(3));
      switch (random.nextInt(10)) {
        case 0, 1, 2, 3 -> producer.sendNew(1 + random.nextInt(3));
        case 4, 5, 6 -> propose();
        case 7, 8 -> applyOne();
        default -> {
          if (random.nextInt(6) == 0) {
            producer.connect();
          } else if (random.nextInt(6) == 0) {
            producer.disconnect();
          } else if (random.nextInt(20) == 0) {
            loseAPrimary(random);
          }
        }
      }
    }
    producers.stream().filter(producer -> producer.stream == null).forEach(Producer::connect);
    for (int round = 0; round < 100 && !producers.stream().allMatch(Producer::isDone); round++) {
      propose();
      applyOne();
      producers.forEach(Producer::resendWhatWasRefused);
    }
    assertThat(proposals.waiting()).isZero();
    for (Producer producer : producers) {
      assertThat(producer.isDone()).as("all of producer %d is answered", producer.id).isTrue();
      List<String> expected = new ArrayList<>();
      for (long sequence = 1; sequence < producer.nextNew; sequence++) {
        expected.add(producer.id + "." + sequence);
      }
      assertThat(effects.stream().filter(e -> e.startsWith(producer.id + ".")))
          .containsExactlyElementsOf(expected);
    }
  }

  private void newPrimary() {
    proposals =
        new ProposalQueue(
            new ProposalQueue.ProducerSequences() {
              @Override
              public OptionalLong lastOfFenced(long producerId) {
                return OptionalLong.empty();
              }

              @Override
              public long next(long producerId) {
                return last.get(producerId) + 1;
              }

              @Override
              public boolean knows(long producerId) {
                return last.containsKey(producerId);
              }
            },
            (host, producerId, replaces) -> new byte[0],
            BATCH_MAX,
            Long.MAX_VALUE);
  }

  private void propose() {
    int waiting = proposals.waiting();
    proposals
        .nextBatch()
        .ifPresent(joined -> {
          assertThat(joined.bytes().length).isLessThanOrEqualTo(BATCH_MAX);
          String entries = new String(joined.bytes(), UTF_8);
          assertThat(entries.split(";")).hasSize(joined.count());
          assertThat(proposals.waiting()).isEqualTo(waiting - joined.count());
          log.add(entries);
        });
  }

  private void applyOne() {
    if (!log.isEmpty()) {
      for (String entry : log.remove().split(";")) {
        apply(entry);
      }
    }
  }

  private void apply(String entry) {
    long producerId = Long.parseLong(entry.substring(0, entry.indexOf('.')));
    long sequence = Long.parseLong(entry.substring(entry.indexOf('.') + 1));
    if (sequence == last.get(producerId) + 1) {
      last.put(producerId, sequence);
      effects.add(entry);
      proposals.onApplied(producerId, sequence, outcome(sequence), 0);
    } else if (sequence <= last.get(producerId)) {
      proposals.onApplied(producerId, sequence, outcome(sequence), 0);
    } else {
      proposals.onSequenceGap(producerId, sequence);
    }
  }

  private static Outcome outcome(long sequence) {
    return sequence % 3 == 0 ? Outcome.USER_EXISTS : Outcome.DONE;
  }

  /** Some of what was proposed last is lost; what is left is applied before the next one serves. */
  private void loseAPrimary(Random random) {
    while (!log.isEmpty() && random.nextBoolean()) {
      log.removeLast();
    }
    newPrimary();
    while (!log.isEmpty()) {
      applyOne();
    }
    producers.forEach(Producer::connect);
  }

  private final class Producer {
    final long id;
    // Unanswered submissions by first sequence: how many commands.
    final TreeMap<Long, Integer> open = new TreeMap<>();
    final Set<Long> refused = new HashSet<>();
    long nextNew = 1;
    FrontendStream stream;

    Producer(long id) {
      this.id = id;
    }

    void sendNew(int count) {
      open.put(nextNew, count);
      nextNew += count;
      submit(open.lastKey());
    }

    /** Answers are lost until the producer connects again. */
    void disconnect() {
      if (stream != null) {
        proposals.closed(stream);
        stream = null;
      }
    }

    void connect() {
      disconnect();
      stream = new HeardStream(this::receive);
      refused.clear();
      proposals.opened(stream);
      List.copyOf(open.keySet()).forEach(this::submit);
    }

    void resendWhatWasRefused() {
      Set<Long> again = Set.copyOf(refused);
      refused.clear();
      open.keySet().stream().filter(again::contains).toList().forEach(this::submit);
    }

    private void submit(long firstSequence) {
      if (stream == null) {
        return;
      }
      StringBuilder entries = new StringBuilder();
      for (long sequence = firstSequence;
          sequence < firstSequence + open.get(firstSequence);
          sequence++) {
        entries.append(id).append('.').append(sequence).append(';');
      }
      byte[] bytes = entries.toString().getBytes(UTF_8);
      proposals.onSubmit(
          stream, new FromFrontend.Submit(id, firstSequence, open.get(firstSequence), bytes, 0));
    }

    private void receive(FrontendStream from, ToFrontend message) {
      if (stream != from) {
        return;
      }
      if (message instanceof ToFrontend.Submitted submitted) {
        assertThat(submitted.firstSequence()).as("in order").isEqualTo(open.firstKey());
        Integer count = open.remove(submitted.firstSequence());
        assertThat(count).as("an answer to an open Submit").isNotNull();
        assertThat(submitted.outcomes())
            .isEqualTo(
                LongStream.range(submitted.firstSequence(), submitted.firstSequence() + count)
                    .mapToObj(ProposalQueueRandomTest::outcome)
                    .toList());
        assertThat(effects).contains(id + "." + (submitted.firstSequence() + count - 1));
      } else if (message instanceof ToFrontend.Resend resend) {
        refused.add(resend.firstSequence());
      } else {
        throw new AssertionError("Not expected: " + message);
      }
    }

    boolean isDone() {
      return open.isEmpty();
    }
  }
}
