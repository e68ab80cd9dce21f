package parley.client.cli.shared;

import java.util.Optional;
import java.util.concurrent.CompletionException;
import parley.client.v1.Conversations;
import parley.client.v1.ParleyException;
import parley.client.v1.PostDetails;

/** Reads the new text of an edited post, because the notice of an edit has none. */
final class EditedPosts {

  private EditedPosts() {}

  /**
   * Waits for a frontend without a time limit, as a subscription does. Call it only in a listener.
   *
   * @return empty if the post was deleted since
   */
  static Optional<PostDetails> read(Conversations conversations, long index) {
    while (true) {
      try {
        return conversations.post(index).join();
      } catch (CompletionException e) {
        if (!(e.getCause() instanceof ParleyException why
            && why.kind() == ParleyException.Kind.UNREACHABLE)) {
          throw e;
        }
      }
    }
  }
}
