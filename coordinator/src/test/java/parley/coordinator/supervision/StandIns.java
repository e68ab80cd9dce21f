package parley.coordinator.supervision;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.ProcessKind;

/**
 * Small programs in the place of the three services: only supervision, and faults on demand. A
 * fault is a file in the data folder.
 */
final class StandIns {
  /** Processes whose role's label is in this file's name end at once. */
  static final String DIES = "dies-";

  /** Processes so marked end once, as after a repair. */
  static final String REPAIRS = "repairs-";

  /** Processes so marked lose a thread by a stack overflow, and then one by a missing class. */
  static final String LOSES_THREADS = "loses-threads-";

  /** Processes so marked answer one probe, and then none because they compute. */
  static final String BUSY = "busy-";

  /** Processes so marked answer one probe, and stop themselves with SIGSTOP at the next. */
  static final String FREEZES = "freezes-";

  /** Processes so marked look after nobody. */
  static final String ALONE = "alone-";

  /** Processes so marked start a process of their own, and write its pid into {@code parent-}. */
  static final String PARENT = "parent-";

  private static final Logger log = LoggerFactory.getLogger(StandIns.class);

  private StandIns() {}

  /** How tests and stand-ins start stand-ins. */
  static Installation installation() throws IOException {
    return installation(Path.of(System.getProperty("java.home")));
  }

  /** The same by another JDK. */
  static Installation installation(Path jdk) throws IOException {
    String all =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    // Each jar costs a JVM time at its start, and so does a compiler.
    String needed =
        Stream.of(all.split(":"))
            .filter(path ->
                path.matches(".*/(.*classes|(parley|slf4j|logback|guava|protobuf-java)[^/]*)/?"))
            .collect(Collectors.joining(":"));
    return new Installation(
        Path.of("..").toRealPath(),
        jdk.resolve("bin").resolve("java"),
        needed,
        StandIns::mainClass,
        List.of("-Xint", "-XX:-UsePerfData"),
        Optional.empty());
  }

  private static String mainClass(ProcessKind kind) {
    return switch (kind) {
      case COORDINATOR -> Coordinator.class.getName();
      case TIMELINE_SERVICE -> TimelineService.class.getName();
      case FRONTEND -> Frontend.class.getName();
    };
  }

  private static void run(ProcessKind kind, String[] arguments) throws Exception {
    Path home = Path.of(System.getProperty("parley.home"));
    Installation stands = installation();
    HostProcess process =
        HostProcess.begin(
            kind,
            arguments,
            new Installation(
                home,
                stands.java(),
                stands.classPath(),
                stands.mainClass(),
                stands.fixedFlags(),
                stands.classArchive()));
    Path data = process.arguments().data();
    if (Files.exists(data.resolve(DIES + kind.label()))) {
      process.halt("told to die", null);
    }
    if (Files.deleteIfExists(data.resolve(REPAIRS + kind.label()))) {
      process.halt("repaired", null);
    }
    if (Files.deleteIfExists(data.resolve(LOSES_THREADS + kind.label()))) {
      loseThread("reader", new StackOverflowError());
      loseThread("sender", new NoClassDefFoundError("parley/Gone"));
    }
    if (Files.exists(data.resolve(PARENT + kind.label()))) {
      Process child = new ProcessBuilder("sleep", "60").start();
      Files.writeString(data.resolve(PARENT + kind.label()), Long.toString(child.pid()));
    }
    if (!Files.exists(data.resolve(ALONE + kind.label()))) {
      process.supervise(dead -> {
        log.info("death of {} heard", dead.label());
        return CompletableFuture.completedFuture(null);
      });
    }
    if (Files.deleteIfExists(data.resolve(BUSY + kind.label()))) {
      process.probedBy(answerOnceThen(StandIns::spin));
    }
    if (Files.deleteIfExists(data.resolve(FREEZES + kind.label()))) {
      process.probedBy(answerOnceThen(new ProcessBuilder("sh", "-c", "kill -STOP $PPID")::start));
    }
    process.serving();
  }

  private static Probe answerOnceThen(Callable<?> fault) {
    AtomicInteger probes = new AtomicInteger();
    return () -> {
      int probe = probes.incrementAndGet();
      if (probe == 2) {
        new Thread(new FutureTask<>(fault)).start();
      }
      return probe == 1 ? CompletableFuture.completedFuture(null) : new CompletableFuture<>();
    };
  }

  private static Void spin() {
    while (true) {
      Thread.onSpinWait();
    }
  }

  private static void loseThread(String name, Error error) throws InterruptedException {
    Thread thread =
        new Thread(
            () -> {
              throw error;
            },
            name);
    thread.start();
    thread.join();
  }

  static final class Coordinator {
    private Coordinator() {}

    public static void main(String[] arguments) throws Exception {
      run(ProcessKind.COORDINATOR, arguments);
    }
  }

  static final class TimelineService {
    private TimelineService() {}

    public static void main(String[] arguments) throws Exception {
      run(ProcessKind.TIMELINE_SERVICE, arguments);
    }
  }

  static final class Frontend {
    private Frontend() {}

    public static void main(String[] arguments) throws Exception {
      run(ProcessKind.FRONTEND, arguments);
    }
  }
}
