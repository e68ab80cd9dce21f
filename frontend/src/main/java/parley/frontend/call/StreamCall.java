package parley.frontend.call;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import parley.frontend.error.ApiError;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.Reader;
import parley.frontend.timing.CallOutcome;
import parley.frontend.timing.CallTimer;
import parley.frontend.timing.Wait;

/**
 * Takes a stream's events from gRPC's threads to the loop, many at a time, and its messages back.
 *
 * <pre>
 * IDENTIFYING → AWAITING_TURN → OPEN → HALF_CLOSED → CLOSED
 *
 * IDENTIFYING    becomes AWAITING_TURN  when the gate has decided about the caller
 * AWAITING_TURN  becomes OPEN           when the rate limit admits the call: the handler begins
 * OPEN           becomes HALF_CLOSED    when the handler has all that the client sent
 * each of them   becomes CLOSED         when either side ends the stream, or the gate does
 * </pre>
 *
 * <p>The inbox cannot grow beyond the messages that were requested. At most one signal for each
 * stream waits in the loop's mailbox. gRPC calls the methods of {@link ServerCall.Listener}, and
 * the loop calls all others. On a closed stream they do nothing.
 *
 * @param <Q> the messages of the client
 * @param <R> the messages for the client
 */
public final class StreamCall<Q, R> extends IncomingCall<Q, R> {

  /**
   * With this many unread bytes, a client gets no further messages. Each stream may hold this
   * memory.
   */
  public static final int UNREAD_BYTES = 16 << 10;

  /** The messages, then the half-close or the cancellation, in the order of their arrival. */
  private final ConcurrentLinkedQueue<Consumer<StreamHandler<Q>>> inbox =
      new ConcurrentLinkedQueue<>();

  private final AtomicBoolean signalled = new AtomicBoolean();
  private volatile boolean cancelled;
  private volatile boolean readyAgain;

  /** The loop owns this field and all below. */
  private State state = State.IDENTIFYING;

  /** Null until the stream is open. */
  private StreamHandler<Q> handler;

  /** Null until the gate has let the stream in. */
  private Gate.Pass pass;

  private long held;

  /** Whether the opening has been counted. */
  private boolean isCounted;

  /** The timers of the posts without a result, oldest first. */
  private final Deque<CallTimer> posts = new ArrayDeque<>(0);

  /** The method under which posts are counted; null before the first one. */
  private String postMethod;

  /** Whether the client must wait before it may send further posts. */
  private boolean pausing;

  private enum State {
    IDENTIFYING,
    AWAITING_TURN,
    OPEN,
    HALF_CLOSED,
    CLOSED
  }

  private StreamCall(
      ServerCall<Q, R> call,
      FrontendLoop loop,
      FrontendServices services,
      Door door,
      Q unreadable) {
    super(call, loop, services, door, unreadable);
  }

  /**
   * @param unreadable stands for unreadable messages; compare it by identity
   * @param opener creates the handler, on the loop, as soon as the stream is open
   */
  static <Q, R> ServerCall.Listener<Q> start(
      ServerCall<Q, R> call,
      Metadata headers,
      FrontendLoop loop,
      FrontendServices services,
      Door door,
      Q unreadable,
      Function<StreamCall<Q, R>, StreamHandler<Q>> opener) {
    StreamCall<Q, R> started = new StreamCall<>(call, loop, services, door, unreadable);
    call.setOnReadyThreshold(UNREAD_BYTES);
    call.sendHeaders(new Metadata());
    Credentials credentials = door.credentials(headers, call.getAttributes());
    loop.execute(() -> started.guard(() -> started.begin(credentials, opener)));
    return started;
  }

  @Override
  public void onMessage(Q message) {
    inbox.add(message == unreadable ? StreamHandler::onUnreadable : to -> to.onMessage(message));
    signal();
  }

  @Override
  public void onHalfClose() {
    inbox.add(to -> {
      become(State.HALF_CLOSED);
      to.onHalfClose();
    });
    signal();
  }

  @Override
  public void onCancel() {
    cancelled = true;
    inbox.add(StreamHandler::onCancel);
    signal();
  }

  @Override
  public void onReady() {
    readyAgain = true;
    signal();
  }

  private void begin(Credentials credentials, Function<StreamCall<Q, R>, StreamHandler<Q>> opener) {
    // A client that never tries again may wait for a frontend's start as long as it likes.
    boolean isLimited =
        credentials.authorization() != null
            || services.gate().isReady()
            || door.turn() != Turn.IN_THE_END;
    Gate.Entrant atGate =
        new Gate.Entrant() {
          @Override
          public boolean isPending() {
            return state == State.IDENTIFYING;
          }

          @Override
          public void abort(Status why) {
            StreamCall.this.abort(why);
          }

          @Override
          public CallTimer timer() {
            return StreamCall.this.timer();
          }

          @Override
          public void onAdmitted(Gate.Pass given) {
            pass = given;
            awaitTurn(given.principal(), () -> open(opener));
          }

          @Override
          public void onRefused(Principal principal, Status why) {
            awaitTurn(principal, () -> refuse(why));
          }

          @Override
          public boolean hasEntered() {
            return handler != null && handler.hasEntered();
          }

          @Override
          public void onShutOut(Status why) {
            refuse(why);
          }
        };
    services.gate().admit(credentials, door, null, atGate);
    if (state == State.IDENTIFYING && isLimited && !services.openCalls().add(this)) {
      close(OpenCalls.TOO_MANY);
    }
  }

  private void awaitTurn(Principal principal, Runnable then) {
    if (state == State.CLOSED) {
      return;
    }
    become(State.AWAITING_TURN);
    long waitMs =
        services
            .fairRateLimit()
            .takeCall(FairRateLimit.client(principal, connection()), address(), Turn.SOON);
    if (waitMs > FairRateLimit.CALL_WAIT_MS) {
      afterLimit(waitMs, () -> awaitTurn(principal, then));
    } else if (waitMs > 0) {
      // The call is counted already. Asking again would put it at the end of the queue.
      afterLimit(
          waitMs,
          () -> {
            if (isPending()) {
              then.run();
            }
          });
    } else {
      then.run();
    }
  }

  private void open(Function<StreamCall<Q, R>, StreamHandler<Q>> opener) {
    become(State.OPEN);
    handler = opener.apply(this);
    drain();
  }

  /** Ends the stream because of who its caller is. */
  private void refuse(Status why) {
    if (handler == null) {
      close(door.worded(why));
    } else if (state != State.CLOSED) {
      handler.onBroken(door.worded(why));
    }
  }

  private void become(State next) {
    if (state == State.IDENTIFYING) {
      services.openCalls().remove(this);
    }
    state = next;
  }

  @Override
  public void giveUp(Status status) {
    close(status);
  }

  @Override
  public boolean isPending() {
    return state != State.CLOSED;
  }

  /**
   * Tells the handler in a later task, because the fanout may be iterating over its subscription.
   */
  @Override
  public void abort(Status why) {
    if (isPending()) {
      close(why);
      if (handler != null) {
        loop.execute(() -> handler.onBroken(why));
      }
    }
  }

  /** Returns the identity behind the stream. */
  public Principal caller() {
    return pass.principal();
  }

  /** See {@link PendingCall#isConfirmed}. */
  public boolean isConfirmed() {
    return pass.isConfirmed;
  }

  /** Returns when an HTTP client asked for this stream, if the frontend was serving then. */
  public Optional<Arrival> arrival() {
    return Optional.ofNullable(call.getAttributes().get(Arrival.KEY));
  }

  /** Returns the caller as a reader, like {@link PendingCall#reader}. */
  public Reader reader() {
    return caller().reader(() -> refuse(Refusals.notMember(caller())));
  }

  /**
   * Requests further posts as soon as the author's share has room for them, which is mostly at
   * once. Until then HTTP/2's flow control makes the client wait. Does nothing after the client's
   * half-close.
   *
   * @param post requests further posts; called once, even if this method is called often
   */
  public void inTurn(String author, Runnable post) {
    if (pausing || state != State.OPEN) {
      return;
    }
    long waitMs = services.fairRateLimit().postWaitMs(author, address());
    if (waitMs == 0) {
      post.run();
      return;
    }
    pausing = true;
    after(
        waitMs,
        () -> {
          pausing = false;
          inTurn(author, post);
        });
  }

  /** Begins to time a post, which counts as a call of its own. */
  public void onPostTaken() {
    countOpening(Status.OK);
    if (postMethod == null) {
      postMethod = call.getMethodDescriptor().getBareMethodName() + "/post";
    }
    CallTimer post = services.meter().start(api(), postMethod, false);
    post.begin(Wait.COMMIT);
    posts.add(post);
  }

  /** Counts the oldest post that was {@linkplain #onPostTaken taken}. */
  public void onPostDecided(CommandResult result) {
    if (!posts.isEmpty()) {
      posts.remove().finish(result.succeeded() ? CallOutcome.OK : CallOutcome.REFUSED);
    }
  }

  /** A stream counts as a call until its first answer, its first post or its end. */
  private void countOpening(Status status) {
    if (!isCounted) {
      isCounted = true;
      count(status);
    }
  }

  /** Returns the opening's timer, and later that of the post behind which the others wait. */
  @Override
  public CallTimer timer() {
    return isCounted ? Objects.requireNonNullElse(posts.peek(), CallTimer.NONE) : super.timer();
  }

  /** Returns whether the client has sent everything, and the stream is still open. */
  public boolean isHalfClosed() {
    return state == State.HALF_CLOSED;
  }

  /** Lets the client send further messages. */
  public void request(int messages) {
    call.request(messages);
  }

  /** Returns whether gRPC can send a message at once, without queueing it. */
  public boolean isReady() {
    return state != State.CLOSED && call.isReady();
  }

  /** Returns whether the client speaks HTTP, so that its call is inside this process. */
  public boolean isInProcess() {
    return call.getAttributes().get(Connections.HTTP) != null;
  }

  /** Sends a message. */
  public void send(R message) {
    if (state != State.CLOSED) {
      countOpening(Status.OK);
      call.sendMessage(message);
    }
  }

  /**
   * Adds to the memory that is held for the client until the stream ends; a negative number frees
   * some.
   */
  public void hold(long bytes) {
    if (state != State.CLOSED) {
      held += bytes;
      call.getAttributes().get(Connections.HELD).accept(bytes);
    }
  }

  /** Ends the stream. */
  public void close(Status status) {
    if (state != State.CLOSED) {
      hold(-held);
      become(State.CLOSED);
      countOpening(status);
      while (!posts.isEmpty()) {
        posts.remove().finish(CallOutcome.of(status));
      }
      if (pass != null) {
        pass.leave();
      }
      // A client that is gone hears nothing. Its connection's thread may have ended, too.
      if (!cancelled) {
        call.close(status, ApiError.trailers(status));
      }
    }
  }

  private void signal() {
    if (signalled.compareAndSet(false, true)) {
      loop.execute(() -> guard(this::drain));
    }
  }

  private void drain() {
    signalled.set(false);
    if (handler == null) {
      if (cancelled) {
        close(Status.CANCELLED);
      }
      return;
    }
    for (var event = inbox.poll(); event != null; event = inbox.poll()) {
      if (state != State.CLOSED) {
        event.accept(handler);
      }
    }
    if (readyAgain) {
      readyAgain = false;
      handler.onReady();
    }
  }
}
