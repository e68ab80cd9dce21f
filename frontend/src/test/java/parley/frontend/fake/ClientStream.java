package parley.frontend.fake;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** A client's end of a stream. It remembers all messages, and takes only so many. */
public class ClientStream<Q, R> implements ClientResponseObserver<Q, R> {

  private final List<R> received = new ArrayList<>();
  private final CompletableFuture<Status> end = new CompletableFuture<>();
  private final int firstRequest;
  private volatile Metadata trailers = new Metadata();
  private ClientCallStreamObserver<Q> out;

  public ClientStream(int firstRequest) {
    this.firstRequest = firstRequest;
  }

  public void send(Q message) {
    out.onNext(message);
  }

  public void take(int messages) {
    out.request(messages);
  }

  public boolean isReady() {
    return out.isReady();
  }

  public void halfClose() {
    out.onCompleted();
  }

  public void cancel() {
    out.cancel("the client goes away", null);
  }

  /** Returns a copy of all messages so far. */
  public List<R> received() {
    synchronized (received) {
      return List.copyOf(received);
    }
  }

  public boolean hasEnded() {
    return end.isDone();
  }

  /** Returns the end without waiting for it. */
  public Future<Status> ending() {
    return end;
  }

  public Status end() {
    return Simulation.finished(end).join();
  }

  /** Returns the trailers that came with the end; call {@link #end} before. */
  public Metadata trailers() {
    return trailers;
  }

  @Override
  public void beforeStart(ClientCallStreamObserver<Q> call) {
    out = call;
    call.disableAutoRequestWithInitial(firstRequest);
  }

  @Override
  public void onNext(R message) {
    synchronized (received) {
      received.add(message);
    }
  }

  @Override
  public void onError(Throwable error) {
    Metadata details = Status.trailersFromThrowable(error);
    trailers = details == null ? new Metadata() : details;
    end.complete(Status.fromThrowable(error));
  }

  @Override
  public void onCompleted() {
    end.complete(Status.OK);
  }
}
