package parley.acceptance.evaluation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThatCode;

import java.awt.GraphicsEnvironment;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.Progress;
import parley.acceptance.cluster.Table;

/** A report rounds its figures, and writes a table and a plot. */
class ReportTest {
  @Test
  void figuresHaveThreeDigits() {
    assertThat(new Table("what", "how much").row("little", 0.012345).row("much", 12_345.6))
        .hasToString(
            """
            | what | how much |
            | - | - |
            | little | 0.0123 |
            | much | 12,300 |
            """);
    assertThat(new Table("n").row(99.96).row(12_345).row(Double.NaN).toString())
        .endsWith("| 100 |\n| 12,345 |\n| – |\n");
  }

  @Test
  void writesTableAndPlot(@TempDir Path folder) throws Exception {
    assumeThatCode(() -> GraphicsEnvironment.getLocalGraphicsEnvironment().getAllFonts())
        .as("needs font libraries, see scripts/install_tools.sh")
        .doesNotThrowAnyException();
    Plot plot = new Plot("title", "x, s", "y, ms");
    plot.line("line", List.of(1.0, 10.0), List.of(0.5, 5_000.0));
    new Report(folder, new Progress()).add("some", new Table("a").row(1), plot);
    assertThat(folder.resolve("some.md")).hasContent("| a |\n| - |\n| 1 |");
    assertThat(folder.resolve("some.svg")).content().contains("<svg", "</svg>");
  }
}
