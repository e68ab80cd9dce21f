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
    spec.commandLine().getOut().println(script);
    return ExitCode.OK;
  }
}
