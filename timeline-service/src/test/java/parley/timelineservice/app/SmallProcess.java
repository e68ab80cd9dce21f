package parley.timelineservice.app;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * The only replica of its cluster in a process with little memory, which ends where that is out.
 */
final class SmallProcess implements AutoCloseable {

  private static final int HOST = 1;

  private final Process process;

  /**
   * Starts.
   *
   * @param address where it is to listen
   */
  SmallProcess(Path folder, String address) throws IOException {
    process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx64m",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                SmallProcess.class.getName(),
                folder.toString(),
                address)
            .inheritIO()
            .start();
  }

  /** Takes the folder and the address. */
  public static void main(String[] arguments) throws Exception {
    Map<Integer, String> addresses = Map.of(HOST, arguments[1]);
    LocalReplica replica =
        new LocalReplica(
            HOST,
            addresses,
            Path.of(arguments[0]),
            new LocalLatch(),
            new SentMessages(),
            false,
            0,
            LocalReplica.clockMs(HOST));
    System.err.println(replica.halted().join());
    Runtime.getRuntime().halt(1);
  }

  boolean isAlive() {
    return process.isAlive();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
