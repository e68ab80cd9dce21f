package parley.coordinator.supervision;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The address of a process's liveness port, from its information file. The reader compares the pid
 * with the process table.
 *
 * @param pid the process
 * @param port its port on the loopback address
 */
record LivenessAddress(long pid, int port) {
  private static final int PORT_MAX = 65_535;
  private static final int ANSWER_MS = 1_000;
  private static final int STATE_BYTES_MAX = 200;
  private static final Pattern FORM = Pattern.compile("pid (\\d{1,18}) port (\\d{1,5})");

  /** Reads the file. Returns nothing if it is missing or not whole. */
  static Optional<LivenessAddress> read(Path file) {
    return new HintFile(file)
        .read(FORM)
        .map(found ->
            new LivenessAddress(Long.parseLong(found.group(1)), Integer.parseInt(found.group(2))))
        .filter(info -> info.port <= PORT_MAX);
  }

  /**
   * Asks the process what it does, in a few words for people. Returns nothing if it does not
   * answer.
   */
  Optional<String> state() {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), ANSWER_MS);
      socket.setSoTimeout(ANSWER_MS);
      socket.getOutputStream().write(LivenessServer.STATE);
      socket.shutdownOutput();
      byte[] answer = socket.getInputStream().readNBytes(STATE_BYTES_MAX);
      return Optional.of(new String(answer, StandardCharsets.UTF_8).strip())
          .filter(state -> !state.isEmpty());
    } catch (IOException e) {
      return Optional.empty(); // It has ended, or is slow. The next look will show it.
    }
  }

  void write(Path file) throws IOException {
    new HintFile(file).write("pid " + pid + " port " + port);
  }
}
