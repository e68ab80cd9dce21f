package parley.acceptance.failover;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Scanner;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * A Java client inside its own process. One thread reads while another posts. Both methods throw
 * {@link InterruptedIOException} when the client's own timeout expires.
 */
public interface App {
  void read() throws IOException;

  /** Returns when the post is acknowledged. Sends no idempotency key. */
  void post(String text) throws IOException;

  /** Cancels all requests and closes all connections. */
  void close();

  /**
   * Runs the commands of a {@link ClientProcess} until standard input ends. The methods are {@code
   * read}, {@code post} with a {@code text}, and {@code reset}. The result is an outcome of {@link
   * Client}.
   */
  static void serve(Supplier<App> factory) throws IOException {
    ExecutorService threads = Executors.newCachedThreadPool();
    Scanner input = ClientProcess.messages(System.in);
    App current = factory.get();
    while (input.hasNext()) {
      JsonNode command = ClientProcess.JSON.readTree(input.next());
      if (command.path("method").asText().equals("reset")) {
        current.close();
        current = factory.get();
        reply(command, Client.OK);
      } else {
        App app = current;
        threads.execute(() -> reply(command, run(app, command)));
      }
    }
    current.close();
    threads.shutdownNow();
  }

  private static String run(App app, JsonNode command) {
    try {
      if (command.path("method").asText().equals("post")) {
        app.post(command.path("text").asText());
      } else {
        app.read();
      }
      return Client.OK;
    } catch (InterruptedIOException e) {
      return Client.TIMEOUT;
    } catch (IOException | RuntimeException e) {
      return e.toString();
    }
  }

  private static void reply(JsonNode command, String outcome) {
    System.out.print(
        ClientProcess.JSON
                .createObjectNode()
                .put("id", command.path("id").asInt())
                .put("result", outcome)
            + "\0");
    System.out.flush();
  }
}
