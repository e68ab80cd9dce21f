package parley.coordinator.supervision;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Runs a command as one process with low priority, which never outlives its caller. The kernel
 * kills it if the calling thread ends, for example by SIGKILL.
 *
 * @param folder is locked while the process runs. {@code scripts/run_local.sh} locks the data
 *     folder while its own commands are the tenth process
 * @param cancelled kills the process when it completes
 * @param defaultLimit kills a process that has no limit of its own
 */
public record HelperProcess(Path folder, CompletionStage<?> cancelled, Duration defaultLimit) {
  /** Long enough for a busy machine. */
  private static final Duration DEFAULT_LIMIT = Duration.ofMinutes(10);

  private static final int OUTPUT_BYTES_MAX = 4_096;

  /** Bounds the wait for the end of the output, which a leftover child may keep open. */
  private static final long OUTPUT_WAIT_MS = 5_000;

  private static final int FOLDER_LOCKED = 75;
  private static final int KILLED = 128 + 9;
  private static final int TERMINATED = 128 + 15;

  public HelperProcess(Path folder, CompletionStage<?> cancelled) {
    this(folder, cancelled, DEFAULT_LIMIT);
  }

  /**
   * How long a process may run.
   *
   * @param renews whether the time begins again if the process has read or written 4 MiB in it
   */
  public record Limit(Duration time, boolean renews) {
    /** For work that grows with the community. */
    public static final Limit BY_PROGRESS = new Limit(Duration.ofMinutes(15), true);

    /** More than the pings and timers of an idle process cause. */
    private static final long PROGRESS_BYTES = 4 << 20;

    /** Applies where the kernel does not count a process's I/O. */
    private static final Duration UNOBSERVED_MAX = Duration.ofDays(1);

    private boolean await(Process process) throws InterruptedException {
      long bytes = 0;
      while (!process.waitFor(time.toMillis(), TimeUnit.MILLISECONDS)) {
        long before = bytes;
        try {
          bytes = renews ? transferredBytes(process) : 0;
        } catch (IOException notCounted) {
          return process.waitFor(UNOBSERVED_MAX.toMillis(), TimeUnit.MILLISECONDS);
        }
        if (bytes - before < PROGRESS_BYTES) {
          return false;
        }
      }
      return true;
    }

    private static long transferredBytes(Process process) throws IOException {
      return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "io")).stream()
          .filter(line -> line.matches("[rw]char: \\d+"))
          .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
          .sum();
    }

    /** Completes "was killed after". */
    @Override
    public String toString() {
      return renews ? time.toMinutes() + " minutes without progress" : time.toHours() + " hours";
    }
  }

  /** Why a process has ended. */
  public enum Outcome {
    SUCCEEDED,
    FAILED,
    TIMED_OUT,
    /** The folder was locked, or the process was killed. Another attempt may succeed. */
    POSTPONED;

    /** Returns whether the process ran to its end. A timeout may only show a busy machine. */
    boolean isConclusive() {
      return this == SUCCEEDED || this == FAILED;
    }
  }

  /**
   * How a process has ended, and the end of its standard output unless that was redirected.
   *
   * @param status the exit status; -1 if there was no process
   */
  public record Result(Outcome outcome, String output, int status) {
    Result(Outcome outcome, String output) {
      this(outcome, output, -1);
    }
  }

  /** Runs the builder's command, and returns or throws only after the process has ended. */
  Outcome run(ProcessBuilder builder) throws IOException, InterruptedException {
    return run(builder, defaultLimit).outcome();
  }

  /** Runs the builder's command likewise, and kills it and its descendants at the time limit. */
  public Result run(ProcessBuilder builder, Duration limit)
      throws IOException, InterruptedException {
    return run(builder, new Limit(limit, false));
  }

  /** Runs the builder's command likewise, with a limit that progress may renew. */
  public Result run(ProcessBuilder builder, Limit limit) throws IOException, InterruptedException {
    // Each of these tools replaces itself with the next one.
    List<String> command = new ArrayList<>(List.of("setpriv", "--pdeathsig", "KILL", "nice"));
    command.addAll(List.of("flock", "--nonblock", "--no-fork"));
    command.addAll(List.of("--conflict-exit-code=" + FOLDER_LOCKED, folder.toString()));
    command.addAll(builder.command());
    Process process = builder.command(command).start();
    CompletableFuture<String> output = new CompletableFuture<>();
    Outcome outcome;
    try {
      Thread reader = new Thread(() -> output.complete(tail(process)), "helper-output");
      reader.setDaemon(true);
      reader.start();
      cancelled.thenRun(() -> kill(process));
      process.getOutputStream().close();
      outcome = limit.await(process) ? outcomeOf(process) : Outcome.TIMED_OUT;
    } finally {
      kill(process);
      process.onExit().join();
    }
    return new Result(
        outcome,
        output.completeOnTimeout("", OUTPUT_WAIT_MS, TimeUnit.MILLISECONDS).join(),
        process.exitValue());
  }

  private static void kill(Process process) {
    if (process.isAlive()) {
      List<ProcessHandle> descendants = process.descendants().toList();
      process
          .toHandle()
          .destroyForcibly(); // Unlike the process's own method, this leaves its output open.
      descendants.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private static String tail(Process process) {
    try (InputStream in = process.getInputStream()) {
      byte[] tail = in.readNBytes(OUTPUT_BYTES_MAX);
      byte[] next = new byte[tail.length];
      for (int read = in.read(next); read > 0; read = in.read(next)) {
        System.arraycopy(tail, read, tail, 0, tail.length - read);
        System.arraycopy(next, 0, tail, tail.length - read, read);
      }
      return new String(tail, StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      return "the output cannot be read: " + e;
    }
  }

  private static Outcome outcomeOf(Process process) {
    return switch (process.exitValue()) {
      case 0 -> Outcome.SUCCEEDED;
      case FOLDER_LOCKED, KILLED, TERMINATED -> Outcome.POSTPONED;
      default -> Outcome.FAILED;
    };
  }
}
