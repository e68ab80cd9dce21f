package parley.timelineservice.backup.restoring;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import parley.common.FileProblem;
import parley.common.host.PictureFolder;
import parley.common.host.RestoreReceipt;
import parley.common.terminal.Printable;
import parley.proto.store.BackupHeader;
import parley.timelineservice.backup.file.BackupChain;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.file.FullBackup;
import parley.timelineservice.backup.file.LogSummary;
import parley.timelineservice.backup.options.StateOptions;
import parley.timelineservice.backup.saving.BackupFolder;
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
public final class VerifyCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "FILE",
      description = "A backup, or a host's backup folder with all its increments and pictures.")
  private Path file;

  /** Lets a script pass the same options to {@code backup}, {@code verify} and {@code restore}. */
  @CommandLine.Option(
      names = {"--conf", "--data", "--host"},
      paramLabel = "VALUE",
      description = "Ignored, because verifying needs no host.")
  List<String> hostOptions;

  @Override
  public Integer call() throws Exception {
    if (Files.isDirectory(file)) {
      verifyFolder(spec.commandLine().getOut());
      return 0;
    }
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

  private void verifyFolder(PrintWriter out) throws IOException {
    List<String> problems = new ArrayList<>();
    Set<String> files = new TreeSet<>();
    for (FullBackup backup : StateOptions.backupsIn(file)) {
      try {
        BackupChain chain = BackupChain.of(backup, Long.MAX_VALUE);
        LogSummary summary = chain.verify();
        out.printf(
            "History %016x, from %s to %s: %s%n",
            chain.header().getCluster(),
            LogSummary.time(RestoreReceipt.momentMs(new BackupFile(backup.file()).header())),
            chain,
            summary);
        summary.lost().report(out);
        files.addAll(summary.files());
        chain.gap().ifPresent(problems::add);
      } catch (IOException e) {
        problems.add(FileProblem.words(e));
      }
    }
    PictureFolder pictures = BackupFolder.picturesOf(file);
    for (String name : files) {
      if (pictures.peek(name).isEmpty()) {
        problems.add(pictures.file(name) + " is missing or damaged");
      }
    }
    problems.forEach(problem -> out.println(Printable.of(problem)));
    if (!problems.isEmpty()) {
      throw new IOException(
          "%s has %s; fetch them from a copy, or restore what is intact"
              .formatted(file, LogSummary.count(problems.size(), "missing or damaged file")));
    }
    out.printf(
        "%s is whole, with %s of pictures and documents.%n",
        file, LogSummary.count(files.size(), "file"));
  }
}
