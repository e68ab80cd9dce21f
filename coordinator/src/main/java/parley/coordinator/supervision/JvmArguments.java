package parley.coordinator.supervision;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import parley.common.config.ProcessKind;
import parley.common.config.Settings;

/** Chooses the main class, the compiler and the memory of each process. */
final class JvmArguments {
  /** Even a full collection of such a small heap is hardly noticed. */
  private static final int SMALL_MB = 320;

  /** Enough for 52,000 connections, which the open files of the systemd unit still allow. */
  private static final int FRONTEND_DERIVED_MB_MAX = 4_096;

  /** A full collection of a larger heap could outlast the liveness probes. */
  private static final int FRONTEND_SERIAL_MB_MAX = 1_536;

  private static final String[] FOR_MANY_STREAMS = {
    // Each delivery changes old objects, which G1 tracks at a high cost.
    "-XX:+UseSerialGC",
    "-Xmn32m",
    // Most survivors belong to streams, and would be copied up to 15 times.
    "-XX:MaxTenuringThreshold=1",
    // Loading classes should not start a full collection.
    "-XX:MetaspaceSize=128m"
  };

  /** From this heap on, a timeline service may hold more than a gigabyte of state. */
  private static final int LARGE_STATE_MB = 2_048;

  private static final String[] FOR_LARGE_STATE = {
    "-XX:+UseG1GC",
    // Bounds a pause even if everything survives. G1 would grow the young generation to gigabytes.
    "-XX:MaxNewSize=128m",
    // Under load, G1 would grow the heap to collect less often, in vain with a bounded young size.
    "-XX:GCTimeRatio=3",
    // Most survivors are state, which would be copied up to 15 times.
    "-XX:MaxTenuringThreshold=1",
    // Marking visits the whole state, which may take 60 % of the heap. Neither that alone nor
    // loading classes should start it.
    "-XX:InitiatingHeapOccupancyPercent=70",
    "-XX:MetaspaceSize=128m",
    // H2 would store each value that it reads in an old array, which G1 then scans.
    "-Dh2.objectCache=false"
  };

  /**
   * More inlining loads a large state faster, but costs compile time at every start. A large
   * machine alone does not imply a large state, so only the operator's setting turns it on.
   */
  private static final List<String> MORE_INLINING =
      List.of(
          "-XX:C1InlineStackLimit=30", "-XX:C1MaxInlineSize=60", "-XX:ReservedCodeCacheSize=240m");

  private JvmArguments() {}

  static String mainClass(ProcessKind kind) {
    return switch (kind) {
      case COORDINATOR -> "parley.coordinator.app.CoordinatorMain";
      case TIMELINE_SERVICE -> "parley.timelineservice.app.TimelineServiceMain";
      case FRONTEND -> "parley.frontend.app.FrontendMain";
    };
  }

  /**
   * Returns the flags that turn the optimizing compiler on. A coordinator has too little work to
   * gain from it.
   *
   * @param hadCrowd whether many streams will return to this host's frontend
   */
  static List<String> compilerFlags(ProcessKind kind, boolean usesC2, boolean hadCrowd, Path home) {
    if (!usesC2 || kind == ProcessKind.COORDINATOR) {
      return List.of();
    }
    String c2 = "@" + home.resolve("scripts/jvm/c2.options");
    return hadCrowd && kind == ProcessKind.FRONTEND
        ? List.of(c2, "@" + home.resolve("scripts/jvm/crowd.options"))
        : List.of(c2);
  }

  /** Returns the flags for a process's memory, and for the collector that suits it. */
  static List<String> memoryFlags(ProcessKind kind, Settings settings) {
    return switch (kind) {
      // ZooKeeper takes memory for a request before it reads the content. So no request may be
      // longer than 64 KiB.
      case COORDINATOR ->
          List.of("-XX:+UseSerialGC", "-Xmx96m", "-Xmn6m", "-Djute.maxbuffer=65536");
      case TIMELINE_SERVICE -> timelineMemory(settings.timelineMemoryMb(), machineMb());
      case FRONTEND -> frontendMemory(settings.frontendMemoryMb(), machineMb());
    };
  }

  static List<String> timelineMemory(int settingMb, int machineMb) {
    int heapMb = settingMb == 0 ? Math.max(SMALL_MB, machineMb / 4) : settingMb;
    if (heapMb < LARGE_STATE_MB) {
      return flags(heapMb, 128, "-XX:+UseG1GC");
    }
    List<String> flags = flags(heapMb, 128, FOR_LARGE_STATE);
    // The kernel would refuse an initial heap that exceeds the machine.
    if (settingMb == 0 || settingMb >= machineMb) {
      // Even an idle process fills its young generation, which G1 enlarges only with the heap.
      return Stream.concat(flags.stream(), Stream.of("-Xms48m")).toList();
    }
    // Each time a heap grows, G1 moves the young generation to pages that it must touch first.
    return Stream.of(flags, MORE_INLINING, List.of("-Xms" + heapMb + "m", "-Xmn128m"))
        .flatMap(List::stream)
        .toList();
  }

  static List<String> frontendMemory(int settingMb, int machineMb) {
    int derivedMb =
        Math.max(
            Settings.FRONTEND_MEMORY_MB_MIN, Math.min(machineMb / 16, FRONTEND_DERIVED_MB_MAX));
    int heapMb = settingMb == 0 ? derivedMb : settingMb;
    // Clients may hold a fifth of the heap's size in direct buffers. The frontend needs some, too.
    int directMb = heapMb * 2 / 5;
    return heapMb <= FRONTEND_SERIAL_MB_MAX
        ? flags(heapMb, directMb, FOR_MANY_STREAMS)
        : flags(heapMb, directMb, "-XX:+UseG1GC", "-XX:MaxGCPauseMillis=50");
  }

  /**
   * A small heap gets the serial collector. All threads wait while a young generation is collected.
   * The wait grows with the objects that survive, and a small young generation has few of them.
   */
  private static List<String> flags(int heapMb, int directMb, String... forLargeHeap) {
    return Stream.concat(
            heapMb > 2 * SMALL_MB
                ? Stream.of(forLargeHeap)
                : Stream.of("-XX:+UseSerialGC", "-Xmn24m"),
            Stream.of("-Xmx" + heapMb + "m", "-XX:MaxDirectMemorySize=" + directMb + "m"))
        .toList();
  }

  /** Returns the memory of this machine, or of the container that holds this process. */
  private static int machineMb() {
    return (int)
        (ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize()
            >> 20);
  }
}
