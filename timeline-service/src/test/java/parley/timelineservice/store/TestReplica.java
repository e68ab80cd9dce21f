package parley.timelineservice.store;

import static parley.timelineservice.testing.Patience.soon;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.h2.engine.Database;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.Script;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.store.faults.LossyDisk;
import parley.timelineservice.store.postings.PostingIndex;
import parley.timelineservice.store.tables.DatabaseFile;

/**
 * Drives a replica storage the way the running replica does: a batch is durable first, then
 * committed and applied, and its effects go out with the next write.
 */
public final class TestReplica implements AutoCloseable {

  public static final long PRODUCER = 0xF1;
  static final Epoch EPOCH = new Epoch(1, 1, 11);

  public final ReplicaStorage storage;
  public final StateMachine timeline;
  public final StoredTimeline reads;
  private final DatabaseFile file;
  private final List<AppliedSlot> effects = new ArrayList<>();
  private long lastSlot;
  private long written;

  /** A replica of usual sizes. */
  public TestReplica(Path folder) {
    this(folder, PostingIndex.Sizes.USUAL);
  }

  /**
   * @param postings in memory: all others are in files, of which there are many then
   */
  public TestReplica(Path folder, int postings) {
    this(folder, new PostingIndex.Sizes(postings, Integer.MAX_VALUE, 100));
  }

  public TestReplica(Path folder, PostingIndex.Sizes postings) {
    this(new DatabaseFile(folder), postings);
  }

  /** A replica of usual sizes on a simulated disk. */
  public TestReplica(LossyDisk disk) {
    this(StorageScript.file(disk), PostingIndex.Sizes.USUAL);
  }

  private TestReplica(DatabaseFile file, PostingIndex.Sizes postings) {
    this(
        file,
        ReplicaStorage.open(file, () -> 11, new ReplicaStorage.Sizes(postings, 64 << 10, 0, 100)));
  }

  /** Drives a storage that is open already. */
  public TestReplica(DatabaseFile file, ReplicaStorage storage) {
    this.file = file;
    this.storage = storage;
    timeline = storage.timeline();
    reads = storage.reads();
    lastSlot = storage.durableState().committedSlot();
    written = storage.fingerprint().appliedIndex();
  }

  /**
   * Waits for the storage's threads. Use it only for a state that lasts once it is reached, so that
   * their speed cannot change the result.
   */
  public static ConditionFactory eventually() {
    return soon();
  }

  static Batch batch(List<Entry> entries) {
    return new Batch(entries.size(), EntryCodec.encode(entries));
  }

  /** Commits and applies a batch; its effects stay in memory until the next write. */
  public AppliedSlot commit(List<Entry> entries) {
    long slot = ++lastSlot;
    Batch batch = batch(entries);
    write(new Write.Accepted(slot, EPOCH, batch, slot - 1), new Write.Committed(slot));
    return apply(slot, batch);
  }

  /** The same for the next commands of one producer, which tests need not name. */
  public AppliedSlot commit(Command... commands) {
    return commit(false, Deed.NONE, GroupRef.NONE, commands);
  }

  /** The same, of users who have shown who they are. */
  public AppliedSlot commitProven(Command... commands) {
    return commit(Deed.NONE, commands);
  }

  /** The same, of an administrator or a host. */
  public AppliedSlot commit(Deed deed, Command... commands) {
    return commit(deed, GroupRef.NONE, commands);
  }

  /** The same in a group. */
  public AppliedSlot commit(Deed deed, GroupRef group, Command... commands) {
    return commit(true, deed, group, commands);
  }

  private AppliedSlot commit(
      boolean authenticated, Deed deed, GroupRef group, Command... commands) {
    if (!timeline.knows(PRODUCER)) {
      commit(Script.register(PRODUCER, 1, 0));
    }
    List<Entry> entries = new ArrayList<>();
    long next = timeline.nextSequence(PRODUCER);
    for (Command command : commands) {
      entries.add(new Entry(PRODUCER, next++, authenticated, deed, group, command));
    }
    return commit(entries);
  }

  /** Lets the log use the newest format. */
  public void raiseFormat() {
    raiseFormat(EntryCodec.FORMAT);
  }

  public void raiseFormat(int format) {
    commit(List.of(new Entry(0, 0, new Command.RaiseFormat(format))));
  }

  /** Returns how many SQL queries for slots run during a read. The storage must be idle. */
  public int slotQueries(Runnable read) throws SQLException {
    // Closing a connection would write the file. The storage closes this one with all others.
    Connection connection = file.open();
    Database database =
        ((SessionLocal) connection.unwrap(JdbcConnection.class).getSession()).getDatabase();
    database.setQueryStatistics(true);
    try {
      read.run();
      return database.getQueryStatisticsData().getQueries().stream()
          .filter(query -> query.sqlStatement.contains("FROM slots"))
          .mapToInt(query -> query.count)
          .sum();
    } finally {
      database.setQueryStatistics(false);
    }
  }

  /** Copies and applies further slots of another replica, as far as it has them. */
  public void copy(TestReplica from, int slots) {
    long upToSlot = Math.min(from.lastSlot, lastSlot + slots);
    while (lastSlot < upToSlot) {
      Batch batch = from.storage.committed(++lastSlot, 1).get(0).batch();
      write(new Write.Copied(lastSlot, EPOCH, batch));
      apply(lastSlot, batch);
    }
  }

  /** Returns the bytes of all files as one text. Reads again if one was renamed meanwhile. */
  public String files() throws IOException {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.list(file.path().getParent())) {
      for (Path each : files.filter(Files::isRegularFile).toList()) {
        all.append(new String(Files.readAllBytes(each), StandardCharsets.ISO_8859_1));
      }
    } catch (NoSuchFileException e) {
      return files();
    }
    return all.toString();
  }

  /** Writes all effects, and waits until these texts have left all files, also those of the WAL. */
  public void awaitNoFileHas(String... texts) {
    write();
    eventually().until(() -> Stream.of(texts).filter(files()::contains).toList(), List::isEmpty);
  }

  /** Deletes the files of a closed replica's posting index. */
  public static void deletePostingIndex(Path folder) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "index.*")) {
      for (Path file : files) {
        Files.delete(file);
      }
    }
  }

  /** Writes with all effects that are not written yet. */
  public void write(Write... writes) {
    storage.write(List.of(writes), List.copyOf(effects));
    if (!effects.isEmpty()) {
      written = effects.get(effects.size() - 1).lastIndex();
    }
    effects.clear();
  }

  /** Writes all effects, and waits until the tables hold them. */
  public void store() {
    write();
    eventually().until(() -> storage.fingerprint().appliedIndex() == written);
  }

  private AppliedSlot apply(long slot, Batch batch) {
    AppliedSlot applied = timeline.apply(slot, EntryCodec.decode(batch.bytes()));
    reads.applied(applied, batch);
    effects.add(applied);
    return applied;
  }

  /** Ends without writing the last effects, as a crash does. */
  @Override
  public void close() {
    storage.close();
  }
}
