package parley.frontend.fake;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/** A response body that runs the {@link Simulation} while its reader waits. */
public final class StreamedBody extends InputStream
    implements HttpResponse.BodySubscriber<InputStream> {
  public static final BodyHandler<InputStream> HANDLER = head -> new StreamedBody();

  private final ByteBuf received = Unpooled.buffer();
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private Flow.Subscription subscription;

  @Override
  public int read() {
    return awaitBytes() ? received.readUnsignedByte() : -1;
  }

  @Override
  public int read(byte[] into, int offset, int length) {
    if (length > 0 && !awaitBytes()) {
      return -1;
    }
    int count = Math.min(length, available());
    received.readBytes(into, offset, count);
    return count;
  }

  private boolean awaitBytes() {
    Simulation.stepUntil(() -> received.isReadable() || end.isDone());
    if (!received.isReadable()) {
      end.join();
    }
    return received.isReadable();
  }

  @Override
  public int available() {
    return received.readableBytes();
  }

  @Override
  public void close() {
    subscription.cancel();
  }

  @Override
  public CompletionStage<InputStream> getBody() {
    return CompletableFuture.completedStage(this);
  }

  @Override
  public void onSubscribe(Flow.Subscription opened) {
    subscription = opened;
  }

  @Override
  public void onNext(List<ByteBuffer> parts) {
    parts.forEach(received::writeBytes);
  }

  @Override
  public void onError(Throwable error) {
    end.completeExceptionally(error);
  }

  @Override
  public void onComplete() {
    end.complete(null);
  }
}
