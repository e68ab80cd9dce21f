package parley.acceptance.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Any process that descends from a script of the cluster: a service, another JVM, a shell or a
 * tool.
 *
 * @param counts whether it counts for the limit of ten. Every JVM does. Any other process does
 *     after its first second, except for the own shell of a script that starts or stops hosts
 */
public record StartedProcess(long pid, List<String> command, boolean counts) {
  private static final Duration TOOL_AGE_MAX = Duration.ofSeconds(1);
  private static final List<String> SCRIPTS =
      List.of("/start_zk_and_services.sh", "/stop_zk_and_services.sh", "/run_local.sh");

  /** Describes a process. Returns nothing if it has ended. */
  static Optional<StartedProcess> of(Proc proc) {
    List<String> command = proc.commandLine();
    if (command.isEmpty()) {
      return Optional.empty();
    }
    // Until it runs its own program, a child of a JVM has the JVM's command, but only one thread.
    boolean jvm = command.get(0).endsWith("java") && proc.status("Threads") > 1;
    boolean ownShell =
        command.size() > 1
            && SCRIPTS.stream().anyMatch(command.get(1)::endsWith)
            && !new Proc(proc.status("PPid")).commandLine().equals(command);
    boolean counts = jvm || (!ownShell && proc.age().compareTo(TOOL_AGE_MAX) > 0);
    return Optional.of(new StartedProcess(proc.pid(), command, counts));
  }

  /** Returns whether the process has not ended yet. */
  public boolean isRunning() {
    return !new Proc(pid).commandLine().isEmpty();
  }

  @Override
  public String toString() {
    List<String> words = command.stream().filter(word -> !word.matches("(-[XD]|@).*")).toList();
    return String.join(" ", words.subList(0, Math.min(words.size(), 8))) + " (pid " + pid + ")";
  }
}
