package parley.frontend.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.FrontendProcess;
import parley.frontend.fake.Loopback;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.RawConnection;
import parley.proto.v1.ParleyGrpc;

/** A frontend with little memory outlives clients that want all of it, and serves the others. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("system")
class SmallHeapTest {
  private static final int FILES_MAX = 400;
  private static final Duration LONG = Duration.ofSeconds(90);

  private final List<RawConnection> greedy = new ArrayList<>();
  @AutoClose private final FakeStore store = Loopback.store();
  @AutoClose private FrontendProcess frontend;
  @AutoClose private ParleyClient other;
  private WatchStream reading;

  @BeforeAll
  void start() throws Exception {
    store.createUsers("author", "reader");
    store.follow("reader", "author");
    frontend =
        new FrontendProcess(store, FILES_MAX, "-Xmx96m", "-Xmn16m", "-XX:MaxDirectMemorySize=48m");
    other = new ParleyClient(Loopback.channel(frontend.port()));
  }

  @BeforeEach
  void watch() {
    reading = other.watch("reader", "");
    await().atMost(LONG).until(() -> !reading.cursor().isEmpty());
  }

  @AfterEach
  void disconnect() {
    greedy.forEach(RawConnection::close);
    greedy.clear();
    reading.cancel();
  }

  private RawConnection connect() {
    RawConnection connection = new RawConnection(frontend.port());
    greedy.add(connection);
    return connection;
  }

  private void checkThatOthersAreServed() {
    assertThat(other.call(ParleyGrpc.getGetUserMethod(), "name: 'author'").getName())
        .isEqualTo("author");
    assertThat(reading.hasEnded()).isFalse();
    assertThat(frontend.isAlive()).isTrue();
  }

  @Test
  void aThousandWatchersReadNothing() {
    String watch = "user: 'reader'";
    for (int i = 0; i < 20; i++) {
      RawConnection connection = connect();
      for (int j = 0; j < 50; j++) {
        connection.ask(ParleyGrpc.getWatchHomeTimelineMethod(), watch);
      }
    }
    int posts = 300;
    for (int i = 0; i < posts; i++) {
      store.post("author", Integer.toString(i));
    }
    await().atMost(LONG).until(() -> reading.posts().size() == posts);
    checkThatOthersAreServed();
  }

  @Test
  void hundredsOfPagesAreAskedForAndNotRead() {
    for (int i = 0; i < 70; i++) {
      store.post("author", "x".repeat(4_096));
    }
    String page = "author: 'author' page_size: 1000";
    for (int i = 0; i < 5; i++) {
      RawConnection connection = connect();
      for (int j = 0; j < 64; j++) {
        connection.ask(ParleyGrpc.getListPostsMethod(), page);
      }
      checkThatOthersAreServed();
    }
    await().atMost(LONG).until(() -> greedy.stream().anyMatch(connection -> !connection.isOpen()));
    checkThatOthersAreServed();
  }

  @Test
  void dozensOfRequestsAreNeverFinished() {
    for (int i = 0; i < 50; i++) {
      connect().begin(ParleyGrpc.getCreatePostMethod(), 4 << 20, 3, 1 << 20);
      if (i % 10 == 0) {
        checkThatOthersAreServed();
      }
    }
    checkThatOthersAreServed();
  }

  @Test
  void hundredsOfWatchersFollowThousands() {
    store.createUsers("fan");
    for (int i = 0; i < 10_000; i++) {
      store.createUsers("u" + i);
      store.follow("fan", "u" + i);
    }
    String watch = "user: 'fan'";
    for (int i = 0; i < 20; i++) {
      RawConnection connection = connect();
      for (int j = 0; j < 10; j++) {
        connection.ask(ParleyGrpc.getWatchHomeTimelineMethod(), watch);
      }
      checkThatOthersAreServed();
    }
    WatchStream last = other.watch("fan", "");
    await().atMost(LONG).until(() -> !last.cursor().isEmpty());
    assertThat(greedy).as("whom they follow is held once").allMatch(RawConnection::isOpen);
    checkThatOthersAreServed();
  }

  @Test
  void clientsLeaveFilesForTheProcessItself() throws Exception {
    for (int i = 0; i < 2 * FILES_MAX; i++) {
      connect();
    }
    await().atMost(LONG).until(() -> greedy.stream().anyMatch(connection -> !connection.isOpen()));
    // Clients get half of the files, and each jar of the class path takes another.
    assertThat(frontend.files()).isBetween(FILES_MAX / 2L, FILES_MAX - 30L);
    checkThatOthersAreServed();
  }
}
