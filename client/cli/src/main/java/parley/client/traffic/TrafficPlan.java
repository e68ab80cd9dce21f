package parley.client.traffic;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Plans the users, follows and posts of a run.
 *
 * @param authors the users who post
 * @param followees the users that each follower follows, and whose posts the follower must receive
 * @param posts the number of posts
 * @param post returns a post by its number, from 0, in order of time
 * @param likes of the first post, while others are made
 */
public record TrafficPlan(
    Set<String> authors,
    Map<String, Set<String>> followees,
    long posts,
    LongFunction<PlannedPost> post,
    PlannedLikes likes) {

  /** Returns all users that must exist. */
  Set<String> users() {
    Set<String> users = new LinkedHashSet<>(authors);
    users.addAll(likes.users());
    followees.forEach((follower, followed) -> {
      users.add(follower);
      users.addAll(followed);
    });
    return users;
  }

  /** Returns the number of all deliveries to followers. */
  public long deliveries() {
    Map<String, Long> followers =
        followees.values().stream()
            .flatMap(Set::stream)
            .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    return LongStream.range(0, posts)
        .map(i -> followers.getOrDefault(post.apply(i).author(), 0L))
        .sum();
  }

  /**
   * A planned post.
   *
   * @param dueNanos the time after the beginning; empty: as soon as possible after the post before
   */
  public record PlannedPost(String author, OptionalLong dueNanos) {}

  /**
   * Planned likes of one post. When all users have liked it, each takes the like back, and so on.
   * This is the same work for the hosts.
   *
   * @param users in their order; empty if there are no likes
   */
  public record PlannedLikes(List<String> users, double perSecond) {
    public static final PlannedLikes NONE = new PlannedLikes(List.of(), 0);

    public PlannedLikes {
      users = List.copyOf(users);
    }
  }
}
