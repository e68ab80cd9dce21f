package parley.client.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import parley.client.ClusterStatus;
import parley.client.ClusterStatus.Change;
import parley.client.ClusterStatus.Host;
import parley.client.ClusterStatus.Replica;
import parley.client.ServerAddress;
import parley.client.cli.shared.Style;

/** The state of a cluster is a table for people, and JSON for programs. */
class StatusTableTest {

  private static final Replica PRIMARY =
      new Replica("primary", true, 4, 1_200, 77, 3, 7, 1_234_567_890, 432, "1.2", 0, "");
  private static final Replica STANDBY =
      new Replica("standby", false, 4, 1_195, 76, 0, 7, 950, 432, "1.2", 0, "");
  private static final ClusterStatus CLUSTER =
      new ClusterStatus(
          List.of(
              host(1, "", "follower", 80_000_000_000L, PRIMARY),
              host(2, "", "leader", 80_000_000_000L, STANDBY),
              host(3, "the disk is full", "", 4_096, null)),
          10,
          1_100,
          Optional.of(new Change(Instant.EPOCH, "Host 1 leads: host 3 had ended.")),
          0,
          List.of(),
          List.of(),
          Optional.empty(),
          "");

  @Test
  void loadingHostShowsItsPhaseAndDoesNotLookDown() {
    var hosts = List.of(host(1, "the timeline-service is loading: follows", "leader", 1, null));

    assertThat(
            new StatusTable(Style.PLAIN)
                .of(
                    new ClusterStatus(
                        hosts,
                        1,
                        1,
                        Optional.empty(),
                        0,
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        "")))
        .contains("127.0.0.1  loading", "host 1: the timeline-service is loading: follows")
        .doesNotContain("no answer");
  }

  @Test
  void backupsShowTheirAgeAndRetention() {
    var backups =
        new ClusterStatus.Backups(
            1, 7, Optional.of(Duration.ofMinutes(185)), false, false, Optional.empty(), false);
    ClusterStatus single =
        new ClusterStatus(
            List.of(host(1, "", "leader", 1, PRIMARY)),
            1,
            1,
            Optional.empty(),
            1,
            List.of(backups),
            List.of(),
            Optional.empty(),
            "");

    assertThat(new StatusTable(Style.PLAIN).of(single))
        .contains(
            "host 1: last backup 3 h 5 min ago; backups are kept for 7 days",
            "sudo parley destination PLACE");
    assertThat(StatusJson.of(single)).contains("\"days\":7,\"ageSeconds\":11100");
  }

  @Test
  void namesTheRestoredMomentAndTheOldestUncopiedChange() {
    var backups =
        new ClusterStatus.Backups(
            1, 7, Optional.empty(), false, true, Optional.of(Duration.ofSeconds(130)), false);
    var restore =
        new ClusterStatus.Restore(Optional.of(Instant.parse("2027-01-15T08:00:00Z")), false, true);
    ClusterStatus single =
        new ClusterStatus(
            List.of(host(1, "", "leader", 1, PRIMARY)),
            1,
            1,
            Optional.empty(),
            1,
            List.of(backups),
            List.of(),
            Optional.of(restore));

    assertThat(new StatusTable(Style.PLAIN).of(single))
        .contains(
            "changes of the last 2 min 10 s have not left the machine",
            "restored to its state of 2027-01-15 08:00:00 UTC. Everybody has been signed out.")
        .doesNotContain("one copy");
    assertThat(StatusJson.of(single))
        .contains(
            "\"hasDestination\":true,\"uncopiedSeconds\":130",
            "\"restore\":{\"restoredTime\":\"2027-01-15T08:00:00Z\"");
  }

  @Test
  void onlyAClusterOfOneHostHasOneCopyHoweverManyWereAsked() {
    var asked = List.of(host(1, "", "leader", 1, PRIMARY));
    ClusterStatus single =
        new ClusterStatus(
            asked, 1, 1, Optional.empty(), 1, List.of(), List.of(), Optional.empty(), "");
    ClusterStatus three =
        new ClusterStatus(
            asked, 1, 1, Optional.empty(), 3, List.of(), List.of(), Optional.empty(), "");

    assertThat(new StatusTable(Style.PLAIN).of(single)).contains("only one copy", "parley backup");
    assertThat(StatusJson.of(single)).contains("\"copies\":1");
    assertThat(new StatusTable(Style.PLAIN).of(three)).doesNotContain("one copy");
  }

  @Test
  void oneLineForEachHostThenWhatConcernsAllThenWhatIsWrong() {
    List<String> lines = new StatusTable(Style.PLAIN).of(CLUSTER).lines().toList();
    assertThat(lines.subList(0, 4).stream().map(StatusTableTest::cells))
        .containsExactly(
            List.of(
                "host",
                "address",
                "role",
                "lag",
                "memory",
                "data",
                "disk free",
                "sync",
                "zookeeper",
                "version"),
            List.of(
                "1",
                "127.0.0.1",
                "primary",
                "0",
                "7%",
                "1.2 GB",
                "80 GB",
                "0.4 ms",
                "follower",
                "1.2"),
            List.of(
                "2",
                "127.0.0.2",
                "standby",
                "5",
                "7%",
                "950 B",
                "80 GB",
                "0.4 ms",
                "leader",
                "1.2"),
            List.of("3", "127.0.0.3", "no answer", "-", "-", "-", "4.1 KB", "-", "-", "-"));
    assertThat(lines.get(4)).isEqualTo("10 users, 1100 posts, 3 online through hw2; epoch 4");
    assertThat(lines.get(5)).endsWith("Host 1 leads: host 3 had ended.");
    assertThat(lines.subList(6, lines.size())).containsExactly("host 3: the disk is full");
  }

  @Test
  void aWarningMakesNoHostLookDown() {
    String warning = "the certificate for clients expires on 2027-01-04";
    Host warned = host(1, warning, "leader", 1, PRIMARY);
    ClusterStatus cluster =
        new ClusterStatus(
            List.of(warned), 1, 1, Optional.empty(), 0, List.of(), List.of(), Optional.empty(), "");
    List<String> lines = new StatusTable(Style.PLAIN).of(cluster).lines().toList();
    assertThat(cells(lines.get(1))).startsWith("1", "127.0.0.1", "primary", "0");
    assertThat(lines).last().isEqualTo("host 1: " + warning);
    JsonObject json = host(cluster, 0);
    assertThat(json.get("reachable").getAsBoolean()).isTrue();
    assertThat(json.get("problem").getAsString()).isEqualTo(warning);
  }

  @Test
  void hostThatCopiesPicturesSaysHowManyItLacks() {
    Replica newcomer =
        new Replica("standby", false, 4, 1_195, 76, 0, 7, 950, 432, "1.2", 12_300, "");
    Host full = host(3, "no room for pictures", "", 1, newcomer);
    ClusterStatus cluster =
        new ClusterStatus(
            List.of(host(1, "", "", 1, PRIMARY), full),
            1,
            1,
            Optional.empty(),
            0,
            List.of(),
            List.of(),
            Optional.empty(),
            "");
    assertThat(new StatusTable(Style.PLAIN).of(cluster).lines().skip(4))
        .containsExactly("host 3: 12,300 pictures to copy", "host 3: no room for pictures");

    assertThat(host(cluster, 0).get("picturesToCopy").getAsLong()).isZero();
    assertThat(host(cluster, 1).get("picturesToCopy").getAsLong()).isEqualTo(12_300);
  }

  @Test
  void coloursAreAroundTheLines() {
    String plain = new StatusTable(Style.PLAIN).of(CLUSTER);
    String coloured = new StatusTable(Style.COLOURED).of(CLUSTER);
    assertThat(coloured).contains("\u001b[31m").isNotEqualTo(plain);
    assertThat(coloured.replaceAll("\u001b\\[\\d+m", "")).isEqualTo(plain);
  }

  @Test
  void withoutAPrimaryNobodyLags() {
    Host standby = host(2, "", "leader", 1, STANDBY);
    ClusterStatus cluster =
        new ClusterStatus(
            List.of(standby),
            0,
            0,
            Optional.empty(),
            0,
            List.of(),
            List.of(),
            Optional.empty(),
            "");
    assertThat(cluster.primary()).isEmpty();
    assertThat(cluster.lag(standby)).isEmpty();
  }

  @Test
  void primaryOfAnEarlierEpochIsNone() {
    Host deposed = host(1, "", "", 1, PRIMARY);
    Host next = host(2, "", "", 1, new Replica("primary", true, 5, 12, 2, 1, 1, 1, 1, "", 0, ""));
    ClusterStatus cluster =
        new ClusterStatus(
            List.of(deposed, next),
            0,
            0,
            Optional.empty(),
            0,
            List.of(),
            List.of(),
            Optional.empty(),
            "");
    assertThat(cluster.primary()).contains(next);
  }

  @Test
  void jsonLeavesOutWhatIsUnknown() {

    assertThat(json(CLUSTER).get("primary").getAsInt()).isEqualTo(1);
    JsonObject standby = host(CLUSTER, 1);
    assertThat(standby.get("lag").getAsInt()).isEqualTo(5);
    assertThat(standby.get("zooKeeper").getAsString()).isEqualTo("leader");
    assertThat(standby.has("problem")).isFalse();
    JsonObject gone = host(CLUSTER, 2);
    assertThat(gone.get("reachable").getAsBoolean()).isFalse();
    assertThat(gone.has("role")).isFalse();
    assertThat(gone.get("problem").getAsString()).isEqualTo("the disk is full");
  }

  private static List<String> cells(String line) {
    return List.of(line.split("\\s{2,}"));
  }

  private static Host host(int id, String problem, String peer, long diskFree, Replica replica) {
    ServerAddress frontend = new ServerAddress("127.0.0." + id, 3055);
    return new Host(
        frontend, id, problem, peer, diskFree, Optional.ofNullable(replica), Optional.empty());
  }

  @Test
  void aJoiningHostShowsItsProgressBeforeItsReplicaAnswers() {
    var joining = new ClusterStatus.Joining("copying", 40, Optional.of(Duration.ofSeconds(125)));
    ServerAddress frontend = new ServerAddress("127.0.0.3", 3055);
    Host host = new Host(frontend, 3, "", "", 1, Optional.empty(), Optional.of(joining));
    ClusterStatus cluster =
        new ClusterStatus(
            List.of(host), 1, 1, Optional.empty(), 0, List.of(), List.of(), Optional.empty(), "");

    assertThat(new StatusTable(Style.PLAIN).of(cluster)).contains("127.0.0.3  joining");
    assertThat(StatusJson.of(cluster))
        .contains("\"joining\":{\"step\":\"copying\",\"percent\":40,\"secondsLeft\":125}");
    assertThat(StatusJson.of(CLUSTER)).doesNotContain("joining");
  }

  @Test
  void aSearchNoticeIsALineButNoProblem() {
    Replica indexing =
        new Replica("standby", false, 4, 1_195, 76, 0, 7, 950, 432, "1.2", 0, "indexing");
    ClusterStatus cluster =
        new ClusterStatus(
            List.of(host(1, "", "", 1, PRIMARY), host(3, "", "", 1, indexing)),
            1,
            1,
            Optional.empty(),
            0,
            List.of(),
            List.of(),
            Optional.empty(),
            "");
    assertThat(new StatusTable(Style.PLAIN).of(cluster).lines().skip(4))
        .containsExactly("host 3: indexing");

    assertThat(host(cluster, 0).has("searchNotice")).isFalse();
    assertThat(host(cluster, 1).get("searchNotice").getAsString()).isEqualTo("indexing");
    assertThat(host(cluster, 1).has("problem")).isFalse();
  }

  private static JsonObject json(ClusterStatus cluster) {
    return JsonParser.parseString(StatusJson.of(cluster)).getAsJsonObject();
  }

  private static JsonObject host(ClusterStatus cluster, int position) {
    return json(cluster).getAsJsonArray("hosts").get(position).getAsJsonObject();
  }
}
