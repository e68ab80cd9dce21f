package parley.frontend.v1.steps;

import com.google.protobuf.Message;
import io.grpc.Status;
import java.util.function.Consumer;
import parley.frontend.call.AccessControl;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.OpenCalls;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.frontend.call.StreamCall;
import parley.frontend.call.StreamHandler;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.timing.CallTimer;
import parley.proto.v1.ErrorReason;

/**
 * A stream whose first message names its purpose and its user.
 *
 * <pre>
 * AWAITING_OPENING → FINDING_USER → OPEN → REFUSING → CLOSED
 *
 * AWAITING_OPENING  becomes FINDING_USER  at the first message
 * FINDING_USER      becomes OPEN          when the user exists and admits the client
 * OPEN              becomes REFUSING      when earlier work is still to be answered before an error
 * each of them      becomes CLOSED        when either side ends the stream, or finding takes too long
 * </pre>
 *
 * <p>Owned by the loop.
 *
 * @param <Q> the messages of the client
 * @param <R> the messages for the client
 */
public abstract class OpeningStream<Q extends Message, R>
    implements StreamHandler<Q>, PendingCall, OpenCalls.OpenCall {
  protected final FrontendServices services;
  private final UserNames userNames;
  private final StreamCall<Q, R> client;
  private State state = State.AWAITING_OPENING;
  private long firstNanos;
  private AccessControl.UserStream userStream;

  protected enum State {
    AWAITING_OPENING,
    FINDING_USER,
    OPEN,
    REFUSING,
    CLOSED
  }

  protected OpeningStream(UserNames userNames, StreamCall<Q, R> client) {
    this.services = client.services();
    this.userNames = userNames;
    this.client = client;
  }

  /** Handles the first message. Becomes {@link State#OPEN} once the stream can be opened. */
  protected abstract void onFirst(Q message);

  /** Handles a later message. A stream that requests only one gets none. */
  protected void onFurther(Q message) {
    throw new IllegalStateException("a message has come that was not requested");
  }

  /** The client has sent its first message, and will send nothing more. */
  protected void onLast() {}

  /** Frees everything that the stream holds. */
  protected abstract void onEnd();

  /**
   * Continues in the name of a user who exists and admits the client. Ends the stream later if the
   * client loses its access.
   */
  protected final void enter(NamedUser user, Consumer<PrivateAccount> then) {
    ReadBarrier.whenAdmitted(this, user, account -> onAdmitted(user, account, then));
  }

  /** Does the same, but reuses the account if the gate has just read it to check the token. */
  protected final void enterCached(NamedUser user, Consumer<PrivateAccount> then) {
    AccessControl access = services.access();
    access
        .cached(user.name())
        .filter(account -> client.isConfirmed() && caller().proves(user.name()))
        .filter(account -> access.admits(caller(), user.name(), account))
        .ifPresentOrElse(account -> onAdmitted(user, account, then), () -> enter(user, then));
  }

  private void onAdmitted(NamedUser user, PrivateAccount account, Consumer<PrivateAccount> then) {
    userStream = services.access().enter(caller(), user.name(), this::end);
    then.accept(account);
  }

  /**
   * Lets a stream that has {@linkplain #enter entered} with its user's token end with that token.
   * It must send nothing while it {@link #isInDoubt}, and gets {@link #onReady} afterwards.
   */
  protected final void endWithToken() {
    userStream.needToken(() -> guard(this::onReady));
  }

  /** See {@link AccessControl.UserStream#isInDoubt}. */
  protected final boolean isInDoubt() {
    return userStream != null && userStream.isInDoubt();
  }

  protected final State state() {
    return state;
  }

  protected final void become(State next) {
    if (state == State.FINDING_USER) {
      services.openCalls().remove(this);
    }
    state = next;
  }

  protected final StreamCall<Q, R> client() {
    return client;
  }

  /** Ends the stream. A second call does nothing. */
  protected final void end(Status status) {
    if (state != State.CLOSED) {
      become(State.CLOSED);
      services.access().leave(userStream);
      onEnd();
      client.close(status);
    }
  }

  @Override
  public final void onMessage(Q message) {
    try {
      if (state == State.AWAITING_OPENING) {
        find(message);
      } else {
        onFurther(message);
      }
    } catch (InvalidInput e) {
      fail(e);
    }
  }

  private void find(Q first) {
    become(State.FINDING_USER);
    firstNanos = services.platform().nanoTime();
    if (services.openCalls().add(this)) {
      userNames.find(this, first, this::onFirst);
    } else {
      end(OpenCalls.TOO_MANY);
    }
  }

  @Override
  public final void onUnreadable() {
    end(
        new ApiError(
                ErrorReason.MALFORMED_REQUEST, "the message can't be read: it must be valid UTF-8")
            .status());
  }

  @Override
  public final void onHalfClose() {
    if (state == State.AWAITING_OPENING) {
      end(new ApiError(ErrorReason.MALFORMED_REQUEST, "no message was sent").status());
    } else {
      onLast();
    }
  }

  @Override
  public final void onCancel() {
    end(Status.CANCELLED);
  }

  @Override
  public final boolean hasEntered() {
    return userStream != null;
  }

  @Override
  public final void onBroken(Status status) {
    end(status);
  }

  @Override
  public void giveUp(Status status) {
    end(status);
  }

  @Override
  public final long startedNanos() {
    return firstNanos;
  }

  @Override
  public final String address() {
    return client.address();
  }

  @Override
  public final FrontendServices services() {
    return services;
  }

  @Override
  public final CallTimer timer() {
    return client.timer();
  }

  @Override
  public final boolean isPending() {
    return state != State.CLOSED;
  }

  @Override
  public final Principal caller() {
    return client.caller();
  }

  @Override
  public final void abort(Status why) {
    client.abort(why);
  }

  @Override
  public final void fail(Status status) {
    end(status);
  }
}
