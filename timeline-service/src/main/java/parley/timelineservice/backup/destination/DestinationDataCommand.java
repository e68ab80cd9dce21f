package parley.timelineservice.backup.destination;

import com.google.common.collect.Maps;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.DestinationAddress;
import parley.common.config.HostFolder;
import parley.common.host.BackupControl;
import parley.common.host.BackupCopy;
import parley.common.host.BackupLag;
import parley.common.host.FileTrees;
import parley.common.host.PictureFolder;
import parley.common.terminal.Printable;
import parley.common.terminal.Terminals;
import parley.coordinator.supervision.HelperProcess;
import parley.timelineservice.backup.destination.DestinationFailure.Reason;
import parley.timelineservice.backup.file.BackupChain;
import parley.timelineservice.backup.file.FullBackup;
import parley.timelineservice.backup.file.LogSummary;
import parley.timelineservice.backup.options.HostOptions;
import parley.timelineservice.backup.options.StateOptions;
import parley.timelineservice.backup.restoring.HostData;
import parley.timelineservice.backup.restoring.RestoredAccess;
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

  /** Outlasts those retries, after which restic skips a pack that a server cannot read. */
  private static final HelperProcess.Limit SERVER_FETCH_LIMIT =
      new HelperProcess.Limit(Duration.ofMinutes(20), true);

  private final DestinationAddress address = DestinationAddress.of(System.getenv());

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Option(names = "--conf", required = true)
  private Path conf;

  /** A private folder in the data folder, which the caller deletes. */
  @Option(names = "--work", required = true)
  private Path work;

  private Destination destination() {
    return destination(LIMIT);
  }

  private Destination destination(HelperProcess.Limit limit) {
    Path cache = work.resolve("cache");
    return Destination.at(
        address,
        conf,
        work.getParent(),
        cache,
        program -> new HelperProcess(cache, new CompletableFuture<>()).run(program, limit));
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }

  private List<BackupCopy> states() throws IOException, InterruptedException {
    return address.place().isEmpty() ? List.of() : destination().copies();
  }

  private List<BackupCopy> copies() throws IOException, InterruptedException {
    return BackupCopy.newestByName(states());
  }

  @Command(name = "prepare")
  void prepare() throws IOException, InterruptedException {
    destination()
        .prepare()
        .ifPresent(why -> spec.commandLine().getErr().println("Warning: " + Printable.of(why)));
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
            "%s: history %s, host %d, copy %s, %s%n",
            address,
            copy.history(),
            copy.host(),
            copy.name(),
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
    if (ownHistory(host).orElse(history).equals(history)
        || BackupLag.read(host).progress().getCopyName().equals(history)) {
      throw new IOException(
          "this host writes history %s, or has no backup of its own yet, so nothing was deleted; see parley destination"
              .formatted(history));
    }
    List<FullBackup> local =
        FullBackup.newestFirst(folder).stream()
            .filter(backup -> backup.history().equals(Optional.of(history)))
            .toList();
    List<BackupCopy> remote =
        states().stream()
            .filter(copy -> List.of(copy.history(), copy.name()).contains(history))
            .toList();
    if (local.isEmpty() && remote.isEmpty()) {
      throw new IOException(
          "there are no backups of history %s; parley destination lists them".formatted(history));
    }
    local.forEach(backup -> out().println(backup.file()));
    BackupCopy.newestByName(remote).forEach(this::print);
    HostOptions.confirm(
        yes, out(), "These may be the last backups of a community. Delete them for good?");
    Closeable lock = new BackupControl(host).lock();
    try (lock) {
      BackupFolder.of(folder, new HostFolder(host), ClusterConfig.load(conf).settings())
          .delete(local, out());
    }
    if (!remote.isEmpty()) {
      destination().delete(remote);
      destination().deleteUnusedData();
    }
    out()
        .printf(
            "The backups of history %s are deleted. The warning ends within five minutes.%n",
            history);
  }

  /**
   * Fetches a copy for a new machine.
   *
   * @param recentMs a person confirms a copy that is newer
   */
  @Command(name = "fetch")
  void fetch(@Mixin StateOptions state, @Option(names = "--recent-ms") Long recentMs)
      throws IOException, InterruptedException {
    BackupCopy copy = choose(state);
    HostOptions.confirm(
        recentMs == null || copy.timeMs() <= recentMs || !Terminals.isInteractive(),
        out(),
        "This copy was written at %s, so its machine may still run. Two machines would both send mail and notifications; --trial avoids that. Is the old machine off for good?"
            .formatted(LogSummary.time(copy.timeMs())));
    List<String> lost = fetch(copy, state);
    HostOptions.confirm(
        lost.isEmpty() || state.isPartial(),
        "--partial",
        out(),
        "All else is in %s. Restore without what is lost?".formatted(fetched()));
  }

  /** Chooses among the histories that no other one continues, unless the options name a copy. */
  private BackupCopy choose(StateOptions state) throws IOException, InterruptedException {
    List<BackupCopy> all = copies();
    if (all.isEmpty()) {
      throw new IOException(
          address
              + " has no finished copy of Parley's backups; check the name, or wait for the first"
              + " one");
    }
    Optional<BackupCopy> named =
        all.stream().filter(copy -> copy.name().equals(state.history())).findAny();
    named.ifPresent(copy -> state.setHistory(copy.history()));
    Map<String, BackupCopy> newest = new TreeMap<>();
    for (BackupCopy copy : named.map(List::of).orElse(all)) {
      // A reverted machine may have fewer slots than the branch that it has left.
      if (named.isPresent()
          || all.stream().noneMatch(it -> it.hasWriterOf(copy) && it.timeMs() > copy.timeMs())) {
        newest.merge(copy.history(), copy, BinaryOperator.maxBy(BackupCopy.ORDER));
      }
    }
    if (state.history().isEmpty()) {
      newest.values().removeIf(copy -> all.stream().anyMatch(it -> it.origin() == copy.id()));
    }
    BackupCopy chosen =
        newest.get(
            state.chooseHistory(
                Maps.transformValues(newest, it -> new StateOptions.Extent(it.slot(), it.timeMs())),
                out()));
    for (BackupCopy other : all) {
      if (other.hasWriterOf(chosen) && !other.equals(chosen)) {
        out()
            .printf(
                "Using %s. For the copy below, add --history %s%n", chosen.name(), other.name());
        print(other);
      }
    }
    return chosen;
  }

  /**
   * Fetches a copy into {@code fetched} in the work folder, unless an earlier attempt has.
   *
   * @return what the destination has lost
   */
  private List<String> fetch(BackupCopy copy, StateOptions state)
      throws IOException, InterruptedException {
    Path lost = work.resolve(BackupCopy.LOST_FILE);
    if (!BackupCopy.read(fetched()).equals(Optional.of(copy))
        || Files.notExists(lost)
        || Files.size(lost) > 0 && !state.isPartial()) {
      out().printf("Fetching the backups up to %s…%n", LogSummary.time(copy.timeMs()));
      FileTrees.delete(fetched());
      Destination source =
          destination(address.localPath().isPresent() ? LIMIT : SERVER_FETCH_LIMIT);
      Files.write(lost, source.fetch(copy, FileTrees.createPrivate(fetched())));
      copy.write(fetched());
    }
    List<String> names = Files.readAllLines(lost);
    names.forEach(name -> out().println("Lost at the destination: " + Printable.of(name)));
    return names;
  }

  private Path fetched() {
    return work.resolve("fetched");
  }

  /**
   * Restores a copy, and leaves its faults in {@link BackupCopy#LOST_FILE}. A failure to reach the
   * copy is not such a fault, and neither is a time for which it has no state.
   */
  @Command(name = "drill")
  void drill(@Mixin StateOptions state) throws IOException, InterruptedException {
    try {
      restore(state);
    } catch (IOException | RuntimeException e) {
      Reason reason = Reason.of(e);
      if (reason == Reason.DAMAGED || reason == Reason.UNKNOWN && !state.hasTime()) {
        Files.write(
            work.resolve(BackupCopy.LOST_FILE),
            List.of(e.toString()),
            StandardOpenOption.CREATE,
            StandardOpenOption.APPEND);
      }
      throw e;
    }
  }

  /** Restores a copy into a host folder that never runs. */
  private void restore(StateOptions state) throws IOException, InterruptedException {
    Set<String> lost = new TreeSet<>(fetch(choose(state), state));
    Path folder = fetched().resolve(Destination.BACKUPS);
    BackupChain chain = state.choose(folder, out());
    out().printf("Restoring %s in a temporary folder.%n", chain);
    HostFolder host = new HostFolder(work.resolve("host"));
    LogSummary summary =
        chain.requireConsistent(
            new HostData(host).replaceBy(chain, RestoredAccess.UNCHANGED, out()).summary());
    FileTrees.delete(host.path());
    summary.lost().report(out());
    PictureFolder pictures = BackupFolder.picturesOf(folder);
    long intact = 0;
    for (String name : summary.files()) {
      String file = fetched().toAbsolutePath().relativize(pictures.file(name)).toString();
      if (pictures.peek(name).isPresent()) {
        intact++;
      } else if (lost.add(file)) {
        out().println("Lost at the destination: " + file);
      }
    }
    chain.gap().ifPresent(lost::add);
    Files.write(work.resolve(BackupCopy.LOST_FILE), lost);
    out()
        .printf(
            "It holds %s, and %s of pictures and documents.%n",
            summary, LogSummary.count(intact, "file"));
    if (!lost.isEmpty() && !state.isPartial()) {
      throw new IOException(
          "the destination has lost or damaged %s. A running host now uploads what it still has; to restore without it, add --partial"
              .formatted(LogSummary.count(lost.size(), "file")));
    }
  }
}
