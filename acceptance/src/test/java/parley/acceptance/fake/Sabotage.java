package parley.acceptance.fake;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import parley.client.v1.Post;

/** Spoils what hosts tell their users. Calls about one reader come one after the other. */
public interface Sabotage {
  /** Spoils nothing. */
  Sabotage NONE = (reader, post) -> List.of(post);

  /** Returns the posts that a reader receives in place of a live post. */
  List<Post> deliver(String reader, Post post);

  /** Returns what a user of the library learns about a post that was committed at this index. */
  default CompletableFuture<Long> acknowledge(String author, long index) {
    return CompletableFuture.completedFuture(index);
  }
}
