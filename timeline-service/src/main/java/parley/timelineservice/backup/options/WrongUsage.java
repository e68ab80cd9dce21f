package parley.timelineservice.backup.options;

import parley.common.terminal.Printable;
import parley.common.usage.UsageProblem;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;

/** Reports a wrong command in one line. By itself, picocli prints a whole page. */
public final class WrongUsage implements IParameterExceptionHandler {

  @Override
  public int handleParseException(ParameterException e, String[] arguments) {
    CommandLine command = e.getCommandLine();
    String name = command.getCommandSpec().qualifiedName();
    command
        .getErr()
        .println(
            "%s: %s (see %1$s --help)"
                .formatted(name, Printable.of(UsageProblem.words(e).replaceAll("\\s+", " "))));
    return command.getCommandSpec().exitCodeOnInvalidInput();
  }
}
