package parley.frontend.call;

import io.grpc.Status;
import java.util.function.Consumer;
import parley.frontend.error.ApiError;
import parley.frontend.error.Requester;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;

/** A call that can be ended by an error, and whose client may still wait. Owned by the loop. */
public interface PendingCall extends Requester {

  /** Returns the principal behind the call. */
  Principal caller();

  FrontendServices services();

  /**
   * Returns the caller as a reader of posts and users, who has muted nobody. This call ends if a
   * replica refuses the reader.
   */
  default Reader reader() {
    return caller().reader(() -> refuse(Refusals.notMember(caller())));
  }

  /** Returns such a reader for a user in whose name the caller acts. */
  default Reader readerAs(String user) {
    Runnable onRefused = () -> refuse(caller().refusal(user));
    return caller().proves(user) ? caller().reader(onRefused) : Reader.of(user, onRefused);
  }

  /** Ends the call because of who its caller is. */
  default void refuse(Status why) {
    fail(why);
  }

  /** Returns whether the call has waited for a read confirmation on its way through the gate. */
  default boolean isConfirmed() {
    return false;
  }

  /** Ends the call with an error. Does nothing if the call has ended. */
  void fail(Status status);

  /** Does the same. */
  default void fail(ApiError error) {
    fail(error.status());
  }

  @Override
  default void abort(Status why) {
    fail(why);
  }

  /** Continues when this frontend has applied everything that was committed before. */
  default void whenCurrent(Runnable then) {
    services().reads().whenCurrent(this, then);
  }

  /** Asks a replica. The query is dropped when the call ends. */
  default <T> void ask(Reader reader, Query<T> query, Consumer<T> then) {
    services().ask(reader, query, this, then);
  }
}
