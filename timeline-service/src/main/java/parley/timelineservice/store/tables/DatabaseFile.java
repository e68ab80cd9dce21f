package parley.timelineservice.store.tables;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.h2.Driver;
import org.h2.api.ErrorCode;
import parley.common.host.FileTrees;
import parley.timelineservice.state.ApplyFailure;
import parley.timelineservice.store.files.Folder;
import parley.timelineservice.store.files.LocalFolder;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.h2.H2ChecksumPath;
import parley.timelineservice.store.h2.H2SingleWriter;
import parley.timelineservice.store.postings.PostingIndex;
import parley.timelineservice.store.wal.RollbackGuard;
import parley.timelineservice.store.wal.WriteAheadLog;

/**
 * Opens the replica's database file, {@code timeline.mv.db}, and explains to people why it cannot
 * be opened.
 */
public final class DatabaseFile {

  /** Fills a new file. */
  public interface Contents {
    void writeTo(Connection connection) throws SQLException, IOException;
  }

  /** The advice for an undamaged file of another format. */
  static final String OTHER_RELEASE = "nothing was changed; start the release that wrote it";

  private static final String NO_SPACE = "No space left on device";
  private static final String NAME = "timeline";
  private static final String SUFFIX = ".mv.db";
  private static final String DAMAGED = ".damaged";
  private static final List<String> OTHER_FILES =
      Stream.concat(Stream.of(BatchFile.NAME), WriteAheadLog.FILES.stream()).toList();
  private static final String GUARD_FILE = "timeline.acknowledged";
  private static final String NAME_UNFINISHED = "timeline-unfinished";

  /** While this database exists, the {@link BatchFile} belongs to an unfinished state copy. */
  private static final String NAME_COPY = "timeline-copy";

  /**
   * The options of H2's database.
   *
   * <p>WRITE_DELAY=0: only the thread that commits writes. Otherwise a thread of H2 writes, too,
   * and a sync may return before it has written.
   *
   * <p>RETENTION_TIME=0: H2 uses free space again at once, whatever the clock says. This is safe,
   * because freed space belonged to versions before the last synced one. {@code H2FileHeader}
   * always leads to that one.
   */
  public static final String OPTIONS =
      ";WRITE_DELAY=0;RETENTION_TIME=0;DB_CLOSE_ON_EXIT=FALSE;CACHE_SIZE=16384;TRACE_LEVEL_FILE=0";

  private final Path folder;
  private final Folder files;
  private final Folder guardFolder;
  private final String guardName;
  private final String fileSystem;
  private final String options;
  private boolean toleratesDamage;
  private Consumer<String> onPhase = phase -> {};

  /**
   * @param folder the folder of the file; it need not exist yet
   */
  public DatabaseFile(Path folder) {
    this(folder, folder.resolve(GUARD_FILE));
  }

  /**
   * @param guardFile the file of the {@link RollbackGuard}; it is outside the folder, so that
   *     people do not restore both from one old copy
   */
  public DatabaseFile(Path folder, Path guardFile) {
    this(
        absolute(folder),
        new LocalFolder(absolute(folder)),
        new LocalFolder(absolute(guardFile).getParent()),
        absolute(guardFile).getFileName().toString(),
        H2ChecksumPath.PREFIX + "file:",
        OPTIONS);
  }

  /**
   * Puts all files on another disk.
   *
   * @param fileSystem the prefixes by which H2 finds the same files in the folder
   * @param options as they stand in the database's URL
   */
  public DatabaseFile(Path folder, Folder files, String fileSystem, String options) {
    this(folder, files, files, GUARD_FILE, fileSystem, options);
  }

  private DatabaseFile(
      Path folder,
      Folder files,
      Folder guardFolder,
      String guardName,
      String fileSystem,
      String options) {
    H2ChecksumPath.register();
    this.folder = folder;
    this.files = files;
    this.guardFolder = guardFolder;
    this.guardName = guardName;
    this.fileSystem = fileSystem;
    this.options = options;
  }

  /** Reads a backslash as a slash, as H2 does. Otherwise the files would stand in two folders. */
  private static Path absolute(Path path) {
    return Path.of(path.toAbsolutePath().normalize().toString().replace('\\', '/'));
  }

  /** Returns the same file for a start that {@linkplain LogDamage#tolerate tolerates damage}. */
  public DatabaseFile toleratingDamage() {
    DatabaseFile same =
        new DatabaseFile(folder, files, guardFolder, guardName, fileSystem, options);
    same.toleratesDamage = true;
    return same;
  }

  /** Sets the listener that hears each phase of a start as it begins, in the opening thread. */
  public void onPhase(Consumer<String> listener) {
    onPhase = listener;
  }

  /** Tells that listener. */
  public void beginPhase(String name) {
    onPhase.accept(name);
  }

  boolean toleratesDamage() {
    return toleratesDamage;
  }

  public Path path() {
    return folder.resolve(NAME + SUFFIX);
  }

  /**
   * Opens a connection to the file, which must exist.
   *
   * @throws StorageFailure with one line for people
   */
  public Connection open() {
    try {
      return connect();
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /**
   * Opens a connection to the file, and creates the file if there is none. A new file has another
   * name until it is complete and durable. So a crash leaves nothing that looks like a damaged
   * file.
   *
   * @throws StorageFailure with one line for people
   */
  public Connection openOrCreate(Contents initial) {
    requireUsablePath();
    try {
      FileTrees.createPrivate(folder);
      discardUnfinishedCopy();
      if (!files.names().contains(NAME + SUFFIX)) {
        if (BatchFile.size(files) > 0) {
          throw missing();
        }
        writeNew(NAME_UNFINISHED, initial);
        files.rename(NAME_UNFINISHED + SUFFIX, NAME + SUFFIX);
      }
      for (String name : OTHER_FILES) {
        files.open(name).close();
      }
      syncName();
    } catch (IOException e) {
      throw new StorageFailure("the data folder " + folder + " cannot be created: " + e, e);
    } catch (SQLException e) {
      throw failure(e);
    }
    return open();
  }

  private StorageFailure missing() {
    return StorageFailure.damagedState("the database file %s is missing beside its log", path());
  }

  /** Returns whether the folder holds no replica. It first deletes an unfinished state copy. */
  public boolean isVacant() {
    try {
      if (Files.isDirectory(folder)) {
        discardUnfinishedCopy();
      }
    } catch (IOException e) {
      throw new StorageFailure("the data folder " + folder + " cannot be used: " + e, e);
    }
    return all().stream().allMatch(Files::notExists);
  }

  /** Creates the database and the {@link BatchFile} of a vacant folder, both or neither. */
  void createFromCopy(Contents contents) throws SQLException, IOException {
    requireUsablePath();
    FileTrees.createPrivate(folder);
    try {
      writeNew(
          NAME_COPY,
          empty -> {
            files.sync();
            contents.writeTo(empty);
            files.sync();
          });
      files.rename(NAME_COPY + SUFFIX, NAME + SUFFIX);
      syncName();
    } finally {
      discardUnfinishedCopy();
    }
  }

  private void discardUnfinishedCopy() throws IOException {
    List<String> names = files.names();
    if (names.contains(NAME_COPY + SUFFIX)) {
      // An older release may have created a replica beside it.
      if (!names.contains(NAME + SUFFIX)) {
        files.delete(BatchFile.NAME);
        files.sync();
      }
      files.delete(NAME_COPY + SUFFIX);
    }
  }

  private void requireUsablePath() {
    if (folder.toString().contains(";")) {
      throw new StorageFailure("the path of a data folder must not contain ';': " + folder);
    }
  }

  private void writeNew(String name, Contents contents) throws SQLException, IOException {
    files.delete(name + SUFFIX);
    Connection connection = connect(name, options);
    try {
      contents.writeTo(connection);
      Sql.update(connection, "CHECKPOINT SYNC");
    } finally {
      shutDown(connection);
    }
  }

  /** Replaces the closed database in one step. Keeps the old one until {@link #deleteDamaged}. */
  void replace(Contents contents) throws SQLException, IOException {
    if (!files.names().contains(NAME + SUFFIX)) {
      throw missing();
    }
    try {
      writeNew(NAME_UNFINISHED, contents);
      if (!files.names().contains(NAME + SUFFIX + DAMAGED)) {
        // A rename would leave no database after a crash.
        files.copy(NAME + SUFFIX, NAME + SUFFIX + DAMAGED);
      }
      files.rename(NAME_UNFINISHED + SUFFIX, NAME + SUFFIX);
      files.sync();
    } finally {
      files.delete(NAME_UNFINISHED + SUFFIX);
    }
  }

  /**
   * Renames all files, so that the next start is that of a new replica (R15). They stay until
   * {@link #deleteDamaged}. The database goes first and the log last, so a crash leaves a folder
   * that is still damaged.
   */
  public void moveAside() throws IOException {
    List<String> names = new ArrayList<>(List.of(NAME + SUFFIX));
    names.addAll(WriteAheadLog.FILES);
    names.add(BatchFile.NAME);
    names.retainAll(files.names());
    for (String name : names) {
      files.rename(name, name + DAMAGED);
      files.sync();
    }
  }

  /** Deletes the files of a closed replica that derive from its log. A start rebuilds them. */
  public void deleteDerived() throws IOException {
    files.delete(CommandFile.NAME);
    PostingIndex.delete(files);
  }

  /** Deletes the files that a repair has kept. They may hold texts that users delete later. */
  public void deleteDamaged() throws IOException {
    for (String name : files.names()) {
      if (name.endsWith(DAMAGED)) {
        files.delete(name);
      }
    }
  }

  /**
   * Closes the database and all its connections, and leaves the file as it is. An ordinary end
   * would move chunks, and mark the file as cleanly closed. H2 would trust such a file at the next
   * start, although it needs the same checks as after a crash. An error of the disk closes the
   * database, too.
   */
  public static void shutDown(Connection connection) throws SQLException {
    if (connection.isClosed()) {
      return;
    }
    try (Statement statement = connection.createStatement()) {
      statement.execute("SHUTDOWN IMMEDIATELY");
    }
  }

  /** Opens the file of the {@link RollbackGuard}. */
  public RollbackGuard rollbackGuard() throws IOException {
    return new RollbackGuard(guardFolder, guardName);
  }

  /** Returns the folder, for the files beside the database's own. */
  public Folder files() {
    return files;
  }

  /** Returns the same folder for a caller that has only a connection to the database. */
  static Folder files(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet path = statement.executeQuery("CALL DATABASE_PATH()")) {
      path.next();
      return new LocalFolder(
          Path.of(path.getString(1).replace(H2ChecksumPath.PREFIX, "")).getParent());
    }
  }

  /** Returns all files whose data cannot be derived from other files. */
  public List<Path> all() {
    return Stream.concat(Stream.of(path()), OTHER_FILES.stream().map(folder::resolve)).toList();
  }

  /** Returns whether this host has ever been part of a cluster, even if its data is gone. */
  boolean heldData() throws IOException {
    try (RollbackGuard known = rollbackGuard()) {
      return !known.isEmpty();
    }
  }

  Connection connect() throws SQLException {
    return connect(NAME, options + ";IFEXISTS=TRUE");
  }

  private Connection connect(String name, String settings) throws SQLException {
    Properties user = new Properties();
    user.setProperty("user", "sa");
    user.setProperty("password", "");
    Connection connection =
        new Driver().connect("jdbc:h2:" + fileSystem + folder.resolve(name) + settings, user);
    H2SingleWriter.removeExitHook(connection);
    return connection;
  }

  /**
   * Makes the file's own name durable. The database syncs the content of the file, but not its
   * name. Two parents of the folder may be as new as the folder itself.
   */
  private void syncName() {
    Path directory = folder;
    for (int level = 0; level < 3 && directory != null; level++) {
      try {
        (level == 0 ? files : new LocalFolder(directory)).sync();
      } catch (IOException e) {
        throw new StorageFailure("the folder " + directory + " cannot be synced: " + e, e);
      }
      directory = directory.getParent();
    }
  }

  /** Turns an error of the database into one line for people. */
  public StorageFailure failure(Exception e) {
    if (e instanceof ApplyFailure) {
      return new StorageFailure(e.getMessage(), e);
    }
    if (e instanceof StorageFailure && !(e.getCause() instanceof SQLException)) {
      return new StorageFailure("the data in " + folder + " cannot be used: " + e.getMessage(), e);
    }
    return obstacle(e)
        .map(why -> new StorageFailure(why, e))
        .orElseGet(() ->
            new StorageFailure(
                StorageFailure.Damage.STATE,
                "the database file %s is damaged or cannot be read (%s)"
                    .formatted(path(), firstLine(e)),
                e));
  }

  /** Does the same for an error while writing. The file is then most likely undamaged. */
  public StorageFailure writeFailure(Throwable e) {
    return new StorageFailure(
        mentions(e, NO_SPACE)
            ? noSpace()
            : "%s could not be written: %s".formatted(path(), firstLine(e)),
        e);
  }

  private String noSpace() {
    return "no space is left on the disk of " + path() + ": free some and start again";
  }

  /** Explains an error that is no sign of damage. */
  private Optional<String> obstacle(Exception e) {
    int code = e instanceof SQLException sql ? sql.getErrorCode() : 0;
    String file = "the database file " + path();
    if (mentions(e, NO_SPACE)) {
      return Optional.of(noSpace());
    } else if (code == ErrorCode.DATABASE_ALREADY_OPEN_1) {
      return Optional.of(
          file + " is locked: another timeline service runs on this data folder; stop it first");
    } else if (code == ErrorCode.FILE_VERSION_ERROR_1) {
      return Optional.of(file + " is of another format: " + OTHER_RELEASE);
    } else if (code == ErrorCode.DATABASE_IS_READ_ONLY
        || mentions(e, "AccessDenied")
        || mentions(e, "Permission denied")) {
      return Optional.of(file + " cannot be opened: permission denied");
    }
    return Stream.of(
            "Too many open files",
            "Read-only file system",
            "Disk quota exceeded",
            "OutOfMemoryError")
        .filter(limit -> mentions(e, limit))
        .findFirst()
        .map(limit -> file + " cannot be used: " + limit);
  }

  private static boolean mentions(Throwable e, String text) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      if (String.valueOf(cause).contains(text)) {
        return true;
      }
    }
    return false;
  }

  static String firstLine(Throwable e) {
    return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
  }
}
