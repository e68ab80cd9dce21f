package parley.acceptance.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Reads what the kernel tells of a process (proc(5)). It may end at any moment, and then there is
 * nothing to tell.
 */
record Proc(long pid) {
  private static final Path PROC = Path.of("/proc");
  private static final int TICK_MS = 10;

  /** Field 22 of proc(5)'s stat, counted from the third. */
  private static final int START_FIELD = 22 - 3;

  /** Lists all processes. {@link ProcessHandle#allProcesses} would also read a file of each. */
  static Stream<Proc> all() {
    return Stream.of(Objects.requireNonNull(PROC.toFile().list(), "cannot list /proc"))
        .filter(name -> Character.isDigit(name.charAt(0)))
        .map(name -> new Proc(Long.parseLong(name)));
  }

  /** Returns the variables with which the process was started, each as {@code NAME=VALUE}. */
  List<String> environment() {
    return List.of(read("environ").split("\0"));
  }

  /** Returns the age by the machine's uptime, which nobody sets; zero if the process has ended. */
  Duration age() {
    try {
      // Read first, so that a stall of this thread cannot add to the age.
      String uptime = Files.readString(PROC.resolve("uptime")).split(" ")[0];
      long nowMs = new BigDecimal(uptime).movePointRight(3).longValue();
      List<String> stat = stat();
      return stat.isEmpty()
          ? Duration.ZERO
          : Duration.ofMillis(nowMs - TICK_MS * Long.parseLong(stat.get(START_FIELD)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The program and its arguments; empty if the process has ended. */
  List<String> commandLine() {
    String all = read("cmdline");
    return all.isEmpty() ? List.of() : List.of(all.split("\0"));
  }

  /**
   * The fields of {@code stat} behind the name, which may hold anything: the first one is the third
   * of proc(5). Empty if the process has ended.
   */
  List<String> stat() {
    String stat = read("stat");
    return stat.isEmpty()
        ? List.of()
        : List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "));
  }

  /** Returns the processor time of each thread whose name matches, by its id. */
  Map<String, Duration> threadTimes(String name) {
    Map<String, Duration> times = new HashMap<>();
    for (String id : Objects.requireNonNullElse(file("task").toFile().list(), new String[0])) {
      String nanos = read("task/" + id + "/schedstat").split(" ", 2)[0];
      if (read("task/" + id + "/comm").strip().matches(name) && !nanos.isEmpty()) {
        times.put(id, Duration.ofNanos(Long.parseLong(nanos)));
      }
    }
    return times;
  }

  /** A number in {@code status}; 0 where there is none, as when the process is just ending. */
  long status(String field) {
    return read("status")
        .lines()
        .filter(line -> line.startsWith(field + ":"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElse(0);
  }

  /** How many files and connections are open; 0 if the process has ended. */
  int descriptors() {
    try (Stream<Path> descriptors = Files.list(file("fd"))) {
      return (int) descriptors.count();
    } catch (IOException | UncheckedIOException ended) {
      return 0;
    }
  }

  private String read(String file) {
    try {
      return Files.readString(file(file), StandardCharsets.ISO_8859_1);
    } catch (IOException ended) {
      return "";
    }
  }

  private Path file(String name) {
    return PROC.resolve(Long.toString(pid)).resolve(name);
  }
}
