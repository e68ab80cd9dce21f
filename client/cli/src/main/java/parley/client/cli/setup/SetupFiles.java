package parley.client.cli.setup;

import static parley.common.config.SetupHost.HOST;
import static parley.common.config.SetupHost.MARKER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.client.cli.shared.UserError;
import parley.common.config.BackupSettings;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.HostFolder;
import parley.common.config.Settings;
import parley.common.config.SetupHost;
import parley.common.terminal.Utf8Input;
import parley.common.tls.ClusterKey;

/** Edits the configuration of a single host. Keeps other settings, comments, owners and modes. */
public record SetupFiles(Path conf, Path data) {

  static final int PEER_PORT = 2888;
  static final int ELECTION_PORT = 3888;

  /** Below this size, the default reserve for posts is more than a tenth of the disk. */
  private static final long SMALL_DISK_MB = 100_000;

  private static final long RESERVE_MB_MIN = 2_000;

  /** Fails unless the installation is new, or an earlier setup has configured it. */
  static SetupFiles open(Path conf, Path data) throws ConfigException, IOException, UserError {
    SetupFiles files = of(conf, data, "setup");
    ClusterConfig config = files.config();
    if (SetupHost.matches(config)) {
      return files;
    }
    if (!config.isExample()) {
      throw new UserError(
          "%s already describes a cluster, so nothing was changed; see https.md and administration.md"
              .formatted(files.zooCfg()));
    }
    if (!HostFolder.hosts(data).isEmpty()) {
      throw new UserError(
          "%s already holds a cluster's data, so nothing was changed; restore its zoo.cfg, or move the data away to start over"
              .formatted(files.data()));
    }
    return files;
  }

  /** Returns the files of any installation, for a command that may change them. */
  static SetupFiles of(Path conf, Path data, String command)
      throws ConfigException, IOException, UserError {
    if (Files.exists(conf) && !Files.isWritable(conf)) {
      throw new UserError(
          "this user cannot change %s; run: sudo parley %s".formatted(conf.toRealPath(), command));
    }
    ClusterConfig.load(conf); // Explains a missing folder.
    return new SetupFiles(
        conf.toRealPath(), Files.exists(data) ? data.toRealPath() : data.toAbsolutePath());
  }

  Path settings() {
    return conf.resolve("parley.conf");
  }

  private Path zooCfg() {
    return conf.resolve("zoo.cfg");
  }

  HostFolder folder() {
    return HostFolder.of(data, HOST.id());
  }

  ClusterConfig config() throws ConfigException {
    return ClusterConfig.load(conf);
  }

  /** Returns false if the data was deleted, because the next start creates an open cluster. */
  boolean isPublic() throws ConfigException {
    Settings settings = config().settings();
    return settings.httpsListensOnAll()
        && !settings.httpsName().isEmpty()
        && !folder().lacksDatabase();
  }

  /** Validates the final settings on a private copy, and returns them. */
  ClusterConfig preview(String domain) throws IOException, UserError {
    SetupFiles copy = new SetupFiles(Files.createTempDirectory("parley-setup"), data);
    try {
      Files.copy(zooCfg(), copy.zooCfg());
      Files.copy(settings(), copy.settings());
      copy.makePublic(domain);
      return copy.config();
    } catch (ConfigException e) {
      throw new UserError(
          e.getMessage().replace(copy.settings() + ": ", "").replace("https.name=", "the domain "),
          e);
    } finally {
      Files.deleteIfExists(copy.zooCfg());
      Files.deleteIfExists(copy.settings());
      Files.delete(copy.conf());
    }
  }

  /** Configures one host that no other machine can reach. */
  void makePrivate() throws ConfigException, IOException {
    if (!Files.isDirectory(data)) {
      Files.createDirectories(data);
    }
    Settings present = config().settings();
    String text = withHttps("", "auto");
    long diskMb = data.toFile().getTotalSpace() / 1_000_000;
    if (present.picturesDiskFreeMb() == 0 && diskMb < SMALL_DISK_MB) {
      text =
          with(text, "pictures.disk.free.mb", Long.toString(Math.max(RESERVE_MB_MIN, diskMb / 10)));
    }
    replace(settings(), text);

    makeSingleHost(Utf8Input.text(zooCfg()));
  }

  /** Writes zoo.cfg from a text, with this machine in place of its hosts. */
  void makeSingleHost(String zooCfg) throws ConfigException, IOException {
    // Without the key, any local user could read the log through the internal ports.
    if (!Files.exists(ClusterKey.file(conf))) {
      ClusterKey.make(conf);
    }
    Files.setOwner(ClusterKey.file(conf), Files.getOwner(data));

    String others = zooCfg.replace(MARKER, "").replaceAll("(?m)^\\h*server\\..*\\R?", "");
    replace(
        zooCfg(),
        "%s\n\n%s\nserver.%s=%s:%s\n"
            .formatted(others.strip(), MARKER, HOST.id(), HOST.at(PEER_PORT), ELECTION_PORT));
  }

  /** Opens HTTPS to other machines from the next start on. */
  void makePublic(String domain) throws IOException {
    replace(settings(), withHttps(domain, "all"));
  }

  /** Takes effect at the next start. */
  void setLinkPreviews(boolean isOn) throws IOException {
    set("link.previews", isOn ? "yes" : "no");
  }

  /** Also turns backups on. */
  void setDestination(String place) throws ConfigException, IOException {
    if (!config().settings().backup().isOn()) {
      set("backup.folder", BackupSettings.DEFAULT_FOLDER);
    }
    set("backup.destination", place);
  }

  /** Changes or adds one line of parley.conf. */
  public void set(String key, String value) throws IOException {
    if (Files.notExists(settings())) {
      Files.createFile(settings());
    }
    replace(settings(), with(Utf8Input.text(settings()), key, value));
  }

  private String withHttps(String name, String listen) throws IOException {
    String text = with(Utf8Input.text(settings()), "https.port", "0"); // 443 if there is a name
    return with(with(text, "https.name", name), "https.listen", listen);
  }

  private static String with(String text, String key, String value) {
    String line = key + "=" + value;
    Matcher present =
        Pattern.compile("(?m)^\\h*" + Pattern.quote(key) + "([=:\\h](.*\\\\\\R)*.*)?$")
            .matcher(text);
    return present.find()
        ? present.replaceFirst(Matcher.quoteReplacement(line))
        : text.stripTrailing() + "\n" + line + "\n";
  }

  private static void replace(Path path, String text) throws IOException {
    Path file = path.toRealPath();
    PosixFileAttributes old = Files.readAttributes(file, PosixFileAttributes.class);
    Path next = Files.createTempFile(file.getParent(), "setup", null);
    try {
      Files.writeString(next, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
      PosixFileAttributeView view = Files.getFileAttributeView(next, PosixFileAttributeView.class);
      view.setOwner(old.owner());
      view.setGroup(old.group());
      view.setPermissions(old.permissions());
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(next);
    }
  }
}
