package parley.client.v1;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Uploads pictures, videos and sound files of one user, and posts them. Only users with a password
 * can do that.
 *
 * <p>The cluster removes a picture that neither a post nor a profile has shown for two days. {@link
 * Accounts#showPicture} shows one in the user's profile.
 */
public interface Pictures {

  /**
   * The state of a clip that is not ready yet.
   *
   * @param ahead until it has begun: how many conversions come before it at its host
   */
  record Conversion(boolean hasBegun, int ahead) {}

  /**
   * Uploads a {@value parley.common.host.PictureFormats#NAMES} of up to 8 MB.
   *
   * <p>If the connection breaks before the whole file was sent, the upload begins again at another
   * frontend. If it breaks later, the upload fails and is not repeated. The file may have crashed
   * the frontend, and would crash the next one.
   *
   * @param description describes the picture in up to 1,500 characters; may be empty
   * @param sent receives the number of bytes sent so far, on a thread of the client
   */
  CompletableFuture<Picture> upload(byte[] file, String description, LongConsumer sent);

  /** Uploads a file of this machine. */
  CompletableFuture<Picture> upload(Path file, String description, LongConsumer sent);

  /** Uploads a picture without reporting progress. */
  default CompletableFuture<Picture> upload(byte[] file, String description) {
    return upload(file, description, sent -> {});
  }

  /** Uploads a file of this machine without reporting progress. */
  default CompletableFuture<Picture> upload(Path file, String description) {
    return upload(file, description, sent -> {});
  }

  /**
   * Uploads a clip, which is a video or a sound file, and returns its id for {@link #awaitClip}. It
   * reads the file piece by piece, and treats broken connections as {@link #upload(byte[], String,
   * LongConsumer)} does. Cancelling the result ends the upload.
   */
  default CompletableFuture<Long> uploadClip(Path file, String description, LongConsumer sent) {
    throw new UnsupportedOperationException("this client has no clips");
  }

  /**
   * Waits until a clip is converted and durable, which may take minutes. Any frontend can report
   * that. If the host that has the original fails, the {@link ParleyException#reason} is {@code
   * CLIP_LOST}, and the file must be uploaded again. Cancelling the result ends only the wait.
   *
   * @param states receives the state about twice a second, on a thread of the client
   */
  default CompletableFuture<Picture> awaitClip(long id, Consumer<Conversion> states) {
    throw new UnsupportedOperationException("this client has no clips");
  }

  /** Ends the conversion of a clip, and deletes its original. Has no effect on a converted one. */
  default CompletableFuture<Void> cancelClip(long id) {
    throw new UnsupportedOperationException("this client has no clips");
  }

  /**
   * Posts a text with up to four of the user's pictures or one clip, exactly once, and returns the
   * index. The post has no order among posts of an {@link Outbox}.
   */
  CompletableFuture<Long> post(NewPost post, List<Picture> pictures);
}
