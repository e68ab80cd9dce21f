package parley.timelineservice.backup.destination;

import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import parley.common.BackupControl;
import parley.common.BackupCopy;
import parley.common.FileTrees;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.DestinationAddress;
import parley.common.config.HostFolder;
import parley.coordinator.supervision.HelperProcess;
import parley.timelineservice.backup.file.BackupChain;
import parley.timelineservice.backup.file.FullBackup;
import parley.timelineservice.backup.file.LogSummary;
import parley.timelineservice.backup.options.HostOptions;
import parley.timelineservice.backup.options.StateOptions;
import parley.timelineservice.backup.restoring.HostData;
import parley.timelineservice.backup.saving.BackupFolder;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The steps of {@code parley destination}, {@code drill} and {@code setup} that touch a
 * destination. They run as the host's user, and get its address from the environment.
 */
@Command(name = "destination-data", hidden = true)
public final class DestinationDataCommand {
  /** A person waits, and newer releases of restic retry wrong credentials for 15 minutes. */
  private static final HelperProcess.Limit LIMIT =
      new HelperProcess.Limit(Duration.ofMinutes(2), true);

  private final DestinationAddress address = DestinationAddress.of(System.getenv());

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Option(names = "--conf", required = true)
  private Path conf;

  /** A private folder in the data folder, which the caller deletes. */
  @Option(names = "--work", required = true)
  private Path work;

  private Destination destination() {
    Path cache = work.resolve("cache");
    return Destination.at(
        address,
        conf,
        work.getParent(),
        cache,
        program -> new HelperProcess(cache, new CompletableFuture<>()).run(program, LIMIT));
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }

  private List<BackupCopy> copies() throws IOException, InterruptedException {
    return address.place().isEmpty() ? List.of() : destination().copies();
  }

  @Command(name = "prepare")
  void prepare() throws IOException, InterruptedException {
    destination().prepare();
    for (BackupCopy copy : copies()) {
      // Setup's standard output is for its link.
      spec.commandLine()
          .getErr()
          .printf(
              "%s already holds history %s, up to %s. An empty machine gets it back with parley"
                  + " setup --restore.%n",
              address, copy.history(), LogSummary.time(copy.timeMs()));
    }
  }

  @Command(name = "list")
  void list(@Parameters(index = "0") Path host, @Parameters(index = "1") Path folder)
      throws IOException, InterruptedException {
    ownHistory(host).ifPresent(own -> out().printf("This host writes history %s.%n", own));
    for (FullBackup backup : FullBackup.newestFirst(folder)) {
      out()
          .printf(
              "%s: history %s, %s%n",
              backup.file(),
              backup.history().orElse("unknown"),
              LogSummary.count(backup.incrementCount(), "increment"));
    }
    List<BackupCopy> copies = copies();
    copies.forEach(this::print);
    if (copies.isEmpty()) {
      out()
          .println(
              address.place().isEmpty()
                  ? "There is no destination. Add one with parley destination PLACE."
                  : address + " has no copy yet.");
    }
  }

  private void print(BackupCopy copy) {
    out()
        .printf(
            "%s: history %s, host %d, %s%n",
            address,
            copy.history(),
            copy.host(),
            new StateOptions.Extent(copy.slot(), copy.timeMs()));
  }

  private static Optional<String> ownHistory(Path host) throws IOException {
    return new BackupControl(host)
        .base()
        .map(base -> BackupCopy.historyName(base.getHeader().getCluster()));
  }

  @Command(name = "remove")
  void remove(
      @Parameters(index = "0") Path host,
      @Parameters(index = "1") Path folder,
      @Parameters(index = "2") String history,
      @Option(names = "--yes") boolean yes)
      throws IOException, InterruptedException, ConfigException {
    if (ownHistory(host).orElse(history).equals(history)) {
      throw new IOException(
          "this host writes history %s, or has no backup of its own yet, so nothing was deleted; see parley destination"
              .formatted(history));
    }
    List<FullBackup> local =
        FullBackup.newestFirst(folder).stream()
            .filter(backup -> backup.history().equals(Optional.of(history)))
            .toList();
    List<BackupCopy> remote =
        copies().stream().filter(copy -> copy.history().equals(history)).toList();
    if (local.isEmpty() && remote.isEmpty()) {
      throw new IOException(
          "there are no backups of history %s; parley destination lists them".formatted(history));
    }
    local.forEach(backup -> out().println(backup.file()));
    remote.forEach(this::print);
    HostOptions.confirm(
        yes, out(), "These may be the last backups of a community. Delete them for good?");
    Closeable lock = new BackupControl(host).lock();
    try (lock) {
      BackupFolder.of(folder, new HostFolder(host), ClusterConfig.load(conf).settings())
          .delete(local, out());
    }
    for (BackupCopy copy : remote) {
      destination().remove(copy);
    }
    out()
        .printf(
            "The backups of history %s are deleted. The warning ends within five minutes.%n",
            history);
  }

  /** Fetches a copy into {@code fetched} in the work folder, unless an earlier attempt has. */
  @Command(name = "fetch")
  void fetch(@Mixin StateOptions state) throws IOException, InterruptedException {
    List<BackupCopy> copies = copies();
    if (copies.isEmpty()) {
      throw new IOException(
          address
              + " has no finished copy of Parley's backups; check the name, or wait for the first"
              + " one");
    }
    String history =
        state.chooseHistory(
            copies.stream()
                .collect(
                    Collectors.toMap(
                        BackupCopy::history,
                        copy -> new StateOptions.Extent(copy.slot(), copy.timeMs()),
                        StateOptions.Extent::longer)),
            out());
    BackupCopy copy =
        copies.stream()
            .filter(each -> each.history().equals(history))
            .max(BackupCopy.ORDER)
            .orElseThrow();
    if (!BackupCopy.read(fetched()).equals(Optional.of(copy))) {
      out().printf("Fetching the backups up to %s…%n", LogSummary.time(copy.timeMs()));
      FileTrees.delete(fetched());
      destination().fetch(copy, FileTrees.createPrivate(fetched()));
      copy.write(fetched());
    }
  }

  private Path fetched() {
    return work.resolve("fetched");
  }

  /** Restores a copy into a host folder that never runs. */
  @Command(name = "drill")
  void drill(@Mixin StateOptions state) throws IOException, InterruptedException {
    fetch(state);
    Path folder = fetched().resolve(Destination.BACKUPS);
    BackupChain chain = state.choose(folder, out());
    out().printf("Restoring %s in a temporary folder.%n", chain);
    HostFolder host = new HostFolder(work.resolve("host"));
    LogSummary summary = chain.requireConsistent(new HostData(host).replaceBy(chain, out()));
    FileTrees.delete(host.path());
    summary.lost().report(out());
    long missing = 0;
    for (String name : summary.files()) {
      missing += BackupFolder.picturesOf(folder).peek(name).isPresent() ? 0 : 1;
    }
    out()
        .printf(
            "It holds %s, and %s of pictures and documents.%n",
            summary, LogSummary.count(summary.files().size() - missing, "file"));
    if (missing > 0) {
      throw new IOException(
          "the destination has lost or damaged %s of pictures and documents; check its disk, and run parley verify on the backup folder"
              .formatted(LogSummary.count(missing, "file")));
    }
  }
}
