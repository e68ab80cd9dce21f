package parley.frontend.push;

import java.util.function.Consumer;

/** Delivers notifications to push services. Any thread may call. */
public interface PushTransport extends AutoCloseable {
  /** Makes one attempt without blocking. Calls {@code then} exactly once, on any thread. */
  void send(PushRequest request, Consumer<Answer> then);

  /** Closes all connections. Do not send afterwards. */
  @Override
  void close();
}
