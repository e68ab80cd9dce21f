package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.ParseResult;

/** The id of a token is random, and a text is the user's. So both can look like an option. */
class TypedArgumentsTest {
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
  @ValueSource(strings = {"--json", "--server=host2"})
  void optionIsNeverTakenForAForgottenValue(String next) {
    String[] words = {"account", "alice", "--about", next};
    assertThatThrownBy(() -> Parley.commandLine(words).parseArgs(words))
        .hasMessageContaining("--about needs a value, but the option " + next + " follows");
  }
}
