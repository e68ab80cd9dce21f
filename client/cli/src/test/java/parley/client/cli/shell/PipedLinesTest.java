package parley.client.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.Writer;
import org.junit.jupiter.api.Test;
import parley.client.cli.shared.LineQueue;

/** The shell reads lines from an input that is no terminal. */
class PipedLinesTest {

  private final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());

  @Test
  void givesAllLinesThenNullForEver() throws Exception {
    try (PipedLines lines =
        new PipedLines(
            new LineQueue(new BufferedReader(new StringReader("LIST\n\nlast"))),
            nowhere,
            nowhere,
            false)) {
      assertThat(lines.next(LineSource.Mode.COMMAND)).isEqualTo("LIST");
      assertThat(lines.next(LineSource.Mode.POST)).isEmpty();
      assertThat(lines.next(LineSource.Mode.POST)).isEqualTo("last");
      assertThat(lines.next(LineSource.Mode.POST)).isNull();
      assertThat(lines.next(LineSource.Mode.POST)).isNull();
    }
  }

  @Test
  void aPersonWhoseOutputGoesToAFileCanStillGiveCommands() {
    try (PipedLines typed = lines(true);
        PipedLines piped = lines(false)) {
      assertThat(typed.canRepeat()).isTrue();
      assertThat(piped.canRepeat()).isFalse();
    }
  }

  private PipedLines lines(boolean typed) {
    return new PipedLines(
        new LineQueue(new BufferedReader(new StringReader(""))), nowhere, nowhere, typed);
  }

  @Test
  void waitingForASilentPipeCanBeInterrupted() throws Exception {
    try (PipedWriter silent = new PipedWriter();
        PipedLines lines =
            new PipedLines(
                new LineQueue(new BufferedReader(new PipedReader(silent))),
                nowhere,
                nowhere,
                false)) {
      Thread.currentThread().interrupt();
      assertThatThrownBy(() -> lines.next(LineSource.Mode.POST))
          .isInstanceOf(InterruptedException.class);
    }
  }
}
