package parley.timelineservice.backup.destination;

import com.google.common.collect.Lists;
import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import parley.common.AtomicFiles;
import parley.common.BackupCopy;
import parley.common.ConfigurationArchive;
import parley.common.FileTrees;
import parley.common.config.DestinationAddress;
import parley.coordinator.supervision.HelperProcess;

/**
 * A restic repository. Each upload is a snapshot of the whole backup folder, tagged with its {@link
 * BackupCopy}. Snapshots are forgotten by id, never by a policy that could match those of others.
 */
final class ResticDestination implements Destination {
  private static final int IDS_PER_CALL = 1_000;
  private static final String PROBE = "parley-probe";

  /** An element of {@code restic snapshots --json}, which omits empty lists. */
  private record Snapshot(String id, String time, List<String> paths, List<String> tags) {
    Optional<BackupCopy> copy() {
      return Optional.ofNullable(tags).flatMap(BackupCopy::parse);
    }

    boolean holds(BackupCopy state) {
      return copy().equals(Optional.of(state));
    }

    boolean hasWriterOf(BackupCopy state) {
      return copy().filter(copy -> copy.name().equals(state.name())).isPresent();
    }
  }

  private final DestinationAddress address;
  private final Path conf;
  private final Path data;
  private final Path cache;
  private final Runner runner;
  private boolean mayHaveStaleLock = true;

  ResticDestination(DestinationAddress address, Path conf, Path data, Path cache, Runner runner) {
    this.address = address;
    this.conf = conf;
    this.data = data;
    this.cache = cache;
    this.runner = runner;
  }

  @Override
  public void prepare() throws IOException, InterruptedException {
    // Restic 0.14 has one exit status for all failures. It never initializes a repository twice.
    HelperProcess.Result init = runner.run(restic(List.of("init")));
    if (!init.output().matches("(?s).* already (exists|initialized).*")) {
      requireSuccess("init", init, init.output());
    }
    String text = UUID.randomUUID().toString();
    Files.writeString(cache.resolve(PROBE), text);
    write(List.of("backup", "--host=" + PROBE, "--tag=" + text, PROBE));
    String stored = run(List.of("dump", "--no-cache", "--tag=" + text, "latest", "/" + PROBE));
    forget(snapshot -> List.of(text).equals(snapshot.tags()));
    if (!stored.contains(text)) {
      throw new IOException(address + " does not return what was written; run restic check");
    }
  }

  private List<Snapshot> snapshots() throws IOException, InterruptedException {
    Path file = cache.resolve("snapshots.json");
    HelperProcess.Result result =
        runner.run(
            restic(List.of("snapshots", "--no-lock", "--json")).redirectOutput(file.toFile()));
    String output =
        Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
    Files.deleteIfExists(file);
    requireSuccess("snapshots", result, output);
    try {
      // Other lines are warnings, also of ssh.
      return output
          .lines()
          .filter(line -> line.startsWith("[{"))
          .flatMap(line -> Stream.of(new Gson().fromJson(line, Snapshot[].class)))
          .toList();
    } catch (JsonParseException e) {
      throw new IOException("restic's list of snapshots is unreadable: " + e.getMessage(), e);
    }
  }

  @Override
  public List<BackupCopy> copies() throws IOException, InterruptedException {
    Map<String, BackupCopy> newest = new TreeMap<>();
    for (Snapshot snapshot : snapshots()) {
      snapshot
          .copy()
          .ifPresent(
              copy -> newest.merge(copy.name(), copy, BinaryOperator.maxBy(BackupCopy.ORDER)));
    }
    return List.copyOf(newest.values());
  }

  @Override
  public void upload(Source source) throws IOException, InterruptedException {
    write(
        List.of(
            "backup",
            "--host=parley-" + source.copy().name(),
            "--tag=" + String.join(",", source.copy().fields()),
            "--exclude=*" + AtomicFiles.UNFINISHED,
            source.folder().toRealPath().toString(),
            source.packConfiguration().toRealPath().toString()));
  }

  @Override
  public void prune(Source source) throws IOException, InterruptedException {
    source.requirePresent();
    forget(snapshot -> snapshot.hasWriterOf(source.copy()) && !snapshot.holds(source.copy()));
    deleteUnusedData();
  }

  @Override
  public void remove(BackupCopy copy) throws IOException, InterruptedException {
    forget(snapshot -> snapshot.hasWriterOf(copy));
    deleteUnusedData();
  }

  private void forget(Predicate<Snapshot> isUnwanted) throws IOException, InterruptedException {
    List<String> ids = snapshots().stream().filter(isUnwanted).map(Snapshot::id).toList();
    for (List<String> some : Lists.partition(ids, IDS_PER_CALL)) {
      write(Stream.concat(Stream.of("forget"), some.stream()).toList());
    }
  }

  /** By default, restic leaves some deleted content in its packs. */
  private void deleteUnusedData() throws IOException, InterruptedException {
    write(List.of("prune", "--max-unused=0"));
  }

  @Override
  public void fetch(BackupCopy copy, Path target) throws IOException, InterruptedException {
    Snapshot snapshot =
        snapshots().stream()
            .filter(each -> each.holds(copy))
            .max(Comparator.comparing(each -> OffsetDateTime.parse(each.time())))
            .orElseThrow(() -> new IOException("the copy has just been replaced; try again"));
    Path tree = target.resolve("tree").toAbsolutePath().normalize();
    run(List.of("restore", "--no-lock", "--target=" + tree, snapshot.id()));
    for (String path : snapshot.paths()) {
      Path restored = Path.of(tree.toString(), Path.of("/", path).normalize().toString());
      Files.move(
          restored,
          target.resolve(
              restored.endsWith(ConfigurationArchive.NAME) ? ConfigurationArchive.NAME : BACKUPS));
    }
    FileTrees.delete(tree);
  }

  /**
   * Runs a command that locks the repository. {@code unlock} removes only the locks of dead runs.
   */
  private void write(List<String> arguments) throws IOException, InterruptedException {
    if (mayHaveStaleLock) {
      run(List.of("unlock"));
    }
    mayHaveStaleLock = true;
    run(arguments);
    mayHaveStaleLock = false;
  }

  private String run(List<String> arguments) throws IOException, InterruptedException {
    HelperProcess.Result result = runner.run(restic(arguments));
    requireSuccess(arguments.get(0), result, result.output());
    return result.output();
  }

  private ProcessBuilder restic(List<String> arguments) throws IOException {
    FileTrees.createPrivate(cache);
    List<String> command =
        new ArrayList<>(List.of("restic", "--quiet", "--cache-dir=" + cache.resolve("restic")));
    if (address.sshServer().isPresent()) {
      // Restic splits the option at spaces and commas, so it must contain no path of the operator.
      link("key", conf.resolve(DestinationAddress.SSH_KEY_FILE));
      link("known_hosts", data.resolve("backup.known-hosts"));
      command.add(
          "--option=sftp.command=ssh -i key -o BatchMode=yes -o UserKnownHostsFile=known_hosts -o StrictHostKeyChecking=accept-new -o ConnectTimeout=30 -o ServerAliveInterval=30 %s -s sftp"
              .formatted(address.sshServer().get()));
    }
    command.addAll(arguments);
    ProcessBuilder program =
        new ProcessBuilder(command).directory(cache.toFile()).redirectErrorStream(true);
    program.environment().keySet().removeIf(name -> name.startsWith("RESTIC_"));
    program.environment().putAll(address.environment());
    return program;
  }

  private void link(String name, Path target) throws IOException {
    Files.deleteIfExists(cache.resolve(name));
    Files.createSymbolicLink(cache.resolve(name), target.toAbsolutePath());
  }

  private void requireSuccess(String command, HelperProcess.Result result, String output)
      throws IOException {
    if (result.outcome() != HelperProcess.Outcome.SUCCEEDED) {
      String ending =
          result.outcome() == HelperProcess.Outcome.TIMED_OUT ? "made no progress" : "failed";
      throw new IOException(
          "restic %s %s at %s: %s"
              .formatted(
                  command,
                  ending,
                  address,
                  output
                      .replace(address.place(), address.toString())
                      .strip()
                      .replaceAll("\\s*\\R\\s*", " | ")));
    }
  }
}
