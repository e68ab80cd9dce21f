package parley.client.cli.grow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import parley.client.ClusterStatus;
import parley.client.ClusterStatus.Joining;
import parley.client.ClusterStatus.Replica;
import parley.client.ServerAddress;

class ClusterQueriesTest {

  @Test
  void progressNamesWhatEachUnfinishedHostIsDoing() {
    Joining copying = new Joining("copying the log", 40, Optional.empty());
    List<ClusterStatus.Host> hosts =
        List.of(
            host(1, "standby", null),
            host(2, "newcomer", copying),
            host(3, "newcomer", null),
            host(4, null, null));

    assertThat(
            ClusterQueries.pending(
                new ClusterStatus(
                    hosts, 0, 0, Optional.empty(), 0, List.of(), List.of(), Optional.empty(), "")))
        .containsExactly(
            "Waiting for 10.0.0.2: copying the log, 40 % done",
            "Waiting for 10.0.0.3: it runs, and is not up to date yet",
            "Waiting for 10.0.0.4: its problem");
  }

  private static ClusterStatus.Host host(int id, String role, Joining joining) {
    return new ClusterStatus.Host(
        new ServerAddress("10.0.0." + id, 3055),
        id,
        "its problem",
        "",
        0,
        Optional.ofNullable(role)
            .map(its -> new Replica(its, false, 0, 0, 0, 0, 0, 0, 0, "", 0, "")),
        Optional.ofNullable(joining));
  }
}
