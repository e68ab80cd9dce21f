package example;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import parley.client.v1.ClientOptions;
import parley.client.v1.ParleyClient;
import parley.client.v1.Post;
import parley.client.v1.Subscription;
import parley.client.v1.TimelineListener;

/**
 * Somebody's program that prints a line for each event of a home timeline. It uses only what the
 * first release offered, so it runs with the jars of any release.
 */
public final class WatchingProgram implements TimelineListener {
  /** The first line. All later posts will be printed. */
  public static final String STARTED = "started";

  /** The text of the post that ends the program. */
  public static final String LAST = "the last one";

  private static final long LIFE_MINUTES = 5;

  private final CompletableFuture<Void> complete = new CompletableFuture<>();

  private WatchingProgram() {}

  /** Takes the frontends, the user and the user's token. */
  public static void main(String[] args) throws Exception {
    WatchingProgram program = new WatchingProgram();
    try (ParleyClient client =
            ParleyClient.connect(args[0], ClientOptions.DEFAULT.withToken(args[2]));
        Subscription watch = client.watch(args[1], Optional.empty(), program)) {
      ParleyClient.await(watch.started());
      System.out.println(STARTED);
      CompletableFuture.anyOf(program.complete, watch.ended()).get(LIFE_MINUTES, TimeUnit.MINUTES);
    }
  }

  @Override
  public void onPost(Post post) {
    System.out.println(post.text());
    if (post.text().equals(LAST)) {
      complete.complete(null);
    }
  }

  @Override
  public void onPostRemoved(String author, long index) {
    System.out.println(author + " removed " + index);
  }

  @Override
  public void onAuthorRemoved(String author) {
    System.out.println(author + " is gone");
  }
}
