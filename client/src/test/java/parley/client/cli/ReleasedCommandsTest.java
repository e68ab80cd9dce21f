package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import parley.client.cli.shared.ExitCode;
import picocli.CommandLine.Model.OptionSpec;

/** Scripts that were written for the first release find its commands, options and exit statuses. */
class ReleasedCommandsTest {

  /** A line for each command; options that take a value end with an equals sign. */
  private static final String RELEASED =
      """
      shell --help --script= --server= --timeout= --tls --tls-ca= --version -V -h
      post --create --help --json --server= --timeout= --tls --tls-ca= --version -V -h
      follow --help --json --server= --timeout= --tls --tls-ca= --version -V -h
      unfollow --help --json --server= --timeout= --tls --tls-ca= --version -V -h
      remove --data= --help --server= --timeout= --tls --tls-ca= --version -V -h
      account --about= --data= --display-name= --help --json --list-tokens --new-password --remove --server= --sign-out= --timeout= --tls --tls-ca= --version -V -h
      timeline --help --json --live --newest= --posts --public --server= --timeout= --tls --tls-ca= --version -V -h -n=
      search --by= --help --json --newest= --server= --timeout= --tls --tls-ca= --version -V -h -n=
      users --followees-of= --followers-of= --help --json --server= --timeout= --tls --tls-ca= --version -V -h
      status --conf= --help --json --server= --timeout= --tls --tls-ca= --version --watch= -V -h
      check --conf= --help --server= --timeout= --tls --tls-ca= --version -V -h
      wait --all --help --server= --timeout= --tls --tls-ca= --version -V -h
      certs --conf= --help --version -V -h
      demo --help --server= --timeout= --tls --tls-ca= --version -V -h
      load --followers= --help --json --posts= --rate= --seconds= --server= --timeout= --tls --tls-ca= --version --writers= -V -h
      replay --help --json --server= --speed= --timeout= --tls --tls-ca= --version -V -h
      help --help -h
      """;

  static List<String> released() {
    return RELEASED.lines().toList();
  }

  @ParameterizedTest
  @MethodSource("released")
  void commandHasItsOptions(String line) {
    List<String> words = List.of(line.split(" "));
    String command = words.get(0);
    Set<String> options = new TreeSet<>();
    for (OptionSpec option :
        Parley.commandLine(command).getSubcommands().get(command).getCommandSpec().options()) {
      for (String name : option.names()) {
        options.add(option.arity().max() > 0 ? name + "=" : name);
      }
    }
    assertThat(options).containsAll(words.subList(1, words.size()));
  }

  @Test
  void exitStatusesMeanTheSame() {
    assertThat(
            List.of(
                ExitCode.OK,
                ExitCode.FAILURE,
                ExitCode.USAGE,
                ExitCode.UNREACHABLE,
                ExitCode.INTERRUPTED))
        .containsExactly(0, 1, 2, 4, 130);
  }
}
