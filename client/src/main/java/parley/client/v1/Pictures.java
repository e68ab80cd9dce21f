package parley.client.v1;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * Uploads pictures of one user, and posts them. Only users with a password can do that.
 *
 * <p>The cluster removes a picture that neither a post nor a profile has shown for two days. {@link
 * Accounts#showPicture} shows one in the user's profile.
 */
public interface Pictures {

  /**
   * Uploads a {@value parley.common.PictureFormats#NAMES} of up to 8 MB.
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
   * Posts a text with up to four of the user's pictures, exactly once, and returns the index. The
   * post has no order among posts of an {@link Outbox}.
   */
  CompletableFuture<Long> post(NewPost post, List<Picture> pictures);
}
