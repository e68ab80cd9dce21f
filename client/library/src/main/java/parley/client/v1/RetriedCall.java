package parley.client.v1;

import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import parley.client.v1.ParleyException.Kind;
import parley.client.v1.RetryRules.Repeat;

/**
 * Repeats one call until it is answered, is refused or times out. It never cancels an attempt. An
 * attempt ends with its connection or at its own deadline. {@link Repeat} makes exceptions for a
 * few calls. Owned by the loop.
 */
final class RetriedCall<Q extends MessageLite, R> extends ResumableCall {

  /** Receives the result. Exactly one of the two methods is called, once. */
  interface Listener<R> {
    void onAnswer(R answer);

    void onFailure(Status status, ParleyException why);
  }

  /** The time for one attempt. After it, the call is repeated. */
  private static final Duration ATTEMPT = Duration.ofSeconds(5);

  private final MethodDescriptor<Q, R> method;
  private final Q request;
  private final Repeat repeat;
  private final Listener<R> listener;
  private final Consumer<RetriedCall<Q, R>> onOver;
  private final long deadline;
  private final Future<?> timeout;
  private Optional<ClientCall<Q, R>> attempt = Optional.empty();
  private String problem = "";
  private boolean over;

  RetriedCall(
      Loop loop,
      Connector connector,
      MethodDescriptor<Q, R> method,
      Q request,
      Repeat repeat,
      Duration within,
      Listener<R> listener,
      Consumer<RetriedCall<Q, R>> onOver) {
    super(loop, connector);
    this.method = method;
    this.request = request;
    this.repeat = repeat;
    this.listener = listener;
    this.onOver = onOver;
    this.deadline = System.nanoTime() + within.toNanos();
    this.timeout = loop.schedule(within.toMillis(), () -> onTimeout(within));
  }

  @Override
  Q opening() {
    return request;
  }

  @Override
  void open(FrontendConnection frontendConnection) {
    long left = deadline - System.nanoTime();
    if (repeat != Repeat.NEVER) {
      left = Math.min(left, ATTEMPT.toNanos());
    } else if (attempt.isPresent()) {
      fail(RetryRules.unclear("the connection was lost", null));
      return;
    }
    ClientCall<Q, R> call =
        frontendConnection
            .channel()
            .newCall(
                method,
                CallOptions.DEFAULT.withDeadlineAfter(Math.max(1, left), TimeUnit.NANOSECONDS));
    attempt = Optional.of(call);
    ClientCalls.asyncUnaryCall(
        call,
        request,
        new StreamObserver<>() {
          @Override
          public void onNext(R answer) {
            if (isCurrent(call)) {
              frontendConnection.heard();
              end(() -> listener.onAnswer(answer));
            }
          }

          @Override
          public void onError(Throwable e) {
            if (isCurrent(call)) {
              RetriedCall.this.onError(frontendConnection.frontend() + ": ", e);
            }
          }

          @Override
          public void onCompleted() {
            // The answer came before.
          }
        });
  }

  @Override
  void fail(ParleyException why) {
    end(() -> listener.onFailure(Status.CANCELLED, why));
  }

  private boolean isCurrent(ClientCall<Q, R> call) {
    return !over && attempt.equals(Optional.of(call));
  }

  private void onError(String where, Throwable failure) {
    Status status = Status.fromThrowable(failure);
    attempt = Optional.empty();
    Optional<ParleyException> permanent = RetryRules.permanent(repeat, failure);
    if (permanent.isPresent()) {
      end(() -> listener.onFailure(status, permanent.get()));
    } else {
      problem = where + RetryRules.words(status);
      openLater();
    }
  }

  private void onTimeout(Duration within) {
    String why = problem.isEmpty() ? problem() : problem;
    fail(
        new ParleyException(
            Kind.UNREACHABLE,
            "not answered within %.1f s; %s".formatted(within.toMillis() / 1_000.0, why),
            null));
  }

  private void end(Runnable tell) {
    if (over) {
      return;
    }
    over = true;
    timeout.cancel(false);
    end();
    onOver.accept(this);
    tell.run();
  }
}
