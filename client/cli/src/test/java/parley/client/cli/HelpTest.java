package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;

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
                    "certs", "setup", "destination", "drill", "grow", "replace", "observer", "join")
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
    assertThat(Parley.HOST_COMMANDS).allMatch(command -> help.contains("\n  " + command + " "));
    assertThat(commands()).allMatch(command -> help.matches("(?s).*\n  " + command + " +\\w.*"));
  }
}
