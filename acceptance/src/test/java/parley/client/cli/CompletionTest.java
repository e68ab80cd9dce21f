package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loads the completion script into each shell, and asks it as the Tab key does. */
@Tag("system")
class CompletionTest {
  private static final String BASH =
      """
      PATH=$1:$PATH
      source ../scripts/debian/completion.bash
      COMP_LINE=$2
      read -ra COMP_WORDS <<<"${COMP_LINE//=/ = }"
      [[ $COMP_LINE != *' ' ]] || COMP_WORDS+=('')
      COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
      # This builtin works only during a real completion.
      compopt() { :; }
      _complete_parley
      echo "${COMPREPLY[*]}"
      """;

  private static final String ZSH =
      """
      setopt no_aliases
      compdef() { :; }
      source $1/completion
      COMP_LINE=$2
      COMP_WORDS=("${(@s: :)COMP_LINE}")
      PREFIX=$COMP_WORDS[-1]
      COMP_CWORD=$(($#COMP_WORDS - 1))
      offered=($(compgen -F _complete_parley))
      # zsh itself selects the words with the typed prefix.
      offered=(${(M)offered:#$PREFIX*})
      # Like bash, print only the value of an option.
      print -- ${offered#*=}
      """;

  @TempDir private static Path bin;

  /** Installs a command that prints the script, so that no further JVM starts. */
  @BeforeAll
  static void install() throws IOException {
    CommandRun run = CommandRun.offline("completion");
    assertThat(run.exitCode()).as(run.err()).isZero();
    Files.writeString(bin.resolve("completion"), run.out());
    Path parley = Files.writeString(bin.resolve("parley"), "#!/bin/sh\ncat \"${0%/*}/$1\"\n");
    Files.setPosixFilePermissions(parley, PosixFilePermissions.fromString("rwx------"));
  }

  @ParameterizedTest
  @CsvSource({
    "ti, timeline",
    "rep, replace replay report repair",
    "timeline ann --gr, --group",
    "group l, list",
    "group remove ann chess --cl, --closed",
    "observer a, add",
    "account ann --authenticator of, off",
    "community --readers e, everybody",
    "backup --pic, --pictures",
    "sql --cs, --csv",
    "mail --co, --conf",
    "community --readers=e, everybody",
    "community --readers=, everybody members",
    "status --conf=pom.x, pom.xml",
    "'mail ', test",
    "mail --conf=here t, test"
  })
  void completesCommandsOptionsAndChoices(String typed, String offered) throws Exception {
    assertThat(complete("bash", BASH, typed)).containsExactlyInAnyOrder(offered.split(" "));
    assumeThat(Path.of("/usr/bin/zsh")).as("zsh, see scripts/install_tools.sh").exists();
    assertThat(complete("zsh", ZSH, typed)).containsExactlyInAnyOrder(offered.split(" "));
  }

  private static String[] complete(String shell, String lines, String typed) throws Exception {
    Process process =
        new ProcessBuilder(shell, "-c", lines, shell, bin.toString(), "parley " + typed)
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output.strip().split("\\s+");
  }
}
