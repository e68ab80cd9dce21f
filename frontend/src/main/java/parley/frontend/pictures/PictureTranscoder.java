package parley.frontend.pictures;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Draws users' pictures anew. Nothing of a file survives except the visible picture: no place, no
 * camera, no hidden preview. It draws one picture at a time on its own thread, because each one
 * needs much memory and processor time. Any thread may call.
 */
public final class PictureTranscoder implements AutoCloseable {
  private static final int IDLE_S = 10;

  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          1, 1, IDLE_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), PictureTranscoder::thread);

  public PictureTranscoder() {
    thread.allowCoreThreadTimeOut(true);
  }

  private static Thread thread(Runnable work) {
    Thread thread = new Thread(work, "pictures");
    thread.setDaemon(true);
    return thread;
  }

  /**
   * Draws a picture after all earlier ones. This queue has no limit. The caller must limit how many
   * pictures wait.
   *
   * @param file the file as the user sent it
   * @return fails with an {@link UnreadablePictureException} if the file is no readable picture
   */
  public CompletableFuture<TranscodedPicture> transcode(byte[] file) {
    CompletableFuture<TranscodedPicture> result = new CompletableFuture<>();
    thread.execute(
        () -> {
          try {
            result.complete(draw(file));
          } catch (Throwable e) {
            result.completeExceptionally(e);
          }
        });
    return result;
  }

  private static TranscodedPicture draw(byte[] file) throws UnreadablePictureException {
    BareFile bareFile = BareFile.of(file);
    return bareFile.isMoving()
        ? MovingGif.transcode(bareFile)
        : Drawing.transcode(PixelReader.read(bareFile), bareFile.orientation());
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
