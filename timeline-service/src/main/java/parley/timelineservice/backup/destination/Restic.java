package parley.timelineservice.backup.destination;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.common.config.DestinationAddress;
import parley.common.host.FileTrees;
import parley.coordinator.supervision.HelperProcess;
import parley.timelineservice.backup.destination.DestinationFailure.Reason;

/** Runs restic 0.14 or newer on one repository, and finds the reason for each failure. */
final class Restic {
  /** Bounds the IDs or paths in one command. */
  static final int ARGUMENTS_MAX = 1_000;

  private static final int LINES_REPORTED = 4;
  private static final int CHARS_REPORTED = 1_200;
  private static final String SSH_OPTIONS =
      "-i key -o BatchMode=yes -o UserKnownHostsFile=known_hosts -o"
          + " StrictHostKeyChecking=accept-new -o ConnectTimeout=30 -o ServerAliveInterval=30";

  /** Matches only wrong content. A failed download proves nothing about a file. */
  private static final Pattern DAMAGED_FILE =
      Pattern.compile(
          "(?:ID does not match, want |pack (?=\\w{64}(?: contains|: unexpected file"
              + " size)))(\\w{64})|<snapshot/(\\w{10})>.*invalid data returned");

  private static final Pattern LISTED_ID = Pattern.compile("(?m)^(\\w{64})$");

  /** The end of a command, with all that it has printed. */
  record Result(String command, HelperProcess.Result exit, String output) {
    boolean hasSucceeded() {
      return exit.outcome() == HelperProcess.Outcome.SUCCEEDED;
    }

    /** A timeout counts only if restic has printed no error that it was still retrying. */
    Reason reason() {
      Reason printed = Reason.of(exit.status(), output);
      return printed == Reason.UNKNOWN && exit.outcome() == HelperProcess.Outcome.TIMED_OUT
          ? Reason.UNREACHABLE
          : printed;
    }

    /** Returns the first group of each match in the output. */
    List<String> matches(Pattern pattern) {
      return pattern.matcher(output).results().map(match -> match.group(1)).toList();
    }

    List<String> damagedFiles() {
      return DAMAGED_FILE
          .matcher(output)
          .results()
          .map(id ->
              id.group(1) == null
                  ? "snapshots/%s*".formatted(id.group(2))
                  : "data/%.2s/%<s".formatted(id.group(1)))
          .distinct()
          .toList();
    }
  }

  private final DestinationAddress address;
  private final Path conf;
  private final Path data;
  private final Path cache;
  private final Destination.Runner runner;
  private boolean mayHaveStaleLock = true;

  Restic(DestinationAddress address, Path conf, Path data, Path cache, Destination.Runner runner) {
    this.address = address;
    this.conf = conf;
    this.data = data;
    this.cache = cache;
    this.runner = runner;
  }

  /** Returns the folder in which the commands run. */
  Path folder() throws IOException {
    return FileTrees.createPrivate(cache);
  }

  /** Returns the repository's folder, unless it is on a server. */
  Optional<Path> localPath() {
    return address.localPath();
  }

  /**
   * Runs a command that locks the repository. {@code unlock} removes only the locks of dead runs.
   */
  Result write(List<String> arguments) throws IOException, InterruptedException {
    if (mayHaveStaleLock) {
      require(run(List.of("unlock")));
    }
    mayHaveStaleLock = true;
    Result result = run(arguments);
    if (!result.hasSucceeded() && result.reason() == Reason.DAMAGED_LOCK) {
      deleteDamagedLocks();
      result = run(arguments);
    }
    mayHaveStaleLock = !result.hasSucceeded();
    return result;
  }

  /**
   * Restic 0.14 ignores a lock with wrong content, but 0.18 refuses to work. Its own remedy, {@code
   * unlock --remove-all}, would also remove the locks of running processes.
   */
  private void deleteDamagedLocks() throws IOException, InterruptedException {
    Result locks = run(List.of("list", "--no-lock", "locks"));
    require(locks);
    for (String id : locks.matches(LISTED_ID)) {
      Result lock = run(List.of("cat", "--no-lock", "lock", id));
      if (!lock.hasSucceeded()
          && lock.output().matches("(?s).*(invalid data returned|verification failed).*")) {
        deleteFiles(List.of("locks/" + id));
      }
    }
  }

  Result run(List<String> arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("restic", "--quiet", "--cache-dir=" + cache.resolve("restic")));
    address
        .sshServer()
        .ifPresent(server ->
            command.add("--option=sftp.command=ssh %s %s -s sftp".formatted(SSH_OPTIONS, server)));
    // Version 0.14 of restic ignores the variable.
    if (address.credentials().containsKey(DestinationAddress.AUTHORITY)) {
      command.add("--cacert=" + address.credentials().get(DestinationAddress.AUTHORITY));
    }
    command.addAll(arguments);
    return execute("restic " + arguments.get(0), command);
  }

  /** Deletes files of a repository on a disk or an SFTP server. It cannot reach other storage. */
  void deleteFiles(List<String> globs) throws IOException, InterruptedException {
    if (address.sshServer().isPresent()) {
      Files.write(folder().resolve("batch"), globs.stream().map("-rm "::concat).toList());
      List<String> command = new ArrayList<>(List.of(("sftp -b batch " + SSH_OPTIONS).split(" ")));
      command.add(address.place().replaceFirst("^sftp:(?!//)", ""));
      require(execute("sftp", command));
    } else if (address.localPath().isPresent()) {
      Path root = address.localPath().get().toRealPath();
      PathMatcher isNamed =
          FileSystems.getDefault().getPathMatcher("glob:{%s}".formatted(String.join(",", globs)));
      for (Path part : globs.stream().map(glob -> Path.of(glob).getName(0)).distinct().toList()) {
        try (Stream<Path> files = Files.walk(root.resolve(part))) {
          for (Path file : files.filter(it -> isNamed.matches(root.relativize(it))).toList()) {
            Files.deleteIfExists(file);
          }
        }
      }
    }
  }

  private Result execute(String name, List<String> command)
      throws IOException, InterruptedException {
    Path file = folder().resolve("output");
    if (address.sshServer().isPresent()) {
      // Restic splits its option at spaces and commas, so it must contain no path of the operator.
      link("key", conf.resolve(DestinationAddress.SSH_KEY_FILE));
      link("known_hosts", data.resolve("backup.known-hosts"));
    }
    ProcessBuilder program =
        new ProcessBuilder(command)
            .directory(cache.toFile())
            .redirectErrorStream(true)
            .redirectOutput(file.toFile());
    program.environment().keySet().removeIf(variable -> variable.startsWith("RESTIC_"));
    program.environment().putAll(address.environment());
    HelperProcess.Result exit = runner.run(program);
    String output =
        Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
    Files.deleteIfExists(file);
    return new Result(name, exit, output.replace(address.place(), address.toString()));
  }

  private void link(String name, Path target) throws IOException {
    Files.deleteIfExists(cache.resolve(name));
    Files.createSymbolicLink(cache.resolve(name), target.toAbsolutePath());
  }

  /** Returns the output of a command that has succeeded. */
  String require(Result result) throws DestinationFailure {
    if (!result.hasSucceeded()) {
      throw failure(result, result.reason());
    }
    return result.output();
  }

  DestinationFailure failure(Result result, Reason reason) {
    // Restic reports each retry, and prints the stack of some errors.
    String lines =
        result
            .output()
            .lines()
            .map(line -> line.replaceFirst("retrying after \\S+ ", ""))
            .filter(line -> !line.isBlank() && !line.matches("(\t|github.com/|\\[\\{).*"))
            .distinct()
            .limit(LINES_REPORTED)
            .collect(Collectors.joining(" | "));
    return new DestinationFailure(
        ("%s at %s: %." + CHARS_REPORTED + "s").formatted(result.command(), address, lines),
        reason,
        result.damagedFiles());
  }
}
