package parley.timelineservice.backup;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import parley.proto.store.BackupHeader;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** {@code parley verify}: checks whether a backup can be restored, and summarises it. */
@Command(
    name = "verify",
    mixinStandardHelpOptions = true,
    description =
        "Reads all of a backup, applies it in memory as a host would, and says what is in it."
            + " Exit status 1: it is damaged, cut off or inconsistent.")
final class VerifyCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "A backup.")
  private Path file;

  @Override
  public Integer call() throws Exception {
    LogSummary logSummary = new BackupFile(file).verify();
    BackupHeader header = logSummary.header();
    spec.commandLine()
        .getOut()
        .printf(
            "%s is whole: %s. Taken at %s from host %d, of the history %016x%n",
            file,
            logSummary,
            LogSummary.time(header.getTimeMs()),
            header.getHost(),
            header.getCluster());
    logSummary.lost().report(spec.commandLine().getOut());
    return 0;
  }
}
