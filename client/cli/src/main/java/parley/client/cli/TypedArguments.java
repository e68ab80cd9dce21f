package parley.client.cli;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.regex.Pattern;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Tells options from text that begins with a dash. Up to a lone {@code --}, an argument that begins
 * with two dashes is an option or an error, wherever it stands: a misplaced or mistyped {@code
 * --group} must not publish a post. Text such as {@code -5 degrees} is not refused.
 *
 * <p>It inserts {@code --} between options and text, which picocli understands. It also gives each
 * option its value, so picocli need not guess whether a value is an option.
 */
enum TypedArguments implements IParameterPreprocessor {
  /** No argument is text, except the values of options. */
  NAMES(Integer.MAX_VALUE),

  /** A name, then text. */
  NAME_AND_TEXT(1),

  /** The same, with an index after the name. */
  NAME_INDEX_AND_TEXT(2),

  /** Words to search for. */
  WORDS(0);

  private static final String END_OF_OPTIONS = "--";
  private static final Pattern DASHED = Pattern.compile("\\p{Pd}.+", Pattern.DOTALL);
  private static final Pattern SHORT_WITH_NUMBER = Pattern.compile("(-[a-z])\\d+");

  /** People try a short option of one command with the others, too. */
  private static final Pattern SHORT_OF_ANY_COMMAND = Pattern.compile("-i|-n\\d*");

  private final int names;

  TypedArguments(int names) {
    this.names = names;
  }

  @Override
  public boolean preprocess(
      Stack<String> typed, CommandSpec command, ArgSpec none, Map<String, Object> info) {
    List<String> before = new ArrayList<>();
    List<String> text = new ArrayList<>();
    int namesLeft = names;
    boolean optionsEnded = false;
    while (!typed.isEmpty()) {
      String next = typed.pop();
      if (optionsEnded) {
        text.add(next);
      } else if (next.equals(END_OF_OPTIONS)) {
        optionsEnded = true;
      } else if (option(next, command).isPresent()) {
        if (!text.isEmpty() && this != WORDS) {
          refuseHelp(next, command);
        }
        before.add(next);
        takeValue(next, typed, command).ifPresent(before::add);
      } else if (namesLeft > 0) {
        before.add(next);
        namesLeft -= DASHED.matcher(next).matches() ? 0 : 1;
      } else {
        requireText(next, command);
        text.add(next);
      }
    }
    if (!text.isEmpty()) {
      before.add(END_OF_OPTIONS);
      before.addAll(text);
    }
    Collections.reverse(before);
    typed.addAll(before);
    return false;
  }

  private static Optional<OptionSpec> option(String typed, CommandSpec command) {
    String name = SHORT_WITH_NUMBER.matcher(typed).replaceFirst("$1").split("=", 2)[0];
    return Optional.ofNullable(command.optionsMap().get(name));
  }

  /** Finds the value of an option that has none attached: the next word, or its fallback. */
  private static Optional<String> takeValue(
      String typed, Stack<String> behind, CommandSpec command) {
    OptionSpec option = command.optionsMap().get(typed);
    if (option == null || option.arity().max() == 0 || behind.isEmpty()) {
      return Optional.empty();
    }
    if (option.arity().min() == 0 && isNoValue(behind.peek(), command)) {
      return Optional.of(option.fallbackValue());
    }
    String value = behind.pop();
    if (isNoValue(value, command)) {
      throw new ParameterException(
          command.commandLine(),
          "%1$s needs a value, but the option %2$s follows; if that is the value: %1$s=%2$s"
              .formatted(typed, value));
    }
    return Optional.of(value);
  }

  private static boolean isNoValue(String word, CommandSpec command) {
    return word.startsWith(END_OF_OPTIONS) || option(word, command).isPresent();
  }

  /** Help ends with status 0, so a script would believe that {@code try df -h} was posted. */
  private static void refuseHelp(String word, CommandSpec command) {
    if (option(word, command).filter(it -> it.usageHelp() || it.versionHelp()).isPresent()) {
      throw noText("the option '%s' follows a text.".formatted(word), command);
    }
  }

  private static void requireText(String word, CommandSpec command) {
    if (!DASHED.matcher(word).matches()) {
      return;
    }
    List<String> names =
        command.optionsMap().keySet().stream().filter(name -> name.startsWith("--")).toList();
    Optional<String> meant = Spelling.nearest(word.split("=", 2)[0], names);
    if (meant.isPresent()) {
      throw noText("did you mean %s by '%s'?".formatted(meant.get(), word), command);
    }
    if (word.startsWith(END_OF_OPTIONS) || SHORT_OF_ANY_COMMAND.matcher(word).matches()) {
      throw noText("unknown option '%s'.".formatted(word), command);
    }
  }

  private static ParameterException noText(String problem, CommandSpec command) {
    return new ParameterException(
        command.commandLine(), problem + " If it is text, put -- before it");
  }
}
