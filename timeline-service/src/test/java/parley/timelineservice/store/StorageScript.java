package parley.timelineservice.store;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.Picture;
import parley.log.PostingKind;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.DurableState;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.Graphs;
import parley.timelineservice.state.RandomEntries;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.TimelineReads.Lists;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.store.faults.LossyDisk;
import parley.timelineservice.store.h2.H2ChecksumPath;
import parley.timelineservice.store.postings.PostingIndex;
import parley.timelineservice.store.tables.DatabaseFile;

/**
 * What a replica may write in the course of its life, always the same for a seed, and what must be
 * on its disk after each step: rising promises, batches, slots taken over by a higher epoch,
 * committed marks, copied slots, and effects of applied ones (R6, R9, R16).
 */
final class StorageScript {

  static final long INCARNATION = 11;

  /** So small that all parts of the storage have something to do within some steps. */
  static final ReplicaStorage.Sizes SIZES =
      new ReplicaStorage.Sizes(
          new PostingIndex.Sizes(30, Integer.MAX_VALUE, 5), 64 << 10, 16 << 10, 5);

  /** The storage on a disk that fails or forgets. */
  static ReplicaStorage open(LossyDisk disk) {
    return ReplicaStorage.open(file(disk), () -> INCARNATION, SIZES);
  }

  static DatabaseFile file(LossyDisk disk) {
    return new DatabaseFile(
        disk.folder(), disk, H2ChecksumPath.PREFIX + LossyDisk.SCHEME + ":", DatabaseFile.OPTIONS);
  }

  private static final Map<Integer, Long> FOUNDERS = Map.of(1, INCARNATION, 2, 22L, 3, 33L);

  /** What is given to one call of {@link ReplicaStorage#write}. */
  record Step(List<Write> writes, List<AppliedSlot> applied, List<Batch> appliedBatches) {

    /** Does what a running replica does with it: what was committed at its start is applied. */
    void writeTo(ReplicaStorage storage) {
      List<AppliedSlot> effects = new ArrayList<>();
      for (int i = 0; i < applied.size(); i++) {
        if (applied.get(i).slot() > storage.durableState().appliedSlot()) {
          storage.reads().applied(applied.get(i), appliedBatches.get(i));
          effects.add(applied.get(i));
        }
      }
      storage.write(writes, effects);
    }
  }

  /** All that is to be found on the disk. */
  record Contents(
      Map<Integer, Long> founders,
      boolean voter,
      Epoch promised,
      long committedSlot,
      long appliedSlot,
      long stateHash,
      long appliedIndex,
      List<List<Record>> accounts,
      List<Object> community,
      List<List<Long>> posts,
      List<AcceptedBatch> log) {

    static Contents of(ReplicaStorage storage) {
      DurableState state = storage.durableState();
      List<AcceptedBatch> log = new ArrayList<>(storage.committed(1, Integer.MAX_VALUE));
      state.tail().stream().filter(row -> row.slot() > state.committedSlot()).forEach(log::add);
      return new Contents(
          state.founders(),
          state.voter(),
          state.promised(),
          state.committedSlot(),
          state.appliedSlot(),
          storage.timeline().stateHash(),
          storage.reads().appliedIndex(),
          Graphs.accounts(storage.reads().community()),
          Graphs.community(storage.reads().community()),
          posts(storage.reads()),
          log);
    }

    /** By author. */
    private static List<List<Long>> posts(TimelineReads reads) {
      long[] users =
          IntStream.range(0, reads.community().users().created())
              .mapToLong(PostingKind.POSTS::key)
              .toArray();
      return users.length == 0
          ? List.of()
          : reads.lists(new Lists(users, 0, reads.appliedIndex(), Integer.MAX_VALUE, true));
    }
  }

  private record Place(long slot, int position) {}

  private final Random random;
  private final StateMachine timeline = new StateMachine();

  /** Ahead of the other one, as a restarted replica is: all that is committed is applied. */
  private final StateMachine restarted = new StateMachine();

  /** Where each index stands. */
  private final List<Place> places = new ArrayList<>();

  /** By author: the indexes of all posts that are there. */
  private final List<List<Long>> posts = new ArrayList<>();

  /** By edited post: its index, and then those of its edits. */
  private final Map<Long, List<Long>> edits = new HashMap<>();

  /** An edit for each post that {@link #timeline} has applied. */
  private final List<Command.EditPost> possibleEdits = new ArrayList<>();

  private final TreeMap<Long, AcceptedBatch> log = new TreeMap<>();

  /** The batches with all their texts, as the running replica applies them. */
  private final Map<Long, Batch> written = new HashMap<>();

  private Map<Integer, Long> founders = Map.of();
  private Epoch promised = Epoch.NONE;
  private long committedSlot;
  private int steps;

  private StorageScript(long seed) {
    random = new Random(seed);
  }

  /** The script with this seed, after so many steps. */
  static StorageScript after(long seed, int steps) {
    StorageScript script = new StorageScript(seed);
    while (script.steps < steps) {
      script.next();
    }
    return script;
  }

  int steps() {
    return steps;
  }

  Contents contents() {
    while (restarted.appliedSlot() < committedSlot) {
      long slot = restarted.appliedSlot() + 1;
      AcceptedBatch row = log.get(slot);
      AppliedSlot effects = restarted.apply(slot, EntryCodec.decode(row.batch().bytes()));
      takeTexts(slot, effects.ineffective());
      for (int position = 0; position < row.batch().count(); position++) {
        if (!effects.ineffective().contains(position)) {
          places.add(new Place(slot, position));
          takePost(row, position);
        }
      }
      List<ByteString> hidden = hiddenPictures(effects.changes());
      effects.changes().forEach(this::takeRemovedTexts);
      hidden.stream().filter(file -> !isShown(file)).forEach(this::takeUploads);
    }
    return new Contents(
        founders,
        !founders.isEmpty(),
        promised,
        committedSlot,
        restarted.appliedSlot(),
        restarted.stateHash(),
        restarted.appliedIndex(),
        Graphs.accounts(restarted.community()),
        Graphs.community(restarted.community()),
        posts.stream().map(List::copyOf).toList(),
        copiedLog());
  }

  /** Returns the log with the newest text of each post in the places that edits have erased. */
  private List<AcceptedBatch> copiedLog() {
    Map<Long, AcceptedBatch> copy = new TreeMap<>(log);
    for (List<Long> indexes : edits.values()) {
      Command.EditPost newest = (Command.EditPost) command(place(last(indexes)));
      for (long index : indexes.subList(0, indexes.size() - 1)) {
        Map<Integer, Command.EditPost> text = Map.of(place(index).position(), newest);
        copy.compute(
            place(index).slot(),
            (slot, row) -> with(row, EntryCodec.withEdits(row.batch().bytes(), text)));
      }
    }
    return List.copyOf(copy.values());
  }

  private static long last(List<Long> indexes) {
    return indexes.get(indexes.size() - 1);
  }

  private Place place(long index) {
    return places.get((int) index - 1);
  }

  private void takePost(AcceptedBatch row, int position) {
    while (posts.size() < restarted.community().users().created()) {
      posts.add(new ArrayList<>());
    }
    if (EntryCodec.decode(row.batch().bytes()).get(position).command() instanceof Command.Post p) {
      posts.get(restarted.community().users().idEver(p.author())).add((long) places.size());
    }
  }

  private void takeRemovedTexts(Change change) {
    if (change instanceof Change.TextRemoved text) {
      posts.forEach(indexes -> indexes.remove(text.index()));
      takeText(last(edits.getOrDefault(text.index(), List.of(text.index()))));
    } else if (change instanceof Change.PostEdited edited) {
      List<Long> indexes =
          edits.computeIfAbsent(edited.edit().index(), post -> new ArrayList<>(List.of(post)));
      takeText(last(indexes));
      indexes.add(edited.index());
    } else if (change instanceof Change.UserRemoved user) {
      String name = restarted.community().users().name(user.id());
      log.headMap(restarted.appliedSlot(), true)
          .replaceAll((slot, row) -> without(row, (position, author) -> author.equals(name)));
    }
  }

  private List<ByteString> hiddenPictures(List<Change> changes) {
    return changes.stream()
        .flatMap(StorageScript::hiddenIndex)
        .map(index -> command(place(index)))
        .flatMap(command ->
            command instanceof Command.AddPicture add
                ? Stream.of(add.picture())
                : Picture.shownBy(command).stream())
        .map(Picture::file)
        .toList();
  }

  /** The edits of this script show no pictures. */
  private static Stream<Long> hiddenIndex(Change change) {
    if (change instanceof Change.PostEdited edited) {
      return Stream.of(edited.edit().index());
    }
    return change instanceof Change.PicturesHidden hidden ? Stream.of(hidden.index()) : Stream.of();
  }

  private Command command(Place place) {
    byte[] entries = log.get(place.slot()).batch().bytes();
    return EntryCodec.decodeAt(entries, place.position()).command();
  }

  private boolean isShown(ByteString file) {
    return places.stream()
        .flatMap(place -> Picture.shownBy(command(place)).stream())
        .anyMatch(picture -> picture.file().equals(file));
  }

  private void takeUploads(ByteString file) {
    for (Place place : places) {
      if (command(place) instanceof Command.AddPicture add && add.picture().file().equals(file)) {
        takeTexts(place.slot(), List.of(place.position()));
      }
    }
  }

  private void takeText(long index) {
    takeTexts(place(index).slot(), List.of(place(index).position()));
  }

  private void takeTexts(long slot, List<Integer> positions) {
    log.compute(slot, (s, row) -> without(row, (at, author) -> positions.contains(at)));
  }

  private static AcceptedBatch without(AcceptedBatch row, EntryCodec.TextChoice posts) {
    return with(row, EntryCodec.withoutTexts(row.batch().bytes(), posts));
  }

  private static AcceptedBatch with(AcceptedBatch row, byte[] entries) {
    return new AcceptedBatch(row.slot(), row.epoch(), new Batch(row.batch().count(), entries));
  }

  Step next() {
    List<Write> writes = new ArrayList<>();
    if (steps == 0) {
      founders = FOUNDERS;
      promised = random.nextBoolean() ? Epoch.NONE : new Epoch(1, 2, 7);
      writes.add(
          promised.equals(Epoch.NONE)
              ? new Write.Formed(FOUNDERS)
              : new Write.BecameVoter(promised, FOUNDERS));
    } else if (random.nextInt(8) == 0) {
      promised = new Epoch(promised.number() + 1 + random.nextInt(3), 1 + random.nextInt(3), 7);
      writes.add(new Write.Promised(promised));
    } else {
      int many = 1 + random.nextInt(3);
      for (int i = 0; i < many; i++) {
        writes.add(slotWrite());
      }
    }
    List<AppliedSlot> applied = new ArrayList<>();
    List<Batch> batches = new ArrayList<>();
    while (timeline.appliedSlot() < committedSlot && random.nextInt(3) > 0) {
      Batch batch = written.get(timeline.appliedSlot() + 1);
      batches.add(batch);
      applied.add(timeline.apply(timeline.appliedSlot() + 1, EntryCodec.decode(batch.bytes())));
      notePosts(applied.get(applied.size() - 1), batch);
    }
    steps++;
    return new Step(writes, applied, batches);
  }

  private void notePosts(AppliedSlot slot, Batch batch) {
    long index = slot.firstIndex();
    for (Entry entry : EntryCodec.decode(EntryCodec.without(batch.bytes(), slot.ineffective()))) {
      if (entry.isPost()) {
        possibleEdits.add(
            new Command.EditPost(entry.command().user(), index, "new " + index, More.NONE));
      }
      index++;
    }
  }

  /** Turns some commands into edits and messages. */
  private Entry varied(Entry entry) {
    if (entry.sequence() == 0 || possibleEdits.isEmpty() || random.nextInt(4) > 0) {
      return entry;
    }
    Command command = possibleEdits.get(random.nextInt(possibleEdits.size())).at(steps);
    List<String> withPassword =
        IntStream.range(0, timeline.community().users().created())
            .filter(user -> timeline.community().accounts().of(user).isProtected())
            .mapToObj(timeline.community().users()::name)
            .limit(3)
            .toList();
    if (withPassword.size() > 1 && random.nextInt(3) == 0) {
      List<String> others = withPassword.subList(1, withPassword.size());
      command =
          new Command.TalkMessage(
              withPassword.get(0), 0, others, "hello", More.NONE, Command.PostKey.NONE);
    }
    return new Entry(entry.producerId(), entry.sequence(), true, command);
  }

  private Write slotWrite() {
    long last = log.isEmpty() ? 0 : log.lastKey();
    if (last > committedSlot && random.nextInt(3) == 0) {
      committedSlot += 1 + random.nextInt((int) (last - committedSlot));
      return new Write.Committed(committedSlot);
    }
    if (random.nextInt(last == committedSlot ? 6 : 20) == 0) {
      Epoch epoch = new Epoch(promised.number() + random.nextInt(3), 3, 7);
      AcceptedBatch copied = new AcceptedBatch(++committedSlot, epoch, batch());
      promised = promised.compareTo(epoch) < 0 ? epoch : promised;
      log.put(copied.slot(), copied);
      written.put(copied.slot(), copied.batch());
      return new Write.Copied(copied.slot(), copied.epoch(), copied.batch());
    }
    long slot = last + 1;
    if (last > committedSlot && (random.nextInt(4) == 0 || last - committedSlot > 6)) {
      slot = committedSlot + 1;
      promised = new Epoch(promised.number() + 1, 1 + random.nextInt(3), 7);
    }
    AcceptedBatch accepted = new AcceptedBatch(slot, promised, batch());
    log.put(slot, accepted);
    written.put(slot, accepted.batch());
    return new Write.Accepted(slot, promised, accepted.batch(), committedSlot);
  }

  /** Of a few entries, or of many blocks. */
  private Batch batch() {
    List<Entry> entries = new RandomEntries(random).batch(timeline);
    entries.replaceAll(this::varied);
    if (random.nextInt(3) == 0) {
      entries.add(new Entry(999_999, 1, new Command.Post("stranger", text(), 1, 2, true)));
    }
    return TestReplica.batch(entries);
  }

  private String text() {
    StringBuilder text = new StringBuilder();
    int length = random.nextInt(12_000);
    while (text.length() < length) {
      text.append(Long.toString(random.nextLong(), 36));
    }
    return text.toString();
  }
}
