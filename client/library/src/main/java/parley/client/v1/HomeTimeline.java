package parley.client.v1;

import java.util.List;
import java.util.Optional;

/**
 * One page of a home timeline, newest first.
 *
 * @param next the token of the page with older posts; empty on the last page
 * @param cursor begins a subscription that continues after the newest page
 */
public record HomeTimeline(List<Post> posts, Optional<String> next, String cursor) {
  public HomeTimeline {
    posts = List.copyOf(posts);
  }
}
