package parley.frontend.v1.timelines;

import parley.frontend.call.StreamCall;

/**
 * Lets the events that an HTTP client has missed share one write. gRPC gives a call on a socket a
 * buffer, but a call inside the process is ready for only one message at a time. This gives it the
 * same buffer, which counts as the client's memory. Owned by the loop.
 */
final class CatchUpBuffer {
  private final StreamCall<?, byte[]> client;
  private final int bytesMax;

  /** The bytes that were sent since gRPC's queue was last seen empty. */
  private int bytes;

  CatchUpBuffer(StreamCall<?, byte[]> client) {
    this.client = client;
    this.bytesMax = client.isInProcess() ? StreamCall.UNREAD_BYTES : 0;
  }

  /** Returns whether there is room for a message. If not, the call reports when it is ready. */
  boolean isReady() {
    return client.isReady() || bytes < bytesMax && client.isPending();
  }

  void send(byte[] message) {
    releaseIfEmpty();
    if (!client.isReady()) {
      bytes += message.length;
      client.hold(message.length);
    }
    client.send(message);
  }

  void releaseIfEmpty() {
    if (bytes > 0 && client.isReady()) {
      client.hold(-bytes);
      bytes = 0;
    }
  }
}
