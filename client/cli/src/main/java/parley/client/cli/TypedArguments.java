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
 * Tells options from text that begins with a dash. A mistyped option must not be posted, and text
 * must not be refused. It inserts {@code --} between options and text, which picocli understands.
 * It also gives each option its value, so picocli need not guess whether a value is an option.
 */
enum TypedArguments implements IParameterPreprocessor {
  /** No argument is text, except the values of options. */
  NAMES(Integer.MAX_VALUE, false),

  /** A name, then text. Options count up to the first word of the text. */
  NAME_AND_TEXT(1, true),

  /** The same, with an index after the name. */
  NAME_INDEX_AND_TEXT(2, true),

  /** Words, with options anywhere between them. */
  WORDS(0, false);

  private static final String END_OF_OPTIONS = "--";
  private static final Pattern DASHED = Pattern.compile("\\p{Pd}.+", Pattern.DOTALL);
  private static final Pattern SHORT_WITH_NUMBER = Pattern.compile("(-[a-z])\\d+");

  private final int names;
  private final boolean textEndsOptions;

  TypedArguments(int names, boolean textEndsOptions) {
    this.names = names;
    this.textEndsOptions = textEndsOptions;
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
        before.add(next);
        takeValue(next, typed, command).ifPresent(before::add);
      } else if (namesLeft > 0) {
        before.add(next);
        namesLeft -= DASHED.matcher(next).matches() ? 0 : 1;
      } else {
        requireText(next, command);
        text.add(next);
        optionsEnded = textEndsOptions;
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
    if (option.arity().min() == 0
        && (behind.peek().equals(END_OF_OPTIONS) || option(behind.peek(), command).isPresent())) {
      return Optional.of(option.fallbackValue());
    }
    String value = behind.pop();
    if (option(value, command).isPresent()) {
      throw new ParameterException(
          command.commandLine(),
          "%1$s needs a value, but the option %2$s follows; if that is the value: %1$s=%2$s"
              .formatted(typed, value));
    }
    return Optional.of(value);
  }

  private static void requireText(String word, CommandSpec command) {
    if (!DASHED.matcher(word).matches()) {
      return;
    }
    List<String> names =
        command.optionsMap().keySet().stream().filter(name -> name.startsWith("--")).toList();
    Optional<String> meant = Spelling.nearest(word, names);
    if (meant.isPresent()) {
      throw new ParameterException(
          command.commandLine(),
          "did you mean %s by '%s'? If it is text, put -- before it".formatted(meant.get(), word));
    }
  }
}
