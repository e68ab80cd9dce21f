package parley.common.host;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.grpc.BindableService;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * Decodes requests from strangers, and limits their length. A request that can't be decoded ends
 * its call with a reason. gRPC itself would write long lines into the log, and tell the client
 * nothing.
 *
 * <p>The limit protects the memory. A field of two bytes takes dozens of bytes in memory, and an
 * unknown field takes hundreds. So one long request could end the process.
 */
public final class StrictRequests<Q> implements MethodDescriptor.Marshaller<Q> {
  private final PrototypeMarshaller<Q> generated;
  private final Parser<? extends Message> parser;
  private final int bytesMax;

  /** Stands for any request that can't be decoded. Compare it by identity. */
  private final Q unreadable;

  @SuppressWarnings("unchecked") // a message's builder creates messages of the same type
  private StrictRequests(PrototypeMarshaller<Q> generated, int bytesMax) {
    this.generated = generated;
    this.bytesMax = bytesMax;
    Message prototype = (Message) generated.getMessagePrototype();
    parser = DiscardUnknownFieldsParser.wrap(prototype.getParserForType());
    unreadable = (Q) prototype.newBuilderForType().build();
  }

  /**
   * Wraps a service, so that strangers may call it.
   *
   * @param bytesMax the longest request that is decoded
   */
  public static ServerServiceDefinition of(BindableService service, int bytesMax) {
    ServerServiceDefinition trusting = service.bindService();
    // Keeps the schema for clients that use reflection.
    ServiceDescriptor.Builder descriptor =
        ServiceDescriptor.newBuilder(trusting.getServiceDescriptor().getName())
            .setSchemaDescriptor(trusting.getServiceDescriptor().getSchemaDescriptor());
    List<? extends ServerMethodDefinition<?, ?>> methods =
        trusting.getMethods().stream().map(method -> strict(method, bytesMax)).toList();
    methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
    ServerServiceDefinition.Builder strict = ServerServiceDefinition.builder(descriptor.build());
    methods.forEach(strict::addMethod);
    return strict.build();
  }

  private static <Q, A> ServerMethodDefinition<Q, A> strict(
      ServerMethodDefinition<Q, A> method, int bytesMax) {
    MethodDescriptor<Q, A> trusting = method.getMethodDescriptor();
    StrictRequests<Q> requests =
        new StrictRequests<>((PrototypeMarshaller<Q>) trusting.getRequestMarshaller(), bytesMax);
    ServerCallHandler<Q, A> handler = method.getServerCallHandler();
    return ServerMethodDefinition.create(
        trusting.toBuilder(requests, trusting.getResponseMarshaller()).build(),
        (call, headers) -> {
          Refusable<Q, A> refusable = new Refusable<>(call);
          return requests.new Checked<>(refusable, handler.startCall(refusable, headers));
        });
  }

  @SuppressWarnings("unchecked") // a message's parser creates messages of the same type
  @Override
  public Q parse(InputStream stream) {
    try {
      // A compressed request does not know its length.
      int length = stream instanceof KnownLength ? stream.available() : bytesMax + 1;
      if (length > bytesMax && stream instanceof KnownLength) {
        return unreadable;
      }
      byte[] bytes = stream.readNBytes(length);
      return bytes.length > bytesMax ? unreadable : (Q) parser.parseFrom(bytes);
    } catch (IOException e) {
      return unreadable;
    }
  }

  @Override
  public InputStream stream(Q request) {
    return generated.stream(request);
  }

  /** A call that this class may end while its handler still answers on another thread. */
  private static final class Refusable<Q, A> extends SimpleForwardingServerCall<Q, A> {
    private boolean refused;

    Refusable(ServerCall<Q, A> call) {
      super(call);
    }

    synchronized void refuse(Status why) {
      if (!refused) {
        refused = true;
        super.close(why, new Metadata());
      }
    }

    @Override
    public synchronized void sendHeaders(Metadata headers) {
      if (!refused) {
        super.sendHeaders(headers);
      }
    }

    @Override
    public synchronized void sendMessage(A message) {
      if (!refused) {
        super.sendMessage(message);
      }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
      if (!refused) {
        refused = true;
        super.close(status, trailers);
      }
    }
  }

  private final class Checked<A> extends SimpleForwardingServerCallListener<Q> {
    private final Refusable<Q, A> call;
    private boolean ended;

    Checked(Refusable<Q, A> call, ServerCall.Listener<Q> handler) {
      super(handler);
      this.call = call;
    }

    @Override
    public void onMessage(Q request) {
      if (ended) {
        return;
      }
      if (request != unreadable) {
        super.onMessage(request);
        return;
      }
      ended = true;
      call.refuse(
          Status.INVALID_ARGUMENT.withDescription(
              "The request cannot be decoded, or is longer than %d bytes".formatted(bytesMax)));
      super.onCancel();
    }

    @Override
    public void onHalfClose() {
      if (!ended) {
        super.onHalfClose();
      }
    }

    @Override
    public void onCancel() {
      if (!ended) {
        super.onCancel();
      }
    }

    @Override
    public void onComplete() {
      if (!ended) {
        super.onComplete();
      }
    }

    @Override
    public void onReady() {
      if (!ended) {
        super.onReady();
      }
    }
  }
}
