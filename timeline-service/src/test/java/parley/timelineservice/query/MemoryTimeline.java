package parley.timelineservice.query;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.PostingKeys;
import parley.log.PostingKind;
import parley.log.TimelineSettings;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.Script;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.LastingCommands;
import parley.timelineservice.state.reads.TagWeek;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.state.values.Followees;

/**
 * Runs the real state machine, and keeps its timeline in one list in place of the disk. It finds
 * posts by looking at every index. So it is also the model that the real storage is compared with.
 * Any thread may call it.
 */
public final class MemoryTimeline {

  /** The producer of {@link #commit}, and its host, which no cluster has. */
  private static final long PRODUCER = 77;

  private static final int HOST = 99;

  private final StateMachine state = new StateMachine();
  private final LastingCommands lasting = new LastingCommands(state.community(), state.removals());
  private final List<List<Entry>> batches = new ArrayList<>();

  /** At position i: the entry with index i + 1, with all its texts. */
  private final List<Entry> entries = new ArrayList<>();

  private final NavigableSet<Long> slotEnds = new TreeSet<>();
  private final Map<Long, SortedSet<Long>> postings = new HashMap<>();

  /** By the index of each edited post: the index of its newest edit. */
  private final Map<Long, Long> newestEdits = new HashMap<>();

  private long edits;
  private int lookedAtMax = Integer.MAX_VALUE;
  private long tagsCountedUpTo;
  private long strangeWriters;

  /** Runs before each read of a run or of posts, and may throw as a disk does. */
  public volatile Runnable onRead = () -> {};

  /** Applies a batch as the next slot. */
  public synchronized AppliedSlot apply(List<Entry> batch) {
    AppliedSlot slot = state.apply(state.appliedSlot() + 1, batch);
    batches.add(batch);
    List<Entry> effective =
        EntryCodec.decode(EntryCodec.without(EntryCodec.encode(batch), slot.ineffective()));
    for (int i = 0; i < effective.size(); i++) {
      entries.add(effective.get(i));
      for (long key : slot.keys().get(i)) {
        postings.computeIfAbsent(key, _ -> new TreeSet<>()).add(slot.firstIndex() + i);
      }
    }
    for (Change change : slot.changes()) {
      if (change instanceof Change.PostEdited edited) {
        edit(edited.edit().index(), edited.index());
      }
    }
    slotEnds.add(slot.lastIndex());
    return slot;
  }

  /**
   * Moves a post into the lists of tags, notifications and pictures that its new text belongs to.
   */
  private void edit(long post, long edit) {
    edits++;
    newestEdits.put(post, edit);
    postings.forEach((key, list) -> {
      if (PostingKind.followsText(key)) {
        list.remove(post);
      }
    });
    for (long key :
        PostingKeys.of(post, entry(post), name -> state.community().users().idAt(name, edit))) {
      if (PostingKind.followsText(key)) {
        postings.computeIfAbsent(key, _ -> new TreeSet<>()).add(post);
      }
    }
  }

  /** Applies commands of signed-in users as the next slot, by a producer of its own. */
  public synchronized AppliedSlot commit(Command... commands) {
    return commit(true, Deed.NONE, commands);
  }

  /** Does the same for any sender. */
  public synchronized AppliedSlot commit(boolean authenticated, Deed deed, Command... commands) {
    if (!state.knows(PRODUCER)) {
      apply(Script.register(PRODUCER, HOST, 0));
    }
    List<Entry> batch = new ArrayList<>();
    for (Command command : commands) {
      long sequence = state.nextSequence(PRODUCER) + batch.size();
      batch.add(new Entry(PRODUCER, sequence, authenticated, deed, command));
    }
    return apply(batch);
  }

  /** Returns the state machine. The caller must not use it while another thread applies a slot. */
  public StateMachine state() {
    return state;
  }

  /** Returns the command at an index as it was applied, even if it was removed since. */
  public synchronized Command command(long index) {
    return entries.get((int) index - 1).command();
  }

  /** Returns the entry at an index without its removed texts, and a post with its newest text. */
  public synchronized Entry entry(long index) {
    Entry entry = entries.get((int) index - 1);
    boolean isRemoved =
        state.removals().hasText(index)
            || state.community().users().id(entry.command().user()) == Users.UNKNOWN
                && !(entry.command() instanceof Command.Report);
    if (isRemoved || entry.command() instanceof Command.EditPost edit && !counts(index, edit)) {
      return withoutTexts(entry);
    }
    if (!(newestEdits.containsKey(index)
        && entry.command() instanceof Command.Post post
        && command(newestEdits.get(index)) instanceof Command.EditPost edit)) {
      return entry;
    }
    return edit.removed()
        ? withoutTexts(entry)
        : new Entry(
            entry.producerId(),
            entry.sequence(),
            entry.authenticated(),
            entry.deed(),
            entry.group(),
            post.after(edit));
  }

  private boolean counts(long index, Command.EditPost edit) {
    return newestEdits.getOrDefault(edit.index(), 0L) == index && !isRemovedAlone(edit.index());
  }

  /** Returns what is left of an entry after its removal. */
  public static Entry withoutTexts(Entry entry) {
    byte[] left = EntryCodec.withoutTexts(EntryCodec.encode(List.of(entry)), (at, user) -> true);
    return EntryCodec.decode(left).get(0);
  }

  /** Lets each search for posts and each count of tags stop after so many indexes from now on. */
  public synchronized void lookAtMost(int indexes) {
    lookedAtMax = indexes;
  }

  /** Adds writers of no user, until the state machine has forgotten all present ones. */
  public synchronized void forgetWriters() {
    int nobody = Integer.MAX_VALUE;
    Change last = new Change.WriterForgotten(nobody, strangeWriters + 1, 0);
    do {
      for (int i = 0; i < 10_000; i++) {
        state.restorer().restore(new Change.WriterAdvanced(nobody, ++strangeWriters, 1, 0));
      }
    } while (!apply(List.of()).changes().contains(last));
  }

  /** Returns the reads of a replica that has applied everything. */
  public TimelineReads reads() {
    return reads(state::appliedIndex);
  }

  /**
   * Returns the reads of a replica that may lag. Its users and follows are the newest ones.
   *
   * @param appliedIndex the last index of any applied slot
   */
  public TimelineReads reads(LongSupplier appliedIndex) {
    return new Reads(appliedIndex);
  }

  private synchronized TimelineReads.Run run(long firstIndex, long upToIndex, int maxBytes) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    List<Entry> run = new ArrayList<>();
    for (long end : slotEnds.subSet(firstIndex, true, upToIndex, true)) {
      List<Entry> slot =
          LongStream.rangeClosed(firstIndex + run.size(), end).mapToObj(this::entry).toList();
      byte[] encoded = EntryCodec.encode(slot);
      if (!run.isEmpty() && bytes.size() + encoded.length > maxBytes) {
        break;
      }
      run.addAll(slot);
      bytes.writeBytes(encoded);
    }
    List<Integer> users =
        IntStream.range(0, run.size())
            .boxed()
            .flatMap(i ->
                run.get(i).command().users().stream()
                    .map(name -> state.community().users().idAt(name, firstIndex + i)))
            .toList();
    return new TimelineReads.Run(firstIndex, run.size(), bytes.toByteArray(), users);
  }

  private synchronized TimelineReads.Found posts(TimelineReads.Selection wanted) {
    Optional<Map<String, Long>> since = wanted.authors().map(this::byName);
    List<TimelineReads.IndexedPost> found = new ArrayList<>();
    long goOnAt = 0;
    long indexes = wanted.upToIndex() - wanted.behindIndex();
    for (long looked = 0; looked < indexes && found.size() < wanted.limit(); looked++) {
      long index =
          wanted.oldest() ? wanted.behindIndex() + 1 + looked : wanted.upToIndex() - looked;
      if (looked == lookedAtMax) {
        goOnAt = wanted.oldest() ? index - 1 : index;
        break;
      }
      GroupRef group = entries.get((int) index - 1).group();
      if (wanted.sources().have(index, group)
          && (since.isEmpty()
              || !group.isNone()
              || since.get().getOrDefault(actor(index), index) < index
              || hasTag(index, wanted.tags()))) {
        post(index, wanted.withBoosts())
            .filter(wanted.filter().orElse(any -> true))
            .ifPresent(found::add);
      }
    }
    if (!wanted.oldest()) {
      Collections.reverse(found);
    }
    return new TimelineReads.Found(found, goOnAt);
  }

  private Map<String, Long> byName(Followees authors) {
    Map<String, Long> since = new HashMap<>();
    for (int i = 0; i < authors.ids().length; i++) {
      since.put(state.community().users().name(authors.ids()[i]), authors.since()[i]);
    }
    return since;
  }

  private boolean hasTag(long index, Set<String> tags) {
    return !tags.isEmpty()
        && entry(index).command() instanceof Command.Post post
        && !Collections.disjoint(tags, TimelineSettings.tagsOf(post));
  }

  private String actor(long index) {
    return command(index).user();
  }

  /**
   * Returns the post at an index, or the one that is boosted there. It does not ask {@link
   * LastingCommands}, so that a comparison with the real storage checks that rule.
   */
  private Optional<TimelineReads.IndexedPost> post(long index, boolean withBoosts) {
    if (entry(index).shownCommand() instanceof Command.Post post) {
      return Optional.of(
          new TimelineReads.IndexedPost(index, post, Optional.empty(), entry(index).group()));
    }
    return withBoosts
            && command(index) instanceof Command.React boost
            && boost.kind() == Command.React.Kind.BOOST
            && !boost.isEnd()
            && !state.removals().hasText(index)
            && Stream.of(boost.name(), boost.author())
                .allMatch(name -> state.community().users().id(name) != Users.UNKNOWN)
            && entry(boost.index()).shownCommand() instanceof Command.Post post
        ? Optional.of(new TimelineReads.IndexedPost(index, post, Optional.of(boost)))
        : Optional.empty();
  }

  private synchronized List<Long> list(long key, TimelineReads.Lists wanted) {
    List<Long> all = new ArrayList<>(postings.getOrDefault(key, new TreeSet<>()));
    if (!wanted.oldest()) {
      Collections.reverse(all);
    }
    return all.stream()
        .filter(index -> index > wanted.behindIndex() && index <= wanted.upToIndex())
        .filter(index ->
            PostingKind.DELETED_REPLIES.has(key)
                ? !lasts(index)
                : PostingKind.DEEDS.has(key) || !isRemovedAlone(index))
        .filter(index -> !PostingKind.hasResponses(key) || lasts(index))
        .limit(wanted.limit())
        .toList();
  }

  private synchronized int length(long key, long upToIndex) {
    boolean areResponses = PostingKind.hasResponses(key);
    return (int)
        postings.getOrDefault(key, new TreeSet<>()).stream()
            .filter(index -> index <= upToIndex && (!areResponses || lasts(index)))
            .count();
  }

  private synchronized TagWeek.Progress countMoreTags() {
    tagsCountedUpTo = Math.min(entries.size(), tagsCountedUpTo + lookedAtMax);
    return tagsCountedUpTo < entries.size() ? TagWeek.Progress.COUNTING : TagWeek.Progress.COMPLETE;
  }

  private synchronized TagWeek.Day tagDay(String tag, int day, Set<Integer> hiddenAuthors) {
    List<Integer> authors = new ArrayList<>();
    for (long index : postings.getOrDefault(PostingKind.tag(tag), new TreeSet<>())) {
      if (index <= tagsCountedUpTo
          && entry(index).command() instanceof Command.Post post
          && TimeUnit.MILLISECONDS.toDays(post.timeMs()) == day) {
        authors.add(state.community().users().idAt(post.author(), index));
      }
    }
    authors.removeAll(hiddenAuthors);
    return new TagWeek.Day(authors.size(), Set.copyOf(authors).size());
  }

  private boolean lasts(long index) {
    return lasting.has(index, entries.get((int) index - 1));
  }

  private boolean isRemovedAlone(long index) {
    return state.removals().hasText(index);
  }

  private synchronized List<TimelineReads.Slot> slots(long fromSlot, int maxBytes) {
    List<TimelineReads.Slot> found = new ArrayList<>();
    int bytes = 0;
    for (long slot = fromSlot; slot <= batches.size() && bytes <= maxBytes; slot++) {
      List<Entry> batch = batches.get((int) slot - 1);
      byte[] encoded = EntryCodec.encode(batch);
      bytes += encoded.length;
      found.add(new TimelineReads.Slot(slot, "1@1", batch.size(), encoded, false));
    }
    return found;
  }

  /** What one replica reads. */
  private final class Reads implements TimelineReads {
    private final LongSupplier appliedIndex;

    Reads(LongSupplier appliedIndex) {
      this.appliedIndex = appliedIndex;
    }

    @Override
    public long appliedIndex() {
      synchronized (MemoryTimeline.this) {
        return appliedIndex.getAsLong();
      }
    }

    @Override
    public int format() {
      synchronized (MemoryTimeline.this) {
        return state.format();
      }
    }

    @Override
    public long removals() {
      synchronized (MemoryTimeline.this) {
        return state.removals().count() + edits;
      }
    }

    @Override
    public Run run(long fromIndex, int maxBytes) {
      onRead.run();
      if (fromIndex < 1 || fromIndex > appliedIndex()) {
        throw new AssertionError("Not applied: " + fromIndex + " of " + appliedIndex());
      }
      return MemoryTimeline.this.run(fromIndex, appliedIndex(), maxBytes);
    }

    @Override
    public Found posts(Selection wanted) {
      onRead.run();
      return MemoryTimeline.this.posts(wanted);
    }

    @Override
    public List<List<Long>> lists(Lists wanted) {
      return Arrays.stream(wanted.keys()).mapToObj(key -> list(key, wanted)).toList();
    }

    @Override
    public int[] lengths(long[] keys, long upToIndex) {
      return Arrays.stream(keys).mapToInt(key -> length(key, upToIndex)).toArray();
    }

    @Override
    public List<TagWeek> tagWeeks(List<String> tags, int firstDay, Set<Integer> hiddenAuthors) {
      TagWeek.Progress progress = countMoreTags();
      return tags.stream()
          .map(tag ->
              IntStream.range(firstDay, firstDay + TagWeek.DAYS)
                  .mapToObj(day -> tagDay(tag, day, hiddenAuthors))
                  .toList())
          .map(days -> new TagWeek(days, progress))
          .toList();
    }

    @Override
    public List<IndexedEntry> commands(SortedSet<Long> indexes) {
      long last = appliedIndex();
      return indexes.stream()
          .filter(index -> index >= 1 && index <= last && lasts(index))
          .map(index -> new IndexedEntry(index, entry(index)))
          .toList();
    }

    @Override
    public Entry withoutTexts(long index) {
      return MemoryTimeline.withoutTexts(entry(index));
    }

    @Override
    public Community community() {
      return state.community();
    }

    @Override
    public long hashAt(long slot) {
      return slot | 1;
    }

    @Override
    public long erasingSlot() {
      return 0;
    }

    @Override
    public List<Slot> slots(long fromSlot, int maxBytes) {
      return MemoryTimeline.this.slots(fromSlot, maxBytes);
    }
  }
}
