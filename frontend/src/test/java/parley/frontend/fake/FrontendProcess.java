package parley.frontend.fake;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import parley.frontend.app.Frontend;
import parley.frontend.app.Tls;
import parley.frontend.replicas.OwnHost;

/** A frontend in a process of its own, with as little memory as a test gives it. */
public final class FrontendProcess implements AutoCloseable {
  private static final Logger GRPC_LOG = Logger.getLogger("io.grpc");
  private static final int HISTOGRAMS_MAX = 50;

  /**
   * All clients share the test's JVM. If a busy machine stalls it, they miss their pings together,
   * and a frontend would rightly disconnect them. {@code KeepAliveTest} covers that timeout.
   */
  private static final int NO_KEEPALIVE_TIMEOUT_MS = 3_600_000;

  private final Process process;
  private final BufferedReader out;
  private final int port;
  private final int webPort;

  /**
   * Starts one of host 1 on the loopback address, and waits until it listens.
   *
   * @param filesMax how many files it may have open
   */
  public FrontendProcess(FakeStore store, int filesMax, String... memoryFlags) throws IOException {
    List<String> command = new ArrayList<>();
    command.addAll(List.of("sh", "-c", "ulimit -n " + filesMax + " && exec \"$@\"", "sh"));
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // As services are started; without archive.
    command.addAll(
        List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError"));
    command.addAll(List.of(memoryFlags));
    String classes = System.getProperty("java.class.path");
    command.addAll(
        List.of(
            "-cp",
            System.getProperty("surefire.test.class.path", classes),
            FrontendProcess.class.getName()));
    store.addresses().forEach((host, address) -> command.add(Integer.toString(address.getPort())));
    process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    out =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.US_ASCII));
    port = Integer.parseInt(out.readLine());
    webPort = Integer.parseInt(out.readLine());
  }

  public static void main(String[] stores) throws IOException {
    // As in the shipped process.
    GRPC_LOG.setLevel(Level.SEVERE);
    Map<Integer, InetSocketAddress> addresses = new TreeMap<>();
    for (String port : stores) {
      addresses.put(
          addresses.size() + 1,
          new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port)));
    }
    Frontend frontend =
        new Frontend(
            1,
            addresses,
            addresses.keySet(),
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            FakeCluster.settings("clientAnswerMs", NO_KEEPALIVE_TIMEOUT_MS),
            FakeCluster.filesWithoutClips(Path.of("none")),
            "",
            Tls.NONE,
            OwnHost.UNSEEN,
            new Listener());
    System.out.println(frontend.port());
    System.out.println(frontend.webPort());
  }

  public int port() {
    return port;
  }

  public int webPort() {
    return webPort;
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Returns the size of all objects that survive a full garbage collection. */
  public long liveHeapBytes() throws IOException {
    for (int attempt = 0; attempt < HISTOGRAMS_MAX; attempt++) {
      long bytes = histogramBytes();
      if (!skippedCollection()) {
        return bytes;
      }
    }
    throw new IOException("The JVM skipped " + HISTOGRAMS_MAX + " garbage collections in a row");
  }

  /** While a thread is inside zlib, the JVM only prints a warning, and counts the garbage too. */
  private boolean skippedCollection() throws IOException {
    boolean skipped = false;
    while (out.ready()) {
      skipped |= out.readLine().contains("GC locker is held");
    }
    return skipped;
  }

  private long histogramBytes() throws IOException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    try (BufferedReader histogram =
        new ProcessBuilder(jcmd, Long.toString(process.pid()), "GC.class_histogram")
            .start()
            .inputReader()) {
      String total =
          histogram.lines().filter(line -> line.startsWith("Total")).findFirst().orElseThrow();
      return Long.parseLong(total.substring(total.lastIndexOf(' ') + 1));
    }
  }

  /** How many files it has open. */
  public long files() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("/proc/" + process.pid() + "/fd"))) {
      return files.count();
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  private static final class Listener implements Frontend.Listener {
    @Override
    public void onServing() {}

    @Override
    public void onWaiting(String forWhat) {}

    @Override
    public void onFenced(String why) {
      throw new IllegalStateException(why);
    }

    @Override
    public void onBroken(Throwable why) {
      why.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }
}
