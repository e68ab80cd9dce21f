package parley.client.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import org.jline.reader.impl.completer.NullCompleter;
import org.jline.terminal.impl.ExternalTerminal;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.client.FrontendProxy;
import parley.client.TestCluster;
import parley.client.cli.shared.PostPrinter;
import parley.client.cli.shared.Style;
import parley.client.v1.ClientOptions;
import parley.client.v1.NewPost;
import parley.client.v1.ParleyClient;

/** The shell as a person sees it. */
@Tag("system")
class ShellTest {

  private final FrontendProxy frontend = new FrontendProxy();
  @AutoClose private final TestCluster cluster = new TestCluster(List.of(frontend));
  private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
  private ClientOptions options = ClientOptions.DEFAULT;

  @Test
  void chatSaysHowToLeaveItAndTakesCommandsBehindASlashOnly() throws Exception {
    cluster.store().createUsers("bob");
    type(
        "CHAT\r"
            + "QUIT\r"
            + "JOIN bob\r"
            + "/usr is full\r"
            + "/post /usr is full\r"
            + "/help\r"
            + "/join bob\r"
            + "/join\r"
            + "\u00FC \u0080\r"
            + "/quit\r"
            + "never typed\r");
    assertThat(cluster.texts("alice"))
        .containsExactly("QUIT", "JOIN bob", "/usr is full", "\u00FC \u0080");
    assertThat(cluster.followees("alice")).containsExactly("bob");
    assertThat(screen())
        .contains(
            "/quit or Ctrl-D leaves",
            "'/usr' is not a command. To post this line, put /post before it.",
            "Commands: /join user, /leave user, /list, /help, /quit",
            "alice now follows bob",
            "/join needs a user name, as in: /join bob");
  }

  @Test
  void replyToAGroupPostStaysInTheGroup() throws Exception {
    ClientOptions manager = options.withToken(cluster.store().signUp("bob")).withGroups();
    options = options.withToken(cluster.store().signUp("alice")).withGroups();
    cluster.awaitCurrent();
    try (ParleyClient bob = ParleyClient.connect(frontend.address().toString(), manager)) {
      ParleyClient.await(bob.groups("bob").create("chess", true));
      ParleyClient.await(bob.groups("bob").add("chess", "alice"));
      long post = ParleyClient.await(bob.groups("bob").post("chess", NewPost.of("e4"), List.of()));

      type("CHAT\r/reply %1$d e5\r/thread %1$d\r/quit\r".formatted(post));
    }
    assertThat(screen()).contains("alice, to bob, in chess: e5");
    assertThat(cluster.texts("alice")).isEmpty();
  }

  @Test
  void blankLinesAreNoPosts() throws Exception {
    type("CHAT\r\r \t\r/post \rtext!\r/quit\r");
    assertThat(cluster.texts("alice")).containsExactly("text!");
  }

  @Test
  void lineThatTheTerminalCannotDecodeIsNotPosted() throws Exception {
    type("JOIN j\u00F6rg\rCHAT\rj\u00F6rg\rjorg\r/quit\r".getBytes(StandardCharsets.ISO_8859_1));
    assertThat(cluster.texts("alice")).containsExactly("jorg");
    assertThat(screen())
        .contains("this is not UTF-8 text", "post 1 was not posted: it is not UTF-8 text");
  }

  private void type(String keys) throws Exception {
    type(keys.getBytes(StandardCharsets.UTF_8));
  }

  private void type(byte[] keys) throws Exception {
    PipedOutputStream keyboard = new PipedOutputStream();
    try (ParleyClient client = ParleyClient.connect(frontend.address().toString(), options);
        LineSource lineSource =
            TerminalLines.on(
                new ExternalTerminal(
                    "test",
                    "xterm",
                    new PipedInputStream(keyboard, keys.length),
                    screen,
                    StandardCharsets.UTF_8),
                NullCompleter.INSTANCE)) {
      keyboard.write(keys);
      PostPrinter postPrinter = new PostPrinter(ZoneOffset.UTC, Style.PLAIN, false);
      new Shell(client, "alice", lineSource, postPrinter, Duration.ofSeconds(30), false).run();
    }
  }

  private String screen() {
    return screen.toString(StandardCharsets.UTF_8);
  }
}
