package parley.acceptance.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import parley.common.config.ProcessKind;

/** One running process of a host. */
public record ServiceProcess(ProcessKind processKind, int host, long pid) {
  private static final Duration ENDLESS = Duration.ofSeconds(Long.MAX_VALUE);

  /** Returns how long ago it was started, or an endless time if it has ended. */
  public Duration age() {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().startInstant())
        .map(start -> Duration.between(start, Instant.now()))
        .orElse(ENDLESS);
  }

  /** Whether both are the same process of the same host, now or before. */
  public boolean isInThePlaceOf(ServiceProcess other) {
    return processKind == other.processKind && host == other.host;
  }

  /** Returns the CPU time of each thread whose name matches a regular expression, by its id. */
  public Map<String, Duration> threadTimes(String name) {
    return new Proc(pid).threadTimes(name);
  }

  /** Returns its resources, or nothing if it has ended. */
  public Optional<Resources> resources() {
    Proc proc = new Proc(pid);
    Resources now =
        new Resources(proc.status("VmRSS"), (int) proc.status("Threads"), proc.descriptors());
    return now.descriptors == 0 ? Optional.empty() : Optional.of(now);
  }

  /**
   * The resources of a process.
   *
   * @param residentKib memory that is resident
   * @param descriptors open files and connections
   */
  public record Resources(long residentKib, int threads, int descriptors) {}

  @Override
  public String toString() {
    return processKind.label() + " of host " + host + " (pid " + pid + ")";
  }
}
