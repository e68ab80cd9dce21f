package parley.acceptance.scenarios;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.ActiveFault;
import parley.acceptance.cluster.Equipment;
import parley.acceptance.cluster.Fault;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.cluster.StoredPost;
import parley.acceptance.load.Messenger;
import parley.common.config.HostFolder;
import parley.common.config.ProcessKind;

/**
 * An hw2 client types on a machine whose interface is down, and then its frontend ends. Nothing but
 * zoo.cfg is edited on these hosts.
 */
@InLaboratory
@Tag("operations")
class UnpluggedClientIT {
  private static final int HOST = 3;

  private static Network network;
  private static LocalCluster hosts;

  private interface Step {
    void run() throws Exception;
  }

  @BeforeAll
  static void startHosts() throws Exception {
    network = Network.ofThisProcess();
    hosts = LocalCluster.create(RealHosts.home(), network, Equipment.PLAIN);
    assumeThat(hosts.wires()).as("network namespaces").isPresent();
    Path shipped = RealHosts.home().resolve("zk-conf");
    String zoo = Files.readString(shipped.resolve("zoo.cfg"));
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      zoo = zoo.replace("=192.0.2." + host + ":", "=" + hosts.address(host) + ":");
    }
    Files.writeString(hosts.conf().resolve("zoo.cfg"), zoo);
    Files.copy(
        shipped.resolve("parley.conf"),
        hosts.conf().resolve("parley.conf"),
        StandardCopyOption.REPLACE_EXISTING);
    Files.deleteIfExists(hosts.conf().resolve("cluster.p12"));
    hosts.start();
  }

  @AfterAll
  static void stopHosts() {
    hosts.close();
  }

  @Test
  void postsSurviveAKillOfTheFrontend() throws Exception {
    followerGetsEachPostOnce(
        "killed", () -> hosts.kill(hosts.running(ProcessKind.FRONTEND, HOST)), () -> {});
  }

  @Test
  void postsSurviveAnOrderlyStopOfTheHost() throws Exception {
    followerGetsEachPostOnce(
        "stopped", () -> hosts.stop(HOST).orThrow(), () -> hosts.start(HOST).orThrow());
  }

  private void followerGetsEachPostOnce(String author, Step end, Step afterHealing)
      throws Exception {
    hosts.awaitServing();
    List<String> heard = new CopyOnWriteArrayList<>();
    Process client = startClient(author);
    try (Messenger follower = Messenger.patient(hosts.frontend(1));
        PrintWriter keys = new PrintWriter(client.outputWriter(), true)) {
      assertThat(client.inputReader().readLine()).isEqualTo("Login Successful!");
      follower.login("reads-" + author);
      follower.join("reads-" + author, author);
      follower.chat("reads-" + author, post -> heard.add(post.getMsg().replaceFirst(".*:", "")));
      keys.println("connected");
      PATIENCE.await("the follower has the first post", () -> !heard.isEmpty());

      ActiveFault unplugged = Fault.Kind.UNPLUG.of(HOST).inject(hosts);
      List.of("typed first", "typed second", "typed third").forEach(keys::println);
      PATIENCE.await("the frontend has read the posts", () -> journal().contains("typed third"));
      end.run();
      assertThat(heard).containsExactly("connected");
      unplugged.heal();
      afterHealing.run();

      List<String> all = List.of("connected", "typed first", "typed second", "typed third");
      PATIENCE.await("the follower has all posts", () -> heard.size() >= all.size());
      PATIENCE.await("the file has no text", () -> !journal().contains("typed"));
      hosts.awaitServing();
      hosts.awaitLevel();
      assertThat(heard).isEqualTo(all);
      assertThat(hosts.storedPosts(1))
          .filteredOn(post -> post.author().equals(author))
          .extracting(StoredPost::text)
          .isEqualTo(all);
    } finally {
      client.destroyForcibly();
    }
  }

  /** Starts the tour's client on the host itself, which it reaches without the interface. */
  private static Process startClient(String user) throws IOException {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "--enable-native-access=ALL-UNNAMED",
            "-Dsun.misc.unsafe.memory.access=allow",
            "-cp",
            System.getProperty("java.class.path"),
            RealHosts.home().resolve("design/clients/Chat.java").toString(),
            hosts.frontend(HOST).toString(),
            user);
    return new ProcessBuilder(network.onHost(HOST, command)).redirectErrorStream(true).start();
  }

  private static String journal() throws IOException {
    return Files.readString(HostFolder.of(hosts.data(HOST), HOST).postJournal(), ISO_8859_1);
  }
}
