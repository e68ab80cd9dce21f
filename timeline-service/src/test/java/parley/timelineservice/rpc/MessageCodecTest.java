package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.Envelope;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Message;
import parley.timelineservice.primary.ToFrontend;

/** Each kind of message has a wire form, from which it comes back unchanged. */
class MessageCodecTest {

  // Above 2^63: incarnations are random, so half of them are negative.
  private static final Epoch EPOCH = new Epoch(7, 2, 0xFEDC_BA98_7654_3210L);
  private static final Batch BATCH =
      new Batch(
          2,
          EntryCodec.encode(
              List.of(
                  new Entry(7, 1, new Command.CreateUser("ann")),
                  new Entry(7, 2, new Command.Post("ann", "Hi", 0, 0, false)))));
  private static final List<AcceptedBatch> ACCEPTED =
      List.of(
          new AcceptedBatch(5, EPOCH, BATCH),
          new AcceptedBatch(6, new Epoch(3, 1, 1), Batch.EMPTY));

  static List<Message> messages() {
    return List.of(
        new Message.Hello(
            Message.MemberState.VOTER,
            EPOCH,
            12,
            -5,
            new TreeMap<>(Map.of(1, -1L, 2, 2L, 3, 3L)),
            0),
        new Message.Hello(Message.MemberState.EMPTY, Epoch.NONE, 0, 0, Map.of(), -7),
        new Message.Hello(Message.MemberState.NEWCOMER, EPOCH, 1, 9, Map.of(), 0),
        new Message.Prepare(EPOCH),
        new Message.Promise(EPOCH, 4, ACCEPTED),
        new Message.Promise(EPOCH, 4, List.of()),
        new Message.Nack(EPOCH, new Epoch(8, 3, 1)),
        new Message.Accept(EPOCH, 9, BATCH, 8),
        new Message.Accept(EPOCH, 9, Batch.EMPTY, 8),
        new Message.Ack(EPOCH, 9, 100, 10),
        new Message.Heartbeat(EPOCH, 10, 9, 101, true),
        new Message.Heartbeat(EPOCH, 10, 9, 101, false),
        new Message.Fetch(1),
        new Message.Chunk(ACCEPTED, 6));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void messageComesBackAsItWas(Message message) throws InvalidProtocolBufferException {
    Envelope envelope = new Envelope(EPOCH.host(), EPOCH.incarnation(), message);
    byte[] wire = MessageCodec.toProto(envelope, 0, 0).toByteArray();
    assertThat(MessageCodec.fromProto(parley.proto.replication.Envelope.parseFrom(wire)))
        .isEqualTo(envelope);
  }

  @Test
  void eachKindOfMessageHasASample() {
    assertThat(Stream.of(Message.class.getPermittedSubclasses()))
        .as("a new kind of message needs a wire form, and a sample in messages()")
        .allSatisfy(kind -> assertThat(messages()).anyMatch(kind::isInstance));
  }

  @Test
  void messageOfAKindThatIsNotKnownIsRefusedWithItsSender() {
    assertThatThrownBy(() ->
            MessageCodec.fromProto(
                parley.proto.replication.Envelope.newBuilder().setFrom(3).build()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("Host 3");
  }

  @Test
  void eachKindOfAnswerToAFrontendHasAWireForm() {
    List<ToFrontend> answers =
        List.of(
            new ToFrontend.Registered(-3, Map.of(-4L, 7L)),
            new ToFrontend.Submitted(4, List.of(Outcome.values()), 7, 9),
            new ToFrontend.Resend(8, 5),
            new ToFrontend.ProducerFenced(6),
            new ToFrontend.ReadConfirmed(1, 2, 3),
            new ToFrontend.Claimed(3, true),
            new ToFrontend.Released(4),
            new ToFrontend.IsHeld(5, "ann"));
    assertThat(Stream.of(ToFrontend.class.getPermittedSubclasses()))
        .allSatisfy(kind -> assertThat(answers).anyMatch(kind::isInstance));
    assertThat(answers.stream().map(StoreCodec::toProto).distinct()).hasSize(answers.size());
    assertThat(StoreCodec.toProto(answers.get(1)).getSubmitted().getOutcomesList())
        .extracting(outcome -> outcome.getNumber())
        .doesNotContain(0)
        .doesNotHaveDuplicates();
  }
}
