package parley.frontend.v1.posts;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.runUntil;

import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.PostingStream;
import parley.frontend.replicas.ResentPosts;
import parley.log.Command;
import parley.proto.v1.StreamPostsResponse.Acknowledgement;
import parley.testing.Sampled;

/** StreamPosts: posts in order, each acknowledged, none twice, across broken streams. */
@Tag("exhaustive")
class PostStreamTest {
  private static final long WRITER = 0xabcdef0123456789L;

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final ParleyClient client = cluster.parleyClient(1);

  @BeforeEach
  void createUser() {
    store.createUsers("ann");
  }

  private static List<Long> numbers(long first, long last) {
    return LongStream.rangeClosed(first, last).boxed().toList();
  }

  private static List<String> texts(long first, long last) {
    return LongStream.rangeClosed(first, last).mapToObj(Long::toString).toList();
  }

  private static Acknowledgement acknowledgement(long sequence, long index) {
    return Acknowledgement.newBuilder().setSequence(sequence).setIndex(index).build();
  }

  /** Commits a post of a writer, as if another frontend had sent it. */
  private void post(long writer, long sequence) {
    Command.PostKey key = new Command.PostKey(writer, sequence);
    store.commit(new Command.Post("ann", Long.toString(sequence), 0, 0, false, key));
  }

  private static void assertEndsWell(PostingStream stream) {
    stream.halfClose();
    assertThat(stream.end().isOk()).as(stream.end().toString()).isTrue();
  }

  @Test
  @Sampled
  void postsAreAcknowledgedInOrderWithTheirPlaces() {
    store.post("ann", "before");
    PostingStream stream = client.posting("ann", WRITER);
    stream.post(1, 1_000);
    assertEndsWell(stream);
    assertThat(stream.acknowledgements())
        .isEqualTo(
            IntStream.rangeClosed(1, 1_000).mapToObj(i -> acknowledgement(i, 2 + i)).toList());
    assertThat(store.posts("ann").subList(1, 1_001)).isEqualTo(texts(1, 1_000));
    assertThat(stream.received().size()).as("several in a message").isLessThan(500);
  }

  @Test
  void aStreamWithoutPostsEndsWell() {
    PostingStream stream = client.posting("ann", WRITER);
    assertEndsWell(stream);
    assertThat(stream.received()).isEmpty();
  }

  @Test
  void whatWasNotAcknowledgedIsSentAgainThroughAnotherFrontendWithoutDoubleOrGap() {
    PostingStream broken = client.posting("ann", WRITER);
    broken.post(1, 300);
    runUntil(() -> store.posts("ann").size() >= 100);
    client.close();
    runUntil(broken::hasEnded);
    List<Long> acknowledged = broken.acknowledged();
    assertThat(acknowledged).isEqualTo(numbers(1, acknowledged.size()));
    PostingStream again = cluster.parleyClient(2).posting("ann", WRITER);
    again.post(acknowledged.size() + 1, 400);
    assertEndsWell(again);
    assertThat(again.acknowledged()).isEqualTo(numbers(acknowledged.size() + 1, 400));
    assertThat(store.posts("ann")).isEqualTo(texts(1, 400));
    assertThat(again.acknowledgements())
        .allSatisfy(each -> assertThat(each.getIndex()).isEqualTo(1 + each.getSequence()));
  }

  @Test
  void oneSearchFindsThePlacesOfEverythingThatIsSentAgain() {
    for (int i = 1; i <= 100; i++) {
      post(WRITER, i);
      post(99, i);
    }
    PostingStream stream = client.posting("ann", WRITER);
    stream.post(41, 150);
    assertEndsWell(stream);
    assertThat(stream.acknowledged()).isEqualTo(numbers(41, 150));
    for (Acknowledgement each : stream.acknowledgements()) {
      long sequence = each.getSequence();
      assertThat(each.getIndex()).isEqualTo(sequence <= 100 ? 2 * sequence : 101 + sequence);
    }
    assertThat(store.calls("History")).isEqualTo(1);
  }

  @Test
  void whatIsTooFarBackIsAcknowledgedWithoutItsPlace() {
    post(WRITER, 1);
    IntStream.range(0, ResentPosts.NEWEST).forEach(i -> store.post("ann", "newer"));
    post(WRITER, 2);
    PostingStream stream = client.posting("ann", WRITER);
    stream.post(1, 3);
    assertEndsWell(stream);
    assertThat(stream.acknowledgements())
        .containsExactly(
            acknowledgement(1, 0),
            acknowledgement(2, 3 + ResentPosts.NEWEST),
            acknowledgement(3, 4 + ResentPosts.NEWEST));
  }

  @Test
  void aPostThatIsSentTwiceOnOneStreamIsAcknowledgedTwice() {
    PostingStream stream = client.posting("ann", WRITER);
    for (long sequence : List.of(1L, 1L, 2L, 2L, 1L)) {
      stream.post(sequence);
    }
    assertEndsWell(stream);
    assertThat(stream.acknowledgements())
        .containsExactly(
            acknowledgement(1, 2),
            acknowledgement(1, 2),
            acknowledgement(2, 3),
            acknowledgement(2, 3),
            acknowledgement(1, 2));
  }

  @Test
  void aGapEndsTheStreamWhenWhatWasBeforeIsAcknowledged() {
    PostingStream stream = client.posting("ann", WRITER);
    stream.post(1, 50);
    stream.post(52);
    stream.post(53);
    assertOutOfOrder(stream, 52);
    assertThat(stream.acknowledged()).isEqualTo(numbers(1, 50));
    assertThat(store.posts("ann")).isEqualTo(texts(1, 50));
  }

  @Test
  void aReplyToAPostThatIsGoneEndsTheStreamWhenWhatWasBeforeIsAcknowledged() {
    PostingStream stream = client.posting("ann", WRITER);
    stream.post(1, 50);
    stream.say("post { sequence: 51 text: 'I have' reply_to: 99 }");
    stream.post(52);
    assertRefused(Status.Code.NOT_FOUND, "there is no post at index 99", stream.end());
    assertThat(stream.acknowledged()).isEqualTo(numbers(1, 50));
    assertThat(store.posts("ann")).isEqualTo(texts(1, 50));
  }

  @Test
  void aWriterWhoWasForgottenIsToldSo() {
    PostingStream stream = client.posting("ann", WRITER);
    stream.post(1, 3);
    runUntil(() -> stream.acknowledged().size() == 3);
    store.forgetWriters();
    stream.post(4);
    assertOutOfOrder(stream, 4);
  }

  private static void assertOutOfOrder(PostingStream stream, long sequence) {
    assertRefused(
        Status.Code.FAILED_PRECONDITION,
        "post %d is out of order".formatted(sequence),
        stream.end());
  }

  @Test
  void aFloodingClientIsMadeToWait() {
    PostingStream flood = client.posting("ann", WRITER);
    runUntil(flood::isReady);
    store.hold();
    long sent = assertIsMadeToWait(flood);
    store.release();
    assertEndsWell(flood);
    assertThat(flood.acknowledged()).isEqualTo(numbers(1, sent));
  }

  @Test
  void aClientThatTakesNoAcknowledgementsIsMadeToWaitAndLosesNothing() {
    PostingStream deaf = client.posting("ann", WRITER, 0);
    long sent = assertIsMadeToWait(deaf);
    deaf.take(Integer.MAX_VALUE);
    assertEndsWell(deaf);
    assertThat(deaf.acknowledged()).isEqualTo(numbers(1, sent));
  }

  /** Returns the last number sent. */
  private long assertIsMadeToWait(PostingStream stream) {
    String text = "x".repeat(1_000);
    int most = 60_000;
    int sent = cluster.flood(1, stream, most, sequence -> stream.post(sequence, text));
    assertThat(sent).as("flow control stops it").isBetween(1, most - 1);
    return sent;
  }

  @Test
  void postsThatWereTakenAreCommittedThoughTheirStreamBreaks() {
    PostingStream stream = client.posting("ann", WRITER);
    stream.post(1);
    runUntil(() -> stream.acknowledged().size() == 1);
    store.hold();
    stream.post(2, 20);
    client.awaitTaken();
    runUntil(() -> store.waiting() > 0);
    stream.cancel();
    client.awaitTaken();
    store.release();
    runUntil(() -> store.posts("ann").equals(texts(1, 20)));
  }

  @Test
  void nothingIsLostDoubledOrReorderedWhilePrimariesComeAndGo() {
    PostingStream stream = client.posting("ann", WRITER);
    Random random = new Random(7);
    List<String> texts = new ArrayList<>();
    for (int fault = 0; fault < 12; fault++) {
      for (int i = 0; i < 1_000; i++) {
        texts.add(random.nextInt(10) == 0 ? "@ann " + texts.size() : "to all " + texts.size());
        stream.post(texts.size(), texts.get(texts.size() - 1));
      }
      store.fail(fault);
    }
    assertEndsWell(stream);
    assertThat(store.posts("ann")).isEqualTo(texts);
    assertThat(stream.acknowledgements())
        .isEqualTo(
            IntStream.rangeClosed(1, texts.size())
                .mapToObj(i -> acknowledgement(i, 1 + i))
                .toList());
  }

  @Test
  void twoStreamsOfOneWriterTakeEachPostOnce() {
    PostingStream one = client.posting("ann", WRITER);
    PostingStream other = cluster.parleyClient(2).posting("ann", WRITER);
    for (long sequence = 1; sequence <= 30; sequence++) {
      one.post(sequence);
      long sent = sequence;
      runUntil(() -> one.acknowledged().size() == sent);
      other.post(sequence);
    }
    assertEndsWell(one);
    assertEndsWell(other);
    assertThat(store.posts("ann")).isEqualTo(texts(1, 30));
    assertThat(other.acknowledgements()).isEqualTo(one.acknowledgements());
  }
}
