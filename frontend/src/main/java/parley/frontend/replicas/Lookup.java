package parley.frontend.replicas;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.Lists;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.NoticeGroup;
import parley.log.PostCommands.React;
import parley.log.PostingKind;
import parley.proto.store.HistoryRequest;
import parley.proto.store.IndexedEntry;
import parley.proto.store.LookupReply;
import parley.proto.store.LookupRequest;
import parley.proto.store.PostRules;
import parley.proto.store.Postings;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;
import parley.proto.store.StoreGrpc;
import parley.proto.store.ThreadCursor;

/**
 * A query of a replica's posting index. The answer has lists of indexes, and also the commands at
 * these indexes. It covers the timeline that this frontend has applied. Use an object only once.
 */
public final class Lookup extends Query<Lookup.Found> {
  /** The highest limit that replicas accept for one list. */
  private static final int LIMIT_MAX = 1_024;

  private static final int SHORT_LIST = 16;

  private final LookupRequest.Builder request =
      LookupRequest.newBuilder().setLimit(1).setWithCommands(true);

  private long upToIndex = Long.MAX_VALUE;
  private int expectedLength = Integer.MAX_VALUE;

  /**
   * A replica's answer, with its commands decoded.
   *
   * @param entries by index, without removed ones and without reactions to removed posts
   * @param commands the same as readers see them
   * @param lengths by the keys in the calls of {@link Lookup#length}
   */
  public record Found(
      LookupReply reply,
      Map<Long, Entry> entries,
      NavigableMap<Long, Command> commands,
      Map<Long, Integer> lengths,
      boolean hasRules) {
    static Found of(LookupRequest request, LookupReply reply) {
      Found found =
          new Found(
              reply, new HashMap<>(), new TreeMap<>(), new HashMap<>(), request.getWithRules());
      for (int i = 0; i < reply.getLengthsCount(); i++) {
        found.lengths.put(request.getCountedKeys(i), reply.getLengths(i));
      }
      for (IndexedEntry stored : reply.getCommandsList()) {
        Entry entry = EntryCodec.entry(stored.getEntry());
        found.entries.put(stored.getIndex(), entry);
        found.commands.put(stored.getIndex(), entry.shownCommand());
      }
      return found;
    }

    /** Returns the lists, in the order of the calls of {@link Lookup#list}. */
    public List<List<Long>> lists() {
      return Lists.transform(reply.getListsList(), Postings::getIndexesList);
    }

    /** Returns the first post of a post's thread, if the question was {@link Lookup#withRoots}. */
    public long root(long post) {
      return reply.getRootsOrDefault(post, post);
    }

    /**
     * Returns the rules for the post or boost at an index.
     *
     * @throws IllegalStateException if the query was not {@link Lookup#rules}
     */
    public PostRules rules(long index) {
      checkState(hasRules, "the lookup has not asked for the rules of index %s", index);
      return reply.getRulesOrDefault(index, PostRules.getDefaultInstance());
    }

    /** Returns the length of a list that the question has counted. */
    public int length(long key) {
      return lengths.get(key);
    }

    /** Returns the group of the command at an index, or {@link GroupRef#NONE}. */
    public GroupRef group(long index) {
      return entries.containsKey(index) ? entries.get(index).group().at(index) : GroupRef.NONE;
    }

    /** Does the same for a reported post, see {@link Lookup#withReportedGroups}. */
    public GroupRef reportedGroup(long post) {
      return GroupRef.of(reply.getReportedGroupsOrDefault(post, GroupRef.NONE.message()));
    }

    /** Returns the post at exactly this index. */
    public Optional<LoggedPost> logged(long index) {
      return commands.get(index) instanceof Command.Post post
          ? Optional.of(new LoggedPost(index, post, group(index)))
          : Optional.empty();
    }

    /** Returns the post that a user means by this index, which may be the index of a boost. */
    public PostPlace post(long index) {
      Command command = commands.get(index);
      if (command instanceof Command.Post post) {
        return new PostPlace(index, post.author(), group(index));
      }
      return command instanceof React react && react.kind() == React.Kind.BOOST && !react.isEnd()
          ? new PostPlace(react.index(), react.author(), group(index))
          : PostPlace.NONE;
    }
  }

  /** Asks for the commands at up to 1,024 indexes. Without an index, it asks no replica. */
  public static Query<Found> of(Collection<Long> indexes) {
    return at(indexes, false);
  }

  /** Does the same, and also asks whether the reader may answer and quote these posts. */
  public static Query<Found> rules(Collection<Long> indexes) {
    return at(indexes, true);
  }

  private static Query<Found> at(Collection<Long> indexes, boolean withRules) {
    Lookup lookup = new Lookup().commands(indexes);
    lookup.request.setWithRules(withRules);
    return indexes.isEmpty()
        ? Query.answered(Found.of(lookup.request.build(), LookupReply.getDefaultInstance()))
        : lookup;
  }

  /** Asks for the post at exactly this index. */
  public static Query<Optional<LoggedPost>> post(long index) {
    return new Lookup().command(index).map(found -> found.logged(index));
  }

  /** Asks for the last post or message of a writer. Only a host may ask. */
  Lookup writer(String author, long id) {
    request.getWriterBuilder().setAuthor(author).setId(id);
    return this;
  }

  /** Asks for the newest index of this list, or for the {@link #part} of it. */
  public Lookup list(long key) {
    request.addKeys(key);
    return this;
  }

  /**
   * Asks for a part of each list instead of its newest index.
   *
   * @param upToIndex {@link Long#MAX_VALUE} for the newest applied index
   * @param oldest true for the oldest indexes of this part, oldest first; false for the newest,
   *     newest first
   * @param limit the limit for each list; all lists together may have 16,384
   */
  public Lookup part(long behindIndex, long upToIndex, boolean oldest, int limit) {
    request.setBehindIndex(behindIndex).setOldest(oldest).setLimit(limit);
    this.upToIndex = upToIndex;
    return this;
  }

  /** Declares that the lists rarely reach their limit, so more such queries share a call. */
  public Lookup usuallyShort() {
    expectedLength = SHORT_LIST;
    return this;
  }

  /** Asks how many indexes this list has. */
  public Lookup length(long key) {
    request.addCountedKeys(key);
    return this;
  }

  /** Asks for the results of the poll in the post at this index. */
  public Lookup poll(long index) {
    request.addPolls(index);
    return this;
  }

  /** Asks for the {@link #part} of a poll's voters. Only a host may ask. */
  public Lookup votersOf(long index) {
    request.setVotersOf(index);
    return this;
  }

  /** Asks for a part of the sign-up sheet at an index. See {@link SheetRequest}. */
  public static Query<SheetReply> sheet(long index, SheetRequest.Part part, long from, int limit) {
    return sheets(
        SheetRequest.newBuilder().setIndex(index).setPart(part).setFrom(from).setLimit(limit));
  }

  /** Asks for the sheets or the series that concern the caller. */
  public static Query<SheetReply> sheets(SheetRequest.Builder which) {
    Lookup lookup = new Lookup();
    lookup.request.setSheet(which);
    return lookup.map(found -> found.reply.getSheet());
  }

  /** Asks for one post, and how each of at most 1,024 users sees it. Only a host may ask. */
  public Lookup postFor(long index, List<String> readers) {
    request.addAllPostReaders(readers);
    return command(index);
  }

  /** Asks for the commands at these indexes. */
  public Lookup commands(Collection<Long> indexes) {
    request.addAllIndexes(indexes);
    return this;
  }

  /** Asks for the command at this index. */
  public Lookup command(long index) {
    request.addIndexes(index);
    return this;
  }

  /**
   * Asks for whole threads: in lists of replies, each reply is followed by its own replies, and so
   * on. A single post brings the posts above it.
   */
  public Lookup withThreads() {
    request.setWithThreads(true);
    return this;
  }

  /** Asks for the next replies of the one thread among the lists, at most 4,096. */
  public Lookup threadSlice(long upToIndex, ThreadCursor cursor, int size) {
    request.setThreadCursor(cursor).setThreadEnd(size);
    return withThreads().part(0, upToIndex, true, Math.min(size, LIMIT_MAX));
  }

  /**
   * Narrows a list of notifications. The list may have more, so the caller must also filter.
   *
   * @param grouped of these kinds, only the first member of each group is needed
   * @param groupKey the only {@link NoticeGroup} that is needed; empty for all
   */
  public Lookup notices(List<PostingKind> kinds, List<PostingKind> grouped, String groupKey) {
    request
        .getNoticeFilterBuilder()
        .addAllKinds(kinds.stream().map(PostingKind::ordinal).toList())
        .addAllGroupedKinds(grouped.stream().map(PostingKind::ordinal).toList())
        .setGroup(groupKey);
    return this;
  }

  /**
   * Asks for summaries of groups of the reader's notifications. The {@link #part} is their page.
   */
  public Lookup summaries(Collection<String> groupKeys, long clearedIndex) {
    request.getNoticeGroupsBuilder().addAllKeys(groupKeys).setClearedIndex(clearedIndex);
    return this;
  }

  /** Asks for the first post of the thread of each post in the answer. */
  public Lookup withRoots() {
    request.setWithRoots(true);
    return this;
  }

  /**
   * Asks for a last list with the posts of some followed users, unless there are none.
   *
   * @param since by the id of each user, the index of the reader's alert
   */
  public Lookup postAlerts(Map<Integer, Long> since) {
    request.putAllPostAlerts(since);
    return this;
  }

  /**
   * Asks for the audience of each post that a report in the answer names, and whether it is
   * deleted.
   */
  public Lookup withReportedGroups() {
    request.setWithReportedGroups(true);
    return this;
  }

  /** Asks for the posts behind the reactions and corrections in the lists. */
  public Lookup withPosts() {
    request.setWithPosts(true);
    return this;
  }

  /** Asks for the reader's talks. The {@link #part} selects among them by their last messages. */
  public Lookup talks() {
    request.getTalksBuilder();
    return this;
  }

  /** Asks only how many of the reader's talks are unread. */
  public Lookup unreadTalks() {
    return talks().part(0, 0, false, 0);
  }

  /** Asks for the reader's talks by their news, and leaves out talks without news. */
  public Lookup talksWithNews() {
    request.getTalksBuilder().setByNews(true);
    return withoutUnread(true);
  }

  /** Saves the count of the unread talks, which reads up to 100 of them. */
  public Lookup withoutUnread(boolean isLeftOut) {
    request.getTalksBuilder().setWithoutUnread(isLeftOut);
    return this;
  }

  /** Asks for the reader's talk with this id, which is at least 1. */
  public Lookup talk(long id) {
    request.getTalksBuilder().setTalk(id);
    return this;
  }

  /** Asks for the reader's newest talk with exactly these others, who are at least one. */
  public Lookup talkWith(List<String> others) {
    request.getTalksBuilder().addAllOthers(others);
    return this;
  }

  /** Asks only for the posts of 1 to 100 tags on the seven days from this one, since 1970. */
  public Lookup tagWeeks(List<String> tags, int firstDay) {
    request.addAllCountedTags(tags).setFirstDay(firstDay);
    return this;
  }

  /** Asks for the reply's {@code page}. */
  public Lookup details(HistoryRequest.Details details) {
    request.setDetails(details);
    return this;
  }

  /** Lets the lists reach to the replica's applied index, which may be ahead of this frontend. */
  public Lookup openEnded(boolean isOpen) {
    request.setOpenEnded(isOpen);
    return this;
  }

  @Override
  void start(ReplicaReader.Asker asker, Consumer<Found> then) {
    if (request.hasDetails()) {
      request.getDetailsBuilder().setAppliedIndex(asker.asOf());
    }
    LookupRequest sent =
        request
            .setAppliedIndex(asker.asOf())
            .setUpToIndex(upToIndex == Long.MAX_VALUE ? asker.asOf() : upToIndex)
            .setCaller(asker.reader().caller())
            .setScoped(asker.reader().isScoped())
            .setViewer(asker.reader().muting())
            .setWithMessages(asker.reader().readsMessages())
            .setWithGroups(asker.reader().readsGroups())
            .setNowMs(asker.nowMs())
            .build();
    int weight =
        1
            + sent.getKeysCount() * Math.min(sent.getLimit(), expectedLength)
            + sent.getIndexesCount()
            + sent.getSheet().getLimit();
    Queries.call(StoreGrpc.getLookupMethod(), weight, any -> sent)
        .flatMap(reply -> Queries.whenApplied(reply.getIndex(), reply))
        .start(asker, reply -> then.accept(Found.of(sent, reply)));
  }
}
