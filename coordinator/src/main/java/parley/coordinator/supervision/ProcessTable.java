package parley.coordinator.supervision;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * Reads the kernel's table of processes. Unlike a pid in a file, it is never out of date. A process
 * is recognised by two signs: one of its arguments names its lock, and it leads a session of its
 * own.
 *
 * <p>{@code scripts/process.sh} uses the same two signs. An answer may be out of date when it is
 * used, unless the caller holds the start lock.
 */
final class ProcessTable {
  private static final Path PROC = Path.of("/proc");
  private static final int SESSION_FIELD = 3;
  private static final int STATE_FIELD = 0;
  private static final int USER_TICKS_FIELD = 11;
  private static final int SYSTEM_TICKS_FIELD = 12;

  private ProcessTable() {}

  /**
   * Returns the time since this machine was started. All its processes share this clock, and nobody
   * sets it.
   */
  static long uptimeMillis() {
    Path file = PROC.resolve("uptime");
    try {
      return new BigDecimal(text(file).split(" ")[0]).movePointRight(3).longValue();
    } catch (IOException e) {
      throw new IllegalStateException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** Returns a word that differs after each start of this machine. */
  static String bootId() {
    Path file = PROC.resolve("sys/kernel/random/boot_id");
    try {
      return text(file).strip();
    } catch (IOException e) {
      throw new IllegalStateException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** Returns the argument by which the process that holds a lock is recognised. */
  static String mark(Path lock) {
    return "-Dparley.lock=" + lock;
  }

  /** Returns the process that holds a lock, if there is one. */
  static OptionalLong pidOf(Path lock) {
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROC, "[0-9]*")) {
      for (Path process : processes) {
        long pid = Long.parseLong(process.getFileName().toString());
        if (isProcessOf(pid, lock)) {
          return OptionalLong.of(pid);
        }
      }
      return OptionalLong.empty();
    } catch (IOException e) {
      throw new IllegalStateException(PROC + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** Returns whether a process lives and holds a lock. A dying process no longer does. */
  static boolean isProcessOf(long pid, Path lock) {
    Path process = PROC.resolve(Long.toString(pid));
    try {
      String commandLine = text(process.resolve("cmdline"));
      return Arrays.asList(commandLine.split("\0")).contains(mark(lock))
          && session(text(process.resolve("stat"))) == pid;
    } catch (IOException e) {
      return false; // It has just ended, or belongs to another user.
    }
  }

  /** Returns whether this process was started with a lock, and holds it. */
  static boolean isHeldByThisProcess(Path lock) {
    Path self = PROC.resolve("self");
    try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(self.resolve("fd"))) {
      for (Path descriptor : descriptors) {
        if (Files.isSymbolicLink(descriptor)
            && Files.readSymbolicLink(descriptor).equals(lock)
            && text(self.resolve("fdinfo").resolve(descriptor.getFileName())).contains("FLOCK")) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the processor time of a process in clock ticks; empty if it has ended. */
  static OptionalLong cpuTicks(long pid) {
    try {
      String[] fields = fields(text(PROC.resolve(pid + "/stat")));
      return OptionalLong.of(
          Long.parseLong(fields[USER_TICKS_FIELD]) + Long.parseLong(fields[SYSTEM_TICKS_FIELD]));
    } catch (IOException e) {
      return OptionalLong.empty();
    }
  }

  /**
   * Returns whether a process has used no processor time since an earlier {@link #cpuTicks}, and
   * none of its threads waits for a processor (R) or a disk (D).
   */
  static boolean isMotionless(long pid, OptionalLong ticksBefore) {
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(PROC.resolve(pid + "/task"))) {
      for (Path thread : threads) {
        String state = fields(text(thread.resolve("stat")))[STATE_FIELD];
        if (state.equals("R") || state.equals("D")) {
          return false;
        }
      }
      return ticksBefore.isPresent() && cpuTicks(pid).equals(ticksBefore);
    } catch (IOException | DirectoryIteratorException e) {
      return false; // The process or one of its threads has just ended.
    }
  }

  private static long session(String stat) {
    return Long.parseLong(fields(stat)[SESSION_FIELD]);
  }

  /** A command's name may contain blanks and parentheses, so fields begin after the last one. */
  private static String[] fields(String stat) {
    return stat.substring(stat.lastIndexOf(')') + 2).split(" ");
  }

  private static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }
}
