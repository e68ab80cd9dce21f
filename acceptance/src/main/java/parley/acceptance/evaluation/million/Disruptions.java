package parley.acceptance.evaluation.million;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.ServiceProcess;
import parley.acceptance.evaluation.million.generator.Population;
import parley.acceptance.evaluation.reading.ProcessorTime;
import parley.common.config.ProcessKind;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.DeleteUserRequest;

/**
 * Measures how long a bystander's posts and a mention's push notification wait during an event that
 * concerns the whole community. For one thread.
 */
final class Disruptions {
  private static final int MENTIONS = 3;
  private static final ProgressWait PUSH = new ProgressWait(Duration.ofSeconds(30));

  private final Testbed testbed;
  private final LocalCluster hosts;
  private final Figures figures;
  private final MockPushService push;
  private final MockMailServer mail;
  private int recipients;
  private OptionalLong starDeletedNanos = OptionalLong.empty();

  Disruptions(Testbed testbed, MockPushService push, MockMailServer mail) {
    this.testbed = testbed;
    this.push = push;
    this.mail = mail;
    hosts = testbed.hosts();
    figures = testbed.figures();
  }

  void failover() throws IOException, InterruptedException {
    testbed.settle();
    int recipient = nextRecipient();
    int primary = hosts.awaitPrimary();
    int other = primary % LocalCluster.COUNT + 1;
    try (Clients bystander = testbed.bystander(other)) {
      testbed.pass(0.2);
      hosts.kill(hosts.running(ProcessKind.TIMELINE_SERVICE, primary));
      String row = "failover: mention's push, s";
      figures.attempt(row, () -> figures.note(row, pushSeconds(other, recipient)));
      testbed.pass(0.3);
      figures.note("failover: pause, ms", bystander.stop().requireSuccess().waitMs(1));
    }
    testbed.awaitServing();
    ServiceProcess restarted = hosts.running(ProcessKind.TIMELINE_SERVICE, primary);
    figures.note(
        "replica's restart until it serves, CPU s",
        ProcessorTime.of(hosts).totals().get(restarted).toMillis() / 1e3);
  }

  void deletion() throws IOException, InterruptedException {
    testbed.settle();
    observe("the star is deleted", this::deleteStarOnce);
  }

  /** Returns when the star's deletion was requested, on the nanosecond clock. */
  long deleteStarOnce() {
    if (starDeletedNanos.isEmpty()) {
      starDeletedNanos = OptionalLong.of(System.nanoTime());
      testbed
          .members()
          .grpc(1, Population.STAR)
          .deleteUser(
              DeleteUserRequest.newBuilder().setName(Population.name(Population.STAR)).build());
    }
    return starDeletedNanos.getAsLong();
  }

  void announcement() throws IOException, InterruptedException {
    testbed.settle();
    long pushes = push.received();
    long mails = mail.received();
    long start = System.nanoTime();
    CreatePostRequest.Builder post =
        CreatePostRequest.newBuilder().setText("We are closed today").setAnnounce(true);
    observe("announcement", () -> testbed.members().post(1, Population.ADMINISTRATOR, post));
    figures.note(
        "announcement: sent so far",
        "%,d push notifications and %,d mails in %.0f s"
            .formatted(
                push.received() - pushes, mail.received() - mails, Testbed.secondsSince(start)));
  }

  /** The bystander uses the primary's frontend, because that one does the background work. */
  private void observe(String name, Runnable event) throws IOException, InterruptedException {
    int host = hosts.awaitPrimary();
    List<Integer> mentioned = new ArrayList<>();
    for (int i = 0; i < MENTIONS; i++) {
      mentioned.add(nextRecipient());
    }
    try (Clients bystander = testbed.bystander(host)) {
      testbed.pass(0.2);
      event.run();
      String row = name + ": mention's push, worst, s";
      figures.attempt(row, () -> figures.note(row, worstPushSeconds(host, mentioned)));
      figures.note(name + ": bystander's longest wait, ms", bystander.stop().waitMs(1));
      bystander.requireSuccess();
    }
  }

  private double worstPushSeconds(int host, List<Integer> mentioned) throws InterruptedException {
    double worst = 0;
    for (int recipient : mentioned) {
      worst = Math.max(worst, pushSeconds(host, recipient));
      testbed.pass(1);
    }
    return worst;
  }

  /**
   * Picks a subscriber anywhere in the community. She blocks the administrator, so that no
   * announcement passes for her mention.
   */
  private int nextRecipient() throws IOException {
    int member = testbed.population().subscriber(++recipients * 61_803);
    testbed.members().http(1, member, "POST", Members.account(Population.ADMINISTRATOR) + "/block");
    return member;
  }

  private double pushSeconds(int host, int recipient) {
    long start = System.nanoTime();
    testbed
        .members()
        .post(
            host,
            Population.BYSTANDER,
            CreatePostRequest.newBuilder().setText("Hello @" + Population.name(recipient)));
    return PUSH.awaitPresent("the mention is pushed", () -> push.secondsAfter(start, recipient));
  }
}
