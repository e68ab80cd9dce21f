package parley.client.cli.grow;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The commands that the first machine prints work as they are. */
class MachineOptionsTest {

  @Test
  void printedCommandHasTheGivenFoldersAndTimeout() throws Exception {
    assertThat(printed("--conf", "/srv/ann's conf", "--data=/srv/data", "--timeout=7200"))
        .endsWith(
            " join 10.0.0.1 --conf '/srv/ann'\\''s conf' --data /srv/data --timeout 7200"
                + " --address 10.0.0.9\n");
    assertThat(printed("--data=data")).contains(" --data " + Path.of("data").toAbsolutePath());
    assertThat(printed()).endsWith(" join 10.0.0.1 --address 10.0.0.9\n");
  }

  @Test
  void appendedFolderReplacesThePrintedOne() {
    CommandLine.ParseResult parsed =
        new CommandLine(new JoinCommand()).parseArgs("10.0.0.1", "--conf=/a", "--conf=/b");
    assertThat(parsed.matchedOptionValue("--conf", Path.of(""))).isEqualTo(Path.of("/b"));
  }

  @CommandLine.Command
  private static final class Leader {
    @CommandLine.Mixin MachineOptions options;
  }

  private static String printed(String... arguments) throws Exception {
    Leader leader = new Leader();
    StringWriter out = new StringWriter();
    new CommandLine(leader)
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(new StringWriter()))
        .parseArgs(arguments);
    leader.options.announce("10.0.0.1", List.of("10.0.0.9"), JoinCode.parse("0".repeat(64)));
    return out.toString();
  }
}
