package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The id of a token is random, and a text is the user's. So both can look like an option. */
class TypedArgumentsTest {
  private static final List<String> ALL_OPTIONS =
      Stream.of(HelpTest.commands())
          .flatMap(command -> spec(command).optionsMap().keySet().stream())
          .distinct()
          .toList();

  @ParameterizedTest
  @CsvSource({
    "account alice --tls --sign-out=-hQ7, --sign-out, -hQ7",
    "account alice --sign-out -VQ7 --tls, --sign-out, -VQ7",
    "account alice --sign-out --tls, --sign-out, here",
    "account --tls --sign-out -- alice, --sign-out, here",
    "account alice --about=--tls --tls, --about, --tls",
    "account alice --about -hello --tls, --about, -hello",
    "status --watch --tls, --watch, 1",
    "remove --timeout 7 alice 5 6 --tls, --timeout, 7"
  })
  void eachOptionGetsItsValue(String typed, String option, String value) {
    String[] words = typed.split(" ");
    ParseResult command = Parley.commandLine(words).parseArgs(words).subcommand();
    assertThat(command.matchedOption(option).originalStringValues()).containsExactly(value);
    assertThat(command.hasMatchedOption("--tls")).isTrue();
    assertThat(command.isUsageHelpRequested() || command.isVersionHelpRequested()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--json", "--server=host2", "--jsno"})
  void optionIsNeverTakenForAForgottenValue(String next) {
    String[] words = {"account", "alice", "--about", next};
    assertThatThrownBy(() -> Parley.commandLine(words).parseArgs(words))
        .hasMessageContaining("--about needs a value, but the option " + next + " follows");
  }

  /** Returns each command with as many plain arguments as it takes, and two words of a text. */
  static Stream<String> commands() {
    return Stream.of(HelpTest.commands())
        .map(name ->
            spec(name).positionalParameters().stream()
                .map(it -> it.isMultiValue() ? " 7 7" : " " + example(it.type()))
                .collect(Collectors.joining("", name, "")));
  }

  private static Object example(Class<?> type) {
    return type.isEnum() ? type.getEnumConstants()[0] : 7;
  }

  static Stream<String> commandsWithText() {
    return commands()
        .filter(typed ->
            spec(typed.split(" ", 2)[0]).positionalParameters().stream()
                .anyMatch(it -> List.of("TEXT", "WORD").contains(it.paramLabel())));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void unknownOptionIsAnErrorAtEveryPlace(String typed) {
    List<String> plain = List.of(typed.split(" "));
    for (int place = 1; place <= plain.size(); place++) {
      List<String> words = new ArrayList<>(plain);
      words.add(place, "--zzz");
      assertThatThrownBy(() -> parse(String.join(" ", words)), "%s", words)
          .isInstanceOf(ParameterException.class)
          .hasMessageMatching("(?s).*(--zzz|Missing required).*");
    }
  }

  @ParameterizedTest
  @MethodSource("commandsWithText")
  void noOptionOfAnyCommandBecomesText(String typed) {
    CommandSpec own = spec(typed.split(" ", 2)[0]);
    for (String name : ALL_OPTIONS) {
      OptionSpec option = own.optionsMap().get(name);
      if (option == null || (option.usageHelp() || option.versionHelp()) && !isSearch(own)) {
        assertThatThrownBy(() -> parse(typed + " " + name), name)
            .hasMessageContaining("put -- before it");
      } else if (!name.equals("--tls-ca")) { // it reads its file
        ParseResult parsed = parse(typed + " " + name + (option.arity().max() > 0 ? " 8" : ""));
        assertThat(parsed.hasMatchedOption(name)).as(name).isTrue();
        assertThat(text(parsed)).as(name).containsExactly("7", "7");
      }
    }
  }

  @ParameterizedTest
  @MethodSource("commandsWithText")
  void otherDashesAndEverythingAfterTwoAreText(String typed) {
    assertThat(text(parse(typed + " -5 degrees - -l -> -- --json -h --")))
        .containsExactly("7", "7", "-5", "degrees", "-", "-l", "->", "--json", "-h", "--");
  }

  private static boolean isSearch(CommandSpec command) {
    return command.name().equals("search");
  }

  private static List<String> text(ParseResult parsed) {
    List<PositionalParamSpec> all = parsed.commandSpec().positionalParameters();
    return all.get(all.size() - 1).getValue();
  }

  private static ParseResult parse(String typed) {
    String[] words = typed.split(" ");
    return Parley.commandLine(words).parseArgs(words).subcommand();
  }

  private static CommandSpec spec(String command) {
    return Parley.commandLine(command).getSubcommands().get(command).getCommandSpec();
  }
}
