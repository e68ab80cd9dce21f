package parley.frontend.app;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.HostFolder;
import parley.common.config.ProcessKind;
import parley.common.config.RepairNotes;
import parley.common.host.HostHistory;
import parley.common.host.JoinProgress;
import parley.coordinator.supervision.ProcessState;
import parley.coordinator.zookeeper.PeerProbe;
import parley.frontend.replicas.OwnHost;

/**
 * Reads the state of this host's processes, disk and ZooKeeper peer, on a thread of its own. So
 * people learn what is wrong even if the frontend is the only process left.
 */
final class HostView implements OwnHost {
  private static final Logger LOG = LoggerFactory.getLogger(HostView.class);

  private static final Duration PEER_WITHIN = Duration.ofMillis(500);
  private static final String SERVING = "serving";

  /** A look that takes longer waits for a disk that hangs. */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final View HUNG = new View("its disk does not answer");

  /** With less than this, the disk counts as full. */
  private static final long FULL_BYTES = 1 << 20;

  private static final int SCARCE_PERCENT = 5;

  private final HostFolder folder;
  private final HostHistory history;
  private final RepairNotes notes;
  private final InetSocketAddress peer;
  private final Duration patience;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(task -> {
        Thread made = new Thread(task, "host-view");
        made.setDaemon(true);
        return made;
      });

  /** The latest look, and what callers get of it. Both are guarded by this. */
  private CompletableFuture<View> looking = CompletableFuture.completedFuture(HUNG);

  private CompletableFuture<View> told = looking;

  /**
   * @param peer the address at which the host's ZooKeeper serves clients
   */
  HostView(HostFolder folder, HostHistory history, InetSocketAddress peer, Duration patience) {
    this.history = history;
    this.folder = folder;
    this.peer = peer;
    this.patience = patience;
    notes = new RepairNotes(folder.timeline());
  }

  @Override
  public HostHistory history() {
    return history;
  }

  @Override
  public synchronized void look(Consumer<View> answer) {
    if (looking.isDone()) {
      looking = CompletableFuture.supplyAsync(this::lookOrSayWhyNot, thread);
      told = looking.copy().completeOnTimeout(HUNG, patience.toMillis(), TimeUnit.MILLISECONDS);
    }
    told.thenAccept(answer);
  }

  /** Callers wait for an answer, so there always is one. */
  private View lookOrSayWhyNot() {
    try {
      return look();
    } catch (RuntimeException | Error e) {
      LOG.error("The state of this host cannot be read", e);
      return new View("its state cannot be read: " + e);
    }
  }

  private View look() {
    List<ProcessState> processes = ProcessState.ofHost(folder);
    // The timeline folder may be a link to a larger disk. A new host does not have this folder yet.
    Path data = Files.exists(folder.timeline()) ? folder.timeline() : folder.path();
    return new View(
        problem(processes),
        PeerProbe.role(peer, PEER_WITHIN).orElse(""),
        data.toFile().getUsableSpace(),
        processes.stream().map(HostView::process).toList(),
        notes.damage().isPresent(),
        notes.repairs(),
        processes.stream()
            .flatMap(process -> JoinProgress.parse(process.doing()).stream())
            .findAny());
  }

  private String problem(List<ProcessState> processes) {
    List<Path> parts =
        Stream.of(folder.path(), folder.timeline(), folder.log()).filter(Files::exists).toList();
    for (Path part : parts) {
      if (part.toFile().getUsableSpace() < FULL_BYTES) {
        return disk(part) + " is full";
      }
    }
    String troubles =
        processes.stream()
            .filter(process -> process.kind() != ProcessKind.FRONTEND)
            .map(HostView::trouble)
            .filter(trouble -> !trouble.isEmpty())
            .collect(Collectors.joining("; "));
    Optional<String> damage = notes.damage().filter(what -> !troubles.contains(what));
    if (damage.isPresent()) {
      return "its data needs repair: " + damage.get() + (troubles.isEmpty() ? "" : "; " + troubles);
    }
    if (!troubles.isEmpty()) {
      return troubles;
    }
    for (Path part : parts) {
      long free = part.toFile().getUsableSpace();
      if (100 * free < SCARCE_PERCENT * part.toFile().getTotalSpace()) {
        return "%s has only %d MB left".formatted(disk(part), free >> 20);
      }
    }
    return "";
  }

  private static String disk(Path part) {
    return Files.isSymbolicLink(part) ? "the disk of " + part : "the disk";
  }

  private static String trouble(ProcessState process) {
    String name = process.kind().label();
    if (process.pid() == 0) {
      return "the %s does not run. %s".formatted(name, process.why());
    } else if (process.doing().isEmpty()) {
      return "the %s does not answer".formatted(name);
    }
    return process.doing().equals(SERVING) ? "" : "the %s is %s".formatted(name, process.doing());
  }

  private static Process process(ProcessState process) {
    return new Process(
        process.kind().label(),
        !process.doing().isEmpty(),
        process.starts(),
        process.residentBytes(),
        process.cpu().toMillis() / 1_000.0);
  }
}
