package parley.acceptance.failover;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Calls {@code fetch} without a timeout, in a tab of the service's origin. */
public final class Chromium implements Client {
  static final String PROGRAM = "/usr/bin/chromium";
  private static final String FETCH =
      """
      fetch('%s', %s).then(async (response) => {
        const body = await response.text();
        return response.ok ? 'ok' : `HTTP ${response.status} ${body}`;
      }).catch(String)
      """;

  private final ClientProcess process;
  private final String origin;
  private final Map<String, String> headers;
  private volatile String context;
  private volatile String session;

  Chromium(ClientProcess process, String origin, String token) {
    this.process = process;
    this.origin = origin;
    headers = Map.of("Authorization", "Bearer " + token, "Content-Type", "application/json");
  }

  /** Returns the command of a headless browser that a {@link ClientProcess} can drive. */
  public static List<String> command(Path profile) {
    return List.of(
        "sh",
        "-c",
        "exec \"$@\" 3<&0 4>&1 1>&2",
        "sh",
        PROGRAM,
        "--headless",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-background-networking",
        "--disable-component-update",
        "--no-startup-window",
        "--ignore-certificate-errors",
        "--remote-debugging-pipe",
        "--user-data-dir=" + profile);
  }

  @Override
  public void reset() throws IOException, InterruptedException {
    String old = context;
    context = browser("Target.createBrowserContext", Map.of()).path("browserContextId").asText();
    JsonNode target =
        browser("Target.createTarget", Map.of("url", "about:blank", "browserContextId", context));
    session =
        browser(
                "Target.attachToTarget",
                Map.of("targetId", target.path("targetId"), "flatten", true))
            .path("sessionId")
            .asText();
    if (old != null) {
      browser("Target.disposeBrowserContext", Map.of("browserContextId", old));
    }
    JsonNode navigation = tab("Page.navigate", Map.of("url", origin + "/livez"));
    if (navigation.has("errorText")) {
      throw new IOException("Chromium cannot open " + origin + ": " + navigation);
    }
  }

  @Override
  public String read() throws IOException, InterruptedException {
    return fetch("/api/v1/timelines/home", Map.of("headers", headers));
  }

  @Override
  public String post(String text) throws IOException, InterruptedException {
    String body = ClientProcess.JSON.writeValueAsString(Map.of("status", text));
    return fetch("/api/v1/statuses", Map.of("method", "POST", "headers", headers, "body", body));
  }

  private String fetch(String path, Map<String, ?> options)
      throws IOException, InterruptedException {
    String script = FETCH.formatted(path, ClientProcess.JSON.writeValueAsString(options));
    JsonNode result = tab("Runtime.evaluate", Map.of("expression", script, "awaitPromise", true));
    return result.at("/result/value").asText(result.toString());
  }

  private JsonNode browser(String method, Map<String, ?> parameters)
      throws IOException, InterruptedException {
    return process.call(Map.of("method", method, "params", parameters));
  }

  private JsonNode tab(String method, Map<String, ?> parameters)
      throws IOException, InterruptedException {
    return process.call(Map.of("sessionId", session, "method", method, "params", parameters));
  }
}
