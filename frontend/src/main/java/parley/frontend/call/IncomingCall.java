package parley.frontend.call;

import com.google.common.base.Strings;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.Status;
import parley.frontend.error.Requester;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.timing.CallOutcome;
import parley.frontend.timing.CallTimer;
import parley.frontend.timing.Wait;

/** Keeps what unary calls and streams alike know of their client and their method. */
public abstract class IncomingCall<Q, R> extends ServerCall.Listener<Q>
    implements OpenCalls.OpenCall, Requester {
  final ServerCall<Q, R> call;
  final FrontendLoop loop;
  final FrontendServices services;
  final Door door;

  /** Stands for unreadable messages; compare it by identity. */
  final Q unreadable;

  private final long startedNanos;
  private final String address;

  /** The call's own timer, or that of its HTTP request. */
  private final CallTimer timer;

  IncomingCall(
      ServerCall<Q, R> call,
      FrontendLoop loop,
      FrontendServices services,
      Door door,
      Q unreadable) {
    this.call = call;
    this.loop = loop;
    this.services = services;
    this.door = door;
    this.unreadable = unreadable;
    this.startedNanos = loop.nanoTime();
    this.address = Connections.address(call);
    MethodDescriptor<Q, R> method = call.getMethodDescriptor();
    CallTimer ofRequest = call.getAttributes().get(CallTimer.KEY);
    timer =
        ofRequest != null
            ? ofRequest
            : services
                .meter()
                .start(api(), method.getBareMethodName(), method.getType() != MethodType.UNARY);
  }

  final CallTimer.Api api() {
    if (call.getAttributes().get(CallTimer.KEY) != null) {
      return CallTimer.Api.HTTP;
    }
    return call.getMethodDescriptor().getFullMethodName().startsWith("hw2.")
        ? CallTimer.Api.HW2
        : CallTimer.Api.GRPC;
  }

  @Override
  public CallTimer timer() {
    return timer;
  }

  /** Counts the call, unless it is a part of an HTTP request, which is counted as a whole. */
  final void count(Status status) {
    if (api() != CallTimer.Api.HTTP) {
      timer.finish(CallOutcome.of(status));
    }
  }

  /** Runs a step after a wait that the rate limit demands. */
  final void afterLimit(long waitMs, Runnable step) {
    after(waitMs, timer().during(Wait.RATE_LIMIT, step));
  }

  /** Runs a step of this call after at least this time. */
  public final void after(long delayMs, Runnable step) {
    loop.after(delayMs, () -> guard(step));
  }

  public final FrontendServices services() {
    return services;
  }

  @Override
  public final long startedNanos() {
    return startedNanos;
  }

  @Override
  public final String address() {
    return address;
  }

  /**
   * Returns the host by which the client reaches this one, such as {@code host1:8055}. A client may
   * write anything there.
   */
  public final String host() {
    return Strings.nullToEmpty(call.getAuthority());
  }

  /** Returns the id of the call's connection. */
  public final long connection() {
    return Connections.of(call);
  }
}
