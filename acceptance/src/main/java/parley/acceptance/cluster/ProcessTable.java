package parley.acceptance.cluster;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.common.config.ProcessKind;

/**
 * Finds the processes of one cluster. Each names its lock on the command line, and with it the data
 * folder, the host and the kind. No process of others can be mistaken for one.
 */
final class ProcessTable {
  private static final Pattern LOCK =
      Pattern.compile("-Dparley\\.lock=(.*)/host(\\d)/run/(.*)\\.lock");
  private static final int LOOKS_MAX = 2_000;
  private static final long LOOK_NANOS = 5_000_000;

  /** Field 6 of proc(5)'s stat, counted from the third. */
  private static final int SESSION_FIELD = 6 - 3;

  private final LabFolder folder;

  ProcessTable(LabFolder folder) {
    this.folder = folder;
  }

  List<ServiceProcess> read() {
    return Proc.all().flatMap(proc -> service(proc.pid()).stream()).toList();
  }

  /** Returns the variable that marks a script of this cluster. All its descendants inherit it. */
  String mark() {
    return "PARLEY_LAB=" + folder.path().getFileName();
  }

  /**
   * Returns all processes with the {@link #mark}, and their children: a converter inherits no
   * variable.
   */
  List<StartedProcess> readMarked() {
    List<Proc> all = Proc.all().toList();
    List<Proc> marked = all.stream().filter(proc -> proc.environment().contains(mark())).toList();
    return all.stream()
        .filter(proc -> marked.contains(proc) || marked.contains(new Proc(proc.status("PPid"))))
        .flatMap(proc -> StartedProcess.of(proc).stream())
        .toList();
  }

  private Optional<ServiceProcess> service(long pid) {
    List<String> words = new Proc(pid).commandLine();
    // A script that is about to start the service has the same argument.
    if (words.size() < 2 || !words.get(0).endsWith("java")) {
      return Optional.empty();
    }
    Matcher lock = LOCK.matcher(words.get(1));
    if (!lock.matches() || !leadsSession(pid)) {
      return Optional.empty();
    }
    int host = Integer.parseInt(lock.group(2));
    return Arrays.stream(ProcessKind.values())
        .filter(kind -> kind.label().equals(lock.group(3)))
        .filter(kind -> folder.data(host).toString().equals(lock.group(1)))
        .map(kind -> new ServiceProcess(kind, host, pid))
        .findFirst();
  }

  private static boolean leadsSession(long pid) {
    List<String> stat = new Proc(pid).stat();
    return !stat.isEmpty() && Long.parseLong(stat.get(SESSION_FIELD)) == pid;
  }

  /** Sends a signal if the process is still the one it was. Returns whether it was. */
  boolean signal(ServiceProcess process, String signal) throws InterruptedException {
    if (!service(process.pid()).equals(Optional.of(process))) {
      return false;
    }
    try {
      CommandRun.output("sh", "-c", "kill -" + signal + " " + process.pid());
      return true;
    } catch (IOException endedMeanwhile) {
      return false;
    }
  }

  /**
   * Kills all that works for some hosts, as quickly as it can: services, scripts, and what either
   * is about to start.
   *
   * @return the services among it
   * @throws IOException something would not end
   */
  List<ServiceProcess> killAll(Set<Integer> hosts) throws IOException {
    List<ServiceProcess> services =
        read().stream().filter(service -> hosts.contains(service.host())).toList();
    for (int look = 0; look < LOOKS_MAX; look++) {
      List<ProcessHandle> left =
          ProcessHandle.allProcesses()
              .filter(process -> hosts.stream().anyMatch(host -> worksFor(process.pid(), host)))
              .toList();
      if (left.isEmpty()) {
        return services;
      }
      left.forEach(ProcessHandle::destroyForcibly);
      LockSupport.parkNanos(LOOK_NANOS);
    }
    throw new IOException("something on hosts " + hosts + " would not end");
  }

  private boolean worksFor(long pid, int host) {
    String data = folder.data(host) + "/";
    return pid != ProcessHandle.current().pid()
        && new Proc(pid).commandLine().stream().anyMatch(word -> (word + "/").contains(data));
  }
}
