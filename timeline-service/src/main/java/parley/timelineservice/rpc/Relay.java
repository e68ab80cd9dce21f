package parley.timelineservice.rpc;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.SynchronizationContext;
import io.grpc.stub.CallStreamObserver;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.proto.store.FrontendMessage;
import parley.proto.store.PrimaryMessage;
import parley.proto.store.StatusUpdate;
import parley.proto.store.StoreGrpc;

/**
 * Passes a frontend's stream on to the primary, both ways. It requests a message only after it
 * could send the one before. So neither side sends faster than the other takes. The relay ends when
 * either side ends, or when this replica hears of another primary.
 */
final class Relay {

  private static final Logger log = LoggerFactory.getLogger(Relay.class);

  private final int primaryHost;
  private final StatusPublisher publisher;
  private final ServerCallStreamObserver<PrimaryMessage> frontend;
  private final Consumer<StatusUpdate> onStatus = this::checkPrimary;
  private final SynchronizationContext serial = new SynchronizationContext(this::onBroken);

  // All fields below are used only inside `serial`.
  private ClientCallStreamObserver<FrontendMessage> primary;
  private Direction<FrontendMessage> toPrimary;
  private Direction<PrimaryMessage> toFrontend;
  private boolean ended;

  Relay(
      int primaryHost,
      StatusPublisher publisher,
      ServerCallStreamObserver<PrimaryMessage> frontend) {
    this.primaryHost = primaryHost;
    this.publisher = publisher;
    this.frontend = frontend;
  }

  /**
   * Opens the stream to the primary. Must be called once, before the frontend's first message.
   *
   * @param behind the primary
   * @return takes the frontend's messages
   */
  StreamObserver<FrontendMessage> open(StoreGrpc.StoreStub behind) {
    frontend.disableAutoRequest();
    frontend.setOnReadyHandler(() -> serial.execute(() -> toFrontend.askIfWaiting()));
    frontend.setOnCancelHandler(() -> serial.execute(this::onFrontendGone));
    serial.execute(() -> {
      publisher.addStatusListener(onStatus);
      behind.connect(new FromPrimary());
      toPrimary.ask();
      toFrontend.ask();
    });
    return new FromFrontend();
  }

  private void checkPrimary(StatusUpdate statusUpdate) {
    int known = statusUpdate.getPrimaryHost();
    if (known != 0 && known != primaryHost) {
      end(
          RpcErrors.unavailable(
              "The primary is host " + known + " now, no longer host " + primaryHost));
    }
  }

  /** Ends the stream after an error of this program. The frontend then opens another one. */
  private void onBroken(Thread thread, Throwable failure) {
    log.error("A stream that was passed on failed", failure);
    end(RpcErrors.unavailable("The stream met an error of this replica"));
  }

  private void onFrontendGone() {
    if (leave()) {
      primary.cancel("The frontend's stream broke", null);
    }
  }

  private void end(StatusRuntimeException status) {
    serial.execute(() -> {
      if (leave()) {
        primary.cancel("The stream was ended here", null);
        frontend.onError(status);
      }
    });
  }

  private boolean leave() {
    boolean first = !ended;
    ended = true;
    publisher.removeStatusListener(onStatus);
    return first;
  }

  /** One of the two directions. It requests the next message whenever its target can take one. */
  private static final class Direction<T> {

    private final CallStreamObserver<?> source;
    private final CallStreamObserver<T> target;
    private boolean waiting;

    Direction(CallStreamObserver<?> source, CallStreamObserver<T> target) {
      this.source = source;
      this.target = target;
    }

    void pass(T message) {
      target.onNext(message);
      ask();
    }

    void ask() {
      waiting = !target.isReady();
      if (!waiting) {
        source.request(1);
      }
    }

    void askIfWaiting() {
      if (waiting) {
        ask();
      }
    }
  }

  private final class FromFrontend implements StreamObserver<FrontendMessage> {

    @Override
    public void onNext(FrontendMessage message) {
      serial.execute(() -> {
        if (!ended) {
          toPrimary.pass(message);
        }
      });
    }

    @Override
    public void onError(Throwable brokenStream) {
      serial.execute(Relay.this::onFrontendGone);
    }

    @Override
    public void onCompleted() {
      serial.execute(() -> {
        if (!ended) {
          primary.onCompleted();
        }
      });
    }
  }

  private final class FromPrimary
      implements ClientResponseObserver<FrontendMessage, PrimaryMessage> {

    @Override
    public void beforeStart(ClientCallStreamObserver<FrontendMessage> call) {
      primary = call;
      toPrimary = new Direction<>(frontend, primary);
      toFrontend = new Direction<>(primary, frontend);
      primary.disableAutoRequestWithInitial(0);
      primary.setOnReadyHandler(() -> serial.execute(toPrimary::askIfWaiting));
    }

    @Override
    public void onNext(PrimaryMessage message) {
      serial.execute(() -> {
        if (!ended) {
          toFrontend.pass(message);
        }
      });
    }

    @Override
    public void onError(Throwable failure) {
      end(RpcErrors.passedOn(Status.fromThrowable(failure), primaryHost));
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
}
