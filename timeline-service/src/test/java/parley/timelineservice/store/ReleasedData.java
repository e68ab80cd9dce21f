package parley.timelineservice.store;

import com.google.common.io.Resources;
import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.Picture;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.store.postings.PostingIndex;
import parley.timelineservice.store.tables.DatabaseFile;
import parley.timelineservice.store.wal.RollbackGuard;

/**
 * Writes the data folders that are kept from a release, for {@link ReleasedDataTest}: {@code
 * ReleasedData FOLDER} with the code of that release. acceptance/freeze_release.sh runs it.
 */
final class ReleasedData {

  /** So that there are several files of postings without many posts. */
  private static final PostingIndex.Sizes POSTINGS =
      new PostingIndex.Sizes(25, Integer.MAX_VALUE, 100);

  private static final ReplicaStorage.Sizes SMALL =
      new ReplicaStorage.Sizes(POSTINGS, 64 << 10, 0, 150_000);

  /** So that the tables are behind when the process ends. */
  private static final ReplicaStorage.Sizes LATE =
      new ReplicaStorage.Sizes(POSTINGS, 64 << 10, 4 << 20, 150_000);

  static final long FRONTEND = 0xF1;
  private static final long WRITER = 0xABC;
  private static final long BACKUP = 0xB1;
  private static final long CREATED_MS = 1_797_622_200_000L;
  private static final String PASSWORD =
      "$2a$04$abcdefghijklmnopqrstuuEPEVAJzSHjDkoZkbWKw8MwnXmqzMgIy";
  private static final Epoch EPOCH = new Epoch(1, 1, 11);
  private static final Map<Integer, Long> FOUNDERS = Map.of(1, 11L, 2, 22L, 3, 33L);

  private static final Pattern LISTED_ENTRY = Pattern.compile("(?m)^(\\d+) (?:(\\w+) = )?(.*)");
  private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");

  private final Path folder;
  private long number = 1;
  private long slot;

  /** All hosts have it, but the first one not yet in its tables. */
  private AcceptedBatch last;

  private ReleasedData(Path folder) {
    this.folder = folder;
  }

  public static void main(String[] arguments) throws IOException, SQLException {
    ReleasedData data = new ReleasedData(Path.of(arguments[0]));
    try (ReplicaStorage founder = data.open(1, SMALL)) {
      data.found(founder);
      data.last = data.next(post("bob", "before the end"));
      data.newcomer(founder);
      data.restored(founder);
    }
    data.describe();
    data.lastWrites(data.open(1, LATE));
    // As a killed process leaves its folder: with writes that no table has yet.
    Runtime.getRuntime().halt(0);
  }

  /** Writes the folder of one host, and returns its log. */
  static List<AcceptedBatch> writeLog(Path folder) throws IOException {
    ReleasedData data = new ReleasedData(folder);
    try (ReplicaStorage founder = data.open(1, SMALL)) {
      data.found(founder);
      return founder.committed(1, Integer.MAX_VALUE);
    }
  }

  private Path host(int host) throws IOException {
    return Files.createDirectories(folder.resolve("host" + host)).resolve("timeline");
  }

  private static Path guardFile(Path timeline) {
    return timeline.resolveSibling("timeline.acknowledged");
  }

  private ReplicaStorage open(int host, ReplicaStorage.Sizes sizes) throws IOException {
    Path timeline = host(host);
    DatabaseFile file = new DatabaseFile(timeline, guardFile(timeline));
    return ReplicaStorage.open(file, () -> 11L * host, sizes);
  }

  private void found(ReplicaStorage storage) throws IOException {
    storage.write(List.of(new Write.Formed(FOUNDERS), new Write.Promised(EPOCH)), List.of());
    storage.heard(FOUNDERS.get(2), 1);
    List<Entry> first =
        List.of(
            new Entry(0xF0, 0, new Command.Register(1, 0)),
            new Entry(FRONTEND, 0, new Command.Register(1, 0xF0)),
            new Entry(0xF2, 0, new Command.Register(2, 0)),
            new Entry(0, 0, new Command.RaiseFormat(EntryCodec.FORMAT)));
    commit(storage, next(first));
    users(storage);
    accounts(storage);
    for (int i = 0; i < 30; i++) {
      commit(
          storage,
          post("ann", "post " + i),
          post(i % 3 == 0 ? "bob" : "\u00E7a.va", "Gr\u00FC\u00DFe \uD83D\uDE00 " + i),
          post("eve", "gone " + i),
          keyed("ann", "with a key " + i, i + 1));
    }
    conversations(storage);
    removals(storage);
    pictures(storage);
    listedEntries(storage);
  }

  /** Commits entries.txt. As text, it can hold commands whose classes an older release lacks. */
  private void listedEntries(ReplicaStorage storage) throws IOException {
    Map<String, Object> values =
        new HashMap<>(
            Map.of("now", CREATED_MS, "later", CREATED_MS + 90_000, "password", PASSWORD));
    URL file = ReleasedData.class.getResource("/released/entries.txt");
    Matcher line = LISTED_ENTRY.matcher(Resources.toString(file, StandardCharsets.UTF_8));
    while (line.find()) {
      if (Integer.parseInt(line.group(1)) > EntryCodec.FORMAT) {
        continue;
      }
      String text =
          VARIABLE
              .matcher(line.group(3))
              .replaceAll(
                  name -> Matcher.quoteReplacement(String.valueOf(values.get(name.group(1)))));
      var entry = parley.proto.store.Entry.newBuilder();
      entry.setProducerId(FRONTEND).setSequence(number++).setAuthenticated(true);
      TextFormat.merge(text, entry);
      AppliedSlot applied = commit(storage, next(List.of(EntryCodec.entry(entry.build()))));
      if (applied.count() != 1) {
        throw new IllegalStateException(text + " had no effect: " + applied.results());
      }
      if (line.group(2) != null) {
        values.put(line.group(2), applied.lastIndex());
      }
    }
  }

  private void conversations(ReplicaStorage storage) {
    long post = storage.reads().appliedIndex();
    commit(
        storage,
        new Command.Post("bob", "@ann why?", 0, 0, false)
            .with(new More(post, "ann", List.of("ann"), "a question")),
        like(post, 0, 1),
        new Command.Mute("ann", "bob", false),
        new Command.MarkRead("ann", 0, post, post - 1));
    commit(storage, like(post, post + 2, 0), like(post, 0, 2));
  }

  private static Command like(long post, long ends, long key) {
    return new Command.React("cy", "ann", post, Command.React.Kind.LIKE, ends, key, CREATED_MS);
  }

  private void users(ReplicaStorage storage) {
    commit(
        storage,
        new Command.CreateUser("ann").at(CREATED_MS),
        new Command.CreateUser("bob"),
        new Command.CreateUser(
            "cy", new Command.Profile("Cy \u4F60\u597D", "about\nhere"), PASSWORD, CREATED_MS),
        new Command.CreateUser("eve"),
        new Command.CreateUser("\u00E7a.va"),
        new Command.CreateUser("ann"),
        new Command.CreateUser("ANN"));
    commit(
        storage,
        new Command.Follow("bob", "ann"),
        new Command.Follow("bob", "eve"),
        new Command.Follow("ann", "bob"),
        new Command.Follow("ann", "cy"),
        new Command.Unfollow("ann", "cy"),
        new Command.Follow("eve", "ann"),
        new Command.Follow("nobody", "ann"));
  }

  private void accounts(ReplicaStorage storage) {
    commit(
        storage,
        new Command.SetProfile("ann", new Command.Profile("Ann", "first")),
        new Command.SetProfile("ann", new Command.Profile("Ann B.", "second")),
        new Command.SetPassword("bob", PASSWORD),
        token("bob", 1, "phone"),
        token("bob", 2, "lost phone"),
        token("cy", 3, "browser"),
        new Command.RemoveToken("bob", digest(2)),
        new Command.MarkRead("bob", 9));
  }

  private void removals(ReplicaStorage storage) {
    long newest = storage.reads().appliedIndex();
    commit(
        storage,
        new Command.Follow("cy", "ann"),
        new Command.RemovePost("ann", newest - 3),
        post("ann", "after a removal"));
    commit(storage, new Command.RemovePost("ann", newest - 99));
    commit(storage, new Command.RemoveUser("eve"), new Command.CreateUser("eve"));
    commit(storage, post("bob", "after the removal of a user"));
  }

  private void pictures(ReplicaStorage storage) {
    Picture cat = new Picture(0, digest(4), 2_048, 1_536, "a cat", 500_000);
    Picture dog = new Picture(0, digest(5), 640, 480, "a dog", 90_000);
    commit(
        storage,
        new Command.AddPicture("ann", cat, 0).at(CREATED_MS),
        new Command.AddPicture("ann", dog, 0).at(CREATED_MS));
    long index = storage.reads().appliedIndex();
    commit(
        storage,
        new Command.SetProfile("ann", new Command.Profile("Ann", "", cat.withUpload(index - 1))),
        new Command.Post("ann", "look", 0, 0, false)
            .with(More.NONE.withPictures(List.of(dog.withUpload(index)))));
    commit(storage, new Command.RemovePost("ann", index + 2));
  }

  private static Command post(String author, String text) {
    return new Command.Post(author, text, 1_700_000_000, 5, true).at(CREATED_MS + 1);
  }

  static Command keyed(String author, String text, long sequence) {
    Command.PostKey key = new Command.PostKey(WRITER, sequence);
    return new Command.Post(author, text, 0, 0, false, key);
  }

  private static Command token(String user, int digest, String device) {
    return new Command.AddToken(
        user, new Command.Token(digest(digest), device, CREATED_MS, CREATED_MS + 90_000));
  }

  private static ByteString digest(int value) {
    byte[] digest = new byte[32];
    Arrays.fill(digest, (byte) value);
    return ByteString.copyFrom(digest);
  }

  private void commit(ReplicaStorage storage, Command... commands) {
    commit(storage, next(commands));
  }

  private static AppliedSlot commit(ReplicaStorage storage, AcceptedBatch row) {
    accept(storage, row);
    storage.write(List.of(new Write.Committed(row.slot())), List.of());
    return apply(storage, row.slot(), row.batch());
  }

  /** Commands of the frontend whose users have all shown that they are themselves. */
  private AcceptedBatch next(Command... commands) {
    List<Entry> entries = new ArrayList<>();
    for (Command command : commands) {
      entries.add(new Entry(FRONTEND, number++, true, command));
    }
    return next(entries);
  }

  private AcceptedBatch next(List<Entry> entries) {
    Batch batch = new Batch(entries.size(), EntryCodec.encode(entries));
    return new AcceptedBatch(++slot, EPOCH, batch);
  }

  private static AppliedSlot apply(ReplicaStorage storage, long slot, Batch batch) {
    AppliedSlot applied = storage.timeline().apply(slot, EntryCodec.decode(batch.bytes()));
    storage.reads().applied(applied, batch);
    storage.write(List.of(), List.of(applied));
    return applied;
  }

  /** A host with a new disk has copied all, and votes. */
  private void newcomer(ReplicaStorage from) throws IOException {
    Path timeline = host(2);
    try (RollbackGuard known = new DatabaseFile(timeline, guardFile(timeline)).rollbackGuard()) {
      known.heard(222, 1);
      known.save();
    }
    try (ReplicaStorage storage = open(2, SMALL)) {
      copy(from, storage);
      storage.write(List.of(new Write.BecameVoter(new Epoch(2, 3, 33), FOUNDERS)), List.of());
    }
  }

  /** A host that was restored from a backup, and has not found the others yet. */
  private void restored(ReplicaStorage from) throws IOException {
    Path timeline = host(3);
    try (ReplicaStorage storage =
        ReplicaStorage.restore(timeline, guardFile(timeline), BACKUP, () -> 33)) {
      copy(from, storage);
    }
  }

  /** All hosts hold the same. */
  private void describe() throws IOException, SQLException {
    try (ReplicaStorage storage = open(2, SMALL)) {
      Files.write(folder.resolve("timeline.txt"), StoreDescription.ofTimeline(storage));
    }
    Files.write(folder.resolve("sql.txt"), StoreDescription.ofSql(host(2)));
  }

  /** Texts that were removed are gone from what a host copies. */
  private void copy(ReplicaStorage from, ReplicaStorage to) {
    List<AcceptedBatch> rows = new ArrayList<>(from.committed(1, Integer.MAX_VALUE));
    rows.add(last);
    for (AcceptedBatch row : rows) {
      to.write(List.of(new Write.Copied(row.slot(), row.epoch(), row.batch())), List.of());
      apply(to, row.slot(), row.batch());
    }
  }

  /** One batch is committed, and another one is still under way. */
  private void lastWrites(ReplicaStorage storage) {
    commit(storage, last);
    accept(storage, next(post("bob", "under way")));
  }

  private static void accept(ReplicaStorage storage, AcceptedBatch row) {
    storage.write(
        List.of(new Write.Accepted(row.slot(), row.epoch(), row.batch(), row.slot() - 1)),
        List.of());
  }
}
