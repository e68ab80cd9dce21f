package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.LocalCluster;

/** A program that was made for Mastodon subscribes to push, at a stand-in on this machine. */
interface AppsThatRing extends Apps {
  /** Subscribes, gets a message, and waits until the stand-in says that it was called. */
  String SUBSCRIBER =
      """
      import requests, time
      from mastodon import MastodonNotFoundError

      phone, caller = sign_in('py-phone', here), sign_in('py-ringer', elsewhere)
      _, keys = phone.push_subscription_generate_keys()
      made = phone.push_subscription_set('SERVICE/phone', keys, follow_events=True, mention_events=False, policy='followed')
      assert (made.alerts.follow, made.alerts.mention, made.policy) == (True, False, 'followed'), made
      assert made.server_key == caller.instance().configuration.vapid.public_key, made
      changed = phone.push_subscription_update(mention_events=True)
      assert (changed.alerts.mention, changed.endpoint) == (True, 'SERVICE/phone'), changed
      assert phone.push_subscription() == changed

      caller.status_post('@py-phone Are you there?', visibility='direct')
      while not requests.get('SERVICE').ok:
          time.sleep(0.1)

      phone.push_subscription_delete()
      try:
          phone.push_subscription()
      except MastodonNotFoundError:
          print('done')
      """;

  @Test
  default void aLibrarySubscribesAndItsPhoneRingsForAMessage(@TempDir Path folder)
      throws Exception {
    Apps.assumeMastodonPy(folder);
    newUser("py-phone");
    newUser("py-ringer");
    List<String> rings = new CopyOnWriteArrayList<>();
    HttpServer service = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    service.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          if (exchange.getRequestMethod().equals("POST")) {
            String encoding = exchange.getRequestHeaders().getFirst("content-encoding");
            rings.add(exchange.getRequestURI() + " " + encoding);
          }
          exchange.sendResponseHeaders(rings.isEmpty() ? 404 : 201, -1);
          exchange.close();
        });
    service.start();
    try {
      String origin = "http://127.0.0.1:" + service.getAddress().getPort();
      permit(origin);
      assertDone(List.of(PYTHON, "-c", SIGN_IN + SUBSCRIBER.replace("SERVICE", origin)), folder);
      assertThat(rings).containsOnly("/phone aesgcm");
    } finally {
      service.stop(0);
    }
  }

  /** Names a push service in the hosts' configuration. Frontends read it when they start. */
  private void permit(String origin) throws Exception {
    Path file = hosts().conf().resolve("parley.conf");
    String others = Files.readString(file).replaceAll("(?m)^push\\.local=.*$", "");
    Files.writeString(file, others + "\npush.local=" + origin + "\n");
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      hosts().killFrontend(host);
    }
    PATIENCE.await("all hosts serve", hosts()::serving);
  }
}
