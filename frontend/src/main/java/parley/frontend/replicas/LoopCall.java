package parley.frontend.replicas;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * A call to a timeline service whose events arrive on the loop. Nothing arrives after the call's
 * end: this class drops late messages, so no other class has to.
 *
 * <p>gRPC calls {@link #onNext}, {@link #onError} and {@link #onCompleted}. The loop calls all
 * other methods.
 */
abstract class LoopCall<ReqT, RespT> implements ClientResponseObserver<ReqT, RespT> {
  /** A value for the constructor: gRPC requests all messages itself. */
  static final int AUTOMATIC = -1;

  private final Executor loop;
  private final int firstRequest;
  private ClientCallStreamObserver<ReqT> requests;
  private boolean ended;

  /**
   * @param firstRequest how many messages to request at once, before {@link #request} asks for
   *     more; or {@link #AUTOMATIC}
   */
  LoopCall(Executor loop, int firstRequest) {
    this.loop = loop;
    this.firstRequest = firstRequest;
  }

  /**
   * Creates a call with one reply.
   *
   * @param then takes the reply, which is empty if the call has failed, and the status
   */
  static <Q, A> LoopCall<Q, A> unary(Executor loop, BiConsumer<Optional<A>, Status> then) {
    return new LoopCall<>(loop, AUTOMATIC) {
      private Optional<A> reply = Optional.empty();

      @Override
      void onMessage(A message) {
        reply = Optional.of(message);
      }

      @Override
      void onEnd(Status status) {
        then.accept(reply.filter(any -> status.isOk()), status);
      }
    };
  }

  /** Takes a message. */
  abstract void onMessage(RespT message);

  /**
   * The other side has ended the call, or the connection broke. Called at most once.
   *
   * @param status OK if the server ended the call regularly
   */
  abstract void onEnd(Status status);

  /** The other side can take more messages. */
  void onReadyAgain() {}

  @Override
  public final void beforeStart(ClientCallStreamObserver<ReqT> call) {
    requests = call;
    if (firstRequest != AUTOMATIC) {
      call.disableAutoRequestWithInitial(firstRequest);
    }
    call.setOnReadyHandler(() -> onLoop(this::onReadyAgain));
  }

  @Override
  public void onNext(RespT message) {
    onLoop(() -> onMessage(message));
  }

  @Override
  public final void onError(Throwable error) {
    end(Status.fromThrowable(error));
  }

  @Override
  public final void onCompleted() {
    end(Status.OK);
  }

  /** Runs the task on the loop, unless the call has ended by then. */
  final void onLoop(Runnable task) {
    loop.execute(() -> {
      if (!ended) {
        task.run();
      }
    });
  }

  final void send(ReqT message) {
    requests.onNext(message);
  }

  /** Tells the server that no further message follows. */
  final void complete() {
    requests.onCompleted();
  }

  final void request(int messages) {
    requests.request(messages);
  }

  /** Returns whether gRPC can send a message at once, without queueing it. */
  public final boolean isReady() {
    return requests.isReady();
  }

  final boolean hasEnded() {
    return ended;
  }

  /** Ends the call from this side. {@link #onEnd} will not be called. */
  final void cancel(String why) {
    if (!ended) {
      ended = true;
      requests.cancel(why, null);
    }
  }

  private void end(Status status) {
    onLoop(() -> {
      ended = true;
      onEnd(status);
    });
  }
}
