package parley.acceptance.evaluation.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.failover.Chromium;
import parley.acceptance.failover.ClientProcess;

/**
 * A member's Chromium, in German and at a phone's size, behind a {@link SlowLink}. For one thread.
 */
final class PhoneBrowser implements AutoCloseable {
  static final String DOMAIN = "school.parley.test";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofMinutes(1)).lookingEvery(Duration.ofMillis(100));

  /** Covers the background work of a visit: other views, the saved page and the read marker. */
  private static final Duration STAY = Duration.ofSeconds(4);

  /** Signs in, and notes the end of the first frame that has a post. */
  private static final String PREPARE =
      """
      localStorage.setItem('parley.session', '%s');
      window.postsShown = new Promise(resolve => new MutationObserver((_, observer) => {
        if (document.querySelector('main [data-post]')) {
          observer.disconnect();
          requestAnimationFrame(() => setTimeout(() => resolve(performance.now())));
        }
      }).observe(document, { childList: true, subtree: true }));
      """;

  private final SlowLink link;
  private final String origin;
  private final Path netLog;
  private final ClientProcess process;

  /**
   * One visit. Its seconds end with the posts, and its start and end are in milliseconds since
   * 1970.
   */
  record Visit(double seconds, long bytesUntilPosts, long bytes, long startMs, long endMs) {}

  /**
   * Trusts the key with this hash. Chromium would cache nothing behind an ignored certificate
   * error.
   */
  PhoneBrowser(SlowLink link, String scheme, String keyHash, Path folder) throws IOException {
    this.link = link;
    origin = scheme + "://" + DOMAIN;
    netLog = folder.resolve("net-log.json");
    List<String> command = new ArrayList<>(Chromium.command(folder.resolve("profile")));
    command.remove("--ignore-certificate-errors");
    command.add("--ignore-certificate-errors-spki-list=" + keyHash);
    command.add(
        "--host-resolver-rules=MAP %s 127.0.0.1:%d, MAP * ~NOTFOUND"
            .formatted(DOMAIN, link.port()));
    command.add("--disable-features=HttpsUpgrades,HttpsFirstBalancedModeAutoEnable");
    command.add("--accept-lang=de");
    command.add("--log-net-log=" + netLog);
    process = new ClientProcess(command, folder);
  }

  /** Opens Home in a new tab, on new connections. */
  Visit visit(String session, boolean emptyCaches) throws IOException, InterruptedException {
    JsonNode target =
        call("", "Target.createTarget", Map.of("url", "about:blank")).path("targetId");
    String tab =
        call("", "Target.attachToTarget", Map.of("targetId", target, "flatten", true))
            .path("sessionId")
            .asText();
    if (emptyCaches) {
      call(tab, "Network.clearBrowserCache", Map.of());
      call(tab, "Storage.clearDataForOrigin", Map.of("origin", origin, "storageTypes", "all"));
    }
    call(tab, "ServiceWorker.enable", Map.of());
    call(tab, "ServiceWorker.stopAllWorkers", Map.of());
    call(
        tab,
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", 390, "height", 844, "deviceScaleFactor", 1, "mobile", true));
    call(tab, "Page.enable", Map.of());
    call(
        tab, "Page.addScriptToEvaluateOnNewDocument", Map.of("source", PREPARE.formatted(session)));
    link.disconnect();
    TimeUnit.SECONDS.sleep(1); // Keeps the start of the tab out of the measurement.

    long startMs = System.currentTimeMillis();
    long before = link.bytesDown();
    JsonNode navigation = call(tab, "Page.navigate", Map.of("url", origin));
    JsonNode shown =
        call(
                tab,
                "Runtime.evaluate",
                Map.of(
                    "expression",
                    "Promise.race([postsShown, new Promise(end => setTimeout(end, 30000))])",
                    "awaitPromise",
                    true))
            .at("/result/value");
    if (!shown.isNumber()) {
      throw new IOException(origin + " shows no posts within 30 s: " + navigation);
    }
    long untilPosts = link.bytesDown() - before;
    Thread.sleep(STAY.toMillis());
    call(tab, "Page.navigate", Map.of("url", "about:blank"));
    return new Visit(
        shown.asDouble() / 1_000,
        untilPosts,
        link.bytesDown() - before,
        startMs,
        System.currentTimeMillis());
  }

  /**
   * Ends the browser, and returns when it sent each request, including those of its service worker.
   */
  List<Long> finish() throws IOException, InterruptedException {
    call("", "Browser.close", Map.of());
    PATIENCE.await("Chromium has written " + netLog, () -> !process.isRunning());
    JsonNode log = JSON.readTree(netLog.toFile());
    JsonNode types = log.at("/constants/logEventTypes");
    Set<JsonNode> sent =
        Set.of(
            types.get("HTTP_TRANSACTION_SEND_REQUEST_HEADERS"),
            types.get("HTTP_TRANSACTION_HTTP2_SEND_REQUEST_HEADERS"));
    List<Long> timesMs = new ArrayList<>();
    for (JsonNode event : log.path("events")) {
      if (sent.contains(event.path("type"))) {
        timesMs.add(log.at("/constants/timeTickOffset").asLong() + event.path("time").asLong());
      }
    }
    return timesMs;
  }

  /** Calls a tab, or the browser if the tab is empty. */
  private JsonNode call(String tab, String method, Map<String, ?> parameters)
      throws IOException, InterruptedException {
    return process.call(Map.of("sessionId", tab, "method", method, "params", parameters));
  }

  @Override
  public void close() {
    process.close();
  }
}
