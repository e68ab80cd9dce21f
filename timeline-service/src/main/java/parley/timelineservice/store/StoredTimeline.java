package parley.timelineservice.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.agrona.collections.LongArrayList;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.Hash64;
import parley.log.PostingKind;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.collections.TopIndexes;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.core.Removals;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TagWeek;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.state.values.Followees;
import parley.timelineservice.store.postings.PostingIndex;
import parley.timelineservice.store.search.Machine;
import parley.timelineservice.store.search.PendingChanges;
import parley.timelineservice.store.search.SearchIndexer;
import parley.timelineservice.store.tables.EditedTexts;
import parley.timelineservice.store.tables.EffectiveSlot;
import parley.timelineservice.store.tables.LogDamage;
import parley.timelineservice.store.tables.ReplicaDatabase;
import parley.timelineservice.store.tables.ReplicaRow;

/**
 * The applied timeline for readers. The newest slots come from memory, all others from the files.
 *
 * <p>Any thread may read, unless it is interrupted. Only the replica's loop calls {@link #applied}.
 * That never uses the disk, and waits at most microseconds for a reader. A reader sees nothing of a
 * slot before {@code applied} has taken all of it.
 */
public final class StoredTimeline implements TimelineReads {

  private static final long RECENT_BYTES = 16L << 20;
  private static final int TAGS_HEAP_SHARE = 20;

  private final ReplicaDatabase database;
  private final PostingIndex postings;
  private final RecentSlots recent;
  private final EditedPosts edited;
  private final Community community;
  private final Removals removals;
  private final CommandReader.PostCache posts = new CommandReader.PostCache();

  /** The steps that have closed sheets. They never change, and each calendar reads hundreds. */
  private final Cache<Long, Entry> closings =
      Caffeine.newBuilder().executor(Runnable::run).maximumSize(10_000).build();

  private final PendingChanges changes;
  private final ReplyLists replies;
  private final TagCounts tagCounts;

  /** The digests by slot, from some stored slot on. */
  private final NavigableMap<Long, Long> digests = new ConcurrentSkipListMap<>();

  /** Null in tools, which keep no search index. */
  private volatile SearchIndexer indexer;

  private volatile long appliedSlot;
  private volatile long appliedIndex;
  private volatile int format;
  private volatile long erasingSlot;

  /** Begins with the slots that the database has applied. */
  StoredTimeline(ReplicaDatabase database) {
    this.database = database;
    postings = database.postings();
    community = database.timeline().community();
    removals = database.timeline().removals();
    recent = new RecentSlots(RECENT_BYTES, () -> database.stored().progress().appliedIndex());
    edited = new EditedPosts(database);
    appliedSlot = database.stored().progress().appliedSlot();
    erasingSlot = appliedSlot;
    appliedIndex = database.stored().progress().appliedIndex();
    format = database.stored().progress().logFormat();
    changes = new PendingChanges(appliedIndex);
    replies = new ReplyLists(postings, this::isDeletedPost);
    tagCounts =
        new TagCounts(
            postings,
            community,
            this::readableAt,
            this::isDeletedPost,
            Runtime.getRuntime().maxMemory() / TAGS_HEAP_SHARE);
  }

  /**
   * Creates the indexer that searches use from now on. Call it once. The caller runs and closes it.
   */
  public SearchIndexer indexIn(Path folder, Machine machine) {
    indexer = new SearchIndexer(folder, this, this::storedLog, changes, machine);
    return indexer;
  }

  /** Returns what is known of damaged batches. */
  public LogDamage damage() {
    return database.damage();
  }

  @Override
  public void requireUndamaged() {
    damage().requireNone();
  }

  @Override
  public void requireListed(long afterIndex, long upToIndex) {
    if (postings.hasGap(afterIndex, upToIndex)) {
      requireUndamaged();
    }
  }

  @Override
  public <T> Optional<T> skippingDamage(Supplier<T> read) {
    return damage().skipping(read::get);
  }

  private SearchIndexer.StoredLog storedLog() {
    ReplicaRow row = database.stored();
    return new SearchIndexer.StoredLog(
        row.incarnation(),
        row.progress().logFormat(),
        row.progress().appliedIndex(),
        row.entriesEnd());
  }

  @Override
  public SearchStatus searchStatus() {
    return indexer == null ? TimelineReads.super.searchStatus() : indexer.status();
  }

  /**
   * Takes the next applied slot. Its batch is durable already. The caller hands its effects to
   * {@link ReplicaStorage#write}, now or later.
   */
  public void applied(AppliedSlot slot, Batch batch) {
    if (slot.slot() != appliedSlot + 1) {
      throw new IllegalStateException("slot " + slot.slot() + " applied after " + appliedSlot);
    }
    format = slot.format();
    if (slot.count() > 0) {
      digests.put(slot.slot(), slot.digest());
      postings.add(slot.keys());
      recent.add(
          EffectiveSlot.of(
              slot.slot(), slot.firstIndex(), slot.count(), batch.bytes(), slot.ineffective()));
      edited.applied(slot);
      changes.applied(slot);
      slot.changes().forEach(this::noteChange);
    }
    appliedSlot = slot.slot();
    appliedIndex = slot.lastIndex();
  }

  private void noteChange(Change change) {
    if (change instanceof Change.UserRemoved user) {
      postings.removedAuthors().add(user.id());
    } else if (change instanceof Change.TextRemoved text) {
      postings.journal().add(text.index());
    } else if (change instanceof Change.PostEdited post) {
      postings.journal().add(post.edit().index());
    }
  }

  /**
   * Forgets the texts at these indexes. The log has erased them, although nobody has removed their
   * commands.
   */
  void erased(Set<Long> indexes) {
    indexes.forEach(recent::erase);
  }

  @Override
  public long appliedIndex() {
    return appliedIndex;
  }

  @Override
  public int format() {
    return format;
  }

  @Override
  public long removals() {
    return removals.count() + edited.count();
  }

  @Override
  public Run run(long fromIndex, int maxBytes) {
    requireApplied(fromIndex);
    List<EffectiveSlot> slots = slotsFrom(fromIndex, true, maxBytes);
    EffectiveSlot first = slots.get(0);
    int skipped = Math.toIntExact(fromIndex - first.firstIndex());
    byte[] rest = EntryCodec.withoutFirst(shown(first), skipped);
    if (slots.size() == 1) {
      return run(fromIndex, rest);
    }
    ByteArrayOutputStream run = new ByteArrayOutputStream(maxBytes);
    run.writeBytes(rest);
    for (EffectiveSlot slot : slots.subList(1, slots.size())) {
      run.writeBytes(shown(slot));
    }
    return run(fromIndex, run.toByteArray());
  }

  @Override
  public boolean isInMemory(long fromIndex) {
    return fromIndex > database.stored().progress().appliedIndex();
  }

  /** Puts in the texts of edits. Ends early if they add too much. */
  private Run run(long firstIndex, byte[] stored) {
    List<Entry> entries = EntryCodec.decode(stored);
    Map<Integer, Command.EditPost> texts = new HashMap<>();
    int count = 0;
    for (int grown = 0; count < entries.size() && grown < EditedTexts.GROWTH_BYTES_MAX; count++) {
      Optional<Command.EditPost> text = edited.textFor(firstIndex + count, entries.get(count));
      if (text.isPresent()) {
        texts.put(count, text.get());
        grown += EditedTexts.growth(text.get());
      }
    }
    if (texts.isEmpty()) {
      return run(firstIndex, stored, entries);
    }
    byte[] newest = EntryCodec.withEdits(EntryCodec.part(stored, 0, count), texts);
    return run(firstIndex, newest, EntryCodec.decode(newest));
  }

  private Run run(long firstIndex, byte[] encoded, List<Entry> entries) {
    List<Integer> users = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      for (String name : entries.get(i).command().users()) {
        users.add(community.users().idAt(name, firstIndex + i));
      }
    }
    return new Run(firstIndex, entries.size(), encoded, users);
  }

  /**
   * Returns a slot's entries without removed texts. The disk learns of a removal a moment later,
   * and slots in memory never do.
   */
  private byte[] shown(EffectiveSlot slot) {
    return removals.count() == 0
        ? slot.entries()
        : EntryCodec.withoutTexts(
            slot.entries(),
            (position, author) ->
                removals.hasText(slot.firstIndex() + position)
                    || community.users().id(author) == Users.UNKNOWN);
  }

  @Override
  public Found posts(Selection wanted) {
    if (wanted.upToIndex() <= wanted.behindIndex() || wanted.limit() == 0) {
      return new Found(List.of(), 0);
    }
    requireApplied(wanted.upToIndex());
    PostSearch.Candidates ofAuthors =
        (behind, upTo, into) -> offerPosts(wanted, behind, upTo, into);
    Optional<Found> found =
        indexer == null
            ? Optional.empty()
            : indexer.search(
                wanted,
                candidates ->
                    newSearch(wanted)
                        .search(
                            (behind, upTo, into) ->
                                candidates.offer(
                                    behind, upTo, index -> isFrom(wanted.sources(), index), into),
                            candidates.indexedUpTo(),
                            ofAuthors));
    Found page = found.orElseGet(() -> newSearch(wanted).scan(ofAuthors));
    if (wanted.limit() == 1 && damage().isFound()) {
      // Frontends look up a single post like this. It must fail rather than look deleted, because a
      // repair brings it back.
      newReader().entryAt(wanted.upToIndex());
    }
    return page;
  }

  private boolean isFrom(Sources sources, long index) {
    Entry entry = readableAt(index);
    return entry != null && sources.have(index, entry.group());
  }

  /** Returns null for an entry that is removed, or lost to damage. */
  private Entry readableAt(long index) {
    return damage().skipping(() -> newReader().entryAt(index)).orElse(null);
  }

  private PostSearch newSearch(Selection wanted) {
    return new PostSearch(
        wanted, this::slotsFrom, this::newReader, removals, damage(), skipToPosts(wanted));
  }

  private LongUnaryOperator skipToPosts(Selection wanted) {
    if (wanted.authors().isPresent() || wanted.withBoosts() || !postings.hasAllRegions()) {
      return index -> index;
    }
    boolean onlyPublic =
        !wanted.sources().withAllGroups() && wanted.sources().groups().ids().length == 0;
    return index -> postings.postRegions().nearest(index, wanted.oldest(), onlyPublic);
  }

  private void offerPosts(Selection wanted, long behindIndex, long upToIndex, TopIndexes into) {
    LongArrayList keys = new LongArrayList();
    LongArrayList behind = new LongArrayList();
    BiConsumer<PostingKind, Followees> addLists =
        (kind, owners) -> {
          for (int i = 0; i < owners.ids().length; i++) {
            keys.addLong(kind.key(owners.ids()[i]));
            behind.addLong(Math.max(behindIndex, owners.since()[i]));
          }
        };
    if (wanted.sources().withPublic()) {
      addLists.accept(PostingKind.POSTS, wanted.authors().orElseThrow());
      if (wanted.withBoosts()) {
        addLists.accept(PostingKind.BOOSTED, wanted.authors().orElseThrow());
      }
    }
    addLists.accept(PostingKind.GROUP, wanted.sources().groups());
    postings.parts().search(keys.toLongArray(), behind.toLongArray(), upToIndex, position -> into);
    if (!wanted.tags().isEmpty()) {
      long[] tags = wanted.tags().stream().mapToLong(PostingKind::tag).toArray();
      lists(new Lists(tags, behindIndex, upToIndex, into.limit(), wanted.oldest()))
          .forEach(list -> list.forEach(into::offer));
    }
  }

  @Override
  public List<List<Long>> lists(Lists wanted) {
    long[] keys = wanted.keys();
    if (wanted.upToIndex() <= wanted.behindIndex() || wanted.limit() == 0) {
      return Collections.nCopies(keys.length, List.of());
    }
    requireApplied(wanted.upToIndex());
    long[] plain = Arrays.stream(keys).filter(key -> !ReplyLists.handles(key)).toArray();
    List<TopIndexes> found = new ArrayList<>(plain.length);
    for (long key : plain) {
      found.add(top(wanted, hidden(key)));
    }
    long[] behind = new long[plain.length];
    Arrays.fill(behind, wanted.behindIndex());
    postings.parts().search(plain, behind, wanted.upToIndex(), found::get);

    List<List<Long>> lists = new ArrayList<>(keys.length);
    int next = 0;
    for (long key : keys) {
      lists.add(
          ReplyLists.handles(key)
              ? replies.read(key, wanted)
              : withEdited(wanted, key, found.get(next++).inOrder()));
    }
    return lists;
  }

  private static TopIndexes top(Lists wanted, LongPredicate hidden) {
    return wanted.oldest()
        ? TopIndexes.lowest(wanted.limit(), hidden)
        : TopIndexes.highest(wanted.limit(), hidden);
  }

  /** Adds the edited posts that belong in a list now, at their own indexes. */
  private List<Long> withEdited(Lists wanted, long key, List<Long> found) {
    if (!PostingKind.followsText(key)) {
      return found;
    }
    // An edit comes after its post. So a full page of the newest needs no edits before its end.
    boolean endsEarly = !wanted.oldest() && found.size() == wanted.limit();
    long behind = endsEarly ? found.get(found.size() - 1) : wanted.behindIndex();
    TopIndexes all = top(wanted, removals::hasText);
    found.forEach(all::offer);
    edited.offerInList(key, behind, wanted.upToIndex(), all);
    return all.inOrder();
  }

  /**
   * Returns which indexes to leave out of a list. A deed stays, even without its text. An edited
   * post is listed by its newest edit alone.
   */
  private LongPredicate hidden(long key) {
    if (PostingKind.DEEDS.has(key)) {
      return index -> false;
    }
    if (PostingKind.followsText(key)) {
      return index -> removals.hasText(index) || edited.has(index);
    }
    return removals::hasText;
  }

  private boolean isDeletedPost(long index) {
    return removals.hasText(index) || postings.removedAuthors().hasPost(index);
  }

  @Override
  public int[] lengths(long[] keys, long upToIndex) {
    int[] lengths = postings.parts().count(keys, upToIndex);
    for (int i = 0; i < keys.length; i++) {
      if (lengths[i] > 0 && PostingKind.hasResponses(keys[i])) {
        lengths[i] = replies.count(keys[i], lengths[i], Math.min(upToIndex, appliedIndex));
      }
    }
    return lengths;
  }

  @Override
  public List<TagWeek> tagWeeks(List<String> tags, int firstDay, Set<Integer> hiddenAuthors) {
    return tagCounts.weeks(tags, firstDay, hiddenAuthors, appliedIndex);
  }

  @Override
  public List<IndexedEntry> commands(SortedSet<Long> indexes) {
    CommandReader reader = newReader();
    List<IndexedEntry> found = new ArrayList<>();
    for (long index : indexes.subSet(1L, appliedIndex + 1)) {
      Entry entry = reader.entryAt(index);
      if (entry != null) {
        found.add(new IndexedEntry(index, entry));
      }
    }
    return found;
  }

  @Override
  public Entry withoutTexts(long index) {
    requireApplied(index);
    Entry entry = closings.getIfPresent(index);
    if (entry == null) {
      entry = slotsFrom(index, true, 0).get(0).withoutTexts(index).entryAt(index);
      if (entry.command() instanceof Command.Step step && step.action().hasClose()) {
        closings.put(index, entry);
      }
    }
    return entry;
  }

  private CommandReader newReader() {
    return new CommandReader(posts, this::around, edited, community, removals);
  }

  private EffectiveSlot around(long index) {
    List<EffectiveSlot> found = recent.from(index, true, 0);
    return found.isEmpty() ? database.around(index) : found.get(0);
  }

  private List<EffectiveSlot> slotsFrom(long index, boolean up, long maxBytes) {
    List<EffectiveSlot> found = recent.from(index, up, maxBytes);
    return found.isEmpty() ? database.effectiveSlots(index, up, maxBytes) : found;
  }

  private void requireApplied(long index) {
    if (index < 1 || index > appliedIndex) {
      throw new IllegalArgumentException(
          "index " + index + " is not applied; the applied index is " + appliedIndex);
    }
  }

  @Override
  public int postCount(int user) {
    postings.awaitCounts();
    return community.posts().countOf(user);
  }

  @Override
  public Community community() {
    return community;
  }

  @Override
  public List<Slot> slots(long fromSlot, int maxBytes) {
    return database.slots(fromSlot, appliedSlot, maxBytes).stream()
        .map(row ->
            new Slot(
                row.slot(),
                row.epoch().toString(),
                row.batch().count(),
                row.batch().bytes(),
                row.epoch().isRestored()))
        .toList();
  }

  @Override
  public long hashAt(long slot) {
    if (slot > appliedSlot) {
      return 0;
    }
    Map.Entry<Long, Long> known = digests.floorEntry(slot);
    return Hash64.mix(slot ^ (known != null ? known.getValue() : database.digestAtSlot(slot))) | 1;
  }

  /** Must precede the transaction that stores the effects of this slot. */
  void beforeStoring(AppliedSlot slot) {
    digests.headMap(database.stored().progress().appliedSlot()).clear();
    erasingSlot = slot.slot();
    for (Change change : slot.changes()) {
      // No removal hides this part from readers, so memory loses it when the disk does.
      if (change instanceof Change.SignUpPartReplaced signUp) {
        recent.erase(signUp.index(), signUp.part());
      }
    }
  }

  @Override
  public long erasingSlot() {
    return erasingSlot;
  }
}
