package parley.timelineservice.backup;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import parley.common.FileProblem;
import parley.common.config.ConfigException;
import parley.common.terminal.CheckedOutput;
import parley.common.terminal.Printable;
import parley.common.terminal.Utf8Input;
import parley.coordinator.supervision.StartFailure;
import parley.timelineservice.backup.destination.DestinationDataCommand;
import parley.timelineservice.backup.options.WrongUsage;
import parley.timelineservice.backup.restoring.GrowDataCommand;
import parley.timelineservice.backup.restoring.RecoverCommand;
import parley.timelineservice.backup.restoring.RepairCommand;
import parley.timelineservice.backup.restoring.RestoreCommand;
import parley.timelineservice.backup.restoring.VerifyCommand;
import parley.timelineservice.backup.saving.BackupCommand;
import parley.timelineservice.backup.saving.DailyBackupCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * Runs {@code parley backup}, {@code verify}, {@code restore}, {@code recover} and {@code repair}.
 */
@Command(
    name = "parley",
    subcommands = {
      BackupCommand.class,
      DailyBackupCommand.class,
      VerifyCommand.class,
      RestoreCommand.class,
      RecoverCommand.class,
      RepairCommand.class,
      DestinationDataCommand.class,
      GrowDataCommand.class
    })
public final class BackupMain {

  private static final int FAILED = 1;
  private static final int MISUSED = 2;

  private BackupMain() {}

  public static void main(String[] arguments) {
    System.exit(run(CheckedOutput.standard(), Utf8Input.arguments(arguments)));
  }

  private static int run(CheckedOutput standardOut, String... arguments) {
    PrintWriter out = new PrintWriter(standardOut, true, StandardCharsets.UTF_8);
    CommandLine line = commandLine().setOut(out);
    int status = line.execute(arguments);
    out.flush();
    return standardOut.exitStatus(status, line.getErr());
  }

  public static CommandLine commandLine() {
    return new CommandLine(new BackupMain())
        .setExpandAtFiles(false)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setParameterExceptionHandler(new WrongUsage())
        .setExecutionExceptionHandler(BackupMain::failed);
  }

  private static int failed(Exception e, CommandLine line, CommandLine.ParseResult parsed) {
    String message = e instanceof IOException file ? FileProblem.words(file) : e.getMessage();
    line.getErr().println("parley: " + Printable.of(String.valueOf(message)));
    if (e instanceof StartFailure failure) {
      return failure.exitStatus();
    }
    return e instanceof ConfigException ? MISUSED : FAILED;
  }
}
