package parley.acceptance.failover;

import com.google.common.base.Stopwatch;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import parley.acceptance.cluster.ActiveFault;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.cluster.Laboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProcessCounter;
import parley.acceptance.cluster.ProgressWait;

/**
 * Three hosts behind one domain name, and their clients. Needs a laboratory with namespaces. For
 * one thread.
 */
final class Deployment implements AutoCloseable {
  private static final int SERVICE_ADDRESS_NUMBER = 50;
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration WARM_UP_MAX = Duration.ofSeconds(90);
  private static final ProgressWait PATIENCE = new ProgressWait(WARM_UP_MAX).lookingEvery(POLL);

  /** What the name resolves to. */
  enum Setup {
    /** All three hosts, the primary's first. */
    DNS,
    /** Only {@code service.address}. */
    ADDRESS
  }

  /**
   * One fault.
   *
   * @param atPrimary whether the clients' host was also the primary's
   * @param unserved the clients that did not recover while the fault lasted
   */
  record Trial(boolean atPrimary, Set<String> unserved, Map<String, Experience> clients) {}

  private final LocalCluster hosts;
  private final Setup setup;
  private final NameServer dns;
  private final Clients launcher;
  private final ProcessCounter processes;
  private Map<String, Client> clients = Map.of();

  /** Takes hosts that have not been started. The caller closes them. */
  Deployment(LocalCluster hosts, Setup setup, Path libraries) throws IOException {
    this.hosts = hosts;
    this.setup = setup;
    Path folder = Files.createDirectory(hosts.conf().resolveSibling("clients"));
    dns = new NameServer(folder);
    launcher = new Clients(folder, libraries, dns);
    processes = new ProcessCounter(hosts, Duration.ofMillis(500));
  }

  /** Returns why no deployment is possible here. */
  static Optional<String> obstacle(LocalCluster hosts) {
    return Clients.areInstalled()
        ? Kind.UNPLUG.of(1).obstacle(hosts)
        : Optional.of("install the packages chromium, openssl and python3-requests");
  }

  void start() throws IOException, InterruptedException {
    String settings =
        launcher.createCertificate()
            + (setup == Setup.ADDRESS ? "service.address=" + serviceAddress() + "\n" : "");
    Files.writeString(hosts.conf().resolve("parley.conf"), settings, StandardOpenOption.APPEND);
    // Only the accounts are created in plaintext.
    hosts.addSettings(Laboratory.PLAINTEXT_HOSTS);
    hosts.start();
    hosts.awaitServing();
    clients = launcher.start(hosts);
  }

  /**
   * Injects a fault at the clients' host, and heals it when all clients are served again, or after
   * {@code limit}. Measures until all hosts serve, because healing can disturb clients too.
   */
  Trial run(HostFault fault, Duration limit) throws IOException, InterruptedException {
    int host = publishName();
    for (Client client : clients.values()) {
      client.reset();
    }
    Map<String, Member> members = ImmutableMap.copyOf(Maps.transformValues(clients, Member::new));
    try {
      if (!awaitService(members, WARM_UP_MAX).isEmpty()) {
        throw new IOException("clients are not served before the fault: " + members);
      }
      // Only a stalled machine moves the address during the warm-up.
      host = setup == Setup.ADDRESS ? awaitHolder() : host;
      boolean atPrimary = hosts.awaitPrimary() == host;
      members.values().forEach(Member::mark);
      ActiveFault active = fault.inject(hosts, host);
      members.values().forEach(Member::mark);
      Set<String> unserved = awaitService(members, limit);
      active.heal();
      hosts.awaitServing();
      members.values().forEach(Member::mark);
      awaitService(Maps.filterKeys(members, name -> !unserved.contains(name)), limit);
      return new Trial(
          atPrimary,
          unserved,
          ImmutableMap.copyOf(Maps.transformValues(members, Member::experience)));
    } finally {
      members.values().forEach(Member::close);
    }
  }

  /** Returns the host that new clients connect to. */
  private int publishName() {
    int host = setup == Setup.ADDRESS ? awaitHolder() : hosts.awaitPrimary();
    List<String> addresses =
        setup == Setup.ADDRESS
            ? List.of(serviceAddress())
            : HostFault.startingWith(host).stream().map(hosts::address).toList();
    PATIENCE.await(
        "HTTPS is open at " + addresses, () -> addresses.stream().allMatch(Deployment::accepts));
    dns.publish(addresses);
    return host;
  }

  private static boolean accepts(String address) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address, 443), 1_000);
      return true;
    } catch (IOException notYet) {
      return false;
    }
  }

  private int awaitHolder() {
    return PATIENCE.awaitPresent(
        "exactly one host holds " + serviceAddress(),
        () -> {
          List<Integer> holders = hosts.wires().orElseThrow().hostsWith(serviceAddress());
          return holders.size() == 1 ? Optional.of(holders.get(0)) : Optional.empty();
        });
  }

  private String serviceAddress() {
    return hosts.address(SERVICE_ADDRESS_NUMBER);
  }

  /** Returns the members that are still not served at the limit. */
  private static Set<String> awaitService(Map<String, Member> members, Duration limit) {
    Map<String, Member> waiting = Maps.filterValues(members, member -> !member.isServed());
    Stopwatch watch = Stopwatch.createStarted();
    new ProgressWait(limit.multipliedBy(2))
        .lookingEvery(POLL)
        .await(
            "clients are served", () -> waiting.isEmpty() || watch.elapsed().compareTo(limit) > 0);
    return Set.copyOf(waiting.keySet());
  }

  /** Returns the texts of all posts, once all replicas have applied the same entries. */
  Multiset<String> storedTexts() throws IOException, InterruptedException {
    hosts.awaitLevel();
    Multiset<String> texts = HashMultiset.create();
    hosts.storedPosts(hosts.awaitPrimary(), 0, post -> texts.add(post.text()));
    return texts;
  }

  ProcessCounter processes() {
    return processes;
  }

  @Override
  public void close() {
    processes.close();
    launcher.close();
    dns.close();
  }
}
