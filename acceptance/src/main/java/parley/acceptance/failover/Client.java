package parley.acceptance.failover;

import java.io.IOException;
import java.util.Map;

/**
 * Controls one unmodified client. A request's outcome is {@link #OK}, {@link #TIMEOUT} or the
 * client's error message. An {@link IOException} means that the client's process has failed. One
 * thread may read while another posts.
 */
interface Client {
  String OK = "ok";
  String TIMEOUT = "timeout";

  /** Forgets all connections, addresses and failures, as a newly opened app would. */
  void reset() throws IOException, InterruptedException;

  String read() throws IOException, InterruptedException;

  String post(String text) throws IOException, InterruptedException;

  /** A process that speaks the protocol of {@link App#serve}. */
  record OfApp(ClientProcess process) implements Client {
    @Override
    public void reset() throws IOException, InterruptedException {
      process.call(Map.of("method", "reset"));
    }

    @Override
    public String read() throws IOException, InterruptedException {
      return process.call(Map.of("method", "read")).asText();
    }

    @Override
    public String post(String text) throws IOException, InterruptedException {
      return process.call(Map.of("method", "post", "text", text)).asText();
    }
  }
}
