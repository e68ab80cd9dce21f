package parley.frontend.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.FrontendProcess;
import parley.frontend.fake.Loopback;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.RawConnection;
import parley.frontend.fake.RawHttp;
import parley.proto.v1.ParleyGrpc;

/** A frontend outlives crowds of clients, whatever they hold of it, and serves the others. */
@Tag("system")
class CrowdTest {
  private static final Duration LONG = Duration.ofSeconds(90);

  /**
   * How many streams open at once. A frontend gives up a stream that has waited for a minute. With
   * all at once, the speed of the machine would decide whether the last one opens.
   */
  private static final int WAVE = 500;

  private final List<RawConnection> greedy = new ArrayList<>();
  private final List<RawHttp> browsers = new ArrayList<>();
  @AutoClose private final FakeStore store = Loopback.store();

  @BeforeEach
  void post() {
    store.createUsers("author", "reader");
    store.follow("reader", "author");
    for (int i = 0; i < 25; i++) {
      store.post("author", "x".repeat(4_000));
    }
  }

  @AfterEach
  void stop() throws IOException {
    greedy.forEach(RawConnection::close);
    closeBrowsers();
  }

  private RawConnection greedy(FrontendProcess to) {
    RawConnection connection = new RawConnection(to.port());
    greedy.add(connection);
    return connection;
  }

  /** Each kind of request makes the frontend hold as much as possible for each browser. */
  @Test
  void aThousandBrowsersStandAround() throws Exception {
    List<String> requests =
        List.of(
            "",
            "GET /livez HTTP/1.1\n" + "a:b\n".repeat(1_000),
            "POST /v1/users HTTP/1.1\nContent-Length: 100000\n\n" + "x".repeat(50_000),
            "GET /v1/users/author/posts?pageSize=1000 HTTP/1.1\n\n",
            "GET /v1/users/reader/home/events HTTP/1.1\n\n");
    try (FrontendProcess roomy =
            new FrontendProcess(store, 1_500, "-Xmx96m", "-Xmn16m", "-XX:MaxDirectMemorySize=48m");
        ParleyClient served = new ParleyClient(Loopback.channel(roomy.port()))) {
      for (String request : requests) {
        for (int i = 0; i < 1_000; i++) {
          RawHttp browser = new RawHttp(roomy.webPort());
          browsers.add(browser);
          browser.sendIfOpen(request);
        }
        assertThat(served.call(ParleyGrpc.getGetUserMethod(), "name: 'author'").getName())
            .as(request.lines().findFirst().orElse("silence"))
            .isEqualTo("author");
        assertThat(Loopback.browser(roomy.webPort()).get("/v1/users/author").statusCode())
            .isEqualTo(200);
        assertThat(roomy.isAlive()).isTrue();
        closeBrowsers();
      }
    }
  }

  private void closeBrowsers() throws IOException {
    for (RawHttp browser : browsers) {
      browser.close();
    }
    browsers.clear();
  }

  /** With the memory that a frontend is started with. */
  @Test
  void tenThousandUsersReadWhileThreeThousandClientsHoldWhatTheyCan() throws Exception {
    int users = 10_000;
    int perConnection = 50;
    for (int i = 0; i < users; i++) {
      store.createUsers("u" + i);
      store.follow("u" + i, "author");
    }
    String watch = "user: 'reader'";
    String page = "author: 'author' page_size: 1000";
    List<ParleyClient> clients = new ArrayList<>();
    List<WatchStream> watches = new ArrayList<>();
    try (FrontendProcess full =
        new FrontendProcess(store, 4_096, "-Xmx320m", "-Xmn24m", "-XX:MaxDirectMemorySize=128m")) {
      for (int i = 0; i < users; i++) {
        if (i % perConnection == 0) {
          clients.add(new ParleyClient(Loopback.channel(full.port())));
        }
        watches.add(clients.get(clients.size() - 1).watch("u" + i, ""));
        if (watches.size() % WAVE == 0) {
          awaitEach(watches.subList(i + 1 - WAVE, i + 1), each -> !each.cursor().isEmpty());
        }
      }
      for (int i = 0; i < 1_000 / perConnection; i++) {
        RawConnection slow = greedy(full);
        RawConnection unread = greedy(full);
        RawConnection unfinished = greedy(full);
        for (int j = 0; j < perConnection; j++) {
          slow.ask(ParleyGrpc.getWatchHomeTimelineMethod(), watch);
          unread.ask(ParleyGrpc.getListPostsMethod(), page);
          unfinished.begin(ParleyGrpc.getCreatePostMethod(), 4 << 20, 1, 16 << 10);
        }
      }
      store.post("author", "for all");
      awaitEach(watches, each -> each.texts().contains("for all"));
      assertThat(full.isAlive()).isTrue();
    } finally {
      clients.forEach(ParleyClient::close);
    }
  }

  /**
   * Waits for one stream after the other, and fails if any has ended. The time for all of them
   * depends on the machine, so only a standstill counts.
   */
  private static void awaitEach(List<WatchStream> watches, Predicate<WatchStream> isServed) {
    for (WatchStream watch : watches) {
      if (!watch.hasEnded() && !isServed.test(watch)) {
        await().atMost(LONG).until(() -> watch.hasEnded() || isServed.test(watch));
      }
    }
    assertThat(watches.stream().filter(WatchStream::hasEnded).limit(3).map(WatchStream::end))
        .isEmpty();
  }
}
