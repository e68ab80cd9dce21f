package parley.frontend.pictures;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import parley.frontend.loop.Platform;

/**
 * Draws users' pictures anew. Nothing of a file survives except the visible picture: no place, no
 * camera, no hidden preview. It draws one picture at a time on its own thread, because each one
 * needs much memory and processor time. Any thread may call.
 */
public final class PictureTranscoder {
  /** Far more than the uploads that a frontend reads at once. */
  private static final int QUEUED_MAX = 64;

  private final Executor thread;

  /** Creates a transcoder with a thread of this platform. */
  public PictureTranscoder(Platform platform) {
    thread = platform.newPool("pictures", 1, QUEUED_MAX);
  }

  /**
   * Draws a picture after all earlier ones. The caller must not let more than 64 pictures wait.
   *
   * @param file the file as the user sent it
   * @return fails with an {@link UnreadablePictureException} if the file is no readable picture
   */
  public CompletableFuture<TranscodedPicture> transcode(byte[] file) {
    return inTurn(() -> draw(file));
  }

  /** Does the same for a link preview, whose picture is small, opaque and still. */
  public CompletableFuture<TranscodedPicture> transcodePreview(byte[] file) {
    return inTurn(() -> {
      BareFile bareFile = BareFile.of(file);
      return Drawing.transcodePreview(PixelReader.read(bareFile), bareFile.orientation());
    });
  }

  /** Makes a {@link LogoFile} from a picture that this class has re-encoded before. */
  public CompletableFuture<byte[]> transcodeLogo(byte[] picture, int bytesMax) {
    return inTurn(() -> LogoFile.of(PixelReader.read(BareFile.of(picture)), bytesMax));
  }

  private <T> CompletableFuture<T> inTurn(Callable<T> drawing) {
    CompletableFuture<T> result = new CompletableFuture<>();
    thread.execute(() -> {
      try {
        result.complete(drawing.call());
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
}
