package parley.frontend.call;

import io.grpc.Metadata;
import io.grpc.Status;
import parley.frontend.replicas.Reader;

/** A call that can be ended by an error, and whose client may still wait. Owned by the loop. */
public interface PendingCall {

  /** Returns whether the client still waits. */
  boolean isPending();

  /** Returns the principal behind the call. */
  Principal caller();

  /** Returns the caller as a reader of posts and users, who has muted nobody. */
  default Reader reader() {
    return caller().reader();
  }

  /**
   * Ends the call with an error. Does nothing if the call has ended.
   *
   * @param details trailers, such as the details of a google.rpc.Status
   */
  void fail(Status status, Metadata details);
}
