package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** People find each other, and decide whose posts they get. */
class FollowCommandsTest extends ClusterCommandTest {

  @BeforeEach
  void addUsers() {
    store.createUsers("alice", "bob");
  }

  @Test
  void followAndUnfollowSayWhetherAnythingChanged() {
    assertThat(lines("follow alice bob")).containsExactly("alice now follows bob");
    assertThat(lines("follow alice bob")).containsExactly("alice already follows bob");
    assertThat(lines("users --followers-of bob")).containsExactly("alice");
    assertThat(lines("users --followees-of alice")).containsExactly("bob");
    assertThat(lines("unfollow alice bob")).containsExactly("alice no longer follows bob");
    assertThat(lines("unfollow alice bob")).containsExactly("alice does not follow bob");
    assertThat(lines("unfollow alice bob --json"))
        .containsExactly("{\"follower\":\"alice\",\"followee\":\"bob\",\"changed\":false}");
    run("follow alice carl").assertSays(1, "'carl'");
  }

  @Test
  void aLockedAccountNeedsTheOptionRequest() throws IOException {
    for (String user : List.of("dora", "finn")) {
      store.signUp(user);
      signIn(user);
    }
    cluster.awaitCurrent();
    lines("call --as dora SetLocked {\"user\":\"dora\",\"locked\":true}");

    run("follow finn dora").assertSays(1, "parley follow --request finn dora");
    assertThat(lines("follow --request finn dora"))
        .containsExactly("finn has asked to follow dora");
    assertThat(lines("follow --request finn dora --json"))
        .containsExactly(
            "{\"follower\":\"finn\",\"followee\":\"dora\",\"changed\":false,\"requested\":true}");
    assertThat(lines("users --followers-of dora")).isEmpty();
    assertThat(lines("follow --request finn bob")).containsExactly("finn now follows bob");
  }

  @Test
  void usersAreListedOverAllPagesInOrder() {
    String[] names = IntStream.range(0, 1_500).mapToObj(i -> "user" + i).toArray(String[]::new);
    store.createUsers(names);
    assertThat(lines("users")).startsWith("alice", "bob").endsWith(names).hasSize(1_502);
  }

  @Test
  void noNameDrivesTheTerminalOrBreaksJson() {
    store.createUsers("al\"ice", "\u001b[2J");
    assertThat(lines("users --json"))
        .contains("{\"name\":\"al\\\"ice\"}")
        .noneMatch(line -> line.contains("\u001b"));
    assertThat(run("users").out()).doesNotContain("\u001b");
  }
}
