package parley.client.cli.load;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import parley.client.cli.shared.Seconds;
import parley.client.cli.shared.UserError;
import parley.client.traffic.TrafficPlan;
import parley.client.v1.ParleyException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Measures a cluster under an even load, and checks that it keeps its promises. */
@Command(
    name = "load",
    description = {
      "Measures how fast posts are committed and delivered.",
      "Some users post at a steady rate, and each follower follows all of them.",
      "Everyone can see the posts in the public timeline until they are deleted at the end, also"
          + " after Ctrl-C. The users load-writer-N and load-follower-N stay, because the name of a"
          + " deleted user can't be used again.",
      "Exit status 0: every post was delivered exactly once and in order; 1: some were not."
    },
    footer = {"", "Example: parley load --writers 4 --followers 8 --rate 500 --seconds 30"},
    mixinStandardHelpOptions = true)
public final class LoadCommand implements Callable<Integer> {

  private static final double NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int LIKERS_MAX = 10_000;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private TrafficRun run;

  @Option(
      names = "--writers",
      defaultValue = "4",
      paramLabel = "N",
      description = "Number of users who post (${DEFAULT-VALUE}).")
  private int writers;

  @Option(
      names = "--followers",
      defaultValue = "4",
      paramLabel = "N",
      description = "Number of users who get every post (${DEFAULT-VALUE}).")
  private int followers;

  @Option(
      names = "--rate",
      defaultValue = "100",
      paramLabel = "N",
      description = "Posts per second, of all writers together (${DEFAULT-VALUE}).")
  private double rate;

  @Option(
      names = "--likes",
      defaultValue = "0",
      paramLabel = "N",
      description =
          "Likes per second on one of the posts (${DEFAULT-VALUE}), by up to 10,000 more users,"
              + " load-liker-N, who also stay.")
  private double likes;

  @Option(
      names = "--seconds",
      defaultValue = "10",
      paramLabel = "SECONDS",
      converter = Seconds.class,
      description = "How long to post (${DEFAULT-VALUE}).")
  private Duration duration;

  @Option(
      names = "--posts",
      paramLabel = "N",
      description = "Post this many as fast as possible, instead of --rate and --seconds.")
  private Long posts;

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    if (writers < 1
        || followers < 0
        || !(rate > 0)
        || !(likes >= 0)
        || posts != null && posts < 1) {
      throw new ParameterException(
          spec.commandLine(),
          "--writers, --posts and --rate must be above 0, and --followers and --likes 0 or more");
    }
    return run.carryOut("load", plan());
  }

  private TrafficPlan plan() {
    List<String> names = names("load-writer-", writers);
    Map<String, Set<String>> followees = new LinkedHashMap<>();
    for (String follower : names("load-follower-", followers)) {
      followees.put(follower, new LinkedHashSet<>(names));
    }
    return new TrafficPlan(
        new LinkedHashSet<>(names),
        followees,
        posts != null ? posts : Math.max(1, Math.round(rate * duration.toNanos() / NANOS)),
        i -> new TrafficPlan.PlannedPost(names.get((int) (i % writers)), due(i)),
        new TrafficPlan.PlannedLikes(names("load-liker-", likers()), likes));
  }

  /** Returns a number of users that suffices for one like each, up to a limit. */
  private int likers() {
    return (int) Math.min(LIKERS_MAX, Math.ceil(likes * duration.toNanos() / NANOS));
  }

  private OptionalLong due(long post) {
    return posts != null ? OptionalLong.empty() : OptionalLong.of((long) (post * NANOS / rate));
  }

  private static List<String> names(String prefix, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> prefix + i).collect(Collectors.toList());
  }
}
