package parley.client.cli.shared;

import java.nio.file.Path;
import java.util.Optional;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import parley.common.terminal.Printable;
import parley.common.terminal.Terminals;

/** Shows a progress bar if standard error is a terminal, and nothing otherwise. Thread-safe. */
public final class Progress implements AutoCloseable {

  private static final int WIDTH = 79;
  private static final String CLEAR_LINE = "\r\u001b[K";

  private final Optional<ProgressBar> bar;

  private Progress(Optional<ProgressBar> bar) {
    this.bar = bar;
  }

  /** Creates a bar that ends at {@code max}. */
  public static Progress of(String task, long max) {
    return new Progress(isSeen() ? Optional.of(bar(task, max).build()) : Optional.empty());
  }

  /** Creates a bar for an upload. It disappears at the end. */
  public static Progress ofUpload(Path file) {
    String name = Printable.of(String.valueOf(file.getFileName()));
    return new Progress(
        isSeen()
            ? Optional.of(
                bar(name, file.toFile().length())
                    .setUnit(" KB", 1_000)
                    .clearDisplayOnFinish()
                    .build())
            : Optional.empty());
  }

  /** Replaces the current line, for work of unknown length. An empty text clears it. */
  public static void showStatus(String text) {
    if (isSeen()) {
      System.err.print(CLEAR_LINE + text);
      System.err.flush();
    }
  }

  public static boolean isSeen() {
    return Terminals.isErr();
  }

  private static ProgressBarBuilder bar(String task, long max) {
    return new ProgressBarBuilder()
        .setTaskName(task)
        .setUnit("", 1)
        .setInitialMax(max)
        .setStyle(ProgressBarStyle.ASCII)
        .showSpeed()
        // With a fixed width. The library would ask the terminal for it, and take Ctrl-C away from
        // us.
        .setConsumer(new ConsoleProgressBarConsumer(System.err, WIDTH));
  }

  public void stepTo(long done) {
    bar.ifPresent(shown -> shown.stepTo(done));
  }

  /**
   * Returns a line for standard error that takes the place of the bar. The bar then appears again
   * below it.
   */
  public String above(String line) {
    return bar.isPresent() ? CLEAR_LINE + line : line;
  }

  /** Leaves the bar as it is, and begins a new line. */
  @Override
  public void close() {
    bar.ifPresent(ProgressBar::close);
  }
}
