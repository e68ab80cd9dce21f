package parley.timelineservice.query;

import static parley.log.GroupRole.MEMBER;

import com.google.common.math.Quantiles;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.proto.store.HistoryRequest;
import parley.timelineservice.state.ClosedCommunity;
import parley.timelineservice.store.TestReplica;

/**
 * Compares the home page of a member of 100 groups with that of a user who follows 100 more people.
 * Its argument is an empty folder.
 */
final class GroupCosts {
  private static final int SOURCES = 100;
  private static final int FOLLOWED_BY_BOTH = 50;
  private static final int POSTS_EACH = 400;
  private static final int ROUNDS = 41;
  private static final int PAGES = 200;

  private GroupCosts() {}

  public static void main(String[] arguments) {
    try (TestReplica replica = new TestReplica(Path.of(arguments[0]), 20_000)) {
      fill(replica);
      TimelineQueries queries = new TimelineQueries(1, replica.reads);
      long last = replica.reads.appliedIndex();
      for (long upTo : new long[] {last, last / 2}) {
        double[] member = new double[ROUNDS];
        double[] follower = new double[ROUNDS];
        for (int round = -ROUNDS; round < ROUNDS; round++) {
          member[Math.max(0, round)] = micros(queries, "member", upTo, last);
          follower[Math.max(0, round)] = micros(queries, "follower", upTo, last);
        }
        double withGroups = Quantiles.median().compute(member);
        double withFollows = Quantiles.median().compute(follower);
        System.out.printf(
            "pages before index %d of %d: member %.0f us, follower %.0f us, ratio %.2f%n",
            upTo, last, withGroups, withFollows, withGroups / withFollows);
      }
    }
  }

  private static void fill(TestReplica replica) {
    replica.commitProven(
        ClosedCommunity.signUp("member", 0), ClosedCommunity.signUp("follower", 0));
    List<Entry> posts = new ArrayList<>();
    for (int i = 0; i < SOURCES + FOLLOWED_BY_BOTH; i++) {
      String author = "user" + i;
      Command post = GroupLog.post(author, "x".repeat(140));
      replica.commitProven(
          ClosedCommunity.signUp(author, 0), new Command.Follow("follower", author));
      posts.add(new Entry(0, 0, post));
      if (i < SOURCES) {
        GroupRef group = new GroupRef(replica.reads.community().users().created(), "group" + i);
        replica.commitProven(new Command.CreateGroup(author, group.name(), "", "", true, 0));
        replica.commit(Deed.NONE, group, new Command.SetMembership(author, "member", MEMBER));
        posts.add(new Entry(0, 0, true, Deed.NONE, group, post));
      } else {
        replica.commitProven(new Command.Follow("member", author));
      }
    }
    Random random = new Random(1);
    for (int slot = 0; slot < POSTS_EACH; slot++) {
      Collections.shuffle(posts, random);
      long next = replica.timeline.nextSequence(TestReplica.PRODUCER);
      replica.commit(
          IntStream.range(0, posts.size())
              .mapToObj(i ->
                  new Entry(
                      TestReplica.PRODUCER,
                      next + i,
                      true,
                      Deed.NONE,
                      posts.get(i).group(),
                      posts.get(i).command()))
              .toList());
    }
    replica.store();
  }

  /** Returns this thread's mean processor time for a page of 20 posts with counts and profiles. */
  private static double micros(TimelineQueries queries, String user, long upTo, long last) {
    HistoryRequest.Builder request =
        HistoryRequest.newBuilder()
            .setReader(user)
            .setViewer(user)
            .setCaller(user)
            .setLimit(20)
            .setWithGroups(true)
            .setWithOwn(true)
            .setWithBoosts(true)
            .setFewerReplies(true);
    request
        .getDetailsBuilder()
        .setAppliedIndex(last)
        .setViewer(user)
        .setIsOwn(true)
        .setWithProfiles(true);
    long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    for (int page = 0; page < PAGES; page++) {
      int posts =
          queries.history(request.setUpToIndex(upTo - page).build()).getDetailedPostsCount();
      if (posts != 20) {
        throw new IllegalStateException("a page has " + posts + " posts");
      }
    }
    return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before) / 1e3 / PAGES;
  }
}
