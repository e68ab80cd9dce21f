package parley.timelineservice.store;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.DurableState;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.PeerCheckStorage;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.state.StateSource;
import parley.timelineservice.store.files.Folder;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.postings.PostingIndex;
import parley.timelineservice.store.tables.AppliedState;
import parley.timelineservice.store.tables.DatabaseFile;
import parley.timelineservice.store.tables.HardState;
import parley.timelineservice.store.tables.ReplicaDatabase;
import parley.timelineservice.store.tables.ReplicaRow;
import parley.timelineservice.store.tables.StateCheck;
import parley.timelineservice.store.wal.RollbackGuard;
import parley.timelineservice.store.wal.WriteAheadLog;
import parley.timelineservice.store.wal.WriteCodec;

/**
 * A replica's durable storage. A write is durable once its record is in the {@link WriteAheadLog},
 * and nobody waits for more. The thread {@code tables} of this class flushes records to the {@link
 * ReplicaDatabase}, at most {@link #FLUSH_NANOS} later and many at a time. Reads use the database.
 * A start first flushes the records that only the WAL has.
 *
 * <p>One thread at a time calls {@link #write} and {@link #close}, and nobody interrupts it. When
 * {@code write} returns, all its writes are durable. If it throws, any of them may be lost, and the
 * process must halt. Only a restart finds out what the disk holds. Any thread may call the other
 * methods.
 */
public final class ReplicaStorage implements PeerCheckStorage, AutoCloseable {

  /**
   * Sizes and times.
   *
   * @param walBytes from this size on, the WAL may move to its other file
   * @param transactionBytes the most that one flush takes. A row that changes many times in one
   *     flush is written once
   * @param eraseMillis how often one of the WAL's two files is overwritten, in turn; removed texts
   *     disappear within ten minutes
   */
  record Sizes(PostingIndex.Sizes postings, int walBytes, int transactionBytes, int eraseMillis) {
    static final Sizes USUAL = new Sizes(PostingIndex.Sizes.USUAL, 4 << 20, 4 << 20, 150_000);
  }

  private static final long FLUSH_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Writes wait while more than so many transactions are not flushed. */
  private static final int UNFLUSHED_TRANSACTIONS_MAX = 4;

  /** A record that is in the WAL, and the slots that were applied before it. */
  private record UnflushedRecord(
      long number, List<Write> writes, List<AppliedSlot> applied, int bytes) {}

  private final DatabaseFile file;
  private final Sizes sizes;
  private final ReplicaDatabase database;
  private final StoredTimeline reads;
  private final WriteAheadLog wal;
  private final RollbackGuard guard;
  private final DurableState durableState;

  /** The hard state after the last write, and the number of its record. */
  private volatile HardState hardState;

  private volatile long lastRecord;
  private boolean broken;

  private final Thread flushing = new Thread(this::flush, "tables");
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final ArrayDeque<UnflushedRecord> unflushedRecords = new ArrayDeque<>();
  private long unflushedBytes;
  private long unflushedSinceNanos;

  /** When a file of the WAL was last overwritten. Only the thread that flushes uses it. */
  private long erasedNanos;

  private boolean closing;
  private StorageFailure failure;
  private Consumer<Throwable> onFailure = early -> {};
  private volatile Consumer<Set<String>> onPicturesRemoved = names -> {};

  private ReplicaStorage(
      DatabaseFile file, LongSupplier incarnations, Sizes sizes, StartupReplay replay) {
    this.file = file;
    this.sizes = sizes;
    // The first erasure is due at once. Otherwise a process that is often restarted would never
    // come to it.
    erasedNanos = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(sizes.eraseMillis());
    database =
        ReplicaDatabase.open(
            file,
            this::picturesRemoved,
            incarnations,
            sizes.postings(),
            this::wakeFlushing,
            this::fail);
    file.beginPhase("replay");
    reads = new StoredTimeline(database);
    try {
      wal = new WriteAheadLog(file.files(), sizes.walBytes());
      guard = file.rollbackGuard();
      recover();
      apply(replay);
      durableState = readDurableState();
    } catch (SQLException | IOException | RuntimeException e) {
      try {
        database.close();
      } catch (SQLException | IOException alsoFailed) {
        e.addSuppressed(alsoFailed);
      }
      throw file.failure(e);
    }
    flushing.setDaemon(true);
    flushing.start();
  }

  /**
   * Opens the files in this folder, and creates those that are missing.
   *
   * @param incarnations draws a new data folder's incarnation at random; not 0
   * @throws StorageFailure with one line for people: damaged, locked, disk full, ...
   */
  public static ReplicaStorage open(Path folder, LongSupplier incarnations) {
    return open(new DatabaseFile(folder), incarnations, Sizes.USUAL);
  }

  /**
   * Opens the files of a replica in a cluster.
   *
   * @param guardFile a file outside the folder, which remembers how many records each replica has
   *     reported (R17)
   */
  public static ReplicaStorage open(Path folder, Path guardFile, LongSupplier incarnations) {
    return open(folder, guardFile, incarnations, phase -> {});
  }

  /** Does the same, and reports the name of each phase as it begins, in the calling thread. */
  public static ReplicaStorage open(
      Path folder, Path guardFile, LongSupplier incarnations, Consumer<String> onPhase) {
    DatabaseFile file = new DatabaseFile(folder, guardFile);
    file.onPhase(onPhase);
    return open(file, incarnations, Sizes.USUAL);
  }

  /**
   * Creates a replica whose log will be restored from a backup, with {@link Write.Copied} from the
   * first slot on. The folder must not exist yet.
   *
   * @param guardFile as in {@link #open(Path, Path, LongSupplier)}
   * @param backup the random number of the backup; not 0
   */
  public static ReplicaStorage restore(
      Path folder, Path guardFile, long backup, LongSupplier incarnations) {
    DatabaseFile file = new DatabaseFile(folder, guardFile);
    ReplicaDatabase.create(file, incarnations, backup);
    return open(file, incarnations, Sizes.USUAL);
  }

  static ReplicaStorage open(DatabaseFile file, LongSupplier incarnations, Sizes sizes) {
    return open(file, incarnations, sizes, StartupReplay.ALL);
  }

  static ReplicaStorage open(
      DatabaseFile file, LongSupplier incarnations, Sizes sizes, StartupReplay replay) {
    try {
      return new ReplicaStorage(file, incarnations, sizes, replay);
    } catch (StorageFailure e) {
      if (!(e.getCause() instanceof StartupReplay.UnlocatedBug)) {
        throw e;
      }
      return new ReplicaStorage(
          file, incarnations, sizes, new StartupReplay(replay.lastSlot(), true));
    }
  }

  // ------------------------------------------------------------------ at a start

  /** Flushes the records that only the WAL has. */
  private void recover() throws IOException {
    List<Write> found = new ArrayList<>();
    long bytes = 0;
    lastRecord = database.stored().flushedRecord();
    for (WriteAheadLog.WalRecord walRecord : wal.read(lastRecord)) {
      found.addAll(WriteCodec.decode(walRecord.bytes()));
      bytes += walRecord.bytes().length;
      lastRecord = walRecord.number();
      if (bytes >= sizes.transactionBytes()) {
        database.write(found, List.of(), lastRecord);
        found.clear();
        bytes = 0;
      }
    }
    if (!found.isEmpty()) {
      database.write(found, List.of(), lastRecord);
    }
    guard.require(database.stored().incarnation(), lastRecord);
    hardState = database.stored().hardState();
  }

  private void apply(StartupReplay replay) {
    StateMachine timeline = database.timeline();
    int bytes = replay.slotBySlot() ? 0 : sizes.transactionBytes();
    while (timeline.appliedSlot() < Math.min(replay.lastSlot(), hardState.committedSlot())) {
      replay.apply(committed(timeline.appliedSlot() + 1, bytes), database, reads);
    }
  }

  private DurableState readDurableState() throws SQLException {
    ReplicaRow stored = database.stored();
    return new DurableState(
        stored.incarnation(),
        stored.lostData(),
        stored.backup(),
        hardState.voter(),
        database.founders(),
        hardState.promised(),
        hardState.committedSlot(),
        stored.progress().appliedSlot(),
        database.uncommitted());
  }

  /** Returns the state that was found at opening. All committed slots are applied. */
  public DurableState durableState() {
    return durableState;
  }

  /** Returns the state after {@link DurableState#appliedSlot}. The caller owns it from now on. */
  public StateMachine timeline() {
    return database.timeline();
  }

  /** Begins to check the stored data. The previous check must have ended. */
  public StateCheck newCheck() {
    return database.newCheck();
  }

  /** Begins a copy of the applied state for a newcomer (R19). The previous one must be closed. */
  public StateSource newExport() {
    return database.newExport();
  }

  /** Returns the applied timeline for readers. The caller tells it of further slots. */
  public StoredTimeline reads() {
    return reads;
  }

  // ------------------------------------------------------------------ writing

  /**
   * Makes the writes durable, in their order, all or none. The effects of applied slots are not in
   * the WAL, because they follow from committed slots.
   *
   * @param applied the slots applied since the last call, in order; {@link StoredTimeline#applied}
   *     has taken them
   * @throws StorageFailure if anything may not be durable; the caller must halt the process
   */
  public void write(List<Write> newWrites, List<AppliedSlot> applied) {
    if (newWrites.isEmpty() && applied.isEmpty()) {
      return;
    }
    if (broken) {
      throw new StorageFailure(file.path() + " could not be written before; restart the process");
    }
    broken = true;
    int bytes = 0;
    try {
      Folder.refuseInterrupted();
      HardState next = hardState;
      for (Write write : newWrites) {
        next = next.after(write);
      }
      for (AppliedSlot slot : applied) {
        if (slot.slot() > next.committedSlot()) {
          throw new IllegalStateException(
              "slot %d is applied, but only %d is committed"
                  .formatted(slot.slot(), next.committedSlot()));
        }
      }
      if (!newWrites.isEmpty()) {
        byte[] record = WriteCodec.encode(newWrites);
        bytes = record.length;
        wal.append(new WriteAheadLog.WalRecord(lastRecord + 1, record));
        guard.heard(durableState.incarnation(), ++lastRecord);
        guard.save();
      }
      newWrites.forEach(database::hold);
      hardState = next;
    } catch (IOException | RuntimeException e) {
      throw file.writeFailure(e);
    }
    handOver(new UnflushedRecord(lastRecord, List.copyOf(newWrites), List.copyOf(applied), bytes));
    broken = false;
  }

  /**
   * Gives a log that is being {@linkplain #restore restored} another id, before it gets slots that
   * its backup lacks. The id is stored with these slots, by {@link #close} at the latest.
   */
  public void changeBackupId(long backup) {
    database.changeBackupId(backup);
  }

  /** Work with the storage's files. */
  public interface FileTask {
    void run() throws IOException;
  }

  /** Runs a task while no flush changes the files. The caller must have stopped writing. */
  public void whileUnchanged(FileTask task) throws IOException {
    synchronized (database) {
      task.run();
    }
  }

  /** Hands a record to the thread that flushes. Waits only while too much is not flushed. */
  private void handOver(UnflushedRecord unflushedRecord) {
    lock.lock();
    try {
      while (failure == null
          && unflushedBytes > (long) UNFLUSHED_TRANSACTIONS_MAX * sizes.transactionBytes()) {
        changed.awaitUninterruptibly();
      }
      if (failure != null) {
        throw failure;
      }
      if (unflushedRecords.isEmpty()) {
        unflushedSinceNanos = System.nanoTime();
      }
      unflushedRecords.add(unflushedRecord);
      unflushedBytes += unflushedRecord.bytes();
      // Otherwise the thread wakes by itself, and so not at each write.
      if (unflushedRecords.size() == 1 || unflushedBytes >= sizes.transactionBytes()) {
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  // ------------------------------------------------------------------ pictures

  /**
   * Sets the listener for pictures that nothing shows any more, and whose files may be deleted. The
   * log durably says so. The listener does not hear of earlier pictures. For those, {@link
   * parley.timelineservice.state.reads.PictureUse} answers.
   *
   * @param listener called by the thread that flushes; it must return quickly, and never throw
   */
  public void onPicturesRemoved(Consumer<Set<String>> listener) {
    onPicturesRemoved = listener;
  }

  private void picturesRemoved(Set<String> names, Set<Long> uploads) {
    reads.erased(uploads);
    onPicturesRemoved.accept(names);
  }

  /**
   * Removes pictures in the background, unless something shows them. Then the listener hears of it.
   * Any thread may call this.
   */
  public void removePictures(Collection<String> names) {
    database.removePictures(names);
    wakeFlushing();
  }

  // ------------------------------------------------------------------ flushing, in the background

  private void flush() {
    try {
      while (awaitDue()) {
        flush(takeDue());
        eraseInTime();
      }
    } catch (RuntimeException | Error e) {
      fail(e);
    }
  }

  /** Ends all writing, and tells the listener. A write that waits for the flush fails, too. */
  private void fail(Throwable e) {
    Consumer<Throwable> listener;
    lock.lock();
    try {
      failure = e instanceof StorageFailure known ? known : file.writeFailure(e);
      listener = onFailure;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    listener.accept(failure);
  }

  /**
   * Sets the listener for a failure in the background. The process must then halt, as after a
   * failed {@link #write}. A failure from before this call is told at once.
   *
   * @param listener called by any thread of this storage
   */
  public void onFailure(Consumer<Throwable> listener) {
    StorageFailure earlier;
    lock.lock();
    try {
      onFailure = listener;
      earlier = failure;
    } finally {
      lock.unlock();
    }
    if (earlier != null) {
      listener.accept(earlier);
    }
  }

  /**
   * Waits until a transaction is worthwhile. Returns false when closed and everything is flushed.
   */
  private boolean awaitDue() {
    long eraseIn = wal.holdsAnything() ? eraseInNanos() : Long.MAX_VALUE;
    lock.lock();
    try {
      while (unflushedRecords.isEmpty()
          && !closing
          && !database.hasBackgroundWork()
          && eraseIn > 0) {
        eraseIn = changed.awaitNanos(eraseIn);
      }
      long left = unflushedSinceNanos + FLUSH_NANOS - System.nanoTime();
      while (left > 0
          && unflushedBytes < sizes.transactionBytes()
          && !closing
          && !database.hasBackgroundWork()) {
        left = changed.awaitNanos(left);
      }
      return !unflushedRecords.isEmpty() || !closing;
    } catch (InterruptedException e) {
      throw new IllegalStateException("the thread that flushes is never interrupted", e);
    } finally {
      lock.unlock();
    }
  }

  private void wakeFlushing() {
    lock.lock();
    changed.signalAll();
    lock.unlock();
  }

  /** Takes the records of one transaction. */
  private List<UnflushedRecord> takeDue() {
    lock.lock();
    try {
      List<UnflushedRecord> due = new ArrayList<>();
      int bytes = 0;
      while (!unflushedRecords.isEmpty() && (due.isEmpty() || bytes < sizes.transactionBytes())) {
        due.add(unflushedRecords.peek());
        bytes += unflushedRecords.poll().bytes();
      }
      unflushedBytes -= bytes;
      unflushedSinceNanos = System.nanoTime();
      changed.signalAll();
      return due;
    } finally {
      lock.unlock();
    }
  }

  private long eraseInNanos() {
    return erasedNanos + TimeUnit.MILLISECONDS.toNanos(sizes.eraseMillis()) - System.nanoTime();
  }

  /**
   * Overwrites a file of the WAL if it is time. A flush comes before, even an empty one, because
   * the WAL keeps the records of the last transaction.
   */
  private void eraseInTime() {
    try {
      if (eraseInNanos() <= 0 && wal.eraseFlushed()) {
        erasedNanos = System.nanoTime();
      }
    } catch (IOException e) {
      throw file.writeFailure(e);
    }
  }

  private void flush(List<UnflushedRecord> records) {
    List<Write> all = new ArrayList<>();
    List<AppliedSlot> applied = new ArrayList<>();
    for (UnflushedRecord unflushedRecord : records) {
      all.addAll(unflushedRecord.writes());
      applied.addAll(unflushedRecord.applied());
    }
    long number =
        records.isEmpty()
            ? database.stored().flushedRecord()
            : records.get(records.size() - 1).number();
    applied.forEach(reads::beforeStoring);
    database.write(all, applied, number);
    wal.flushed(number);
  }

  // ------------------------------------------------------------------ reading

  /**
   * Returns committed slots from this one on, in order and without a gap, until {@code maxBytes}
   * are reached (R16). The first one always comes. Any thread may call this.
   */
  public List<AcceptedBatch> committed(long fromSlot, int maxBytes) {
    long upToSlot = hardState.committedSlot();
    List<AcceptedBatch> slots = database.slots(fromSlot, upToSlot, maxBytes);
    for (int i = 0; i < Math.max(1, slots.size()) && fromSlot <= upToSlot; i++) {
      if (slots.size() <= i || slots.get(i).slot() != fromSlot + i) {
        throw StorageFailure.damagedLog(
            "the committed slot %d is missing in %s", fromSlot + i, file.path());
      }
    }
    return slots;
  }

  @Override
  public LogFingerprint fingerprint() {
    AppliedState progress = database.stored().progress();
    return new LogFingerprint(lastRecord, progress.appliedIndex(), progress.digest());
  }

  @Override
  public OptionalLong digest(long index) {
    return database.digest(index);
  }

  @Override
  public void heard(long incarnation, long durable) {
    guard.heard(incarnation, durable);
  }

  @Override
  public long mostHeard(long incarnation) {
    return guard.records(incarnation);
  }

  @Override
  public void forgotten(long lost) {
    guard.heard(durableState.incarnation(), lost);
    try {
      guard.save();
    } catch (IOException e) {
      throw file.writeFailure(e);
    }
  }

  /**
   * Flushes everything that was written, waits for running queries, and closes the files. After a
   * failed write, H2 has closed itself as far as it could. {@code write} has thrown that error, so
   * this method throws none.
   */
  @Override
  public void close() {
    boolean failed = broken;
    lock.lock();
    closing = true;
    if (failed) {
      unflushedRecords.clear();
    }
    changed.signalAll();
    lock.unlock();
    broken = true;
    try {
      flushing.join();
      database.close();
      wal.close();
      guard.close();
    } catch (SQLException | IOException e) {
      if (!failed && failure == null) {
        throw file.failure(e);
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("closing the storage is never interrupted", e);
    }
  }
}
