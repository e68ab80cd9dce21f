package parley.timelineservice.backup.destination;

import com.google.common.collect.Lists;
import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import parley.common.host.AtomicFiles;
import parley.common.host.BackupCopy;
import parley.common.host.ConfigurationArchive;
import parley.common.host.FileTrees;
import parley.common.host.PictureFolder;
import parley.timelineservice.backup.destination.DestinationFailure.Reason;

/**
 * A restic repository. Each upload is a snapshot of the whole backup folder, tagged with its {@link
 * BackupCopy}. Snapshots are forgotten by id, never by a policy that could match those of others.
 */
final class ResticDestination implements Destination {
  private static final String PROBE = "parley-probe";

  /** An element of {@code restic snapshots --json}, which omits empty lists. */
  private record Snapshot(
      String id, String time, String hostname, List<String> paths, List<String> tags) {
    Optional<BackupCopy> copy() {
      return Optional.ofNullable(tags).flatMap(BackupCopy::parse);
    }
  }

  private final Restic restic;

  /** The snapshots that the last listing could not read. */
  private List<String> damagedSnapshots = List.of();

  ResticDestination(Restic restic) {
    this.restic = restic;
  }

  @Override
  public Optional<String> prepare() throws IOException, InterruptedException {
    // Restic never initializes a repository twice.
    Restic.Result init = restic.run(List.of("init"));
    if (!init.output().matches("(?s).* already (exists|initialized).*")) {
      restic.require(init);
    }
    String text = UUID.randomUUID().toString();
    Files.writeString(restic.folder().resolve(PROBE), text);
    write(List.of("backup", "--force", "--host=" + PROBE, "--tag=" + text, PROBE));
    Predicate<Snapshot> isProbe = snapshot -> List.of(text).equals(snapshot.tags());
    String id = snapshots().stream().filter(isProbe).map(Snapshot::id).findAny().orElse("latest");
    Restic.Result dump = restic.run(List.of("dump", "--no-cache", "--no-lock", id, "/" + PROBE));
    if (!restic.require(dump).contains(text)) {
      throw restic.failure(dump, Reason.DAMAGED);
    }
    try {
      forget(isProbe);
      return Optional.empty();
    } catch (DestinationFailure e) {
      // Uploads need no exclusive lock, and no right to delete.
      return Optional.of(e.getMessage());
    }
  }

  /** Restic exits with 0 even if it could list nothing. */
  private List<Snapshot> snapshots() throws IOException, InterruptedException {
    Restic.Result result = restic.run(List.of("snapshots", "--no-lock", "--json"));
    // Other lines are warnings, also of ssh.
    List<String> lists = restic.require(result).lines().filter(it -> it.startsWith("[")).toList();
    damagedSnapshots = result.damagedFiles();
    if (result.output().matches("(?s).*could not load snapshots.*")
        || result.output().matches("(?s).*(Ignoring \"|could not load).*")
            && damagedSnapshots.isEmpty()) {
      throw restic.failure(result, result.reason());
    }
    try {
      return lists.stream()
          .filter(line -> line.startsWith("[{"))
          .flatMap(line -> Stream.of(new Gson().fromJson(line, Snapshot[].class)))
          .toList();
    } catch (JsonParseException e) {
      throw new IOException("restic's list of snapshots is unreadable: " + e.getMessage(), e);
    }
  }

  @Override
  public List<BackupCopy> copies() throws IOException, InterruptedException {
    return snapshots().stream().flatMap(snapshot -> snapshot.copy().stream()).distinct().toList();
  }

  @Override
  public boolean overwrites() {
    return false;
  }

  @Override
  public void upload(Source source, BackupCopy own) throws IOException, InterruptedException {
    backUp(source, own, false);
  }

  private void backUp(Source source, BackupCopy own, boolean readsAll)
      throws IOException, InterruptedException {
    write(
        List.of(
            "backup",
            "--force=" + readsAll,
            "--host=parley-" + own.name(),
            "--tag=" + String.join(",", own.fields()),
            "--exclude=*" + AtomicFiles.UNFINISHED,
            source.folder().toRealPath().toString(),
            source.packConfiguration().toRealPath().toString()));
  }

  @Override
  public void delete(List<BackupCopy> copies) throws IOException, InterruptedException {
    Set<BackupCopy> unwanted = Set.copyOf(copies);
    if (!unwanted.isEmpty()) {
      forget(snapshot -> snapshot.copy().filter(unwanted::contains).isPresent());
    }
  }

  /**
   * Restic exits with 0 if append-only storage refuses, and may retry each snapshot for a minute.
   * So the first call tries only one.
   */
  private void forget(Predicate<Snapshot> isUnwanted) throws IOException, InterruptedException {
    List<String> ids = snapshots().stream().filter(isUnwanted).map(Snapshot::id).toList();
    List<List<String>> calls = new ArrayList<>();
    if (!ids.isEmpty()) {
      calls.add(ids.subList(0, 1));
      calls.addAll(Lists.partition(ids.subList(1, ids.size()), Restic.ARGUMENTS_MAX));
    }
    for (List<String> some : calls) {
      Restic.Result result =
          restic.write(Stream.concat(Stream.of("forget"), some.stream()).toList());
      if (!Collections.disjoint(some, Lists.transform(snapshots(), Snapshot::id))) {
        boolean isRefused = result.hasSucceeded() || result.reason() == Reason.REFUSED;
        throw restic.failure(
            result,
            isRefused && result.reason() != Reason.PERMISSION
                ? Reason.APPEND_ONLY
                : result.reason());
      }
    }
  }

  /** By default, restic leaves some deleted content in its packs, and in those of killed runs. */
  @Override
  public void deleteUnusedData() throws IOException, InterruptedException {
    write(List.of("prune", "--max-unused=0"));
    restic.deleteFiles(List.of("data/*/*-tmp-*", "data/*/*-restic-temp-*"));
  }

  @Override
  public void check(Source source, BackupCopy own, int part, int parts)
      throws IOException, InterruptedException {
    restic.require(
        restic.run(
            List.of("check", "--no-lock", "--read-data-subset=%d/%d".formatted(part + 1, parts))));
  }

  /** Restic uploads a file again only after its index has forgotten the damaged pack. */
  @Override
  public void repair(Source source, BackupCopy own, List<String> files, boolean mayDiscardShared)
      throws IOException, InterruptedException {
    List<String> left = new ArrayList<>(files);
    for (String pack : files.stream().filter(file -> file.startsWith("data/")).toList()) {
      String id = Path.of(pack).getFileName().toString();
      // Newer releases save the intact parts of the pack.
      Restic.Result saved = restic.write(List.of("repair", "packs", id));
      if (saved.hasSucceeded()) {
        left.remove(pack);
      } else if (saved.reason() == Reason.LOCKED || saved.reason() == Reason.DAMAGED_LOCK) {
        throw restic.failure(saved, saved.reason()); // A later attempt can still save those parts.
      }
      Files.deleteIfExists(restic.folder().resolve("pack-" + id));
    }
    if (!left.isEmpty()
        && mayDiscardShared
        && snapshots().stream()
            .allMatch(it -> it.copy().isPresent() || PROBE.equals(it.hostname()))) {
      restic.deleteFiles(left);
    }
    write(List.of("rebuild-index"));
    backUp(source, own, true);
    // These have the same tags as the new snapshot, but may refer to lost folders.
    List<Snapshot> older = branchUpTo(own).stream().skip(1).toList();
    forget(it -> older.contains(it) && it.copy().equals(Optional.of(own)));
  }

  /** Returns the snapshots of a copy and of its predecessors, from new to old. */
  private List<Snapshot> branchUpTo(BackupCopy last) throws IOException, InterruptedException {
    return snapshots().stream()
        .filter(it ->
            it.copy()
                .filter(copy -> copy.name().equals(last.name()))
                .filter(copy -> BackupCopy.ORDER.compare(copy, last) <= 0)
                .isPresent())
        .sorted(
            Comparator.comparing((Snapshot it) -> it.copy().orElseThrow(), BackupCopy.ORDER)
                .thenComparing(it -> OffsetDateTime.parse(it.time()))
                .reversed())
        .toList();
  }

  @Override
  public List<String> fetch(BackupCopy copy, Path target) throws IOException, InterruptedException {
    List<Snapshot> snapshots = branchUpTo(copy);
    if (snapshots.isEmpty()) {
      throw new IOException("the copy has just been replaced; try again");
    }
    Path tree = target.resolve("tree").toAbsolutePath().normalize();
    List<String> paths = snapshots.get(0).paths();
    List<String> lost = ResticRestore.run(restic, snapshots.get(0).id(), paths, tree);
    // Snapshots share the data of files, but each has its own listing of a folder that has changed.
    List<String> folders = lost.stream().filter(path -> isFolder(path, paths)).toList();
    if (!folders.isEmpty() && snapshots.size() > 1) {
      ResticRestore.run(
          restic, snapshots.get(1).id(), folders.contains("/") ? paths : folders, tree);
    }
    Stream<String> names = Stream.concat(damagedSnapshots.stream(), lost.stream());
    for (String path : paths) {
      Path restored = ResticRestore.inTree(tree, path);
      String name =
          restored.endsWith(ConfigurationArchive.NAME) ? ConfigurationArchive.NAME : BACKUPS;
      if (Files.exists(restored)) {
        Files.move(restored, target.resolve(name));
      }
      names = names.map(it -> it.replace(path, name));
    }
    FileTrees.delete(tree);
    return names.toList();
  }

  private static boolean isFolder(String path, List<String> roots) {
    String name = path.substring(path.lastIndexOf('/') + 1);
    return !name.contains(".") && !PictureFolder.isName(name)
        || !name.equals(ConfigurationArchive.NAME)
            && roots.stream().anyMatch(root -> Path.of(root).startsWith(path));
  }

  private void write(List<String> arguments) throws IOException, InterruptedException {
    restic.require(restic.write(arguments));
  }
}
