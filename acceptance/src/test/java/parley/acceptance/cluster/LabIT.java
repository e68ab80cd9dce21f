package parley.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.Fault.Kind;

/**
 * What a fault of networks or disks is said to break is broken, nothing else, and whole again when
 * it is healed. No process of a host runs.
 */
@InLaboratory
@Tag("operations")
class LabIT {
  private static final int CLIENTS = 0;
  private static final int MANY = 200;
  private static final int DISK_MEBIBYTES = 64;
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofSeconds(60)).lookingEvery(Duration.ofMillis(50));

  private static LocalCluster hosts;
  private static Datagrams datagrams;

  @BeforeAll
  static void prepare() throws Exception {
    Network network = Network.ofThisProcess();
    datagrams = new Datagrams(network);
    Equipment disks = Equipment.PLAIN.withDisks(DISK_MEBIBYTES);
    hosts = LocalCluster.create(RealHosts.home(), network, disks);
    if (network.wires().isPresent()) {
      assertAllWhole();
    }
  }

  @AfterAll
  static void close() {
    Path folder = hosts.conf().getParent();
    hosts.close();
    assertThat(folder).doesNotExist();
  }

  @Test
  void unpluggedHostReachesNobodyAndNobodyReachesIt() throws Exception {
    ActiveFault active = inject(Kind.UNPLUG.of(1));
    assertNoneArrives(2, 1);
    assertNoneArrives(1, 2);
    assertNoneArrives(CLIENTS, 1);
    assertAllArrive(2, 3);
    active.heal();
    assertAllWhole();
  }

  @Test
  void cutIsBetweenTwoHostsOnly() throws Exception {
    ActiveFault active = inject(Kind.CUT.of(1, 2));
    assertNoneArrives(1, 2);
    assertNoneArrives(2, 1);
    assertAllArrive(1, 3);
    assertAllArrive(3, 2);
    assertAllArrive(CLIENTS, 1);
    active.heal();
    assertAllWhole();
  }

  @Test
  void oneWayCutIsOneWay() throws Exception {
    ActiveFault active = inject(Kind.CUT_ONE_WAY.of(1, 2));
    assertNoneArrives(1, 2);
    assertAllArrive(2, 1);
    active.heal();
    assertAllWhole();
  }

  @Test
  void hostCutFromItsClientsStillSeesTheOthers() throws Exception {
    ActiveFault active = inject(Kind.CUT_CLIENTS.of(1));
    assertNoneArrives(CLIENTS, 1);
    assertAllArrive(2, 1);
    assertAllArrive(CLIENTS, 2);
    active.heal();
    assertAllWhole();
  }

  @Test
  void someOfManyPacketsAreLost() throws Exception {
    ActiveFault active = inject(Kind.LOSE_PACKETS.of(1, 30));
    assertSomeArrive(2, 1);
    assertAllArrive(2, 3);
    active.heal();
    assertAllWhole();
  }

  @Test
  void slowLinkDoesNotCarryABurst() throws Exception {
    ActiveFault active = inject(Kind.SLOW_LINK.of(1, 64));
    assertSomeArrive(2, 1);
    assertSomeArrive(1, 2);
    assertAllArrive(2, 3);
    active.heal();
    assertAllWhole();
  }

  @Test
  void fullDiskIsFullAndTheOthersAreNot() throws Exception {
    // Not by the fault, which needs a victim: no host need run here.
    assumeThat(hosts.disks().obstacle()).isEmpty();
    hosts.disks().fill(1);
    byte[] page = new byte[1 << 12];
    Path fresh = Path.of("fresh");
    assertThatThrownBy(() -> Files.write(hosts.data(1).resolve(fresh), page))
        .isInstanceOf(IOException.class);
    Files.write(hosts.data(2).resolve(fresh), page);
    hosts.disks().free(1);
    Files.write(hosts.data(1).resolve(fresh), page);
  }

  private static ActiveFault inject(Fault fault) throws IOException, InterruptedException {
    assumeThat(fault.obstacle(hosts)).as(fault.name()).isEmpty();
    return fault.inject(hosts);
  }

  private static void assertAllWhole() throws IOException, InterruptedException {
    for (int from = CLIENTS; from <= LocalCluster.COUNT; from++) {
      for (int to = 1; to <= LocalCluster.COUNT; to++) {
        if (from != to) {
          assertAllArrive(from, to);
        }
      }
    }
  }

  private static void assertAllArrive(int from, int to) throws IOException, InterruptedException {
    awaitOneOf(from, to);
    long before = datagrams.received(to);
    datagrams.send(from, to, MANY);
    // A busy kernel takes its time to count.
    PATIENCE.await(
        "all of %d to %d have arrived".formatted(from, to),
        () -> datagrams.received(to) - before >= MANY);
    assertThat(datagrams.received(to) - before).as("%d to %d", from, to).isEqualTo(MANY);
  }

  // The first ones may wait until the other's hardware address is known.
  private static void awaitOneOf(int from, int to) throws IOException, InterruptedException {
    long before = datagrams.received(to);
    PATIENCE.await(
        from + " reaches " + to,
        () -> {
          datagrams.send(from, to, 1);
          return datagrams.received(to) > before;
        });
  }

  private static void assertNoneArrives(int from, int to) throws IOException, InterruptedException {
    assertThat(arriving(from, to)).as("%d to %d", from, to).isZero();
  }

  private static void assertSomeArrive(int from, int to) throws IOException, InterruptedException {
    awaitOneOf(from, to);
    assertThat(arriving(from, to)).as("%d to %d", from, to).isBetween(1L, MANY - 1L);
  }

  private static long arriving(int from, int to) throws IOException, InterruptedException {
    long before = datagrams.received(to);
    datagrams.send(from, to, MANY);
    return datagrams.received(to) - before;
  }
}
