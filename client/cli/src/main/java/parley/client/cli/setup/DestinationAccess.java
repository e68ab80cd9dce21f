package parley.client.cli.setup;

import com.google.common.base.Splitter;
import com.google.common.io.BaseEncoding;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.client.cli.shared.UserError;
import parley.common.FileProblem;
import parley.common.config.ConfigException;
import parley.common.config.DestinationAddress;
import parley.common.host.AtomicFiles;
import parley.common.host.FileTrees;
import parley.common.host.OwnStorage;
import parley.common.terminal.Terminals;

/** Gives the host's user access to a destination, and runs the steps that use it. */
final class DestinationAccess {
  private static final int PASSWORD_BYTES = 20;

  private final Path home;
  private final SetupFiles files;
  private final Dialog dialog;
  private final HostUser user;
  private DestinationAddress address;

  /**
   * Takes a place, or an empty text for none. Stored credentials override those of the environment,
   * which may belong to another repository.
   */
  DestinationAccess(Path home, SetupFiles files, String place, Dialog dialog)
      throws IOException, UserError {
    this.home = home;
    this.files = files;
    this.dialog = dialog;
    user = new HostUser(files.data());
    address =
        new DestinationAddress(place.strip(), System.getenv())
            .with(DestinationAddress.load(place, files.conf()).credentials());
    if (!place.isEmpty() && !DestinationAddress.isValid(address.place())) {
      throw new UserError(
          "'%s' is not a destination; write %s".formatted(address, DestinationAddress.SYNTAX));
    }
    FileTrees.createPrivate(files.data());
  }

  /**
   * Creates the destination if it is new, and proves that the host can write and read there. Only
   * here can the environment replace stored credentials.
   */
  void prepare(boolean allowsSameDisk)
      throws IOException, InterruptedException, UserError, ConfigException {
    if (files.config().settings().isTrial()) {
      throw new UserError(
          "this is a trial, which writes to no destination; to keep it, set trial=no in "
              + files.settings());
    }
    address = address.with(System.getenv());
    if (address.localPath().isPresent()) {
      prepareFolder(address.localPath().get(), allowsSameDisk);
    }
    if (address.isEncrypted() && !address.credentials().containsKey(DestinationAddress.PASSWORD)) {
      byte[] random = new byte[PASSWORD_BYTES];
      new SecureRandom().nextBytes(random);
      var password =
          Map.of(
              DestinationAddress.PASSWORD,
              String.join(
                  "-", Splitter.fixedLength(4).split(BaseEncoding.base32().encode(random))));
      // Stored first, so that no failure leaves a repository with an unknown password.
      store(DestinationAddress.load(address.place(), files.conf()).with(password));
      address = address.with(password);
    }
    askForCredentials();
    adoptFolder();
    dialog.tell("Testing %s…".formatted(address));
    run("prepare", List.of());
  }

  private void prepareFolder(Path folder, boolean allowsSameDisk) throws IOException, UserError {
    Path existing = Files.exists(folder) ? folder : folder.getParent();
    if (!Files.isDirectory(existing)) {
      throw new UserError("%s is not a folder; mount its disk first".formatted(existing));
    } else if (existing.toRealPath().startsWith(files.data().toRealPath())
        || existing.toRealPath().startsWith(files.conf())) {
      throw new UserError(
          "%s is in Parley's own folders; name one on another disk".formatted(folder));
    }
    Optional<OwnStorage> own = OwnStorage.of(existing, files.data());
    if (own.isPresent() && !allowsSameDisk) {
      throw new UserError(
          "%s is %s, and would be lost with it; mount another disk there, or run parley destination with --same-disk"
              .formatted(folder, own.get().where()));
    }
    String[] names = FileTrees.createPrivate(folder).toFile().list();
    try {
      if (names != null && names.length == 0) {
        user.own(folder.toRealPath());
      }
    } catch (FileSystemException e) {
      // Network file systems may have no owners. The test shows whether that matters.
      dialog.tell("Warning: the folder keeps its owner: " + FileProblem.words(e));
    }
  }

  /**
   * Returns the id that the host's user had on the machine that wrote a local destination, if it
   * differs.
   */
  private Optional<Object> formerOwner() throws IOException {
    Optional<Path> marker = address.localMarker().filter(Files::exists);
    if (marker.isEmpty() || !HostUser.isRoot()) {
      return Optional.empty();
    }
    Object owner = Files.getAttribute(marker.get(), "unix:uid");
    return owner.equals(0) || owner.equals(user.id()) ? Optional.empty() : Optional.of(owner);
  }

  /** Gives the files of an earlier machine's user to this one's. */
  void adoptFolder() throws IOException, InterruptedException {
    Optional<Object> former = formerOwner();
    try {
      if (former.isPresent()) {
        LocalHost.run(
            List.of(
                "chown",
                "-hR",
                "--from=" + former.get(),
                user.id().toString(),
                address.localPath().orElseThrow().toRealPath().toString()));
      }
    } catch (UserError e) {
      dialog.tell(
          "Warning: the files keep their owner: " + e.getMessage().lines().findFirst().orElse(""));
    }
  }

  /**
   * Gets access to an existing destination. Stored credentials count only for the configured one.
   */
  void open() throws IOException, InterruptedException, UserError, ConfigException {
    if (!files.config().settings().backup().destination().text().equals(address.place())) {
      address = new DestinationAddress(address.place(), System.getenv());
    }
    askForCredentials();
  }

  /** Asks for what restic needs and is not known. Creates the key for SFTP. */
  private void askForCredentials() throws IOException, InterruptedException, UserError {
    if (!address.isEncrypted()) {
      return;
    }
    requireProgram("restic", "restic");
    askFor(DestinationAddress.PASSWORD, "Password of the repository");
    if (address.place().startsWith("s3:")) {
      askFor("AWS_ACCESS_KEY_ID", "Access key ID");
      askFor("AWS_SECRET_ACCESS_KEY", "Secret access key");
    }
    if (address.sshServer().isPresent() && Files.notExists(sshKey())) {
      requireProgram("ssh-keygen", "openssh-client");
      LocalHost.run(
          List.of(
              "ssh-keygen",
              "-q",
              "-t",
              "ed25519",
              "-N",
              "",
              "-C",
              "parley",
              "-f",
              sshKey().toString()));
      user.own(sshKey());
      dialog.tell(
          "Add this line to .ssh/authorized_keys of %s:".formatted(address.sshServer().get()));
      dialog.tell(Files.readString(Path.of(sshKey() + ".pub")).strip());
      if (Terminals.isIn()) {
        dialog.ask("Press Enter when that is done.");
      }
    }
  }

  private Path sshKey() {
    return files.conf().resolve(DestinationAddress.SSH_KEY_FILE);
  }

  private static void requireProgram(String name, String debianPackage) throws UserError {
    if (Splitter.on(':')
        .splitToStream(System.getenv().getOrDefault("PATH", ""))
        .noneMatch(folder -> Files.isExecutable(Path.of(folder, name)))) {
      throw new UserError(
          "%s is not installed; run: sudo apt install %s".formatted(name, debianPackage));
    }
  }

  private void askFor(String variable, String what)
      throws IOException, InterruptedException, UserError {
    if (!address.credentials().containsKey(variable)) {
      String answer = dialog.askSecret(what);
      if (answer.isEmpty()) {
        throw new UserError("answer the question, or set the environment variable " + variable);
      }
      address = address.with(Map.of(variable, answer));
    }
  }

  /** Makes the host use this destination from its next start on. */
  void configure() throws IOException, ConfigException {
    if (address.isEncrypted()) {
      store(address);
    }
    files.setDestination(address.place());
  }

  private void store(DestinationAddress stored) throws IOException {
    Path file = files.conf().resolve(DestinationAddress.SECRETS_FILE);
    AtomicFiles.write(file, stored.secrets());
    user.own(file);
  }

  /** Prints what an operator needs when this machine is gone. */
  void printPaper(String domain) {
    String place = quoted(address.place());
    dialog.tell(
        "Keep this on paper, away from this machine. To bring the community back, install Parley"
            + " and run:");
    if (address.isEncrypted()) {
      String variables =
          Stream.of("AWS_DEFAULT_REGION", DestinationAddress.AUTHORITY)
              .filter(address.credentials()::containsKey)
              .map(name -> name + "=" + quoted(address.credentials().get(name)) + " ")
              .collect(Collectors.joining());
      dialog.tell("    sudo %sparley setup --restore %s".formatted(variables, place));
      dialog.tell(
          "    Password of the repository: "
              + address.credentials().get(DestinationAddress.PASSWORD));
      dialog.tell(
          "Nobody can read the backups without this password. Also keep your own access to the"
              + " storage.");
    } else {
      dialog.tell(
          "    sudo parley setup --restore %s --domain %s"
              .formatted(place, domain.isEmpty() ? "NAME" : domain));
      dialog.tell(
          "This folder is not encrypted, so it gets no settings or keys. Keep a copy of %s, or use local:%s instead."
              .formatted(files.conf(), place));
    }
    dialog.tell("In a few minutes, test the copy with: sudo parley drill");
  }

  private static String quoted(String word) {
    return word.matches("[\\w/:@.-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  /** Creates a private folder for the host's user, on the data disk. */
  Path workFolder(String name) throws IOException {
    return user.own(FileTrees.createPrivate(files.data().resolve(name)));
  }

  /** Runs a step of {@code destination-data} with a temporary work folder. */
  void run(String step, List<String> arguments)
      throws IOException, InterruptedException, UserError {
    Path work = workFolder("destination-" + UUID.randomUUID());
    try {
      run(step, arguments, work);
    } finally {
      FileTrees.delete(work);
    }
  }

  /** Runs such a step in a given folder. */
  void run(String step, List<String> arguments, Path work)
      throws IOException, InterruptedException, UserError {
    if (!tryRun(step, arguments, work)) {
      throw new UserError(
          step.equals("prepare")
              ? "the destination was not added, for the reason above"
              : "stopped for the reason above");
    }
  }

  /** Does the same, and returns whether it has succeeded. Root reads another machine's files. */
  boolean tryRun(String step, List<String> arguments, Path work)
      throws IOException, InterruptedException, UserError {
    boolean needsRoot = List.of("drill", "fetch").contains(step) && formerOwner().isPresent();
    List<String> command =
        new ArrayList<>(
            List.of("destination-data", "--conf=" + files.conf(), "--work=" + work, step));
    command.addAll(arguments);
    boolean hasSucceeded = runParley(needsRoot ? new HostUser(Path.of("/")) : user, command);
    if (needsRoot) {
      LocalHost.run(List.of("chown", "-hR", user.id().toString(), work.toString()));
    }
    return hasSucceeded;
  }

  /** Runs a command at this terminal, and returns whether it has succeeded. */
  boolean runParley(HostUser runner, List<String> arguments)
      throws IOException, InterruptedException {
    List<String> command = runner.commandPrefix();
    command.add(home.resolve("scripts/parley").toString());
    command.addAll(arguments);
    ProcessBuilder program = new ProcessBuilder(command).directory(new File("/")).inheritIO();
    program.environment().putAll(address.environment());
    Process process = program.start();
    try {
      return process.waitFor() == 0;
    } finally {
      process.destroyForcibly().onExit().join();
    }
  }
}
