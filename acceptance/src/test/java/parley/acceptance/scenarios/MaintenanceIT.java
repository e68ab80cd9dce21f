package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.ProcessCounter;
import parley.acceptance.cluster.ProgressWait;

/**
 * Follows design/operators/maintenance.md while users post, and prints the longest pause of each
 * step. Needs namespaces, because hosts trust all loopback addresses.
 */
@InLaboratory
@Tag("operations")
class MaintenanceIT {
  private static final int SPARE = 4;

  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofMinutes(2)).lookingEvery(Duration.ofSeconds(1));

  private FourMachines machines;
  private PostingUsers users;

  @BeforeEach
  void start() throws Exception {
    Network network = Network.ofThisProcess();
    assumeTrue(network.wires().isPresent(), "needs network namespaces");
    machines = new FourMachines(network);
    machines.startThree();
    users = new PostingUsers(machines.frontends());
  }

  @AfterEach
  void stop() throws Exception {
    if (users != null) {
      users.close();
    }
    if (machines != null) {
      machines.close();
    }
  }

  @Test
  void primarysMachineIsReplacedAndTheKeyChanges() throws Exception {
    int old = machines.awaitPrimary();
    List<Integer> present = machines.replacing(old, SPARE);
    try (ProcessCounter processes = machines.countProcesses()) {
      users.during("nothing", () -> {});
      users.during("a plain failover: the primary's machine fails", () -> machines.powerOff(old));
      users.during(
          "parley replace",
          () -> machines.lead(present.get(0), "replace " + old + " " + machines.address(SPARE), 2));
      users.during("the key change", () -> changeKey(present));
      processes.requireNoViolation();
      System.out.println("At most " + processes.highest() + " processes ran.");
    }

    users.during(
        "the old machine returns",
        () -> {
          machines.run(old, "ip link set eth0 up; ! scripts/start_zk_and_services.sh $HOST");
          awaitRefusal(old, "names %s as host %d".formatted(machines.address(SPARE), old));
          machines.powerOff(old);
        });
    // Only the new machine's vote and ZooKeeper peer let the cluster survive this.
    users.during("another machine fails", () -> machines.powerOff(present.get(0)));
    users.requireStored(() -> machines.posts(SPARE));
  }

  private void changeKey(List<Integer> hosts) throws Exception {
    int first = hosts.get(0);
    machines.run(first, "scripts/parley certs --conf $CONF --renew");
    for (int other : hosts.subList(1, hosts.size())) {
      machines.run(other, "cp -p %s/cluster-next.p12 $CONF".formatted(machines.conf(first)));
    }
    for (int host : hosts) {
      machines.run(host, "scripts/parley certs --conf $CONF --switch");
    }
  }

  @Test
  void runningPrimaryIsReplacedAndItsMachineBecomesAnObserver() throws Exception {
    int old = machines.awaitPrimary();
    int leader = machines.replacing(old, SPARE).get(0);
    users.during(
        "parley replace of a running primary",
        () -> machines.lead(leader, "replace " + old + " " + machines.address(SPARE), 2));
    awaitRefusal(old, "as host " + old);

    machines.run(old, "scripts/stop_zk_and_services.sh $HOST; rm -r $CONF $DATA");
    users.during(
        "parley observer add",
        () -> machines.lead(leader, "observer add " + machines.address(old), 3));
    String post = "scripts/parley post --create --server %s olga Hello";
    machines.run(old, post.formatted(machines.address(old)));

    machines.run(
        old,
        """
        scripts/stop_zk_and_services.sh $HOST
        sed -i.right s/:observer// $CONF/zoo.cfg
        ! scripts/start_zk_and_services.sh $HOST
        """);
    awaitProblem(old, "the number of voters changes only by backup and restore");
    machines.run(
        old,
        """
        scripts/stop_zk_and_services.sh $HOST
        mv $CONF/zoo.cfg.right $CONF/zoo.cfg
        scripts/start_zk_and_services.sh $HOST
        """);

    users.during("parley observer remove", () -> machines.lead(leader, "observer remove 4", 2));
    awaitRefusal(old, "Removed: stop this host, and erase these folders");
    users.requireStored(() -> machines.posts(SPARE));
  }

  @Test
  void oldMachineIsRefusedEvenAtItsSuccessorsAddress() throws Exception {
    String stop = "scripts/stop_zk_and_services.sh $HOST\n";
    machines.run(3, stop + "mv $CONF $CONF.old; mv $DATA $DATA.old");
    users.during(
        "parley replace at the same address",
        () -> machines.lead(1, "replace 3 " + machines.address(3), 2));
    users.requireStored(() -> machines.posts(3));

    machines.run(
        3,
        stop
            + """
            rm -r $CONF $DATA; mv $CONF.old $CONF; mv $DATA.old $DATA
            scripts/start_zk_and_services.sh $HOST
            """);
    awaitProblem(3, "host 3 runs on data that was replaced");
  }

  @Test
  void stolenHostWithTheOnlyBackupsIsLeftOutAndReplaced() throws Exception {
    machines.run(
        2,
        """
        scripts/stop_zk_and_services.sh $HOST
        sed -i /^backup.folder=/d $CONF/parley.conf
        echo backup.folder=backups >>$CONF/parley.conf
        scripts/start_zk_and_services.sh $HOST || (($? == 4))
        """);
    PATIENCE.await(
        "host 1 knows of these backups",
        () -> machines.run(1, "cat $DATA/host1/*.state").contains("2/backup.folder=backups"));

    String certs = "scripts/parley certs --conf $CONF --without 2 ";
    machines.run(1, certs + "--renew");
    machines.run(3, "cp -p %s/cluster-next.p12 $CONF".formatted(machines.conf(1)));
    machines.run(1, certs + "--switch");
    assertThat(machines.run(3, certs + "--switch")).contains("host 2: left out");
    awaitCheck("2 of 3 hosts accept posts");

    assertThat(machines.lead(1, "replace 2 " + machines.address(SPARE), 2))
        .contains("backup.folder=backups");
    awaitCheck("daily backups have ended");
    // One host's warning is enough for the check, but each host polls the new machine by itself.
    for (int host : List.of(1, 3)) {
      String metrics = "curl -s %s:8055/metrics".formatted(machines.address(host));
      PATIENCE.await(
          "host %d knows that the backups have ended".formatted(host),
          () -> machines.run(host, metrics).contains("parley_backups_ended 1.0"));
    }
    machines.run(3, "scripts/parley backup --confirm-off $HOST");
    awaitCheck("PARLEY OK");
    users.requireStored(() -> machines.posts(SPARE));
  }

  @Test
  void secondPhaseIsUndoneByRestoringTheLine() throws Exception {
    String move = "sed -i 's/^server.2=%s:/server.2=%s:/' $CONF/zoo.cfg";
    for (int host : List.of(1, 3)) {
      machines.run(host, move.formatted(machines.address(2), machines.address(SPARE)));
    }
    awaitRefusal(2, "Replaced: stop this host, and erase these folders");

    for (int host : List.of(1, 3)) {
      machines.run(host, move.formatted(machines.address(SPARE), machines.address(2)));
    }
    awaitCheck("PARLEY OK");
    users.requireStored(() -> machines.posts(2));
  }

  private void awaitCheck(String text) {
    PATIENCE.await(
        "parley check says: " + text,
        () -> machines.run(1, "scripts/parley check --conf $CONF || true").contains(text));
  }

  private void awaitRefusal(int machine, String reason) throws Exception {
    awaitProblem(machine, reason);
    PATIENCE.await(
        "the refused machine does not hold the service address",
        () -> !machines.run(machine, "ip address").contains(machines.serviceAddress() + "/"));
  }

  private void awaitProblem(int machine, String text) {
    PATIENCE.await(
        "the log says: " + text,
        () -> machines.run(machine, "cat $DATA/host*/log/timeline-service.log").contains(text));
  }
}
