package parley.frontend.hw2;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.common.util.concurrent.ListenableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.TestClient;
import parley.frontend.fake.TestClient.ChatStream;
import parley.proto.hw2.Reply;

/** A name counts as connected at all frontends while its client is there. */
class PresenceTest {
  @AutoClose private static final FakeCluster CLUSTER = new FakeCluster();

  private static void assertFree(String name) {
    assertThat(CLUSTER.client(2).login(name)).isEqualTo("Welcome Back " + name);
  }

  @Test
  void theNameOfAKilledClientIsFreeAtOnceAlsoIfItNeverOpenedAChat() {
    TestClient client = CLUSTER.client(1);
    client.login("killed");
    client.close();
    runUntil(() -> !CLUSTER.store().isHeld("killed"));
    assertFree("killed");
  }

  @Test
  void theNameOfAClientKilledDuringItsChatIsFreeAtOnce() {
    TestClient client = CLUSTER.client(1);
    client.login("killed-chat");
    client.chat("killed-chat");
    client.close();
    runUntil(() -> !CLUSTER.store().isHeld("killed-chat"));
    assertFree("killed-chat");
  }

  @Test
  void aChatThatIsCancelledEndsTheLoginOfItsConnection() {
    TestClient client = CLUSTER.client(1);
    client.login("cancelled");
    ChatStream chat = client.chat("cancelled");
    chat.post("cancelled", "seen");
    runUntil(() -> !CLUSTER.store().posts("cancelled").isEmpty());
    chat.cancel();
    runUntil(() -> !CLUSTER.store().isHeld("cancelled"));
    assertFree("cancelled");
  }

  @Test
  void aChatThatIsCancelledBeforeItsUserIsFoundEndsTheLoginToo() {
    TestClient client = CLUSTER.client(1);
    client.login("hasty");
    CLUSTER.store().hold();
    try {
      ChatStream chat = client.chat("hasty");
      runUntil(() -> CLUSTER.store().waiting() > 0);
      client.awaitTaken();
      chat.cancel();
      client.awaitTaken();
    } finally {
      CLUSTER.store().release();
    }
    runUntil(() -> !CLUSTER.store().isHeld("hasty"));
    assertFree("hasty");
  }

  @Test
  void afterTheStreamHasEndedWithOkTheNextLoginCannotRaceIt() {
    for (int i = 0; i < 20; i++) {
      TestClient client = CLUSTER.client(1 + i % 2);
      assertThat(client.login("racer")).isNotEqualTo("Invalid Username");
      ChatStream chat = client.chat("racer");
      chat.post("racer", "x");
      chat.halfClose();
      assertThat(chat.end().isOk()).isTrue();
    }
  }

  @Test
  void theNameIsRefusedOnlyAfterItsHolderHasConfirmed() {
    CLUSTER.client(1).login("confirmed");
    assertThat(CLUSTER.client(2).login("confirmed")).isEqualTo("Invalid Username");
    assertThat(CLUSTER.client(1).login("confirmed")).isEqualTo("Invalid Username");
  }

  @Test
  void aHolderWhoseClientHasGoneIsAskedAndDenies() throws Exception {
    TestClient client = CLUSTER.client(1);
    client.login("denied");
    CLUSTER.client(2);
    CLUSTER.store().hold();
    try {
      // The release cannot reach the primary, and yet another client gets the name.
      client.close();
      ListenableFuture<Reply> login = CLUSTER.client(2).later().login(TestClient.request("denied"));
      runUntil(() -> CLUSTER.store().waiting() >= 2);
      CLUSTER.store().release();
      assertThat(finished(login).get().getMsg()).isEqualTo("Welcome Back denied");
    } finally {
      CLUSTER.store().release();
    }
  }

  @Test
  void aChatByWhoDidNotLogInOnThisConnectionIsServedAndCountsAsConnected() {
    CLUSTER.store().createUsers("chat-only");
    TestClient client = CLUSTER.client(1);
    ChatStream chat = client.chat("chat-only");
    chat.post("chat-only", "served");
    runUntil(() -> CLUSTER.store().posts("chat-only").contains("served"));
    runUntil(() -> CLUSTER.store().isHeld("chat-only"));
    assertThat(CLUSTER.client(2).login("chat-only")).isEqualTo("Invalid Username");
    chat.halfClose();
    assertThat(chat.end().isOk()).isTrue();
    assertFree("chat-only");
  }

  @Test
  void aChatOnAnotherConnectionLeavesTheLoginAlone() {
    TestClient login = CLUSTER.client(1);
    login.login("both");
    ChatStream chat = CLUSTER.client(1).chat("both");
    chat.halfClose();
    assertThat(chat.end().isOk()).isTrue();
    assertThat(CLUSTER.client(2).login("both")).isEqualTo("Invalid Username");
    login.close();
    runUntil(() -> !CLUSTER.store().isHeld("both"));
    assertFree("both");
  }
}
