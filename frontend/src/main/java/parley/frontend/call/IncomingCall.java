package parley.frontend.call;

import com.google.common.base.Strings;
import io.grpc.ServerCall;
import parley.frontend.error.Requester;
import parley.frontend.loop.FrontendLoop;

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
