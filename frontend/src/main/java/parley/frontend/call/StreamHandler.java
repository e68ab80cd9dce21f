package parley.frontend.call;

import io.grpc.Status;

/**
 * Serves one stream. Called on the loop only, and only {@link #onBroken} after the stream's end.
 *
 * @param <Q> the messages of the client
 */
public interface StreamHandler<Q> {

  /** One of the requested messages has arrived. */
  void onMessage(Q message);

  /** An unreadable message has arrived. */
  void onUnreadable();

  /** The client has sent everything. */
  void onHalfClose();

  /** The client has gone. */
  void onCancel();

  /** The client can take more messages. */
  void onReady();

  /**
   * This handler has thrown an exception, or its caller is shut out. It must end the stream with
   * this status.
   */
  void onBroken(Status status);

  /**
   * Returns whether the stream has {@linkplain AccessControl#enter entered} in a user's name. That
   * class then decides if it outlasts its token. The gate ends all other streams with theirs.
   */
  boolean hasEntered();
}
