package parley.client.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jline.reader.impl.completer.NullCompleter;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.ExternalTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.client.cli.CommandRun;

/** People type and paste lines at a terminal while posts arrive. */
@Tag("system")
class TerminalLinesTest {

  private static final String CTRL_C = "\u0003";
  private static final String CTRL_D = "\u0004";
  private static final int PASTED_MAX = 1 << 16;

  private final PipedOutputStream keyboard = new PipedOutputStream();
  private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
  private Terminal terminal;
  private TerminalLines lines;
  private boolean wasRestored;

  @BeforeEach
  void open() throws IOException {
    terminal =
        new ExternalTerminal(
            "test",
            "xterm",
            new PipedInputStream(keyboard, PASTED_MAX),
            screen,
            StandardCharsets.UTF_8) {
          @Override
          protected void doClose() throws IOException {
            wasRestored = attributes.getLocalFlag(Attributes.LocalFlag.ICANON);
            super.doClose();
          }
        };
    lines = TerminalLines.on(terminal, NullCompleter.INSTANCE);
  }

  @AfterEach
  void close() throws IOException {
    lines.close();
  }

  @Test
  void aLivePostDoesNotDestroyTheLineBeingTyped() throws Exception {
    CompletableFuture<String> line = next();
    type("hello, wo");
    CommandRun.soon().until(() -> screen().contains("wo"));
    lines.show("bob: meanwhile");
    CommandRun.soon().until(() -> screen().contains("bob: meanwhile"));
    type("rld\r");
    assertThat(line.get(20, TimeUnit.SECONDS)).isEqualTo("hello, world");
    // The begun line appears again below the post.
    assertThat(screen().substring(screen().indexOf("bob: meanwhile"))).contains("hello, wo");
  }

  @Test
  void keysThatMeanNothingHereTypeNothing() throws Exception {
    CompletableFuture<String> line = next();
    type("te\u001b[5;5~\u001b[1;3A\u001b[E\u001b[1;6Cxt\u001b[24~\u001bOE\r");
    assertThat(line.get(20, TimeUnit.SECONDS)).isEqualTo("text");
  }

  @Test
  void pastedLinesAreTypedLinesWhateverTheyHold() throws Exception {
    List<String> pasted =
        new ArrayList<>(List.of("a\tb (c) \"d", "it's \\ !x", "\t", "x".repeat(4_000)));
    IntStream.range(0, 200).mapToObj(i -> "line " + i).forEach(pasted::add);
    type("\u001b[200~" + String.join("\r", pasted) + "\r\u001b[201~");
    for (String line : pasted) {
      assertThat(next().get(20, TimeUnit.SECONDS)).isEqualTo(line);
    }
  }

  @Test
  void lineThatAPasteBeginsCanBeTypedOn() throws Exception {
    type("say: \u001b[200~one\rtw\u001b[201~");
    assertThat(next().get(20, TimeUnit.SECONDS)).isEqualTo("say: one");
    type("o\r");
    assertThat(next().get(20, TimeUnit.SECONDS)).isEqualTo("two");
  }

  @Test
  void ctrlDIsTheEnd() throws Exception {
    CompletableFuture<String> line = next();
    type(CTRL_D);
    assertThat(line.get(20, TimeUnit.SECONDS)).isNull();
  }

  @Test
  void ctrlCInterrupts() throws Exception {
    CompletableFuture<String> line = next();
    type("hal");
    CommandRun.soon().until(() -> screen().contains("hal"));
    type(CTRL_C);
    assertThat(line.handle((typed, failure) -> failure).get(20, TimeUnit.SECONDS))
        .hasRootCauseInstanceOf(org.jline.reader.UserInterruptException.class);
  }

  @Test
  void theTerminalTakesNoKeyForItselfBetweenTwoLines() throws Exception {
    assertThat(handlesLinesItself()).isFalse();
    CompletableFuture<String> line = next();
    type("text!\r");
    assertThat(line.get(20, TimeUnit.SECONDS)).isEqualTo("text!");
    assertThat(handlesLinesItself()).isFalse();
    lines.close();
    lines.show("a late post");
    assertThat(wasRestored).isTrue();
  }

  private boolean handlesLinesItself() {
    return terminal.getAttributes().getLocalFlag(Attributes.LocalFlag.ICANON);
  }

  private CompletableFuture<String> next() {
    return CompletableFuture.supplyAsync(() -> {
      try {
        return lines.next(LineSource.Mode.POST);
      } catch (InterruptedException e) {
        throw new CompletionException(e);
      }
    });
  }

  private void type(String text) throws IOException {
    keyboard.write(text.getBytes(StandardCharsets.UTF_8));
    keyboard.flush();
  }

  private String screen() {
    return screen.toString(StandardCharsets.UTF_8);
  }
}
