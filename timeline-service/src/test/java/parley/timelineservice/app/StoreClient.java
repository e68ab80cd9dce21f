package parley.timelineservice.app;

import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import parley.log.EntryCodec;
import parley.proto.store.Entries;
import parley.proto.store.Entry;
import parley.proto.store.FrontendHello;
import parley.proto.store.FrontendMessage;
import parley.proto.store.PrimaryMessage;
import parley.proto.store.StoreGrpc;
import parley.proto.store.Submit;

/**
 * A frontend's stream in its simplest form: asks, waits, and looks for another replica when it
 * breaks.
 */
final class StoreClient {

  private static final long ANSWER_SECONDS = 5;

  private final List<String> addresses;
  private final long incarnation;
  private final int host;
  private ManagedChannel channel;
  private StreamObserver<FrontendMessage> stream;
  private LinkedBlockingQueue<PrimaryMessage> answers = new LinkedBlockingQueue<>(1_000);
  private int next;

  StoreClient(List<String> addresses, int host, long incarnation) {
    this.addresses = new ArrayList<>(addresses);
    this.host = host;
    this.incarnation = incarnation;
  }

  /** The current producer of the host after registering, or null if nobody answered. */
  Long register(long replaces) throws InterruptedException {
    connect();
    PrimaryMessage answer = ask(hello(true, replaces));
    return answer == null ? null : answer.getRegistered().getProducerId();
  }

  /** Submits until it is answered, with the same sequences each time, as a frontend does. */
  PrimaryMessage commit(long firstSequence, List<Entry> commands) throws InterruptedException {
    PrimaryMessage[] answer = {submit(firstSequence, commands)};
    if (answer[0] == null) {
      await()
          .atMost(ThreeReplicas.PATIENCE)
          .until(() -> {
            reconnect();
            answer[0] = submit(firstSequence, commands);
            return answer[0] != null;
          });
    }
    return answer[0];
  }

  /**
   * The answer, or null if the stream broke or nobody answered: then what became of it is unknown.
   */
  private PrimaryMessage submit(long firstSequence, List<Entry> commands)
      throws InterruptedException {
    Entries.Builder entries = Entries.newBuilder();
    for (int i = 0; i < commands.size(); i++) {
      entries.addEntries(
          commands.get(i).toBuilder().setProducerId(incarnation).setSequence(firstSequence + i));
    }
    return ask(
        FrontendMessage.newBuilder()
            .setSubmit(
                Submit.newBuilder()
                    .setProducerId(incarnation)
                    .setFirstSequence(firstSequence)
                    .setCount(commands.size())
                    .setEntries(entries.build().toByteString()))
            .build());
  }

  private void reconnect() {
    connect();
    stream.onNext(hello(false, 0));
  }

  private FrontendMessage hello(boolean register, long replaces) {
    return FrontendMessage.newBuilder()
        .setHello(
            FrontendHello.newBuilder()
                .setFormat(EntryCodec.FORMAT)
                .setHost(host)
                .setProducerId(incarnation)
                .setRegister(register)
                .setReplaces(replaces)
                .setComplete(true))
        .build();
  }

  private PrimaryMessage ask(FrontendMessage message) throws InterruptedException {
    stream.onNext(message);
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(ANSWER_SECONDS);
    while (true) {
      PrimaryMessage answer = answers.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (answer == null || answer.getKindCase() == PrimaryMessage.KindCase.KIND_NOT_SET) {
        return null;
      }
      if (answer.getKindCase() != PrimaryMessage.KindCase.STATUS) {
        return answer;
      }
    }
  }

  private void connect() {
    close();
    String address = addresses.get(next++ % addresses.size());
    channel = NettyChannelBuilder.forTarget(address).usePlaintext().build();
    LinkedBlockingQueue<PrimaryMessage> received = new LinkedBlockingQueue<>(1_000);
    answers = received;
    stream =
        StoreGrpc.newStub(channel)
            .connect(
                new StreamObserver<>() {
                  @Override
                  public void onNext(PrimaryMessage message) {
                    received.add(message);
                  }

                  @Override
                  public void onError(Throwable broken) {
                    received.add(PrimaryMessage.getDefaultInstance());
                  }

                  @Override
                  public void onCompleted() {
                    received.add(PrimaryMessage.getDefaultInstance());
                  }
                });
  }

  void close() {
    if (channel != null) {
      channel.shutdownNow();
    }
  }
}
