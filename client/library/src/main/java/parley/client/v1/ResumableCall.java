package parley.client.v1;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import parley.common.Backoff;

/**
 * Keeps one call, outbox or subscription going over changing connections. It opens a new gRPC call
 * over each new connection, and after a pause when the call fails although the connection lives.
 * Owned by the loop.
 */
abstract class ResumableCall {
  private static final int PAUSE_FIRST_MS = 50;
  private static final int PAUSE_LAST_MS = 2_000;

  private final Loop loop;
  private final Connector connector;
  private final Consumer<FrontendConnection> onConnected = this::onConnected;
  private final Backoff backoff =
      new Backoff(PAUSE_FIRST_MS, PAUSE_LAST_MS, new SplittableRandom());
  private Optional<Future<?>> again = Optional.empty();

  ResumableCall(Loop loop, Connector connector) {
    this.loop = loop;
    this.connector = connector;
  }

  /** Returns the first message of a new gRPC call. */
  abstract MessageLite opening();

  /** Opens a new gRPC call over a connection. Ignores all later events of earlier gRPC calls. */
  abstract void open(FrontendConnection frontendConnection);

  /** Ends with a failure. */
  abstract void fail(ParleyException why);

  final Loop loop() {
    return loop;
  }

  /** Returns the reason why there is no connection, for people. */
  final String problem() {
    return connector.problem();
  }

  final void begin() {
    connector.add(onConnected);
  }

  /** Notes a success, so that the next pause is short. */
  final void goesWell() {
    backoff.reset();
  }

  /** Opens a new gRPC call after a pause, over the connection that there is then. */
  final void openLater() {
    cancel();
    again =
        Optional.of(
            loop.schedule(
                backoff.nextMs(), () -> connector.current().ifPresent(this::onConnected)));
  }

  final void end() {
    cancel();
    connector.remove(onConnected);
  }

  private void onConnected(FrontendConnection frontendConnection) {
    cancel();
    open(frontendConnection);
  }

  private void cancel() {
    again.ifPresent(pending -> pending.cancel(false));
    again = Optional.empty();
  }
}
