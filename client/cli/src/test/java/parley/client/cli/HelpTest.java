package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** All commands explain themselves in the same way. */
class HelpTest {
  static String[] commands() {
    return Parley.commandLine("help").getSubcommands().keySet().stream()
        .filter(name -> !name.equals("help"))
        .toArray(String[]::new);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyCommandHelpsWithAnExample(String command) {
    assertThat(CommandRun.offline(command, "--help").out())
        .contains("Example", "parley " + command);
  }

  /** Leaves out the commands that prepare the files of a host. */
  static Stream<String> connectingCommands() {
    return Stream.of(commands())
        .filter(name ->
            !List.of(
                    "completion",
                    "certs",
                    "setup",
                    "destination",
                    "drill",
                    "grow",
                    "replace",
                    "observer",
                    "join")
                .contains(name));
  }

  @ParameterizedTest
  @MethodSource("connectingCommands")
  void everyCommandNamesAClusterWithTheSameOptions(String command) {
    assertThat(clusterOptions(command)).isEqualTo(clusterOptions("member"));
  }

  private static List<String> clusterOptions(String command) {
    CommandSpec spec = Parley.commandLine(command).getSubcommands().get(command).getCommandSpec();
    return Stream.of("--server", "--conf", "--data", "--tls", "--tls-ca", "--plaintext")
        .map(name -> Objects.requireNonNull(spec.findOption(name), name))
        .map(option -> option.paramLabel() + List.of(option.description()))
        .toList();
  }

  @Test
  void helpExplainsAllCommandsAndExitStatuses() {
    String help = CommandRun.offline("--help").out();
    assertThat(help)
        .contains("0 done", "1 failed", "2 wrong usage", "4 no answer", "130")
        .doesNotContain("\u001b");
    assertThat(Commands.names())
        .contains(commands())
        .doesNotHaveDuplicates()
        .allMatch(command -> help.matches("(?s).*\n  " + command + " +\\w.*"));
  }

  /** The completion script keeps an option's choices in a variable that is named by its label. */
  @ParameterizedTest
  @MethodSource("commands")
  void optionsWithChoicesHaveLabelsOfTheirOwn(String command) {
    assertThat(Parley.commandLine(command).getSubcommands().get(command).getCommandSpec().options())
        .filteredOn(option -> option.completionCandidates() != null)
        .extracting(OptionSpec::paramLabel)
        .doesNotHaveDuplicates();
  }

  @Test
  void helpGroupsTheCommandsUnderHeadings() {
    assertThat(CommandRun.offline("--help").out())
        .containsSubsequence(
            "\n\nPosting:\n",
            "\n  post ",
            "\n\nMonitoring:\n  status ",
            "\n  sql ",
            "\n\nBackups and recovery:\n  backup ")
        .doesNotContain("Commands:")
        .isEqualTo(CommandRun.offline("help").out());
  }
}
