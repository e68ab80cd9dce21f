package parley.frontend.web;

import io.grpc.Attributes;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import parley.frontend.call.Arrival;

/**
 * The client behind one HTTP request, described to the services like one of gRPC's.
 *
 * @param attributes the attributes of its connection, with its own address if it uses a proxy
 * @param thread the thread of its connection
 * @param timers runs its tasks on that thread
 * @param scheme {@code http} or {@code https}
 * @param host the host by which the client reaches this one, with its port if that is not the usual
 *     one
 * @param isSecret whether nobody on the network can read what the client sends
 * @param isLocal whether the client runs on this machine, and is no proxy for another one
 */
record HttpCaller(
    Attributes attributes,
    Executor thread,
    ScheduledExecutorService timers,
    String scheme,
    String host,
    boolean isSecret,
    boolean isLocal) {

  /**
   * Returns the address by which this client reaches this host, such as {@code http://host1:8055}.
   */
  String origin() {
    return scheme + "://" + host;
  }

  HttpCaller with(Arrival arrival) {
    return with(Arrival.KEY, arrival);
  }

  <T> HttpCaller with(Attributes.Key<T> key, T value) {
    Attributes more = attributes.toBuilder().set(key, value).build();
    return new HttpCaller(more, thread, timers, scheme, host, isSecret, isLocal);
  }

  HttpCaller withThread(Executor executor) {
    return new HttpCaller(attributes, executor, timers, scheme, host, isSecret, isLocal);
  }
}
