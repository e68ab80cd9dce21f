package parley.frontend.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.error.Requester;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.Outcome;
import parley.proto.store.Entries;
import parley.proto.store.Entry;
import parley.testing.Sampled;

/** Commands are neither lost nor doubled nor reordered, and streams get their share (R11, R12). */
class CommandProducerTest {
  private static final int BYTES_MAX = 4_096;

  private final List<Runnable> timers = new ArrayList<>();
  private final ArrayDeque<Runnable> questions = new ArrayDeque<>();
  private final CommandProducer producer =
      new CommandProducer(5, BYTES_MAX, (delayMs, task) -> timers.add(task), sequence -> {});

  private static Command.Post post(String author, int number) {
    return new Command.Post(author, Integer.toString(number), 0, 0, false);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  @Sampled
  void whateverBecomesOfStreamsAndPrimariesEachCommandTakesEffectOnceInItsLanesOrder(long seed) {
    Random random = new Random(seed);
    FaultyPrimary primary = new FaultyPrimary(random);
    Map<String, Integer> sent = new LinkedHashMap<>();
    Map<String, List<String>> answered = new HashMap<>();
    Map<String, CommandLane> lanes = new LinkedHashMap<>();
    Set<String> refused = new HashSet<>();
    for (String name : List.of("a", "b", "c", "d")) {
      sent.put(name, 0);
      answered.put(name, new ArrayList<>());
      lanes.put(
          name,
          lane((command, outcome, index) -> {
            String text = ((Command.Post) command).text();
            answered.get(name).add(text);
            if (outcome.equals(new Verdict.Decided(Outcome.NO_SUCH_POST))) {
              refused.add(name + text);
            }
          }));
    }
    for (int step = 0; step < 4_000; step++) {
      if (step < 2_000) {
        String name =
            random.nextBoolean() ? "a" : List.copyOf(sent.keySet()).get(random.nextInt(4));
        for (int i = random.nextInt(30); i > 0; i--) {
          int number = sent.merge(name, 1, Integer::sum);
          boolean replies = name.equals("d") && random.nextInt(3) == 0;
          lanes.get(name).add(replies ? reply(name, number) : post(name, number));
        }
      }
      if (random.nextBoolean() && !questions.isEmpty()) {
        questions.poll().run();
      }
      producer.flush();
      primary.step(step < 3_000);
      if (random.nextInt(4) == 0) {
        List.copyOf(timers).forEach(Runnable::run);
        timers.clear();
      }
    }
    assertThat(refused).as("in the lane that replies").isNotEmpty();
    for (String name : sent.keySet()) {
      List<String> all =
          IntStream.rangeClosed(1, sent.get(name)).mapToObj(Integer::toString).toList();
      assertThat(answered.get(name)).isEqualTo(all);
      assertThat(primary.effects.get(name))
          .isEqualTo(all.stream().filter(text -> !refused.contains(name + text)).toList());
    }
  }

  private CommandLane lane(OutcomeListener listener) {
    return producer.commands(this::find, new Stranger(), listener);
  }

  private record Stranger() implements CommandLane.Sender {
    @Override
    public boolean isRefused(Command command) {
      return false;
    }

    @Override
    public parley.log.Entry entry(long producerId, long sequence, Command command) {
      return new parley.log.Entry(producerId, sequence, command);
    }
  }

  /** Answers late, and finds that some replies answer a post that is gone. */
  private void find(List<Command> commands, Requester requester, Consumer<CommandLane.Found> then) {
    List<Command> complete = commands.stream().takeWhile(command -> !isRefused(command)).toList();
    Optional<Verdict> refusal =
        complete.size() < commands.size()
            ? Optional.of(new Verdict.Decided(Outcome.NO_SUCH_POST))
            : Optional.empty();
    questions.add(() -> then.accept(new CommandLane.Found(complete, refusal)));
  }

  private static boolean isRefused(Command command) {
    return command instanceof Command.Post post
        && !post.more().isEmpty()
        && post.text().endsWith("50");
  }

  private static Command.Post reply(String author, int number) {
    return post(author, number).with(new More(1, "", List.of(), ""));
  }

  @Test
  void floodingLaneDoesNotDelayTheOthersByMoreThanTheirTurn() {
    Recorder stream = new Recorder();
    CommandLane flood = lane((command, outcome, index) -> {});
    IntStream.range(0, 10_000).forEach(i -> flood.add(post("flood", i)));
    CommandLane join = lane((command, outcome, index) -> {});
    join.add(new Command.Follow("someone", "other"));
    producer.onPrimaryConnected(stream);
    producer.flush();
    assertThat(stream.entries(0).get(1).hasFollow()).as("second in the first submission").isTrue();
  }

  @Test
  void aTransactionStaysAdjacentAndWaitsForItsReferences() {
    Recorder stream = reconnect();
    CommandLane flood = lane((command, outcome, index) -> {});
    lane((command, outcome, index) -> {})
        .addTransaction(List.of(post("t", 1), reply("t", 2), post("t", 3)));
    producer.flush();
    assertThat(stream.submissions).isEmpty();

    IntStream.range(0, 3).forEach(i -> flood.add(post("f", i)));
    while (!questions.isEmpty()) {
      questions.poll().run();
    }
    producer.flush();
    assertThat(stream.entries(0))
        .map(it -> it.getPost().getAuthor())
        .containsExactly("f", "t", "t", "t", "f", "f");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTransactionWithAMissingReferenceOrWithoutRoomIsRefusedAsAWhole(boolean isLarge) {
    Recorder stream = reconnect();
    List<Verdict> verdicts = new ArrayList<>();
    String author = isLarge ? "t".repeat(BYTES_MAX / 2) : "t";
    lane((command, verdict, index) -> verdicts.add(verdict))
        .addTransaction(List.of(post(author, 1), reply(author, isLarge ? 2 : 50)));
    questions.poll().run();
    producer.flush();

    assertThat(stream.submissions).isEmpty();
    assertThat(verdicts)
        .hasSize(2)
        .containsOnly(new Verdict.Decided(isLarge ? Outcome.TOO_MANY : Outcome.NO_SUCH_POST));
    assertThat(producer.underWay()).isZero();
  }

  @Test
  void abandonedCommandIsResentAsAPlaceholderBetweenTheOthers() {
    List<Long> indexes = new ArrayList<>();
    List<CommandLane> lanes = new ArrayList<>();
    for (String author : List.of("stays", "abandons", "withdraws")) {
      CommandLane lane = lane((command, outcome, index) -> indexes.add(index));
      lane.add(post(author, 1));
      lanes.add(lane);
    }
    List<Entry> first = reconnect().entries(0);
    lanes.get(1).abandon();
    lanes.get(2).withdraw();

    Recorder second = reconnect();
    assertThat(second.entries(0))
        .containsExactly(
            first.get(0), EntryCodec.message(parley.log.Entry.placeholder(5, 2)), first.get(2));
    byte[] resent = second.submissions.get(0).entries().toByteArray();
    EntryCodec.check(resent, 5, 1, 3);
    assertThat(EntryCodec.withoutTexts(resent, (position, user) -> position == 1))
        .as("replicas erase entries without effect")
        .isEqualTo(resent);
    assertThat(
            producer.onResults(1, List.of(Outcome.DONE, Outcome.INVALID_USER, Outcome.DONE), 7, 0))
        .isEmpty();
    assertThat(indexes).containsExactly(7L, 0L, 8L);
    assertThat(producer.underWay()).isZero();
  }

  @Test
  void abandonedLaneLosesOnlyTheEndOfItsCommands() {
    CommandLane lane = lane((command, outcome, index) -> {});
    Recorder first = reconnect();
    for (int number = 1; number <= 2; number++) {
      lane.add(post("a", number));
      producer.flush();
    }
    lane.add(post("a", 3));
    assertThat(lane.abandon()).isEqualTo(1);

    Recorder second = reconnect();
    assertThat(second.submissions).hasSize(2);
    assertThat(second.entries(0)).isEqualTo(first.entries(0));
    assertThat(second.entries(1))
        .containsExactly(EntryCodec.message(parley.log.Entry.placeholder(5, 2)));
  }

  private Recorder reconnect() {
    Recorder stream = new Recorder();
    producer.onPrimaryLost();
    producer.onPrimaryConnected(stream);
    producer.flush();
    return stream;
  }

  @Test
  void submissionsAndWhatIsInFlightAreBounded() {
    Recorder stream = new Recorder();
    CommandLane lane = lane((command, outcome, index) -> {});
    IntStream.range(0, 10_000).forEach(i -> lane.add(post("a", i)));
    producer.onPrimaryConnected(stream);
    producer.flush();
    producer.flush();
    assertThat(stream.submissions).hasSize(CommandProducer.FLIGHT_SUBMISSIONS);
    assertThat(stream.submissions.stream().mapToInt(Submission::count).sum())
        .isLessThanOrEqualTo(CommandProducer.FLIGHT_COMMANDS);
    assertThat(stream.submissions)
        .allMatch(submission -> submission.entries().size() <= BYTES_MAX)
        .allMatch(submission -> submission.count() <= CommandProducer.SUBMISSION_COMMANDS);
  }

  @Test
  void nothingIsSentOnAStreamThatIsNotReady() {
    Recorder stream = new Recorder();
    stream.ready = false;
    lane((command, outcome, index) -> {}).add(post("a", 1));
    producer.onPrimaryConnected(stream);
    producer.flush();
    assertThat(stream.submissions).isEmpty();
    stream.ready = true;
    producer.flush();
    assertThat(stream.submissions).hasSize(1);
  }

  @Test
  void oneResendAtATimeAndWholeSubmissionsUnderTheSameSequences() {
    Recorder stream = new Recorder();
    CommandLane lane = lane((command, outcome, index) -> {});
    producer.onPrimaryConnected(stream);
    for (int i = 0; i < 3; i++) {
      lane.add(post("a", i));
      producer.flush();
    }
    producer.onResend(1, 1);
    producer.flush();
    assertThat(stream.submissions).as("two are still to be refused").hasSize(3);
    producer.onResend(2, 1);
    producer.onResend(3, 1);
    timers.forEach(Runnable::run);
    producer.flush();
    assertThat(stream.submissions.stream().map(Submission::firstSequence))
        .containsExactly(1L, 2L, 3L, 1L, 2L, 3L);
  }

  @Test
  void withdrawnCommandsAreNotSentUnlessTheyHaveASequence() {
    Recorder stream = new Recorder();
    CommandLane gone = lane((command, outcome, index) -> {});
    CommandLane stays = lane((command, outcome, index) -> {});
    gone.add(post("gone", 1));
    stays.add(post("stays", 1));
    gone.withdraw();
    producer.onPrimaryConnected(stream);
    producer.flush();
    assertThat(stream.entries(0)).extracting(e -> e.getPost().getAuthor()).containsExactly("stays");
  }

  @Test
  void answersThatCannotBeAreComplainedAbout() {
    Recorder stream = new Recorder();
    lane((command, outcome, index) -> {}).add(post("a", 1));
    producer.onPrimaryConnected(stream);
    producer.flush();
    assertThat(producer.onResults(2, List.of(Outcome.DONE), 0, 0))
        .contains("it answered command 2, but the answer to 1 is next");
    assertThat(producer.onResend(1, 3))
        .contains("it wants command 3 next, but 1 to 1 are unanswered");
  }

  /** A stream that remembers all submissions. */
  private static class Recorder implements SubmitStream {
    final List<Submission> submissions = new ArrayList<>();
    boolean ready = true;

    List<Entry> entries(int submission) {
      return decode(submissions.get(submission));
    }

    @Override
    public boolean isReady() {
      return ready;
    }

    @Override
    public void submit(Submission submission) {
      submissions.add(submission);
    }
  }

  private static List<Entry> decode(Submission submission) {
    try {
      return Entries.parseFrom(submission.entries()).getEntriesList();
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  /** Primaries that forget, answer late or never, and end streams; the log behind them is one. */
  private final class FaultyPrimary {
    final Map<String, List<String>> effects = new HashMap<>();
    private final Random random;
    private final ArrayDeque<Submission> pipeline = new ArrayDeque<>();
    private final ArrayDeque<Runnable> answers = new ArrayDeque<>();
    private boolean open;
    private long last;

    FaultyPrimary(Random random) {
      this.random = random;
    }

    void step(boolean faults) {
      if (!open) {
        if (random.nextInt(3) == 0) {
          open = true;
          producer.onPrimaryConnected(new Stream());
        }
        return;
      }
      int action = random.nextInt(faults ? 40 : 30);
      if (action < 15 && !pipeline.isEmpty()) {
        apply(pipeline.poll());
      } else if (action < 30 && !answers.isEmpty()) {
        answers.poll().run();
      } else if (action == 38 && !pipeline.isEmpty() && pipeline.peek().firstSequence() > last) {
        Submission lost = pipeline.poll();
        refuse(lost);
      } else if (action == 39) {
        open = false;
        producer.onPrimaryLost();
        answers.clear();
        // The next primary commits some of the submissions that were in flight.
        while (!pipeline.isEmpty() && random.nextBoolean()) {
          apply(pipeline.poll());
        }
        answers.clear();
        pipeline.clear();
      }
    }

    private void refuse(Submission submission) {
      answers.add(() ->
          assertThat(producer.onResend(submission.firstSequence(), last + 1))
              .as("a complaint")
              .isEmpty());
    }

    private void apply(Submission submission) {
      if (submission.firstSequence() > last + 1) {
        refuse(submission);
        return;
      }
      for (Entry entry : decode(submission)) {
        if (entry.getSequence() == last + 1) {
          last++;
          effects
              .computeIfAbsent(entry.getPost().getAuthor(), name -> new ArrayList<>())
              .add(entry.getPost().getText());
        }
      }
      answers.add(() ->
          assertThat(
                  producer.onResults(
                      submission.firstSequence(),
                      Collections.nCopies(submission.count(), Outcome.DONE),
                      0,
                      0))
              .as("a complaint")
              .isEmpty());
    }

    private final class Stream implements SubmitStream {
      @Override
      public boolean isReady() {
        return random.nextInt(5) > 0;
      }

      @Override
      public void submit(Submission submission) {
        pipeline.add(submission);
      }
    }
  }
}
