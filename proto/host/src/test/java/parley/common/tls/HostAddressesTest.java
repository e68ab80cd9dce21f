package parley.common.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.ClusterConfig;
import parley.common.config.Host;

/** Hosts are recognised by their present addresses, and nobody waits for a name service. */
class HostAddressesTest {

  @Test
  void hostsAreKnownByTheAddressesOfZooCfgAndThisMachineByAnyOfItsLoopbackOnes() throws Exception {
    List<Host> named = List.of(new Host(1, "192.0.2.1"), new Host(2, "127.0.0.2"));
    try (HostAddresses hosts = new HostAddresses(named, InetAddress::getAllByName)) {
      assertThat(hosts.include(address("192.0.2.1"))).isTrue();
      assertThat(hosts.include(address("127.0.0.1"))).isTrue();
      assertThat(hosts.include(address("127.0.9.9"))).isTrue();
      assertThat(hosts.include(address("192.0.2.9"))).isFalse();
      assertThat(hosts.admit(address("192.0.2.9"), 3056)).isFalse();
    }
  }

  @Test
  @Tag("system")
  void clientsFromHostsLeavesOthersOnlyThePortsThatHttpsListenOpens(@TempDir Path conf)
      throws Exception {
    Files.writeString(conf.resolve("zoo.cfg"), "server.1=192.0.2.1:2888:3888");
    String lines = "https.name=talk.school.edu\nweb.proxies=192.0.2.8\n";
    String limited = lines + "clients.from=hosts\n";
    Integer[] all = {80, 443, 2181, 3055, 3057, 8055};

    assertThat(admitted(conf, lines, "192.0.2.9", all)).containsExactly(all);
    assertThat(admitted(conf, limited, "192.0.2.9", all)).isEmpty();
    assertThat(admitted(conf, limited + "https.listen=all", "192.0.2.9", all))
        .containsExactly(80, 443, 3057);
    for (String client : List.of("127.0.0.1", "192.0.2.1", "192.0.2.8")) {
      assertThat(admitted(conf, limited, client, all)).containsExactly(all);
    }
  }

  private static List<Integer> admitted(Path conf, String lines, String client, Integer... ports)
      throws Exception {
    Files.writeString(conf.resolve("parley.conf"), lines);
    ClusterConfig config = ClusterConfig.load(conf);
    InetAddress from = address(client);
    try (HostAddresses hosts = new HostAddresses(config)) {
      return Stream.of(ports)
          .filter(port ->
              hosts.admitClient(config.settings(), from, new InetSocketAddress("192.0.2.1", port)))
          .toList();
    }
  }

  @Test
  @Tag("system")
  @Timeout(60)
  void aHostThatHasMovedIsKnownByItsPresentAddressesAndNoLongerByTheFormerOnes() throws Exception {
    AtomicReference<String[]> now = new AtomicReference<>(new String[] {"192.0.2.1", "192.0.2.2"});
    try (HostAddresses hosts = of(name -> addresses(now.get()))) {
      await().until(() -> hosts.include(address("192.0.2.2")));
      now.set(new String[] {"192.0.2.7"});
      await().until(() -> hosts.include(address("192.0.2.7")));
      assertThat(hosts.include(address("192.0.2.1"))).isFalse();
    }
  }

  @Test
  @Tag("system")
  @Timeout(60)
  void nobodyWaitsForANameServiceThatHangs() throws Exception {
    CountDownLatch answers = new CountDownLatch(1);
    try (HostAddresses hosts =
        of(name -> {
          try {
            answers.await();
          } catch (InterruptedException e) {
            throw new UnknownHostException(name);
          }
          return addresses("192.0.2.1");
        })) {
      assertThat(hosts.include(address("192.0.2.1"))).isFalse();
      answers.countDown();
      await().until(() -> hosts.include(address("192.0.2.1")));
    }
  }

  @Test
  @Tag("system")
  @Timeout(60)
  void withoutANameServiceTheLastAddressesHold() throws Exception {
    AtomicReference<CountDownLatch> failures = new AtomicReference<>();
    try (HostAddresses hosts =
        of(name -> {
          if (failures.get() != null) {
            failures.get().countDown();
            throw new UnknownHostException(name);
          }
          return addresses("192.0.2.1");
        })) {
      await().until(() -> hosts.include(address("192.0.2.1")));
      failures.set(new CountDownLatch(2));
      failures.get().await();
      assertThat(hosts.include(address("192.0.2.1"))).isTrue();
    }
  }

  private static HostAddresses of(HostAddresses.NameService names) {
    return new HostAddresses(List.of(new Host(1, "one.example")), names);
  }

  private static InetAddress[] addresses(String... numbers) throws UnknownHostException {
    InetAddress[] addresses = new InetAddress[numbers.length];
    for (int i = 0; i < numbers.length; i++) {
      addresses[i] = address(numbers[i]);
    }
    return addresses;
  }

  private static InetAddress address(String number) throws UnknownHostException {
    return InetAddress.getByName(number);
  }
}
