package parley.timelineservice.store.tables;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.Entry;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.state.StateSource;
import parley.timelineservice.store.h2.H2Compactor;
import parley.timelineservice.store.h2.H2SingleWriter;
import parley.timelineservice.store.postings.PostingIndex;

/**
 * A replica's data in one database file: the log, the hard state, and the state tables. Records of
 * the {@code WriteAheadLog} are flushed to it a moment later, many at a time.
 *
 * <p>One thread at a time calls {@link #write} and {@link #close}, and nobody interrupts it. When
 * {@code write} returns, its data is synced. If it throws, nothing more can be written, because
 * only a restart finds out what the disk holds. Any thread may read meanwhile.
 *
 * <p>Invariant: {@code appliedSlot <= committedSlot}, and both only grow. The effects of a slot are
 * stored in one transaction with {@code appliedSlot} (R9).
 */
public final class ReplicaDatabase implements AutoCloseable {

  /** Hears of the pictures that a transaction has removed, in the thread that writes. */
  public interface PictureListener {
    /**
     * @param uploads the indexes of the commands whose texts were erased with them
     */
    void removed(Set<String> names, Set<Long> uploads);
  }

  private static final long REBUILD_BYTES = 4L << 20;

  private final DatabaseFile file;
  private final Connection connection;
  private final ReplicaTable replicaTable;
  private final BatchFile entries;
  private final CommandFile commands;
  private final LogTable logTable;
  private final StateTables stateTables;
  private final PreparedStatement sync;
  private final PostingIndex postings;
  private final UnusedPictures unusedPictures;
  private final Eraser eraser;
  private final H2Compactor h2Compactor;
  private final ReadConnections readConnections;

  private final StateMachine timeline;
  private final H2SingleWriter singleWriter;

  /** Opened at the start, because H2 writes its settings whenever a connection opens. */
  private final Connection checkConnection;

  private final Connection exportConnection;

  private Map<Integer, Long> founders;

  /** The hash of the state after the last stored slot. */
  private long stateHash;

  /** The slots that were written and are not flushed yet. */
  private final UnflushedSlots unflushedSlots = new UnflushedSlots();

  private final PictureListener onPicturesRemoved;

  /** The stored row of table {@code replica}, replaced after each transaction. */
  private volatile ReplicaRow stored;

  private ReplicaDatabase(
      DatabaseFile file,
      Connection connection,
      PictureListener onPicturesRemoved,
      PostingIndex.Sizes postingSizes,
      Runnable onPostingsComplete,
      Consumer<Throwable> onFailure)
      throws SQLException, IOException {
    this.file = file;
    this.onPicturesRemoved = onPicturesRemoved;
    this.connection = connection;
    singleWriter = new H2SingleWriter(connection);
    singleWriter.claim();
    connection.setAutoCommit(false);
    ReplicaTable.requireFormat(connection);
    Schema.complete(connection);
    sync = connection.prepareStatement("CHECKPOINT SYNC");
    h2Compactor = new H2Compactor(connection);
    replicaTable = new ReplicaTable(connection);
    stored = replicaTable.read();
    founders = replicaTable.readFounders();
    Optional<Checksums> sums = Checksums.read(connection, stored);
    if (sums.isPresent()) {
      sums.get().requireAcceptor(connection, stored);
      sums.get().requireErasures(connection);
    } else {
      UpgradeCheck.requireWholeRows(connection, stored);
    }
    entries = BatchFile.open(file.files(), stored.entriesEnd());
    if (file.toleratesDamage()) {
      entries.damage().tolerate();
    }
    logTable = new LogTable(connection, entries);
    stateTables = new StateTables(connection);
    commit();

    stateHash =
        sums.isPresent()
            ? sums.get().state()
            : UpgradeCheck.replay(connection, file.files(), entries, stored);
    timeline = stored.progress().newStateMachine();
    readConnections = new ReadConnections(file::connect, onFailure);
    checkConnection = connectForSnapshots(file);
    exportConnection = connectForSnapshots(file);
    commands = new CommandFile(file.files(), entries, connection, stored);
    StateReader.restore(
        checkConnection,
        exportConnection,
        new LogScan(checkConnection, entries, commands::read),
        timeline,
        file::beginPhase);
    checkConnection.commit();
    exportConnection.commit();
    Checksums.requireState(timeline, stateHash);
    file.beginPhase("post index");
    EditedTexts edits = new EditedTexts(connection, entries);
    HistoryTables history = new HistoryTables(connection, stored.progress().logFormat());
    postings =
        new PostingIndex(
            file.files(),
            stored.incarnation(),
            postingSizes,
            timeline,
            history.readReplaced(timeline.removals()),
            this::commandsFrom,
            onPostingsComplete,
            onFailure);

    unusedPictures = new UnusedPictures(connection, entries, postings.parts());
    eraser = new Eraser(connection, logTable, postings, edits, history, unusedPictures);
    if (sums.isEmpty()) {
      writeChecksums(stored);
      commit();
    }
    postings.start();
  }

  private static Connection connectForSnapshots(DatabaseFile file) throws SQLException {
    Connection reader = file.connect();
    reader.setAutoCommit(false);
    Sql.update(reader, "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SNAPSHOT");
    Sql.update(reader, "SET LAZY_QUERY_EXECUTION TRUE");
    reader.commit(); // That statement has opened a snapshot, during which H2 reuses no space.
    return reader;
  }

  /**
   * Opens the file, and creates the files that are missing.
   *
   * @param incarnations draws a new data folder's incarnation at random; not 0
   * @param onPostingsComplete called when {@link #hasBackgroundWork} may have changed by itself
   * @param onFailure hears why the posting index can no longer be written, or that a reader has
   *     found the database damaged; the process must halt
   * @throws StorageFailure with one line for people: damaged, locked, disk full, ...
   */
  public static ReplicaDatabase open(
      DatabaseFile file,
      PictureListener onPicturesRemoved,
      LongSupplier incarnations,
      PostingIndex.Sizes postingSizes,
      Runnable onPostingsComplete,
      Consumer<Throwable> onFailure) {
    file.beginPhase("database");
    Connection connection =
        file.openOrCreate(empty -> Schema.create(empty, incarnations, file.heldData(), 0));
    try {
      return new ReplicaDatabase(
          file, connection, onPicturesRemoved, postingSizes, onPostingsComplete, onFailure);
    } catch (SQLException | IOException | RuntimeException e) {
      try {
        DatabaseFile.shutDown(connection);
      } catch (SQLException alsoFailed) {
        e.addSuppressed(alsoFailed);
      }
      throw file.failure(e);
    }
  }

  /** Creates the files of a replica whose log will be restored from the backup with this number. */
  public static void create(DatabaseFile file, LongSupplier incarnations, long backup) {
    try {
      DatabaseFile.shutDown(
          file.openOrCreate(empty -> Schema.create(empty, incarnations, false, backup)));
    } catch (SQLException e) {
      throw file.failure(e);
    }
  }

  /** Returns the stored row of table {@code replica}. Any thread may call this. */
  public ReplicaRow stored() {
    return stored;
  }

  public Map<Integer, Long> founders() {
    return founders;
  }

  public LogDamage damage() {
    return entries.damage();
  }

  /** Begins to check the stored data. The previous check must have ended. */
  public StateCheck newCheck() {
    return new StateCheck(file, checkConnection, entries, this);
  }

  /** Begins a copy of the applied state. The previous one must be closed. */
  public StateSource newExport() {
    return new StateExport(file, exportConnection, entries, this);
  }

  /**
   * Returns the batches of slots that are not committed. There may be gaps, and batches that were
   * never chosen.
   */
  public List<AcceptedBatch> uncommitted() throws SQLException {
    return LogTable.read(
        connection,
        entries,
        stored.hardState().committedSlot() + 1,
        Long.MAX_VALUE,
        Long.MAX_VALUE);
  }

  /** Returns the state as it was stored when the file was opened. The replica's loop owns it. */
  public StateMachine timeline() {
    return timeline;
  }

  /** Returns the posting index. The caller adds the commands of further slots. */
  public PostingIndex postings() {
    return postings;
  }

  /** Lets {@link #slots} return the batch of a durable write, until {@link #write} stores it. */
  public void hold(Write write) {
    unflushedSlots.add(write);
  }

  /**
   * Stores the writes in one transaction, with the effects of the slots applied since the last
   * call.
   *
   * @param lastRecord the newest record of the {@code WriteAheadLog} from which they come
   */
  public synchronized void write(List<Write> writes, List<AppliedSlot> applied, long lastRecord) {
    singleWriter.claim();
    try {
      ReplicaRow row =
          new ReplicaRow(
              stored.incarnation(),
              stored.lostData(),
              stored.backup(),
              putWrites(writes),
              putEffects(applied),
              lastRecord,
              entries.end());
      replicaTable.write(row);
      logTable.beforeCommit();
      writeChecksums(row);
      commands.forget(eraser.erased());
      commit();
      logTable.afterCommit();
      commands.renew(eraser.erased());
      commands.catchUp(row.progress());
      stored = row;
      writes.forEach(unflushedSlots::flushed);
      tellOfPictures();
      postings.stored(row.progress().appliedIndex());
      h2Compactor.afterWrite();
    } catch (SQLException | IOException | RuntimeException e) {
      throw file.writeFailure(e);
    }
  }

  /** Changes the id of the restored log, which the next call of {@link #write} stores. */
  public synchronized void changeBackupId(long backup) {
    stored =
        new ReplicaRow(
            stored.incarnation(),
            stored.lostData(),
            backup,
            stored.hardState(),
            stored.progress(),
            stored.flushedRecord(),
            stored.entriesEnd());
  }

  private void writeChecksums(ReplicaRow row) throws SQLException {
    Checksums.of(connection, row, founders, eraser.unfinished(), stateHash).write(connection);
  }

  private void tellOfPictures() {
    UnusedPictures.Gone gone = unusedPictures.gone();
    if (!gone.names().isEmpty()) {
      onPicturesRemoved.removed(gone.names(), gone.uploads());
    }
    unusedPictures.afterCommit();
  }

  /**
   * Asks to remove these pictures in further calls of {@link #write}, unless something shows them
   * then.
   */
  public void removePictures(Collection<String> names) {
    unusedPictures.ask(names);
  }

  /** Returns whether further calls of {@link #write} have more to erase or to derive. */
  public boolean hasBackgroundWork() {
    return eraser.isUnfinished() || commands.isBehind(stored.progress());
  }

  private HardState putWrites(List<Write> writes) throws SQLException, IOException {
    HardState hardState = stored.hardState();
    for (Write write : writes) {
      hardState = hardState.after(write);
      AcceptedBatch held = UnflushedSlots.held(write);
      if (held != null) {
        logTable.add(held);
      }
      Optional<Map<Integer, Long>> newFounders = ReplicaTable.foundersOf(write);
      if (newFounders.isPresent()) {
        founders = new TreeMap<>(newFounders.get());
        replicaTable.writeFounders(founders);
      }
    }
    logTable.flush();
    return hardState;
  }

  private AppliedState putEffects(List<AppliedSlot> applied) throws SQLException {
    AppliedState progress = stored.progress();
    for (AppliedSlot slot : applied) {
      progress = progress.after(slot);
      stateHash = slot.stateHash();
    }
    stateTables.write(applied, progress.logFormat());
    eraser.erase(applied, progress.appliedIndex());
    return progress;
  }

  private void commit() throws SQLException {
    connection.commit();
    sync.execute();
  }

  /**
   * Returns the batches of committed slots, in order, until {@code maxBytes} are reached. The first
   * one always comes. Returns none if the first slot is not there.
   */
  public List<AcceptedBatch> slots(long fromSlot, long upToSlot, long maxBytes) {
    // Ask memory first. A slot that is not there, or no longer, is in the file by then.
    List<AcceptedBatch> newest = unflushedSlots.read(fromSlot, upToSlot, maxBytes);
    if (!newest.isEmpty()) {
      return newest;
    }
    long lastStored = Math.min(upToSlot, unflushedSlots.firstBehind(fromSlot) - 1);
    return readConnections.read(c -> LogTable.read(c, entries, fromSlot, lastStored, maxBytes));
  }

  /**
   * Returns stored slots until {@code maxBytes} are reached, beginning with the one that holds this
   * index. That one always comes. Edited posts have no text in them, or an old one.
   *
   * @param up whether newer slots follow, not older ones
   */
  public List<EffectiveSlot> effectiveSlots(long index, boolean up, long maxBytes) {
    return readConnections.read(c -> SlotsTable.read(c, entries, index, up, maxBytes));
  }

  /**
   * Returns the stored command at an index, with the others of its slot, or alone without a slot
   * number.
   */
  public EffectiveSlot around(long index) {
    byte[] command = commands.read(new long[] {index}, 0);
    return command.length > 0
        ? new EffectiveSlot(0, index, 1, command)
        : effectiveSlots(index, false, 0).get(0);
  }

  /** Returns the newest stored edit of a post. It has no text if the post was removed. */
  public Optional<Command.EditPost> newestEdit(long post) {
    return readConnections.read(c -> new EditedTexts(c, entries).newest(post));
  }

  /** Returns the post of each of those edits that is stored. */
  public Map<Long, Long> editedPosts(Set<? extends Long> edits) {
    return readConnections.read(c -> new EditedTexts(c, entries).posts(edits));
  }

  /** Gives edited posts their newest texts, because an erased reply has lost its answered post. */
  private Stream<Optional<Entry>> commandsFrom(long index) {
    return damage()
        .skipping(() -> effectiveSlots(index, true, REBUILD_BYTES))
        .map(slots ->
            slots.stream().flatMap(this::commandsOf).skip(index - slots.get(0).firstIndex()))
        .orElseGet(() -> Stream.of(commandAt(index)));
  }

  private Stream<Optional<Entry>> commandsOf(EffectiveSlot slot) {
    return damage()
        .skipping(() -> readConnections.read(c -> new EditedTexts(c, entries).entries(slot)))
        .map(all -> all.stream().map(Optional::of))
        .orElseGet(() ->
            LongStream.rangeClosed(slot.firstIndex(), slot.lastIndex()).mapToObj(this::commandAt));
  }

  /** Reads one command near damage. It may be intact although its batch is not. */
  private Optional<Entry> commandAt(long index) {
    return damage()
        .skipping(() -> {
          EffectiveSlot slot = around(index);
          return readConnections.read(c -> new EditedTexts(c, entries).entryAt(slot, index));
        });
  }

  /** Returns the running hash after the slot that ends at this index; empty if none does. */
  public OptionalLong digest(long index) {
    return readConnections.read(c -> SlotsTable.digest(c, index));
  }

  /** Returns the running hash after a stored slot. */
  public long digestAtSlot(long slot) {
    long lastIndex = stored().progress().appliedIndex();
    return readConnections.read(c -> SlotsTable.digestAtSlot(c, slot, lastIndex));
  }

  /**
   * Waits for running queries, then closes the file. Data that was not written is lost, as in a
   * crash.
   */
  @Override
  public void close() throws SQLException, IOException {
    singleWriter.claim();
    try (entries;
        commands) {
      postings.close();
      readConnections.close();
    } finally {
      DatabaseFile.shutDown(connection);
    }
  }
}
