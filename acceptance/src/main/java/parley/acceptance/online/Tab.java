package parley.acceptance.online;

import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import parley.acceptance.cluster.LocalCluster;

/**
 * The stream of a visible browser tab, as {@code transport/stream.js} and {@code store/inbox.js}
 * hold it. It is complete when it has an inbox count, which it may keep from its previous
 * connection.
 *
 * <p>Any host but the one that served the page is another origin, so the browser first sends a CORS
 * preflight. It caches the answer by URL, and the URL contains the cursor.
 */
final class Tab extends StreamClient {
  private static final int BUSY_ANSWER_S = 60;
  private static final int SILENCE_S = 15;
  private static final int LATE_OPENING_MS = 2_000;
  private static final String HEARTBEAT = ": heartbeat ";
  private static final String RETRY = "retry: ";
  private static final String ID = "id: ";
  private static final String EVENTS =
      "/home/events?withOwn=true&withBoosts=true&fewerReplies=true&withInbox=true&withMessages=true"
          + "&withFilters=true&withPostAlerts=true&withReportResults=true&withTimedEvents=true"
          + "&withAnnouncements=true&countAnnouncements=true&fewerNotices=true&withSheets=true";
  private static final Map<String, String> BROWSER_HEADERS =
      Map.of(
          "user-agent", "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0",
          "accept-encoding", "gzip, deflate, br, zstd",
          "accept-language", "en-US,en;q=0.5",
          "cache-control", "no-cache",
          "pragma", "no-cache",
          "sec-fetch-dest", "empty",
          "sec-fetch-mode", "cors");

  /** By host: the cursor of the latest successful preflight. */
  private final String[] preflighted = new String[LocalCluster.COUNT + 1];

  private boolean keepsInbox;
  private String cursor = "";
  private String unread = "";
  private int timeouts;
  private boolean isInPreflight;
  private boolean isAnswered;

  /** The silence after which the host is checked; 0 for never. */
  private int lateMs;

  private long silentSinceNanos;

  /** The latest check of this attempt; null if it has had none. */
  private HostCheck check;

  Tab(int number, Login login, Dialer dialer, DeliveryLog log, Totals totals) {
    super(number, login, dialer, log, totals);
  }

  @Override
  void forget() {
    cursor = "";
    keepsInbox = false;
  }

  @Override
  void onAttempt() {
    unread = "";
    isAnswered = false;
    boolean isPatient = isInCrowd() || timeouts >= 2;
    setTimeout(isPatient ? BUSY_ANSWER_S : HostOrder.ANSWER_S);
    lateMs = isPatient ? 0 : LATE_OPENING_MS;
    noteLife();
    check = null;
  }

  private void noteLife() {
    silentSinceNanos = System.nanoTime();
    if (check != null) {
      check.noteLife();
    }
  }

  @Override
  void checkTimeout(long nowNanos) {
    super.checkTimeout(nowNanos);
    if (lateMs > 0
        && connection != null
        && nowNanos - silentSinceNanos > TimeUnit.MILLISECONDS.toNanos(lateMs)
        && (check == null || isAnswered && check.isDone())
        && !dialer.frontends().shareAddress()) {
      silentSinceNanos = nowNanos;
      check = new HostCheck(dialer, number, host(), otherHosts(), this::onGone);
    }
  }

  private void onGone(HostCheck.Answer answer) {
    if (connection == null) {
      answer.connection().close("checked");
    } else {
      retryMs = 0;
      onTimeout();
      resumeAt(answer);
    }
  }

  @Override
  void onTimeout() {
    if (!isAnswered) {
      timeouts++;
    }
    super.onTimeout();
  }

  @Override
  public void onConnected() {
    request();
  }

  private void request() {
    boolean isCrossOrigin = host() != firstHost && !dialer.frontends().shareAddress();
    isInPreflight = isCrossOrigin && !cursor.equals(preflighted[host()]);
    Map<String, String> headers = new HashMap<>(BROWSER_HEADERS);
    headers.put("sec-fetch-site", isCrossOrigin ? "same-site" : "same-origin");
    if (isCrossOrigin) {
      headers.put("origin", dialer.origin(firstHost));
    }
    if (isInPreflight) {
      headers.put("accept", "*/*");
      headers.put("access-control-request-method", "GET");
      headers.put(
          "access-control-request-headers", "authorization,parley-features,parley-heartbeat");
    } else {
      headers.put("accept", "text/event-stream");
      headers.put("authorization", "Bearer " + login.token());
      headers.put("parley-features", "groups");
      headers.put("parley-heartbeat", "frequent");
    }
    connection.send(
        isInPreflight ? "OPTIONS" : "GET",
        "/v1/users/"
            + login.name()
            + EVENTS
            + (keepsInbox ? "&keepsInbox=true" : "")
            + (cursor.isEmpty() ? "" : "&cursor=" + cursor),
        headers);
  }

  @Override
  public void onStatus(int status) {
    noteLife();
    if (status / 100 != 2) {
      connection.close("status " + status);
      if (status == HttpURLConnection.HTTP_BAD_REQUEST) {
        stop(); // The web UI drops its cursor, so the posts after it never arrive.
      }
    } else if (!isInPreflight) {
      isAnswered = true;
      lateMs = 0;
      setTimeout(SILENCE_S);
    }
  }

  @Override
  public void onResponseEnd() {
    if (isInPreflight) {
      preflighted[host()] = cursor;
      request();
    } else {
      super.onResponseEnd();
    }
  }

  @Override
  public void onData(String data) {
    if (!isAnswered) {
      return;
    }
    setTimeout(SILENCE_S);
    noteLife();
    String text = unread.isEmpty() ? data : unread + data;
    int start = 0;
    while (connection != null) {
      boolean isComment = text.startsWith(":", start) || text.startsWith("\n", start);
      int end = text.indexOf(isComment ? "\n" : "\n\n", start);
      if (end < 0) {
        break;
      } else if (!isComment) {
        onEvent(text.substring(start, end + 2));
      } else if (text.startsWith(HEARTBEAT, start)) {
        int twiceMs = 2 * Integer.parseInt(text, start + HEARTBEAT.length(), end, 10);
        lateMs = twiceMs < 1_000 * SILENCE_S ? twiceMs : 0;
      }
      start = end + (isComment ? 1 : 2);
    }
    unread = text.substring(start);
  }

  private void onEvent(String event) {
    if (event.startsWith(RETRY)) {
      int end = event.indexOf('\n');
      retryMs = Integer.parseInt(event, RETRY.length(), end, 10);
      onEvent(event.substring(end + 1));
    } else if (event.startsWith("event: lost\n")) {
      stop();
    } else if (event.contains("data: ")) {
      timeouts = 0;
      markOpen();
      if (keepsInbox) {
        markComplete();
      }
      if (event.startsWith(ID)) {
        cursor = event.substring(ID.length(), event.indexOf('\n'));
        log.received(number, event);
      } else if (event.startsWith("event: inbox\n")) {
        keepsInbox = true;
        markComplete();
      }
    }
  }
}
