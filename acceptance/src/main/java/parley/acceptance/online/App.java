package parley.acceptance.online;

import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Map;

/**
 * The WebSocket of a Mastodon app, with the timeouts of Mastodon for Android and the web UI's
 * pauses. It has no cursor, so it misses the posts between two connections.
 */
final class App extends StreamClient {
  private static final int TIMEOUT_S = 60;
  private static final Map<String, String> HEADERS =
      Map.of(
          "connection", "Upgrade",
          "upgrade", "websocket",
          "sec-websocket-key", "dGhlIHNhbXBsZSBub25jZQ==",
          "sec-websocket-version", "13",
          "user-agent", "okhttp/4.12.0");

  App(int number, Login login, Dialer dialer, DeliveryLog log, Totals totals) {
    super(number, login, dialer, log, totals);
  }

  @Override
  void onAttempt() {
    setTimeout(TIMEOUT_S);
  }

  @Override
  public void onConnected() {
    connection.send("GET", "/api/v1/streaming?stream=user&access_token=" + login.token(), HEADERS);
    log.requested(number);
  }

  @Override
  public void onStatus(int status) {
    if (status == HttpResponseStatus.SWITCHING_PROTOCOLS.code()) {
      setTimeout(TIMEOUT_S);
      markOpen();
      markComplete();
    } else {
      connection.close("status " + status);
    }
  }

  @Override
  public void onData(String data) {
    setTimeout(TIMEOUT_S);
    log.received(number, data);
  }
}
