package parley.coordinator.supervision;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import parley.common.config.HostFolder;
import parley.common.config.ProcessKind;
import parley.common.config.Settings;

/**
 * Starts processes of one host. Each runs at most once, however many callers ask for it.
 *
 * <p>It works through {@code scripts/process.sh}, a process of its own. So the start lock does not
 * stay taken if this JVM is stopped in the middle. Any thread may call it, and callers wait for
 * each other.
 */
final class Launcher {
  /** Longer than all waits of the script together. */
  private static final int SCRIPT_SECONDS_MAX = 100;

  /** How long to try again while another start or stop of the host is under way. */
  private static final Duration BUSY_MAX = Duration.ofSeconds(60);

  private static final String BUSY = "busy ";
  private static final int WORDS_MAX = 4_096;
  private static final String NONE = "-";

  private final Installation installation;
  private final HostArguments arguments;
  private final Settings settings;
  private final Optional<ProcessKind> healer;

  /** The result of an attempt to start a process. */
  sealed interface LaunchResult {
    /** This attempt has started it. */
    record Started(long pid) implements LaunchResult {}

    /** It was running already. */
    record Running(long pid) implements LaunchResult {}

    /** The process that asked for it has ended, because its host is being stopped. */
    record Withdrawn() implements LaunchResult {}

    /** It could not be started. */
    record Failed(String reason) implements LaunchResult {}
  }

  /**
   * Creates a launcher for one host.
   *
   * @param healer the kind of this process. If this process ends, nothing that it asked for is
   *     started any more. Empty for a person's command
   */
  Launcher(
      Installation installation,
      HostArguments arguments,
      Settings settings,
      Optional<ProcessKind> healer) {
    this.installation = installation;
    this.arguments = arguments;
    this.settings = settings;
    this.healer = healer;
  }

  /**
   * Starts a process unless it runs. Returns when it runs, which does not mean that it serves.
   *
   * @param hung the pid of a copy to be killed first
   */
  LaunchResult start(ProcessKind kind, OptionalLong hung) throws InterruptedException {
    HostFolder folder = arguments.folder();
    RoleFiles files = RoleFiles.of(folder, kind);
    List<String> command = new ArrayList<>();
    command.add("bash");
    command.add(installation.processScript().toString());
    command.add("start");
    command.add(files.lock().toString());
    command.add(files.out().toString());
    command.add(hung.isPresent() ? Long.toString(hung.getAsLong()) : NONE);
    command.add(healer.map(own -> RoleFiles.of(folder, own).lock().toString()).orElse(NONE));
    command.addAll(jvm(kind));
    try {
      // This thread does the waiting, because a waiting script would be one more process.
      long end = System.nanoTime() + BUSY_MAX.toNanos();
      String outcome = run(command);
      while (outcome.startsWith(BUSY) && System.nanoTime() - end < 0) {
        outcome = run(command);
      }
      return parse(outcome);
    } catch (IOException e) {
      return new LaunchResult.Failed(e.getMessage());
    }
  }

  /** Returns the command of a process's JVM, without the options that the script adds. */
  List<String> jvm(ProcessKind kind) {
    RoleFiles files = RoleFiles.of(arguments.folder(), kind);
    List<String> command = new ArrayList<>();
    command.add(installation.java().toString());
    command.addAll(installation.jvmFlags(files.classes()));
    boolean hadCrowd = Files.exists(arguments.folder().crowd());
    command.addAll(
        JvmArguments.compilerFlags(kind, settings.usesC2(), hadCrowd, installation.home()));
    command.addAll(JvmArguments.memoryFlags(kind, settings));
    command.add("-XX:ErrorFile=" + files.crash());
    command.add(installation.homeArgument());
    command.addAll(ServiceLog.flags(files.log(), settings));
    command.add("-cp");
    command.add(installation.classPath());
    command.add(installation.mainClass().apply(kind));
    command.addAll(arguments.toOptions());
    return command;
  }

  private static String run(List<String> command) throws IOException, InterruptedException {
    Process script = new ProcessBuilder(command).redirectErrorStream(true).start();
    script.getOutputStream().close();
    if (!script.waitFor(SCRIPT_SECONDS_MAX, TimeUnit.SECONDS)) {
      script.destroyForcibly();
      throw new IOException("process.sh did not end within " + SCRIPT_SECONDS_MAX + " s");
    }
    String words =
        new String(script.getInputStream().readNBytes(WORDS_MAX), StandardCharsets.UTF_8).strip();
    if (script.exitValue() != 0) {
      throw new IOException(words);
    }
    return words;
  }

  private static LaunchResult parse(String outcome) {
    String[] said = outcome.split(" ", 2);
    return switch (said[0]) {
      case "started" -> new LaunchResult.Started(Long.parseLong(said[1]));
      case "running" -> new LaunchResult.Running(Long.parseLong(said[1]));
      case "withdrawn" -> new LaunchResult.Withdrawn();
      case "busy", "failed" -> new LaunchResult.Failed(said[1]);
      default -> new LaunchResult.Failed(outcome);
    };
  }
}
