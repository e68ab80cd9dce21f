package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.fuzz.FuzzRun;

/** Who is no host of the cluster finds its way by ZooKeeper, and changes nothing there. */
interface Strangers extends Operated {
  @Test
  default void whateverStrangersSendNothingEndsAndOthersAreServed() throws Exception {
    int seed = Integer.getInteger("seed", 1);
    System.out.println("strangers: seed " + seed);
    assertThat(new FuzzRun(hosts(), seed).runAsStrangers(Duration.ofSeconds(4))).isEmpty();
    PATIENCE.await("all hosts serve", hosts()::serving);
  }

  @Test
  default void anotherMachinePostsAsAUserWithoutAPasswordButOnlyAHostEditsAndDeletes()
      throws Exception {
    assumeThat(hosts().wires()).as("addresses of their own").isPresent();
    Duration timeout = Duration.ofMinutes(2);
    String all = hosts().frontends();
    String index =
        hosts()
            .script("parley", "post", "--server", all, "--create", "hanna", "mine")
            .await(timeout)
            .orThrow()
            .output()
            .replaceAll("\\D", "");

    HttpResponse<String> refused = send(request(1, "/v1/users/hanna").DELETE());
    assertThat(refused.statusCode()).isEqualTo(403);
    assertThat(refused.body()).contains("PROOF_REQUIRED");
    assertThat(
            hosts()
                .script("parley", "edit", "--server", all, "hanna", index, "theirs")
                .await(timeout)
                .errors())
        .contains("this can't be undone, and 'hanna' has no password");
    assertThat(
            hosts()
                .script("parley", "load", "--server", all, "--posts", "4")
                .await(timeout)
                .errors())
        .contains("add --keep-posts")
        .doesNotContain("everyone can see");

    // The command could choose any of the three frontends, and only one is this machine's.
    String data = hosts().data(2).toString();
    hosts()
        .scriptOn(2, "parley", "edit", "--server", all, "--data", data, "hanna", index, "corrected")
        .await(timeout)
        .orThrow();
    assertThat(send(request(3, "/v1/users/hanna/posts")).body()).contains("corrected");
  }

  @Test
  default void onlyHostsWriteToZooKeeper() throws Exception {
    assumeThat(hosts().wires()).as("addresses of their own").isPresent();
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      String server = hosts().zooKeeper(host).toString();
      ZooKeeper stranger = new ZooKeeper(server, 10_000, event -> {});
      try {
        PATIENCE.await(
            "all frontends have registered",
            () ->
                answered(() -> stranger.getChildren("/parley/services/frontend", false)).size()
                    == 3);
        requireRefused(() ->
            stranger.create(
                "/large", new byte[50_000], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        requireRefused(() -> stranger.setData("/parley/epoch", new byte[0], -1));
        requireRefused(() -> {
          stranger.delete("/parley/services/frontend/host1", -1);
          return "deleted";
        });
      } finally {
        stranger.close();
      }
    }
  }

  @Test
  default void strangersAreNotHeardWhereHostsSpeakWithEachOther() throws Exception {
    assumeThat(hosts().wires()).as("addresses of their own").isPresent();
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      for (int port : new int[] {2888, 3888, hosts().timelineService(host).port()}) {
        try (Socket stranger = new Socket(hosts().address(host), port)) {
          stranger.setSoTimeout(10_000);
          assertThat(stranger.getInputStream().read()).as("%d:%d", host, port).isEqualTo(-1);
        } catch (SocketException closed) {
          // Only the leader listens on 2888.
          continue;
        }
      }
    }
    PATIENCE.await("all hosts serve", hosts()::serving);
  }

  /** Tells whether a port answers this machine, or waits for more of its request. */
  static boolean isHeard(String address, int port) {
    try (Socket stranger = new Socket(address, port)) {
      stranger.setSoTimeout(10_000);
      // ZooKeeper answers the first word. The frontend's ports answer a request that is wrong.
      stranger
          .getOutputStream()
          .write("srvr / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      return stranger.getInputStream().read() >= 0;
    } catch (SocketTimeoutException waits) {
      return true;
    } catch (IOException closed) {
      return false;
    }
  }

  private static void requireRefused(Callable<?> write) {
    assertThatThrownBy(() -> answered(write))
        .hasCauseInstanceOf(KeeperException.NoAuthException.class);
  }

  /** Returns ZooKeeper's answer. After a stall its peers may elect anew, and drop all clients. */
  private static <T> T answered(Callable<T> call) {
    return PATIENCE.awaitPresent(
        "ZooKeeper answers",
        () -> {
          try {
            return Optional.of(call.call());
          } catch (KeeperException.ConnectionLossException noAnswer) {
            return Optional.empty();
          }
        });
  }
}
