package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import parley.client.FrontendProxy;

/** The shell runs scripts and piped input, and its chat survives a lost frontend. */
class ShellCommandTest extends ClusterCommandTest {

  @Test
  void scriptRunsItsCommandsAndPostsEveryLineAfterChat() throws IOException {
    store.createUsers("bob", "carl");
    List<String> posts = IntStream.range(0, 2_000).mapToObj(i -> "post " + i).toList();
    CommandRun run =
        script("JOIN bob\nLIST\nJoin carl\nLeave carl\nCHAT\n" + String.join("\n", posts) + "\n");

    assertThat(run.exitCode()).isZero();
    assertThat(cluster.followees("alice")).containsExactly("bob");
    assertThat(cluster.texts("alice")).isEqualTo(posts);
    assertThat(run.lines())
        .containsExactly(
            "Welcome, alice!",
            "alice now follows bob",
            "You follow: bob",
            "All users: bob, carl, alice",
            "alice now follows carl",
            "alice no longer follows carl");
    assertThat(script("LIST\n").out()).startsWith("Welcome back, alice!");
  }

  @Test
  void scriptStopsAtAMistakeOrRefusalAndNamesItsLine() throws IOException {
    store.createUsers("bob", "carl");
    script("JOIN bob\nHELLO\nJOIN carl\n").assertSays(1, "line 2", "HELLO");
    script("JOIN nobody\nCHAT\nhello\n").assertSays(1, "line 1", "'nobody'");
    assertThat(cluster.followees("alice")).containsExactly("bob");
    assertThat(cluster.texts("alice")).isEmpty();
  }

  @Test
  void pipedInputGoesOnAfterAMistake() {
    CommandRun run = pipe("HELLO\nCHAT\nhi\n", "shell alice");
    run.assertSays(0, "'HELLO' is not a command");
    assertThat(cluster.texts("alice")).containsExactly("hi");
  }

  @Test
  void linesAfterChatArePostsWhateverTheyHoldExceptBlankOnes() throws IOException {
    String text = "CHAT\r\none\r\n\r\n  \r\n/help\r\n/quit\r\n--json\r\n" + "x".repeat(4_097);
    CommandRun run = script(text);
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.complaint()).contains("script.txt, line 8: this was not posted").hasLineCount(2);
    assertThat(pipe(text, "shell bob").err()).contains("line 8: this was not posted");
    assertThat(cluster.texts("alice")).containsExactly("one", "/help", "/quit", "--json");
    assertThat(cluster.texts("bob")).isEqualTo(cluster.texts("alice"));
  }

  @Test
  void scriptOfUtf16IsReadAsWrittenAndRefusedWithoutAMark() throws IOException {
    Path script = folder.resolve("utf16");
    Files.write(script, "\uFEFFCHAT\r\nGrüße 🚀\r\n".getBytes(StandardCharsets.UTF_16LE));
    lines("shell alice --script " + script);
    Files.write(script, "CHAT\nGrüße\n".getBytes(StandardCharsets.UTF_16LE));
    run("shell alice --script " + script).assertSays(1, "UTF-16", script.toString());
    assertThat(cluster.texts("alice")).containsExactly("Grüße 🚀");
  }

  @Test
  void scriptMayBeAPipeThoughAProgressBarIsSeen() throws Exception {
    Path pipe = folder.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    System.setProperty("parley.stderr.terminal", "true");
    try {
      CommandRun run = start("shell alice --script " + pipe);
      Files.writeString(pipe, "CHAT\nhi\n");
      assertThat(run.exitCode()).as(run.err()).isZero();
    } finally {
      System.clearProperty("parley.stderr.terminal");
    }
    assertThat(cluster.texts("alice")).containsExactly("hi");
  }

  @Test
  void folderOrMissingFileIsNoScript() {
    run("shell alice --script " + folder).assertSays(1, folder + " is a folder");
    run("shell alice --script " + folder.resolve("none")).assertSays(1, "does not exist");
  }

  @Test
  void listIsBounded() throws IOException {
    store.createUsers(IntStream.range(0, 500).mapToObj(i -> "u" + i).toArray(String[]::new));
    assertThat(script("LIST\n").out())
        .contains(
            "You follow: no one yet", "All users: u0, u1, ", "u99, … (parley users lists more)")
        .doesNotContain("u100");
  }

  @Test
  void chatShowsOldPostsThenLiveOnesAndGoesOnWhenTheFrontendDies() throws Exception {
    store.createUsers("alice", "bob");
    store.follow("alice", "bob");
    store.post("bob", "old");
    InputStream before = System.in;
    PipedOutputStream keyboard = new PipedOutputStream();
    try {
      System.setIn(new PipedInputStream(keyboard));
      CommandRun run = start("shell alice");
      type(keyboard, "CHAT");
      CommandRun.soon().until(() -> run.lines().contains("bob: old"));
      store.post("bob", "live");
      CommandRun.soon().until(() -> run.lines().contains("bob: live"));

      FrontendProxy used = used();
      FrontendProxy left = used == frontend ? other : frontend;
      used.kill();
      type(keyboard, "typed meanwhile");
      store.post("bob", "posted meanwhile");
      CommandRun.soon().until(() -> run.lines().contains("bob: posted meanwhile"));
      CommandRun.soon().until(() -> cluster.texts("alice").contains("typed meanwhile"));
      CommandRun.soon()
          .until(
              () -> run.err().contains("reconnected to " + left.name() + " at " + left.address()));

      keyboard.close();
      assertThat(run.exitCode()).isZero();
      assertThat(run.lines()).filteredOn(line -> line.startsWith("bob: ")).hasSize(3);
      assertThat(cluster.texts("alice")).containsExactly("typed meanwhile");
    } finally {
      System.setIn(before);
    }
  }

  private static void type(PipedOutputStream keyboard, String line) throws IOException {
    keyboard.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    keyboard.flush();
  }

  private CommandRun script(String text) throws IOException {
    return run("shell alice --script " + Files.writeString(folder.resolve("script.txt"), text));
  }
}
