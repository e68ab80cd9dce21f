package parley.common.usage;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MaxValuesExceededException;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.MutuallyExclusiveArgsException;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Describes wrong usage in the terms of a command's help. picocli's own messages name Java types
 * and the indexes of arguments.
 */
public final class UsageProblem {

  private UsageProblem() {}

  /**
   * Returns what is wrong. Keeps the message of an exception that a command has thrown itself. The
   * result may contain any character that was typed.
   */
  public static String words(ParameterException e) {
    CommandLine command = e.getCommandLine();
    return switch (e) {
      case UnmatchedArgumentException unmatched -> unmatched(unmatched);
      case MissingParameterException missing -> missing(missing.getMissing().getFirst(), command);
      case OverwrittenOptionException repeated -> repeated(repeated.getOverwritten());
      case MutuallyExclusiveArgsException _, MaxValuesExceededException _ -> conflict(command);
      default -> other(e);
    };
  }

  private static String other(ParameterException e) {
    if (e.getArgSpec() != null) {
      return invalid(e.getArgSpec(), e.getValue(), e.getCause());
    }
    CommandLine command = e.getCommandLine();
    if (command.getSubcommands().isEmpty()) {
      return e.getValue() == null ? e.getMessage() : "cannot read '%s'".formatted(e.getValue());
    }
    if (e.getValue() != null) {
      return noCommand(e.getValue());
    }
    return command.getParent() == null
        ? "a command is missing"
        : "a command is missing; give " + list(command.getSubcommands().keySet().stream(), "or");
  }

  private static String unmatched(UnmatchedArgumentException e) {
    String typed = e.getUnmatched().getFirst();
    if (e.isUnknownOption()) {
      return "unknown option '%s'".formatted(typed.split("=", 2)[0]);
    }
    return e.getCommandLine().getSubcommands().isEmpty()
        ? "unexpected argument '%s'".formatted(typed)
        : noCommand(typed);
  }

  private static String noCommand(String typed) {
    return "there is no command '%s'".formatted(typed);
  }

  private static String missing(ArgSpec first, CommandLine command) {
    if (first instanceof OptionSpec option && isTyped(option, command)) {
      return "%s needs a value: %1$s %s".formatted(name(option), option.paramLabel());
    }
    if (first.group() != null) {
      return "give " + synopsis(outermost(first.group()));
    }
    List<String> names =
        command.getCommandSpec().requiredArgs().stream()
            .filter(arg -> arg.group() == null)
            .filter(arg -> !command.getParseResult().matchedArgs().contains(arg))
            .map(UsageProblem::name)
            .toList();
    return names.size() > 1
        ? list(names.stream(), "and") + " are missing"
        : name(first) + " is missing";
  }

  private static boolean isTyped(OptionSpec option, CommandLine command) {
    return Stream.of(option.names()).anyMatch(command.getParseResult().originalArgs()::contains);
  }

  private static String synopsis(ArgGroupSpec group) {
    return Stream.concat(
            group.subgroups().stream().map(UsageProblem::synopsis),
            group.args().stream().map(UsageProblem::name))
        .collect(Collectors.joining(group.exclusive() ? ", or " : " and "));
  }

  private static String repeated(ArgSpec arg) {
    return name(arg) + " is given more than once; keep only one";
  }

  /** Names the first two arguments that exclude each other. The exception does not have them. */
  private static String conflict(CommandLine command) {
    List<ArgSpec> earlier = new ArrayList<>();
    for (ArgSpec arg : command.getParseResult().matchedArgs()) {
      for (ArgSpec other : earlier) {
        if (areAlternatives(other, arg)) {
          return other.equals(arg)
              ? repeated(arg)
              : "%s and %s can't be used together; give only one of them"
                  .formatted(name(other), name(arg));
        }
      }
      earlier.add(arg);
    }
    return "there are too many arguments";
  }

  private static boolean areAlternatives(ArgSpec one, ArgSpec other) {
    if (one.group() == null || other.group() == null) {
      return false;
    }
    ArgGroupSpec outermost = outermost(one.group());
    return one.group().equals(other.group())
        ? one.group().exclusive()
        : outermost.exclusive() && outermost.equals(outermost(other.group()));
  }

  private static ArgGroupSpec outermost(ArgGroupSpec group) {
    return group.parentGroup() == null ? group : outermost(group.parentGroup());
  }

  private static String invalid(ArgSpec arg, String value, Throwable cause) {
    if (arg.converters().length > 0 && cause instanceof TypeConversionException) {
      return name(arg) + ": " + cause.getMessage();
    }
    Class<?> type = arg.auxiliaryTypes()[0];
    if (type == boolean.class || type == Boolean.class) {
      return "%s takes no value; omit '%s'".formatted(name(arg), value);
    }
    return "%s must be %s, not '%s'".formatted(name(arg), expected(type, value), value);
  }

  private static String expected(Class<?> type, String value) {
    if (type.isEnum()) {
      return list(
          Stream.of(type.getEnumConstants()).map(each -> each.toString().toLowerCase(Locale.ROOT)),
          "or");
    }
    if (List.of(int.class, Integer.class, long.class, Long.class).contains(type)) {
      return value.matches("[-+]?\\d+") ? "a number with fewer digits" : "a whole number";
    }
    if (type == double.class || type == Double.class) {
      return "a number";
    }
    return type == Path.class ? "a path" : "another value";
  }

  private static String name(ArgSpec arg) {
    return arg instanceof OptionSpec option ? option.longestName() : arg.paramLabel();
  }

  /** Joins words as in "a, b or c". */
  private static String list(Stream<String> words, String conjunction) {
    return words
        .collect(Collectors.joining(", "))
        .replaceFirst(", (?!.*, )", " " + conjunction + " ");
  }
}
