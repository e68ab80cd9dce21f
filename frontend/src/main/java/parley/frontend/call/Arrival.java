package parley.frontend.call;

import io.grpc.Attributes;

/**
 * The moment at which the request for a live stream reached this frontend. A stream without a
 * cursor begins there, however long it waits to open. It travels as a transport attribute of
 * in-process calls, which no client can set.
 *
 * <p>For a new HTTP/1.1 connection, the moment is when the kernel got the request. If the frontend
 * is still starting, the stream begins with the first event that the frontend receives.
 *
 * @param index the newest index that this frontend had received; 0 while it is starting
 * @param timeMs cluster time, in milliseconds since 1970; 0 while this frontend is starting
 * @param queuedMs how long before that moment the kernel had the request; 0 if that is negligible
 */
public record Arrival(long index, long timeMs, long queuedMs) {
  public static final Attributes.Key<Arrival> KEY = Attributes.Key.create("arrival");
}
