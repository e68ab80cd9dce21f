package parley.client.cli.grow;

import com.google.common.base.Splitter;
import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.client.cli.grow.Link.Step;
import parley.client.cli.setup.HostUser;
import parley.client.cli.setup.SetupFiles;
import parley.client.cli.shared.UserError;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.HostFolder;
import parley.common.config.SetupHost;
import parley.common.config.UnfinishedMove;
import parley.common.host.KeyMode;
import parley.common.terminal.Utf8Input;
import parley.common.tls.ClusterKey;

/**
 * One machine's files during the move. The next configuration is staged in {@code CONF/growing},
 * and the next data beside the present data. Each step is durable, and can be repeated.
 */
record GrowFiles(Path conf, Path data) {
  static final String ZOO_CFG = "zoo.cfg";
  private static final String SETTINGS = "parley.conf";
  private static final int CONF_FILE_BYTES_MAX = 1 << 20;

  Path stage() {
    return UnfinishedMove.stage(conf);
  }

  Path log() {
    return data.resolve("growing.backup");
  }

  /** Excludes other runs, which would discard this one's files, until the closer closes. */
  void lock(Closer closer) throws IOException, UserError {
    FileChannel file =
        closer.register(
            FileChannel.open(
                conf.resolve(".grow.lock"),
                Set.of(
                    StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS),
                mode("rw-------")));
    String busy =
        "another parley grow, replace, observer or join is using %s; end it first".formatted(conf);
    try {
      if (file.tryLock() == null) {
        throw new UserError(busy);
      }
    } catch (OverlappingFileLockException e) {
      throw new UserError(busy, e);
    }
  }

  /** Returns the id of the attempt whose data this machine has imported; empty if none. */
  String attempt() throws IOException {
    Path file = stage().resolve(".attempt");
    return Files.exists(file) ? Files.readString(file) : "";
  }

  void setAttempt(String id) throws IOException {
    write(stage().resolve(".attempt"), id);
  }

  /** Discards an earlier attempt, and records the real path of the data, which may be a link. */
  void begin(int host) throws IOException, UserError {
    discard();
    Path timeline = HostFolder.of(data, host).timeline();
    if (Files.exists(timeline)) {
      timeline = timeline.toRealPath();
      if (!Files.getAttribute(timeline, "unix:dev")
          .equals(Files.getAttribute(timeline.getParent(), "unix:dev"))) {
        throw new UserError(
            timeline
                + " is a mount point, and cannot be renamed; stop the host, move the files into a"
                + " subfolder, and make 'timeline' a symlink to it");
      }
    }
    Files.createDirectory(stage(), mode("rwx------"));
    sync(conf);
    write(stage().resolve(".timeline"), timeline.toString());
    if (Files.exists(single())) {
      throw new UserError(single() + " is left from an earlier move; move it away");
    }
  }

  private Path timeline(String suffix) throws IOException {
    return Path.of(Files.readString(stage().resolve(".timeline")) + suffix);
  }

  Path imported() throws IOException {
    return timeline(".grown");
  }

  Path single() throws IOException {
    return timeline(".single");
  }

  /** Returns a value that changes whenever the host writes. */
  Map<Path, Long> modificationTimes() throws IOException {
    try (Stream<Path> all = Files.walk(timeline(""))) {
      return all.collect(Collectors.toMap(file -> file, file -> file.toFile().lastModified()));
    }
  }

  /** Stages this machine's configuration with three hosts, and with a key if it has none. */
  void plan(List<String> addresses) throws IOException, ConfigException {
    for (Path file : shared(conf)) {
      Files.copy(file, stage().resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
    }
    if (!Files.exists(ClusterKey.file(stage()))) {
      setAccess(ClusterKey.make(stage()), "rw-------", true);
    }
    limitClients(stage());
    String ports = String.join(":", Ports.ofPeers(ClusterConfig.load(conf), 1));
    StringBuilder text =
        new StringBuilder(
                Utf8Input.text(conf.resolve(ZOO_CFG))
                    .replace(SetupHost.MARKER, "")
                    .replaceAll("(?m)^\\h*server\\..*\\R?", "")
                    .strip())
            .append("\n\n");
    if (!Pattern.compile("(?m)^\\h*clientPort\\b").matcher(text).find()) {
      text.append("clientPort=%s\n".formatted(ClusterConfig.load(conf).zooKeeperClientPort()));
    }
    for (int host = 1; host <= addresses.size(); host++) {
      text.append("server.%s=%s:%s\n".formatted(host, addresses.get(host - 1), ports));
    }
    Files.writeString(stage().resolve(ZOO_CFG), text);
  }

  /**
   * If the single host listens on loopback, keeps the ports of its successors closed to other
   * machines. The setting changes nothing for that host itself.
   *
   * @param folder the present or the staged configuration
   */
  void limitClients(Path folder) throws IOException, ConfigException {
    if (!KeyMode.isLoopback(ClusterConfig.load(conf).host(1))) {
      return;
    }
    if (Files.notExists(folder.resolve(SETTINGS))) {
      write(folder.resolve(SETTINGS), "");
      setAccess(folder.resolve(SETTINGS), "rw-r--r--", false);
    }
    new SetupFiles(folder, data).set("clients.from", "hosts");
  }

  /** Returns the files of a configuration folder that all hosts share. */
  private static List<Path> shared(Path folder) throws IOException {
    return list(folder).stream()
        .filter(file -> file.toFile().length() <= CONF_FILE_BYTES_MAX)
        .filter(file -> !file.endsWith("public.conf"))
        .toList();
  }

  void sendConfiguration(Link link, Path folder) throws IOException {
    for (Path file : shared(folder)) {
      link.send(
          Step.FILE,
          "%s/%s/%s"
              .formatted(
                  file.getFileName(),
                  PosixFilePermissions.toString(Files.getPosixFilePermissions(file)),
                  Files.getOwner(file).equals(Files.getOwner(data))));
      link.sendFile(file.toRealPath());
    }
    link.send(Step.FILE);
  }

  void receiveConfiguration(Link link) throws IOException, UserError {
    write(stage().resolve(SETTINGS), ""); // The first machine may run on the defaults.
    setAccess(stage().resolve(SETTINGS), "rw-r--r--", false);
    for (String next = link.receive(Step.FILE); !next.isEmpty(); next = link.receive(Step.FILE)) {
      List<String> fields = Splitter.on('/').splitToList(next);
      if (fields.size() != 3 || !fields.get(0).matches("[^.].*")) {
        throw new UserError("'%s' does not describe a configuration file".formatted(next));
      }
      Path file = stage().resolve(fields.get(0));
      link.receiveFile(file);
      setAccess(file, fields.get(1), Boolean.parseBoolean(fields.get(2)));
    }
  }

  private void setAccess(Path file, String mode, boolean isHosts) throws IOException {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    if (isRoot()) {
      Files.setAttribute(file, "unix:gid", Files.getAttribute(data, "unix:gid"));
    }
    if (isHosts) {
      giveToHost(file);
    }
  }

  void giveToHost(Path file) throws IOException {
    Files.setAttribute(
        file, "unix:uid", Files.getAttribute(data, "unix:uid"), LinkOption.NOFOLLOW_LINKS);
  }

  static boolean isRoot() throws IOException {
    return HostUser.isRoot();
  }

  /** Installs the staged files that a filter selects, and then zoo.cfg, which activates them. */
  void installConfiguration(Predicate<Path> isWanted) throws IOException {
    for (Path file : list(stage())) {
      if (!file.endsWith(ZOO_CFG) && isWanted.test(conf.resolve(file.getFileName()))) {
        rename(file, conf.resolve(file.getFileName()));
      }
    }
    if (Files.exists(stage().resolve(ZOO_CFG))) {
      rename(stage().resolve(ZOO_CFG), conf.resolve(ZOO_CFG));
    }
  }

  /** Gives the stopped host its imported data, unless that is done. */
  void installData(int host) throws IOException {
    if (!Files.exists(imported())) {
      return;
    }
    delete(HostFolder.of(data, host).zooKeeper());
    if (Files.exists(single())) {
      delete(timeline("")); // A reboot between the two renames creates an empty database.
    } else if (Files.exists(timeline(""))) {
      rename(timeline(""), single());
    }
    rename(imported(), timeline(""));
  }

  /** Deletes the data from before the move, and all that was staged. */
  void finish() throws IOException {
    delete(single());
    discard();
  }

  /** Deletes all that was staged. */
  void discard() throws IOException {
    delete(log());
    delete(unfinished(log()));
    delete(stage().resolve(".attempt"));
    if (Files.exists(stage().resolve(".timeline"))) {
      delete(imported());
    }
    delete(stage());
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(Files::isRegularFile)
          .filter(file -> !file.getFileName().toString().startsWith("."))
          .sorted()
          .toList();
    }
  }

  private static void write(Path file, String text) throws IOException {
    write(file, new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
  }

  /** Atomically writes a file that only its owner can read, and returns its length. */
  static long write(Path file, InputStream content) throws IOException {
    Path next = unfinished(file);
    try (FileChannel to =
        FileChannel.open(
            next,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            mode("rw-------"))) {
      long bytes = content.transferTo(Channels.newOutputStream(to));
      rename(next, file);
      return bytes;
    }
  }

  private static Path unfinished(Path file) {
    return Path.of(file + ".unfinished");
  }

  private static FileAttribute<?> mode(String text) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text));
  }

  static void rename(Path from, Path to) throws IOException {
    sync(from);
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    sync(to.getParent());
  }

  private static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }

  private static void delete(Path path) throws IOException {
    if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      MoreFiles.deleteRecursively(path);
    }
  }
}
