package parley.acceptance.evaluation;

import java.io.IOException;
import java.util.List;
import parley.acceptance.cluster.HostUse;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Table;
import parley.acceptance.history.PostText;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.common.config.ProcessKind;

/** Posts as fast as possible, and measures how much the hosts hold of it. */
final class Writes {
  static final int SMALLEST = 100_000;

  static final int AUTHORS = 6;

  private Writes() {}

  /**
   * Measures disk and memory of the primary's host as the number of posts grows.
   *
   * @param largest how many posts there are in the end
   */
  static void growth(LocalCluster hosts, Report report, int largest)
      throws IOException, InterruptedException {
    Table table =
        new Table(
            "posts",
            "posts/s meanwhile",
            "on disk, MiB",
            "bytes on disk per post",
            "timeline-service: alive on its heap, MiB",
            "resident, MiB",
            "frontend: alive on its heap, MiB",
            "resident, MiB");
    long before = HostUse.of(hosts, 1).diskKib();
    int posts = 0;
    try (Posting posting = new Posting(hosts, "growth")) {
      for (int size : new int[] {SMALLEST, 300_000, 1_000_000, 3_000_000, 10_000_000}) {
        if (size > largest) {
          break;
        }
        double speed = post(posting.outboxes(AUTHORS), size - posts);
        posts = size;
        hosts.awaitLevel();
        HostUse use = HostUse.of(hosts, hosts.awaitPrimary());
        HostUse.Held timeline = use.held().get(ProcessKind.TIMELINE_SERVICE);
        HostUse.Held frontend = use.held().get(ProcessKind.FRONTEND);
        report.say("%,d posts, %,.0f a second", size, speed);
        table.row(
            size,
            speed,
            use.diskKib() / 1024.0,
            1024.0 * (use.diskKib() - before) / size,
            timeline.liveKib() / 1024.0,
            timeline.use().residentKib() / 1024.0,
            frontend.liveKib() / 1024.0,
            frontend.use().residentKib() / 1024.0);
      }
    }
    report.add(
        "growth",
        table,
        new Plot("What the primary's host holds", "posts", "MiB")
            .line("on disk", table.column(0), table.column(2))
            .line("timeline-service, resident", table.column(0), table.column(5))
            .line("timeline-service, alive on its heap", table.column(0), table.column(4)));
  }

  /** Posts as fast as possible, and returns how many posts a second that was. */
  static double post(List<Outbox> outboxes, int posts) throws IOException, InterruptedException {
    long startedAt = System.nanoTime();
    try {
      for (int number = 0; number < posts; number++) {
        outboxes.get(number % outboxes.size()).post(PostText.of(number));
      }
      for (Outbox outbox : outboxes) {
        ParleyClient.await(outbox.flushed());
      }
    } catch (ParleyException e) {
      throw new IOException("the service refused a post: " + e.getMessage(), e);
    }
    return posts / ((System.nanoTime() - startedAt) / 1e9);
  }
}
