package parley.timelineservice.app;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import parley.log.EntryCodec;
import parley.proto.store.Entries;
import parley.proto.store.Entry;
import parley.proto.store.FrontendHello;
import parley.proto.store.FrontendMessage;
import parley.proto.store.StoreGrpc;
import parley.proto.store.Submit;

/**
 * Whoever can reach the timeline services and has their interface, but means no good: calls every
 * method with values from the edges of every field, and leaves most calls unread and unfinished. A
 * seed draws everything. One thread calls.
 */
final class Strangers implements AutoCloseable {

  private static final int CALLS_PER_CONNECTION = 50;
  private static final int[] HOSTS = {0, 2, 2, 2, 3, 3, 3, 4, -1};
  private static final long[] NUMBERS = {0, 1, 2, 3, 1_000, -1, Long.MAX_VALUE, Long.MIN_VALUE};
  private static final String[] TEXTS = {"", "alice", "bob", "\0", "é".repeat(2_000)};

  private final List<String> addresses;
  private final long frontend;
  private final Random random;
  private final List<ManagedChannel> connections = new ArrayList<>();
  private final Map<Status.Code, Status> ends = new ConcurrentHashMap<>();
  private int calls;

  /**
   * @param frontend the producer id of a frontend of host 1; they submit commands in its name, but
   *     do not claim to be that frontend
   */
  Strangers(List<String> addresses, long frontend, long seed) {
    this.addresses = addresses;
    this.frontend = frontend;
    random = new Random(seed);
  }

  /** The last end of a call for each way in which calls have ended. */
  Map<Status.Code, Status> ends() {
    return ends;
  }

  /**
   * Makes one more call.
   *
   * @param next the sequence of the frontend's next command: whoever reads the timeline knows it
   */
  void call(long next) {
    if (calls++ % CALLS_PER_CONNECTION == 0) {
      String address = addresses.get(random.nextInt(addresses.size()));
      connections.add(NettyChannelBuilder.forTarget(address).usePlaintext().build());
    }
    if (random.nextBoolean()) {
      speak(open(StoreGrpc.getConnectMethod()), next);
    } else {
      ask(any(List.copyOf(StoreGrpc.getServiceDescriptor().getMethods())));
    }
  }

  private <Q, A> ClientCall<Q, A> open(MethodDescriptor<Q, A> method) {
    ManagedChannel connection = connections.get(connections.size() - 1);
    ClientCall<Q, A> call = connection.newCall(method, CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onClose(Status status, Metadata trailers) {
            ends.put(status.getCode(), status);
          }
        },
        new Metadata());
    call.request(1 + random.nextInt(3));
    return call;
  }

  private <Q, A> void ask(MethodDescriptor<Q, A> method) {
    Q request = ((PrototypeMarshaller<Q>) method.getRequestMarshaller()).getMessagePrototype();
    ClientCall<Q, A> call = open(method);
    @SuppressWarnings("unchecked") // of the same kind as its prototype
    Q filled = (Q) filled((Message) request);
    call.sendMessage(filled);
    call.halfClose();
  }

  private void speak(ClientCall<FrontendMessage, ?> line, long next) {
    FrontendHello self =
        FrontendHello.newBuilder()
            .setFormat(EntryCodec.FORMAT)
            .setHost(HOSTS[random.nextInt(HOSTS.length)])
            .setProducerId(random.nextInt(5))
            .setComplete(random.nextInt(5) > 0)
            .setRegister(random.nextBoolean())
            .build();
    line.sendMessage(FrontendMessage.newBuilder().setHello(self).build());
    for (int message = random.nextInt(50); message > 0; message--) {
      FrontendMessage.Builder said = filled(FrontendMessage.getDefaultInstance()).toBuilder();
      if (said.hasHello()) {
        said.getHelloBuilder().setHost(self.getHost()).setProducerId(self.getProducerId());
      } else if (said.hasSubmit() && random.nextInt(4) > 0) {
        said.setSubmit(
            random.nextInt(4) > 0
                ? commands(self.getProducerId(), random.nextInt(8))
                : commands(frontend, next));
      }
      line.sendMessage(said.build());
    }
  }

  /** What could be a frontend's, but for what the commands say. */
  private Submit commands(long client, long first) {
    int count = random.nextInt(4);
    Entries.Builder entries = Entries.newBuilder();
    for (int i = 0; i < count; i++) {
      entries.addEntries(
          filled(Entry.getDefaultInstance()).toBuilder()
              .setProducerId(client)
              .setSequence(first + i));
    }
    return Submit.newBuilder()
        .setProducerId(client)
        .setFirstSequence(first)
        .setCount(count)
        .setEntries(entries.build().toByteString())
        .build();
  }

  /** A message of the same kind with something in every field. */
  @SuppressWarnings("unchecked") // a message's builder makes such messages
  private <M extends Message> M filled(M kind) {
    Message.Builder message = kind.newBuilderForType();
    for (FieldDescriptor field : kind.getDescriptorForType().getFields()) {
      if (field.isRepeated()) {
        for (int i = random.nextInt(3); i > 0; i--) {
          message.addRepeatedField(field, value(message, field));
        }
      } else if (field.getContainingOneof() == null) {
        message.setField(field, value(message, field));
      }
    }
    for (OneofDescriptor choice : kind.getDescriptorForType().getOneofs()) {
      FieldDescriptor field = any(choice.getFields());
      message.setField(field, value(message, field));
    }
    return (M) message.build();
  }

  private Object value(Message.Builder message, FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case INT -> (int) NUMBERS[random.nextInt(NUMBERS.length)];
      case LONG -> NUMBERS[random.nextInt(NUMBERS.length)];
      case BOOLEAN -> random.nextBoolean();
      case STRING -> TEXTS[random.nextInt(TEXTS.length)];
      case BYTE_STRING -> ByteString.copyFromUtf8(TEXTS[random.nextInt(TEXTS.length)]);
      case ENUM -> any(field.getEnumType().getValues());
      case MESSAGE -> filled(message.newBuilderForField(field).getDefaultInstanceForType());
      default -> throw new IllegalArgumentException("No value for " + field);
    };
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Override
  public void close() {
    connections.forEach(ManagedChannel::shutdownNow);
  }
}
