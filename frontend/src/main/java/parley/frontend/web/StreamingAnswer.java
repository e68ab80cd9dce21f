package parley.frontend.web;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import parley.frontend.error.Bugs;

/**
 * Passes a stream's messages on to an HTTP client. It requests the next one when the client can
 * take more. On the connection's thread only.
 *
 * <p>The answer begins with the first message. So HTTP's status can still report an error before
 * it.
 */
class StreamingAnswer<R> extends ClientCall.Listener<R> {
  private final ClientCall<?, R> call;
  private final String type;
  private final Function<R, CompletionStage<String>> text;
  private final CompletableFuture<Response> response = new CompletableFuture<>();
  private final CompletableFuture<Response.Outlet> client = new CompletableFuture<>();

  /** Completes when the client has got the last message. */
  private CompletionStage<Void> sent = CompletableFuture.completedStage(null);

  /** The error with which this side has ended the call; null if it has not. */
  private StatusRuntimeException refusal;

  StreamingAnswer(ClientCall<?, R> call, String type, Function<R, CompletionStage<String>> text) {
    this.call = call;
    this.type = type;
    this.text = text;
  }

  final CompletionStage<Response> response() {
    return response;
  }

  /**
   * Returns the last text for a client whose answer has begun. By default there is none. The client
   * then asks again from its last position, and gets the error.
   */
  String farewell(StatusRuntimeException why) {
    return "";
  }

  /** Ends the call, and tells the client why. */
  final void refuse(StatusRuntimeException why) {
    refusal = why;
    call.cancel("the client's request cannot be passed on", why);
  }

  @Override
  public final void onMessage(R message) {
    sent =
        CompletableFuture.completedStage(message)
            .thenCompose(text)
            .thenCompose(words -> {
              begin();
              return client.thenAccept(to -> to.send(words, () -> call.request(1)));
            });
    sent.exceptionally(why -> {
      Bugs.maybeReport("A live stream", why);
      call.cancel("a message cannot be handed on", why);
      return null;
    });
  }

  @Override
  public final void onClose(Status status, Metadata details) {
    StatusRuntimeException why = refusal == null ? status.asRuntimeException(details) : refusal;
    sent.whenComplete((done, failure) -> end(status.isOk(), why));
  }

  /** Begins the answer. A second call does nothing. */
  private void begin() {
    response.complete(Response.live(type, client::complete));
  }

  private void end(boolean well, StatusRuntimeException why) {
    if (well) {
      begin();
    } else {
      response.completeExceptionally(why);
    }
    client.thenAccept(to -> {
      to.send(well ? "" : farewell(why), () -> {});
      to.end();
    });
  }
}
