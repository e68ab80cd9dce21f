package parley.frontend.v1.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.advance;
import static parley.proto.v1.ParleyGrpc.getListNotificationsMethod;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeMailServer;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.records.StoredEmail;
import parley.proto.v1.Notification;

/** Administrators hear of a lasting problem once a day, and once when it has ended. */
@Tag("exhaustive")
class HealthNotifierTest {
  private final FakeMailServer server = new FakeMailServer();

  @AutoClose
  private final FakeCluster cluster =
      server.cluster(Map.of("mail", FakeMailServer.settings(3_600, 5)));

  private final FakeStore store = cluster.store();

  @BeforeEach
  void start() {
    store.setTime(Duration.ofDays(20_000).toMillis());
    List.of("admin", "ann").forEach(store::signUp);
    store.setStanding("admin", Standing.ADMINISTRATOR);
    StoredEmail email =
        StoredEmail.newBuilder().setAddress("admin@example.org").setMentions(true).build();
    store.commit(RecordKind.EMAIL.put("admin", 0, email.toByteString(), Command.RecordWrite.ANY));
    IntStream.of(1, 2, 3).forEach(cluster::frontend);
  }

  private List<Notification> notices(String user, String options) {
    return cluster
        .parleyClient(2, "Bearer " + store.signIn(user))
        .call(getListNotificationsMethod(), "user: '%s' %s".formatted(user, options))
        .getNotificationsList();
  }

  private List<Notification> notices() {
    return notices("admin", "known_kinds: 'SERVER_HEALTH'");
  }

  private long written() {
    return LongStream.rangeClosed(1, store.index())
        .filter(index -> RecordKind.SERVER_HEALTH.isStoredBy(store.command(index)))
        .count();
  }

  @Test
  void threeHostsTellOfALastingProblemOnceADayAndOfItsEndOnce() {
    store.warn(3, "no room in /var/lib/parley/backups; free some space");
    advance(Duration.ofMinutes(50));
    store.changePrimary(2);
    advance(Duration.ofMinutes(9));
    assertThat(notices()).isEmpty();

    advance(Duration.ofMinutes(4));
    assertThat(notices())
        .singleElement()
        .satisfies(it ->
            assertThat(it.getProblemsList())
                .containsExactly("host 3: no room in … free some space"));
    store.setTime(store.timeMs() + Duration.ofSeconds(10).toMillis());
    advance(Duration.ofSeconds(10));
    assertThat(server.mails())
        .map(mail -> mail.subject() + mail.text())
        .singleElement()
        .asString()
        .contains("The server needs attention", "no room in", "/cluster")
        .doesNotContain("/var");
    assertThat(notices("admin", "")).as("a released client").isEmpty();
    assertThat(notices("ann", "known_kinds: 'SERVER_HEALTH'")).isEmpty();

    store.changePrimary(1);
    store.setTime(store.timeMs() + Duration.ofHours(23).toMillis());
    advance(Duration.ofMinutes(2));
    assertThat(written()).isEqualTo(1);
    store.setTime(store.timeMs() + Duration.ofHours(1).toMillis());
    advance(Duration.ofMinutes(2));
    assertThat(written()).isEqualTo(2);

    store.warn(3, "");
    advance(Duration.ofMinutes(16));
    assertThat(written()).isEqualTo(3);
    assertThat(notices()).singleElement().returns(0, Notification::getProblemsCount);
  }

  @Test
  void shortProblemTellsNobody() {
    store.warn(1, "the disk is full");
    advance(Duration.ofMinutes(5));
    store.warn(1, "");
    advance(Duration.ofMinutes(13));
    assertThat(written()).isZero();
  }
}
