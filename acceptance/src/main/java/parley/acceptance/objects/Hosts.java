package parley.acceptance.objects;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;

/** The hosts 1 to 3 of a {@link Workload}, with real or simulated threads and time. Thread-safe. */
public interface Hosts {
  /** Begins a request for a path of a host. */
  HttpRequest.Builder request(int host, String path);

  /**
   * Blocks until the host has answered.
   *
   * @throws IOException if it does not. The request may still take effect
   */
  HttpResponse<String> send(int host, HttpRequest request) throws IOException;

  /** Runs the clients concurrently, and blocks until all have ended. */
  void runAll(List<Runnable> clients);

  /** Lets a client think for some milliseconds. */
  void pause(int ms);

  /** Returns the value of an operator's {@code Authorization} header at a host. */
  String operator(int host);
}
