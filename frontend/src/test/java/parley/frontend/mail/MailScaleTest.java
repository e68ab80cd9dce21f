package parley.frontend.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.runUntil;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeMailServer;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.frontend.mail.smtp.Mail;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.records.MailProgress;
import parley.proto.v1.ParleyGrpc;

/** Mails do not wait for a visit to each subscriber. Zoe is the last of them in any order. */
@Tag("exhaustive")
class MailScaleTest {
  private static final String ZOE = "zoe@example.org";

  private final FakeMailServer server = new FakeMailServer();

  @AutoClose
  private final FakeCluster cluster =
      server.cluster(Map.of("mail", FakeMailServer.settings(36_000, 0)));

  private final FakeStore store = cluster.store();

  @BeforeEach
  void start() {
    store.setTime(Duration.ofDays(20_000).toMillis());
    store.signUp("ann");
    store.setStanding("ann", Standing.ADMINISTRATOR);
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 2_100})
  void resetReadsAThousandAddressesInOneCall(int fans) {
    subscribe(fans);

    resetAtAStandby();

    assertThat(store.calls("Records")).isEqualTo(3 + fans / 1_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {2_100, 4_200})
  void newTermBeginsWithThoseWhomTheLogNamesAndPacesTheOthers(int fans) {
    subscribe(fans);
    store.commit(post("zoe"));

    cluster.frontend(1);
    Simulation.advance(Duration.ofSeconds(6));

    assertThat(server.mails()).extracting(Mail::to).containsExactly(ZOE);
    // The first check of a member stores the progress.
    assertThat(
            IntStream.range(0, fans)
                .filter(i -> !store.records("fan" + i, RecordKind.MAIL_STATE).isEmpty()))
        .hasSize(20);
  }

  @Test
  void mentionAfterARestoreIsMailedBeforeTheMembersFirstCheck() {
    subscribe(2_100);
    MailProgress progress = MailProgress.newBuilder().setCluster(store.identity()).build();
    store.commit(
        RecordKind.MAIL_STATE.put("zoe", 0, progress.toByteString(), Command.RecordWrite.NEW));
    store.restore();
    beginTerm();

    store.commit(post("zoe"));

    assertThat(runUntil(server::mails, mails -> !mails.isEmpty()))
        .extracting(Mail::to)
        .containsExactly(ZOE);
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 2_100})
  void mentionOvertakesAnAnnouncement(int fans) {
    subscribe(fans);
    beginTerm();
    announce(GroupRef.NONE);
    runUntil(() -> !server.mails().isEmpty());

    store.commit(post("zoe"));
    runUntil(() -> server.mails().size() >= 31);

    assertThat(server.mails().subList(0, 12)).extracting(Mail::to).contains(ZOE);
    assertThat(server.mails()).extracting(Mail::to).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 2_100})
  void announcementToAGroupChecksOnlyItsSubscribers(int fans) {
    String[] members = IntStream.range(0, 150).mapToObj(i -> "singer" + i).toArray(String[]::new);
    List.of(members).forEach(store::signUp);
    subscribe(fans);
    members[members.length - 1] = "zoe";
    GroupRef choir = store.createGroup("choir", "ann", members);
    beginTerm();
    int before = store.calls("Account");

    announce(choir);
    Simulation.advance(Duration.ofSeconds(1));

    assertThat(server.mails()).extracting(Mail::to).containsExactly(ZOE);
    assertThat(store.calls("Account") - before).as("before and after the mail").isEqualTo(4);
  }

  @Test
  void failoverAfterARestoreKeepsTheMailsOfUncheckedMembers() {
    subscribe(2_100);
    MailProgress progress = MailProgress.newBuilder().setCluster(store.identity()).build();
    for (String user : List.of("fan0", "zoe")) {
      store.commit(
          RecordKind.MAIL_STATE.put(user, 0, progress.toByteString(), Command.RecordWrite.NEW));
    }
    store.restore();
    beginTerm();
    store.commit(post("fan0"));
    Simulation.advance(Duration.ofSeconds(1));

    cluster.stop(1);
    store.commit(post("zoe"));
    store.changePrimary(2);
    cluster.frontend(2);
    Simulation.advance(Duration.ofSeconds(3));

    assertThat(server.mails()).extracting(Mail::to).containsExactly("fan0@example.org", ZOE);
  }

  @Test
  void checkReadsNoLikes() {
    subscribe(1);
    store.react("ann", Command.React.Kind.LIKE, store.post("zoe", "tea?"));

    beginTerm();

    assertThat(store.records("zoe", RecordKind.MAIL_STATE)).hasSize(1);
    assertThat(store.calls("Profiles")).as("for the users who like").isZero();
  }

  private void subscribe(int fans) {
    IntStream.range(0, fans).forEach(i -> subscribe("fan" + i));
    subscribe("zoe");
  }

  private void subscribe(String user) {
    store.signUp(user);
    store.commit(
        RecordKind.EMAIL.put(
            user,
            0,
            AddressBook.newRecord(user + "@example.org").toByteString(),
            Command.RecordWrite.NEW));
  }

  private void beginTerm() {
    cluster.frontend(1);
    Simulation.advance(Duration.ofSeconds(1));
  }

  private void resetAtAStandby() {
    cluster
        .parleyClient(2)
        .call(ParleyGrpc.getRequestPasswordResetMethod(), "account: '%s'".formatted(ZOE));
    runUntil(() -> !store.records("zoe", RecordKind.MAIL_JOB).isEmpty());
  }

  private void announce(GroupRef group) {
    store.commitIn(group, new Deed("ann", 0, store.timeMs()), post());
  }

  private Command post(String... mentions) {
    return new Command.Post("ann", "hello", 0, 0, false)
        .with(new More(0, "", List.of(mentions), ""))
        .at(store.timeMs());
  }
}
