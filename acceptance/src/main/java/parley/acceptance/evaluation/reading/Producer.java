package parley.acceptance.evaluation.reading;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.StatusException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import parley.client.ServerAddress;
import parley.log.EntryCodec;
import parley.proto.store.Entries;
import parley.proto.store.Entry;
import parley.proto.store.FrontendHello;
import parley.proto.store.FrontendMessage;
import parley.proto.store.Outcome;
import parley.proto.store.PrimaryMessage;
import parley.proto.store.StoreGrpc;
import parley.proto.store.Submit;
import parley.proto.store.Submitted;

/**
 * Writes commands straight to the primary, as a frontend does. This saves a bcrypt hash for each
 * user, and a lookup for each like and reply. For one thread.
 */
final class Producer implements Dataset.Log, AutoCloseable {
  private final long id = new Random().nextLong(1, Long.MAX_VALUE);
  private final ManagedChannel channel;
  private final BlockingClientCall<FrontendMessage, PrimaryMessage> stream;
  private long nextSequence = 1;

  Producer(ServerAddress primary) {
    channel =
        NettyChannelBuilder.forAddress(primary.host(), primary.port())
            .directExecutor()
            .usePlaintext()
            .build();
    stream =
        ClientCalls.blockingBidiStreamingCall(
            channel,
            StoreGrpc.getConnectMethod(),
            CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.HOURS));
  }

  /** Becomes the producer of a host, whose own frontend must not run. */
  void register(int host) throws IOException, InterruptedException {
    FrontendHello.Builder hello =
        FrontendHello.newBuilder()
            .setFormat(EntryCodec.FORMAT)
            .setHost(host)
            .setProducerId(id)
            .setComplete(true)
            .setRegister(true);
    long current = 0;
    while (current != id) {
      FrontendMessage.Builder request =
          FrontendMessage.newBuilder().setHello(hello.setReplaces(current));
      current = ask(request, PrimaryMessage::hasRegistered).getRegistered().getProducerId();
    }
  }

  @Override
  public long append(List<Entry.Builder> batch) throws IOException, InterruptedException {
    Submit.Builder submit =
        Submit.newBuilder().setProducerId(id).setFirstSequence(nextSequence).setCount(batch.size());
    Entries.Builder entries = Entries.newBuilder();
    for (Entry.Builder entry : batch) {
      entries.addEntries(
          entry.setProducerId(id).setSequence(nextSequence++).setAuthenticated(true));
    }
    submit.setEntries(entries.build().toByteString());
    Submitted result =
        ask(FrontendMessage.newBuilder().setSubmit(submit), PrimaryMessage::hasSubmitted)
            .getSubmitted();
    if (Collections.frequency(result.getOutcomesList(), Outcome.DONE) != batch.size()) {
      throw new IOException(
          "the primary did not apply a whole batch; its outcomes are "
              + Set.copyOf(result.getOutcomesList()));
    }
    return result.getFirstIndex();
  }

  private PrimaryMessage ask(FrontendMessage.Builder request, Predicate<PrimaryMessage> isAnswer)
      throws IOException, InterruptedException {
    try {
      stream.write(request.build());
      for (PrimaryMessage message = stream.read(); message != null; message = stream.read()) {
        if (isAnswer.test(message)) {
          return message;
        }
      }
      throw new IOException("the primary closed the stream while the data was loaded");
    } catch (StatusException e) {
      throw new IOException("loading the data failed: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
