package parley.timelineservice.rpc;

import io.grpc.StatusRuntimeException;
import io.grpc.SynchronizationContext;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.proto.store.FrontendMessage;
import parley.proto.store.PrimaryMessage;
import parley.proto.store.StatusUpdate;
import parley.timelineservice.primary.FromFrontend;
import parley.timelineservice.primary.FrontendStream;
import parley.timelineservice.primary.ToFrontend;
import parley.timelineservice.replica.Replica;

/**
 * A frontend's stream to this replica as primary. Messages go in only as fast as the replica's loop
 * takes them, and out only as fast as the frontend reads. It closes the stream of a frontend that
 * leaves too many answers unread. It also does so if the frontend does not begin with a complete
 * Hello, speaks for another one, or does not know the log's format.
 */
final class LocalFrontendStream implements FrontendStream, StreamObserver<FrontendMessage> {

  private static final Logger log = LoggerFactory.getLogger(LocalFrontendStream.class);

  /** How many messages of one frontend may be on their way to the loop. */
  static final int WINDOW = 16;

  /** How many messages to request together, since each request goes over the network's thread. */
  private static final int REQUEST = WINDOW / 4;

  static final int MAX_UNREAD = 65_536;
  private static final long MAX_UNREAD_BYTES = 16L << 20;

  private final Replica replica;
  private final StatusPublisher publisher;
  private final Executor timer;
  private final Set<Integer> hosts;
  private final ClusterClock clock;
  private final IntSupplier logFormat;
  private final ServerCallStreamObserver<PrimaryMessage> frontend;
  private final SendBuffer<PrimaryMessage> sendBuffer;
  private final Consumer<StatusUpdate> onStatus = this::send;
  private final AtomicBoolean gone = new AtomicBoolean();
  private final AtomicInteger taken = new AtomicInteger();
  // The frontend of this stream, by its first Hello. Used only where messages come in.
  private int host;
  private long producerId;
  private boolean introduced;
  private int format;
  // Runs everything that goes out, and the end of the stream, one after the other.
  private final SynchronizationContext serial = new SynchronizationContext(this::onBroken);

  LocalFrontendStream(
      Replica replica,
      StatusPublisher publisher,
      Executor timer,
      Set<Integer> hosts,
      ClusterClock clock,
      IntSupplier logFormat,
      ServerCallStreamObserver<PrimaryMessage> frontend) {
    this.replica = replica;
    this.publisher = publisher;
    this.timer = timer;
    this.hosts = hosts;
    this.clock = clock;
    this.logFormat = logFormat;
    this.frontend = frontend;
    this.sendBuffer = new SendBuffer<>(frontend, MAX_UNREAD, MAX_UNREAD_BYTES);
  }

  /** Opens the stream. Must be called once, before its first message. */
  void open() {
    frontend.disableAutoRequest();
    frontend.setOnReadyHandler(() -> serial.execute(sendBuffer::drain));
    frontend.setOnCancelHandler(this::leave);
    // Add the listener first: the replica may close the stream at once, which removes it.
    publisher.addStatusListener(onStatus);
    replica.onStreamOpened(this);
    frontend.request(WINDOW);
  }

  @Override
  public void send(ToFrontend message) {
    PrimaryMessage proto = StoreCodec.toProto(message);
    serial.execute(() -> {
      if (!gone.get() && !sendBuffer.offer(proto)) {
        end(RpcErrors.unavailable("The stream was closed: its frontend leaves answers unread"));
      }
    });
  }

  /**
   * Sends a status update. Leaves it out while the frontend does not read, since newer ones follow.
   */
  private void send(StatusUpdate statusUpdate) {
    serial.execute(() -> {
      if (!gone.get() && sendBuffer.isEmpty() && frontend.isReady()) {
        sendBuffer.offer(PrimaryMessage.newBuilder().setStatus(statusUpdate).build());
      }
    });
  }

  @Override
  public void close(String why) {
    serial.execute(() -> end(RpcErrors.unavailable(why)));
  }

  /** Ends the stream after an error of this program. The frontend then opens another one. */
  private void onBroken(Thread thread, Throwable failure) {
    log.error("A frontend's stream failed", failure);
    close("The stream met an error of this replica");
  }

  private void end(StatusRuntimeException status) {
    if (leave()) {
      frontend.onError(status);
    }
  }

  /** Tells the replica that the stream has ended. Returns false if that was done before. */
  private boolean leave() {
    if (gone.getAndSet(true)) {
      return false;
    }
    publisher.removeStatusListener(onStatus);
    timer.execute(() -> replica.onStreamClosed(this));
    return true;
  }

  @Override
  public void onNext(FrontendMessage proto) {
    if (gone.get()) {
      return;
    }
    try {
      FromFrontend message = StoreCodec.fromProto(proto, clock);
      refuseStrangers(message);
      format = Math.max(format, proto.getHello().getFormat());
      RpcErrors.requireFormat(format, logFormat.getAsInt());
      replica.onStreamMessage(this, message).whenComplete((done, failure) -> onTaken());
    } catch (RuntimeException e) {
      serial.execute(() -> end(RpcErrors.of(e)));
    }
  }

  private void onTaken() {
    if (taken.incrementAndGet() % REQUEST == 0) {
      frontend.request(REQUEST);
    }
  }

  private void refuseStrangers(FromFrontend message) {
    if (message instanceof FromFrontend.Hello hello) {
      if (producerId == 0 && hosts.contains(hello.host())) {
        host = hello.host();
        producerId = hello.producerId();
      }
      if (producerId == 0 || hello.host() != host || hello.producerId() != producerId) {
        throw new IllegalArgumentException(
            "Producer %x of host %d may not speak on this stream"
                .formatted(hello.producerId(), hello.host()));
      }
      introduced |= hello.complete();
    } else if (!introduced) {
      throw new IllegalArgumentException("A stream has to begin with a complete Hello");
    } else if (message instanceof FromFrontend.Submit submit && submit.producerId() != producerId) {
      throw new IllegalArgumentException(
          "Producer %x submits commands of %x".formatted(producerId, submit.producerId()));
    }
  }

  @Override
  public void onError(Throwable brokenStream) {
    leave();
  }

  @Override
  public void onCompleted() {
    serial.execute(() -> {
      if (leave()) {
        frontend.onCompleted();
      }
    });
  }
}
