package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The demo fills an empty cluster once, and leaves any other one alone. */
class DemoCommandTest extends ClusterCommandTest {

  @Test
  void usersOfANewClusterFollowEachOtherAndTalkOnce() {
    assertThat(run("demo").out()).startsWith("Sign in there as alice or bob or carol,");
    List<String> said = texts();

    assertThat(run("demo").out()).startsWith("Sign in there as alice or bob or carol,");

    assertThat(cluster.users()).containsExactly("alice", "bob", "carol");
    assertThat(cluster.followees("alice")).containsExactly("bob", "carol");
    assertThat(cluster.followees("bob")).containsExactly("alice", "carol");
    assertThat(cluster.followees("carol")).containsExactly("alice", "bob");
    assertThat(texts()).isEqualTo(said).hasSizeBetween(10, 20);
    assertThat(run("notifications bob").out())
        .contains(
            "carol replies to you: There is.",
            "carol and alice like your post: Six in the morning?",
            "alice mentions you: See you on Saturday");
  }

  @Test
  void usersWhoAreThereStayAmongThemselves() {
    store.createUsers("dora");

    assertThat(lines("demo")).isEmpty();

    assertThat(cluster.users()).containsExactly("dora");
  }

  @Test
  void printedPasswordsOpenTheGroup() {
    List<String> printed = lines("demo --with-group");

    assertThat(lines("demo --with-group")).isEqualTo(printed).hasSize(5);
    assertThat(printed.get(0))
        .isEqualTo("Sign in there as alice or bob or carol, without a password.");
    for (String line : printed.subList(2, 5)) {
      List<String> words = List.of(line.strip().split(" +"));
      assertThat(pipe(words.get(2) + "\n", "account " + words.get(0)).exitCode()).isZero();
      assertThat(run("timeline " + words.get(0)).out()).contains(", in harbour-choir: ");
    }
    assertThat(run("timeline carol").out()).doesNotContain("birthday");
  }

  @Test
  void namesakeGetsNoGroupAndNoPrintedPassword() {
    store.signUp("ingrid");

    assertThat(lines("demo --with-group")).isEmpty();
    assertThat(cluster.users()).containsExactly("ingrid");
  }

  private List<String> texts() {
    return cluster.users().stream().flatMap(user -> cluster.texts(user).stream()).toList();
  }
}
