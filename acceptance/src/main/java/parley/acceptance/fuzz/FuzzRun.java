package parley.acceptance.fuzz;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import parley.acceptance.cluster.Laboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ServiceProcess;
import parley.client.v1.ClientOptions;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;
import parley.common.config.ProcessKind;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SetStandingRequest;
import parley.proto.v1.Standing;

/**
 * Lets hostile clients loose on running hosts for a while. It finds processes that end, faults that
 * a host tells of, stack traces in logs, and well-behaved users who are not served.
 */
public final class FuzzRun {
  private static final int CALLS_PER_POST = 20;

  /** Random calls soon sign an account out, or delete it. */
  private static final int ROUNDS_PER_ACCOUNT = 10;

  /** More than the processes' flags allow, with some room for the JVM itself. */
  private static final long RESIDENT_KIB_MAX = 900 << 10;

  private static final int PATIENCE_S = 60;

  private final LocalCluster hosts;
  private final long seed;
  private final List<String> faults = new ArrayList<>();
  private final List<String> told = new ArrayList<>();

  private enum Role {
    STRANGERS,
    MEMBERS,
    ADMINISTRATORS;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Prepares a run. The same seed draws the same, but the answers of hosts may differ. */
  public FuzzRun(LocalCluster hosts, long seed) {
    this.hosts = hosts;
    this.seed = seed;
  }

  /**
   * Calls as strangers, members and administrators, for a third of the time each, and returns one
   * line for each fault. Administrators may change or delete anything, so the hosts are of no use
   * afterwards.
   */
  public List<String> run(Duration duration) throws IOException, InterruptedException {
    return run(List.of(Role.values()), duration);
  }

  /**
   * Does the same without signing in, which leaves the community's settings and accounts intact.
   */
  public List<String> runAsStrangers(Duration duration) throws IOException, InterruptedException {
    return run(List.of(Role.STRANGERS), duration);
  }

  private List<String> run(List<Role> roles, Duration duration)
      throws IOException, InterruptedException {
    List<ServiceProcess> before = hosts.processes();
    String bystander = "bystander" + seed;
    String token = signUp(bystander, "a secret of " + seed);
    try (HostileClients clients = new HostileClients(hosts, seed)) {
      long last = 0;
      for (Role role : roles) {
        long end = System.nanoTime() + duration.toNanos() / roles.size();
        for (int round = 0; System.nanoTime() - end < 0 && faults.isEmpty(); round++) {
          if (role != Role.STRANGERS && round % ROUNDS_PER_ACCOUNT == 0) {
            signIn(clients, role, role.label() + round);
          }
          for (int call = 0; call < CALLS_PER_POST; call++) {
            clients.act();
          }
          // Administrators may shut the bystander out. New accounts then show that the hosts serve.
          if (role != Role.ADMINISTRATORS) {
            last = post(bystander, token, 1 + round % LocalCluster.COUNT, last);
          }
        }
        told.add(role.label() + ": " + clients.takeCounts());
      }
      clients.failures().forEach((what, how) -> faults.add(what + ": " + how));
    }
    judge(before);
    return faults;
  }

  /** Creates an account as the operator, which works whatever administrators have set. */
  private void signIn(HostileClients clients, Role role, String name)
      throws IOException, InterruptedException {
    String key = OperatorKey.read(HostFolder.of(hosts.data(1), 1)).key();
    String password = "a secret of " + name;
    try (ParleyClient operator =
        ParleyClient.connect(
            hosts.frontend(1).toString(), Laboratory.PLAINTEXT_CLIENT.withOperatorKey(key))) {
      ParleyClient.await(operator.accounts().create(name, password));
      if (role == Role.ADMINISTRATORS) {
        ParleyClient.await(
            operator.call(
                ParleyGrpc.getSetStandingMethod(),
                SetStandingRequest.newBuilder()
                    .setName(name)
                    .setStanding(Standing.ADMINISTRATOR)
                    .build()));
      }
      clients.actAs(name, ParleyClient.await(operator.accounts().signIn(name, password, "here")));
    } catch (ParleyException e) {
      faults.add("%s could not sign in: %s".formatted(name, e));
    }
  }

  /** Says how many calls there were. */
  public String told() {
    return String.join("; ", told);
  }

  /** Creates an account. Without a password, hostile clients could use the name. */
  private String signUp(String name, String password) throws IOException, InterruptedException {
    try (ParleyClient client =
        ParleyClient.connect(hosts.frontend(1).toString(), Laboratory.PLAINTEXT_CLIENT)) {
      ParleyClient.await(client.accounts().create(name, password));
      return ParleyClient.await(client.accounts().signIn(name, password, "here"));
    } catch (ParleyException e) {
      throw new IOException(name + " was not created: " + e.getMessage(), e);
    }
  }

  /** Posts as a well-behaved user on a new connection, and returns the index. */
  private long post(String author, String token, int host, long last) throws InterruptedException {
    ClientOptions options = Laboratory.PLAINTEXT_CLIENT.withToken(token);
    try (ParleyClient client = ParleyClient.connect(hosts.frontend(host).toString(), options)) {
      long index =
          client.outbox(author).post("still here").committed().get(PATIENCE_S, TimeUnit.SECONDS);
      if (index <= last) {
        faults.add("a post at host %d has index %d, behind %d".formatted(host, index, last));
      }
      return index;
    } catch (ExecutionException | ParleyException | TimeoutException e) {
      faults.add("somebody else was not served at host %d: %s".formatted(host, e));
      return last;
    }
  }

  private void judge(List<ServiceProcess> before) throws IOException {
    List<ServiceProcess> after = hosts.processes();
    for (ServiceProcess process : before) {
      if (!after.contains(process)) {
        faults.add("%s has ended".formatted(process));
      } else if (process.resources().stream().anyMatch(r -> r.residentKib() > RESIDENT_KIB_MAX)) {
        faults.add("%s takes more than %d MiB".formatted(process, RESIDENT_KIB_MAX >> 10));
      }
    }
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      for (ProcessKind processKind : ProcessKind.values()) {
        List<String> log = Files.readAllLines(hosts.log(processKind, host));
        for (int line = 1; line < log.size(); line++) {
          if (log.get(line).startsWith("\tat ") && !log.get(line - 1).startsWith("\tat ")) {
            faults.add(
                "log of the %s of host %d: %s %s"
                    .formatted(
                        processKind.label(), host, log.get(line - 1), log.get(line).strip()));
          }
        }
      }
    }
  }
}
