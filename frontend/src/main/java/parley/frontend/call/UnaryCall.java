package parley.frontend.call;

import com.google.protobuf.MessageLite;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import parley.frontend.error.ApiError;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.CommandLane;
import parley.frontend.timing.CallTimer;
import parley.proto.v1.ErrorReason;

/**
 * Takes a call with one request from gRPC's threads to the loop, and its reply back.
 *
 * @param <Q> the request
 * @param <R> the reply
 */
public final class UnaryCall<Q, R> extends IncomingCall<Q, R> implements PendingCall {
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final int PAUSE_MS = 20;
  private static final Runnable NOTHING = () -> {};

  /** A long reply counts as a further call for every 16 KB. */
  private static final int BYTES_PER_CALL = 16 << 10;

  private final Credentials credentials;
  private final BiConsumer<UnaryCall<Q, R>, Q> handler;
  private Q request;

  /** The loop owns this field and all below. */
  private boolean done;

  /** Null until the gate has let the call in. */
  private Gate.Pass pass;

  /** The name under which the rate limit knows the caller. */
  private String client;

  private Runnable onGone = NOTHING;
  private Runnable takeBack = NOTHING;
  private Runnable onEnd = NOTHING;

  UnaryCall(
      ServerCall<Q, R> call,
      Metadata headers,
      FrontendLoop loop,
      FrontendServices services,
      Door door,
      Q unreadable,
      BiConsumer<UnaryCall<Q, R>, Q> handler) {
    super(call, loop, services, door, unreadable);
    this.credentials = door.credentials(headers, call.getAttributes());
    this.handler = handler;
    // Request two messages, so that gRPC notices a client that wrongly sends a second one.
    call.request(2);
  }

  @Override
  public void onMessage(Q message) {
    request = message;
  }

  @Override
  public void onHalfClose() {
    if (request == null) {
      close(new ApiError(ErrorReason.MALFORMED_REQUEST, "no request was sent").status());
    } else if (!loop.offer(() -> guard(this::begin))) {
      close(OpenCalls.TOO_MANY);
    }
  }

  @Override
  public void onCancel() {
    loop.execute(this::leave);
  }

  /** Returns the token that the client has sent. Only {@link #caller} tells whether it is valid. */
  public Optional<AccessToken> token() {
    return AccessToken.in(credentials.authorization());
  }

  /** See {@link OwnMachine}. */
  public boolean isFromOwnMachine() {
    return !credentials.isForwarded()
        && OwnMachine.owns(call.getAttributes(), services.thisHost().proxies());
  }

  @Override
  public boolean isPending() {
    return !done;
  }

  @Override
  public Principal caller() {
    return pass.principal();
  }

  @Override
  public boolean isConfirmed() {
    return pass.isConfirmed;
  }

  /**
   * Sets the task to run if the call ends without a reply, because the client left or waited too
   * long. The call then waits for its result, as after a write, even if its caller is shut out.
   */
  public void onGone(Runnable task) {
    onGone = task;
  }

  /**
   * Sends a write, by default in the caller's name, and takes it back if the client leaves. HTTP
   * clients repeat a request at another host, often without a key, so their commands are not resent
   * either.
   *
   * @throws ApiError if the write is too large, or exceeds a limit for posts
   */
  public void submit(Write wanted, Consumer<CommandResult> listener) {
    if (done) {
      return;
    }
    Write write = wanted.by(caller()).via(host());
    services.writer().check(write);
    if (write.isPost()) {
      takePost(write.commands().get(0).user());
    }
    CommandLane lane = services.writer().send(write, this, listener);
    takeBack = call.getAttributes().get(Connections.HTTP) == null ? lane::withdraw : lane::abandon;
  }

  private void takePost(String author) {
    if (!services.openCalls().addPost(this)) {
      throw ApiError.of(OpenCalls.TOO_MANY);
    }
    long waitMs = services.fairRateLimit().postWaitMs(author, address());
    if (waitMs > 0) {
      throw services.fairRateLimit().postRefusal(waitMs);
    }
    services.fairRateLimit().takePost(author, address());
  }

  /** Sets the task to run when the call ends in any way. */
  public void onEnd(Runnable task) {
    onEnd = task;
  }

  /** Ends the call with a reply. */
  public void reply(R reply) {
    reply(reply, new Metadata());
  }

  /** Does the same with response headers. */
  public void reply(R reply, Metadata headers) {
    int bytes = bytes(reply); // This may throw, and a finished call cannot fail any more.
    if (finish()) {
      services.fairRateLimit().takeAnswer(client, address(), bytes / BYTES_PER_CALL);
      call.sendHeaders(headers);
      call.sendMessage(reply);
      close(Status.OK);
    }
  }

  private static int bytes(Object reply) {
    return reply instanceof MessageLite message
        ? message.getSerializedSize()
        : ((byte[]) reply).length;
  }

  /**
   * Runs a task that creates a large reply. It waits until clients have read enough of earlier
   * replies, but at most 3 s.
   */
  public void inTurn(Runnable task) {
    if (done) {
      return;
    }
    if (services.openCalls().hasRoom() || loop.nanoTime() - startedNanos() > PATIENCE_NANOS) {
      task.run();
    } else {
      after(PAUSE_MS, () -> inTurn(task));
    }
  }

  @Override
  public void fail(Status status) {
    if (finish()) {
      close(status);
    }
  }

  @Override
  public void refuse(Status why) {
    fail(door.worded(why));
  }

  @Override
  public void giveUp(Status status) {
    Runnable gone = onGone;
    fail(status);
    takeBack.run();
    gone.run();
  }

  @Override
  public void abort(Status why) {
    if (!done) {
      giveUp(why);
    }
  }

  private void begin() {
    if (done) {
      return;
    }
    // The call may wait long. Its handler keeps only the parts of the request that it needs.
    Q taken = request;
    request = null;
    if (!services.openCalls().add(this)) {
      fail(OpenCalls.TOO_MANY);
    } else if (taken == unreadable) {
      fail(
          new ApiError(
                  ErrorReason.MALFORMED_REQUEST,
                  "the request can't be read: it must be valid UTF-8, and smaller than 128 KB")
              .status());
    } else {
      services.gate().admit(credentials, door, taken, new AtGate(taken));
    }
  }

  /** This call as the gate sees it. */
  private final class AtGate implements Gate.Entrant {
    /** Null once the call is in, because its pass keeps this object. */
    private Q taken;

    AtGate(Q taken) {
      this.taken = taken;
    }

    @Override
    public boolean isPending() {
      return !done;
    }

    @Override
    public void abort(Status why) {
      UnaryCall.this.abort(why);
    }

    @Override
    public CallTimer timer() {
      return UnaryCall.this.timer();
    }

    @Override
    public void onAdmitted(Gate.Pass given) {
      Q admitted = taken;
      taken = null;
      pass = given;
      client = FairRateLimit.client(given.principal(), connection());
      answerInTurn(() -> handler.accept(UnaryCall.this, admitted));
    }

    @Override
    public void onRefused(Principal principal, Status why) {
      client = FairRateLimit.client(principal, connection());
      answerInTurn(() -> refuse(why));
    }

    @Override
    public boolean hasEntered() {
      return false;
    }

    /** A command may have taken effect just before. The state machine refuses later ones. */
    @Override
    public void onShutOut(Status why) {
      if (onGone == NOTHING && takeBack == NOTHING) {
        refuse(why);
      }
    }
  }

  /**
   * Answers the call when the rate limit admits it. A refusal waits, too, so that a client cannot
   * repeat it at once.
   */
  private void answerInTurn(Runnable answer) {
    if (done) {
      return;
    }
    long waitMs = services.fairRateLimit().takeCall(client, address(), door.turn());
    if (waitMs == 0) {
      answer.run();
    } else if (waitMs <= FairRateLimit.CALL_WAIT_MS) {
      afterLimit(
          waitMs,
          () -> {
            if (!done) {
              answer.run();
            }
          });
    } else if (door.turn() == Turn.IN_THE_END) {
      afterLimit(waitMs, () -> answerInTurn(answer));
    } else {
      ApiError refusal = services.fairRateLimit().callRefusal(waitMs);
      afterLimit(FairRateLimit.CALL_WAIT_MS, () -> fail(refusal));
    }
  }

  private void leave() {
    if (finish()) {
      count(Status.CANCELLED);
      takeBack.run();
      onGone.run();
    }
  }

  private boolean finish() {
    if (done) {
      return false;
    }
    done = true;
    services.openCalls().remove(this);
    if (pass != null) {
      pass.leave();
    }
    onEnd.run();
    return true;
  }

  private void close(Status status) {
    count(status);
    call.close(status, ApiError.trailers(status));
  }
}
