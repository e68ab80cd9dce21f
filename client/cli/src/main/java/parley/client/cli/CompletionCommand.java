package parley.client.cli;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.client.cli.shared.ExitCode;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** Prints picocli's completion script for all commands, including those of other modules. */
@Command(
    name = "completion",
    description = {
      "Prints a script that completes commands in bash and zsh.",
      "The Debian package sets this up. Otherwise, save the script after each upgrade, and source"
          + " it in ~/.bashrc or ~/.zshrc."
    },
    footer = {
      "",
      "Examples:",
      "  source <(parley completion)",
      "  parley completion > ~/.parley-completion"
    },
    mixinStandardHelpOptions = true)
final class CompletionCommand implements Callable<Integer> {

  /** picocli lists the constants of an enum in upper case, but the help shows lower case. */
  private static final Pattern CHOICES = Pattern.compile("(?<=_args=\\()[^)]*");

  /** picocli finds a command's name in any word, so it would mistake {@code group remove}. */
  private static final Pattern COMMAND_ANYWHERE =
      Pattern.compile("CompWordsContainsArray \"\\$\\{(cmds\\d+)\\[@]}\"");

  private static final String COMMAND_FIRST =
      "[[ \"\\${COMP_WORDS[*]} \" == \"\\${COMP_WORDS[0]} \\${$1[*]} \"* ]]";

  /** picocli completes only {@code --option value}, so this function passes it such words. */
  private static final String ENTRY_POINT =
      """
      # Splits --option=value. bash passes it as three words, and replaces only the value.
      # zsh passes one word, replaces all of it, and finds files by PREFIX.
      function _complete_parley() {
        local word option
        local -a split=()
        for word in "${COMP_WORDS[@]:0:$((COMP_CWORD + 1))}"; do
          option=
          case $word in
            --*=*) option=${word%%=*}=; split+=("${word%%=*}" "${word#*=}") ;;
            '=') ;;
            *) split+=("$word") ;;
          esac
        done
        if [[ $word == '=' ]]; then split+=(''); fi
        local -a COMP_WORDS=("${split[@]}")
        local COMP_CWORD=$((${#split[@]} - 1))
        PREFIX=${PREFIX#"$option"} _complete_parley_words
        COMPREPLY=("${COMPREPLY[@]/#/$option}")
      }
      """;

  private enum Shell {
    BASH,
    ZSH
  }

  @CommandLine.Spec private CommandSpec spec;

  @SuppressWarnings("UnusedVariable") // People type it, as other programs need it.
  @CommandLine.Parameters(
      arity = "0..1",
      paramLabel = "SHELL",
      description = "bash or zsh. One script serves both.")
  private Shell shell;

  @Override
  public Integer call() throws ClassNotFoundException {
    CommandLine root = spec.root().commandLine();
    for (Map.Entry<String, String> command : Commands.ofHosts().entrySet()) {
      String className = command.getValue();
      root.addSubcommand(
          command.getKey(), className.isEmpty() ? CommandSpec.create() : Class.forName(className));
    }
    String script = AutoComplete.bash(root.getCommandName(), root);
    // zsh lacks this builtin, and ignores aliases while it loads a completion function.
    script = script.replace("alias compopt=complete", "function compopt { :; }");
    script = COMMAND_ANYWHERE.matcher(script).replaceAll(COMMAND_FIRST);
    script =
        CHOICES
            .matcher(script)
            .replaceAll(found -> Matcher.quoteReplacement(found.group().toLowerCase(Locale.ROOT)));
    script = script.replace("function _complete_parley()", "function _complete_parley_words()");
    spec.commandLine().getOut().println(script + ENTRY_POINT);
    return ExitCode.OK;
  }
}
