package parley.frontend.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeMailServer;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.frontend.mail.smtp.Mail;
import parley.frontend.mail.smtp.MailException;
import parley.log.Command;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.records.MailJob;
import parley.proto.records.StoredEmail;
import parley.proto.v1.ParleyGrpc;

/** Tests the failure table of {@code design/operators/email.md}. */
class MailSenderTest {
  private static final long NOW_MS = 1_800_000_000_000L;
  private static final long UNTIL_MS = NOW_MS + 3_600_000;

  private final FakeMailServer server = new FakeMailServer();
  private final FakeCluster cluster = server.cluster();
  private final FakeStore store = cluster.store();

  @BeforeEach
  void start() {
    store.setTime(NOW_MS);
    store.signUp("ann");
    cluster.frontend(1);
    advance(1);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void onlyThePrimarySendsAndKeepsItsPace() throws Exception {
    cluster.frontend(2);
    queue(1, 2, 3, 4);

    advance(4);
    assertThat(recipients()).isEqualTo(addresses(1, 2));
    assertThat(metrics()).contains("parley_mails_sent_total 2.0", "parley_mails_queued 2.0");
    awaitNoJobs();
    assertThat(recipients()).isEqualTo(addresses(1, 2, 3, 4));
    assertThat(server.mails()).extracting(Mail::id).doesNotHaveDuplicates();
  }

  @Test
  void deposedPrimaryLeavesTheRestToItsSuccessor() {
    queue(1, 2, 3);
    runUntil(() -> server.mails().size() == 1);

    store.changePrimary(2);
    advance(15);
    assertThat(recipients()).isEqualTo(addresses(1));
    cluster.frontend(2);
    awaitNoJobs();
    assertThat(recipients()).isEqualTo(addresses(1, 2, 3));
  }

  @Test
  void sessionEndsWhenItIsIdleAndWhenTheTermEnds() {
    queue(1);
    advance(25);
    assertThat(server.isConnected()).isTrue();
    advance(10);
    assertThat(server.isConnected()).isFalse();

    queue(2);
    advance(2);
    assertThat(server.isConnected()).isTrue();
    store.changePrimary(2);
    advance(5);
    assertThat(server.isConnected()).isFalse();
  }

  @Test
  void primaryWithoutAMajoritySendsNothing() {
    queue(1, 2);
    runUntil(() -> server.mails().size() == 1);

    store.hold();
    advance(25);
    assertThat(recipients()).isEqualTo(addresses(1));
    store.release();
    awaitNoJobs();
    assertThat(recipients()).isEqualTo(addresses(1, 2));
  }

  @Test
  void onlyTheMailInFlightRepeatsAndKeepsItsMessageId() {
    queue(1, 2);
    store.holdCommits();
    advance(45);
    assertThat(recipients()).isEqualTo(addresses(1));

    cluster.stop(1);
    store.changePrimary(2);
    store.release();
    cluster.frontend(2);
    awaitNoJobs();
    assertThat(recipients()).isEqualTo(addresses(1, 1, 2));
    assertThat(server.mails().get(1).id()).isEqualTo(server.mails().get(0).id());
  }

  @Test
  void restoredAndErasedJobsAreDeletedUnsent() {
    cluster.stop(1);
    queue(1);
    store.commit(
        RecordKind.MAIL_JOB.put(
            "ann", 2, ByteString.copyFrom(new byte[] {8, 3, 0, 0}), Command.RecordWrite.NEW));
    store.restore();

    cluster.frontend(1);
    awaitNoJobs();
    assertThat(server.attempts()).isEmpty();
  }

  @Test
  void outageDelaysAllMailsAndShowsInTheStatus() throws Exception {
    server.fail(MailException.Kind.UNAVAILABLE);
    queue(1, 2);

    advance(45);
    assertThat(server.attempts()).hasSize(3);
    assertThat(status()).contains("no email can be sent: mail.server");
    assertThat(metrics()).contains("parley_mail_outage 1.0");
    assertThat(cluster.browser(1).get("/readyz").statusCode()).isEqualTo(200);

    server.heal();
    awaitNoJobs();
    assertThat(recipients()).containsExactlyInAnyOrderElementsOf(addresses(1, 2));
    assertThat(status()).doesNotContain("no email");
  }

  @Test
  void jobThatExpiresOrIsCancelledDuringAnOutageIsNotSent() {
    server.fail(MailException.Kind.UNAVAILABLE);
    queue(1, 2);
    advance(1);
    store.commit(MailJobs.cancel("ann", 2));
    advance(1);

    store.setTime(UNTIL_MS);
    server.heal();
    awaitNoJobs();
    assertThat(server.mails()).isEmpty();
  }

  @Test
  void rejectedMailFailsAfterThreeRepliesAndDeferredMailWaits() throws Exception {
    server.fail(address(1), MailException.Kind.REJECTED);
    server.fail(address(2), MailException.Kind.DEFERRED);
    queue(1, 2, 3);
    advance(6);
    assertThat(recipients()).isEqualTo(addresses(3));

    advance(40);
    server.heal();
    awaitNoJobs();
    assertThat(server.attempts().stream().map(Mail::to))
        .isEqualTo(addresses(1, 2, 3, 1, 2, 1, 2, 2));
    assertThat(metrics()).contains("parley_mails_failed_total 1.0", "parley_mail_outage 0.0");
  }

  @Test
  void unknownMailboxPausesOnlyThatAddress() {
    StoredEmail email = StoredEmail.newBuilder().setAddress(address(2)).build();
    store.commit(RecordKind.EMAIL.put("ann", 0, email.toByteString(), Command.RecordWrite.NEW));
    server.fail(MailException.Kind.UNKNOWN_RECIPIENT);

    queue(1);
    awaitNoJobs();
    assertThat(store.records("ann", RecordKind.EMAIL)).containsExactly(email.toByteString());
    queue(2);
    awaitNoJobs();
    assertThat(store.records("ann", RecordKind.EMAIL))
        .containsExactly(email.toBuilder().setPaused(true).build().toByteString());
    assertThat(server.attempts()).hasSize(2);
  }

  @Test
  void serverThatRejectsEveryMailShowsInTheStatus() {
    server.fail(MailException.Kind.REJECTED);
    queue(1, 2, 3, 4);
    awaitNoJobs();
    assertThat(status()).doesNotContain("emails have failed");
    queue(5);
    awaitNoJobs();
    advance(2);
    assertThat(status()).contains("the last 5 emails have failed: mail.server");

    server.heal();
    queue(6);
    advance(5);
    assertThat(status()).doesNotContain("emails have failed");
  }

  @Test
  void expiredJobOfASuspendedOwnerIsErased() {
    cluster.stop(1);
    queue(1);
    store.setStanding("ann", Standing.SUSPENDED);
    store.setTime(UNTIL_MS);

    cluster.frontend(1);
    advance(5);
    assertThat(store.records("ann", RecordKind.MAIL_JOB)).isEmpty();
  }

  @Test
  void jobsOfASuspendedOwnerWait() {
    queue(MailJob.Kind.VERIFICATION, 1);
    store.setStanding("ann", Standing.SUSPENDED);
    advance(15);
    assertThat(server.attempts()).isEmpty();

    store.setStanding("ann", Standing.MEMBER);
    awaitNoJobs();
    assertThat(recipients()).isEqualTo(addresses(1));
  }

  @Test
  void sentInvitationWithoutALinkIsErasedAfterAnHour() {
    MailJob.Builder job =
        MailJob.newBuilder()
            .setKind(MailJob.Kind.INVITATION)
            .setState(MailJob.State.SENT)
            .setAddress(address(1));
    store.commit(MailJobs.queue(store.identity(), "ann", 1, job));
    advance(1);
    assertThat(store.records("ann", RecordKind.MAIL_JOB)).hasSize(1);

    Simulation.platform().skip(Duration.ofHours(1));
    awaitNoJobs();
    assertThat(server.attempts()).isEmpty();
  }

  private void queue(int... keys) {
    queue(MailJob.Kind.ADDRESS_CHANGED, keys);
  }

  private void queue(MailJob.Kind kind, int... keys) {
    for (int key : keys) {
      MailJob.Builder job =
          MailJob.newBuilder().setKind(kind).setAddress(address(key)).setUntilMs(UNTIL_MS);
      store.commit(MailJobs.queue(store.identity(), "ann", key, job));
    }
  }

  private void awaitNoJobs() {
    runUntil(() -> store.records("ann", RecordKind.MAIL_JOB), List::isEmpty);
  }

  private List<String> recipients() {
    return server.mails().stream().map(Mail::to).toList();
  }

  private String status() {
    return cluster.operator(1).call(ParleyGrpc.getGetClusterMethod(), "").toString();
  }

  private String metrics() throws Exception {
    return cluster.browser(1).get("/metrics").body();
  }

  private static List<String> addresses(int... keys) {
    return IntStream.of(keys).mapToObj(MailSenderTest::address).toList();
  }

  private static String address(int key) {
    return "parent" + key + "@example.org";
  }

  private static void advance(int seconds) {
    Simulation.advance(Duration.ofSeconds(seconds));
  }
}
