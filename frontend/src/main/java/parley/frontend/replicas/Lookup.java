package parley.frontend.replicas;

import com.google.common.collect.Maps;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import parley.log.Command;
import parley.log.Command.React;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.NoticeGroup;
import parley.log.PostingKind;
import parley.proto.store.LookupReply;
import parley.proto.store.LookupRequest;
import parley.proto.store.Postings;

/**
 * A question to a replica's posting index. The answer has lists of indexes, and also the commands
 * at these indexes. Use an object only once.
 */
public final class Lookup {
  /** The highest limit that replicas accept for one list. */
  private static final int LIMIT_MAX = 1_024;

  private final LookupRequest.Builder request;

  /**
   * The answer of a replica.
   *
   * @param lists in the order of the calls of {@link #list}
   * @param lengths by the keys in the calls of {@link Lookup#length}
   * @param commands commands by index, without removed ones and without reactions to removed posts
   * @param deeds the deeds of those commands that have one, by index
   * @param groups the same for their groups
   * @param cutBehind the answer was too large, and lacks the commands behind this index; 0 if it
   *     has all
   * @param gaps the deleted replies that link other posts of a thread, each with the post that it
   *     answered
   * @param roots see {@link #root}
   * @param polls by post, without deleted and hidden ones
   * @param threadNext see {@link Lookup#threadAfter}; empty if an older replica has ignored that
   * @param summaries by the keys of {@link Lookup#summaries}; empty from an older replica
   * @param muted the indexes of {@link Lookup#command} whose users the reader has muted; likewise
   */
  public record Found(
      List<List<Long>> lists,
      Map<Long, Integer> lengths,
      NavigableMap<Long, Command> commands,
      Map<Long, Deed> deeds,
      Map<Long, GroupRef> groups,
      long cutBehind,
      Map<Long, Long> gaps,
      Map<Long, Long> roots,
      Map<Long, PollResults> polls,
      Optional<ThreadCursor> threadNext,
      Map<String, NoticeSummary> summaries,
      List<Long> muted) {
    /** Returns the first post of a post's thread, if the question was {@link Lookup#withRoots}. */
    public long root(long post) {
      return roots.getOrDefault(post, post);
    }

    /** Returns the length of a list that the question has counted. */
    public int length(long key) {
      return lengths.get(key);
    }

    /** Returns the group of the command at an index, or {@link GroupRef#NONE}. */
    public GroupRef group(long index) {
      return groups.getOrDefault(index, GroupRef.NONE);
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

  /**
   * A position in a thread's reading order: after the reply at an index.
   *
   * @param skipsReplies whether it is also after the replies below that one
   */
  public record ThreadCursor(long index, boolean skipsReplies) {
    /** The start of a thread in a question, and its end in an answer. */
    public static final ThreadCursor NONE = new ThreadCursor(0, false);
  }

  /** Describes a {@link NoticeGroup}. An index is 0 if the replica found no visible member. */
  public record NoticeSummary(
      int count,
      List<String> users,
      long newestIndex,
      long pageOldestIndex,
      long pageNewestIndex,
      long pageNewestTimeMs) {}

  /** Creates a question about the timeline up to an index that this frontend has applied. */
  public Lookup(long asOfIndex) {
    request =
        LookupRequest.newBuilder()
            .setAppliedIndex(asOfIndex)
            .setUpToIndex(asOfIndex)
            .setLimit(1)
            .setWithCommands(true);
  }

  /** Asks for the newest index of this list, or for the {@link #part} of it. */
  public Lookup list(long key) {
    request.addKeys(key);
    return this;
  }

  /**
   * Asks for a part of each list instead of its newest index.
   *
   * @param oldest true for the oldest indexes of this part, oldest first; false for the newest,
   *     newest first
   * @param limit the limit for each list; all lists together may have 16,384
   */
  public Lookup part(long behindIndex, long upToIndex, boolean oldest, int limit) {
    request.setBehindIndex(behindIndex).setUpToIndex(upToIndex).setOldest(oldest).setLimit(limit);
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

  /** Asks for one post, and how each of at most 1,024 users sees it. Only a host may ask. */
  public Lookup postFor(long index, List<String> readers) {
    request.addAllPostReaders(readers);
    return command(index);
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

  /**
   * Asks for the first {@code end} indexes of a thread, and for their commands from position {@code
   * start} on. An older replica answers with at most 1,024 indexes, and all their commands.
   *
   * @param end at most 4,096
   */
  public Lookup threadSlice(long upToIndex, int start, int end) {
    request.setThreadStart(start).setThreadEnd(end);
    return withThreads().part(0, upToIndex, true, Math.min(end, LIMIT_MAX));
  }

  /** Lets the {@link #threadSlice} begin at a cursor. Its list then has only the slice. */
  public Lookup threadAfter(ThreadCursor cursor) {
    request
        .getThreadCursorBuilder()
        .setIndex(cursor.index())
        .setSkipsReplies(cursor.skipsReplies());
    return this;
  }

  /**
   * Narrows a list of notifications. An older replica ignores this, so the caller must also filter.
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

  LookupRequest request(Reader reader, long nowMs) {
    return request
        .setCaller(reader.caller())
        .setViewer(reader.muting())
        .setWithMessages(reader.readsMessages())
        .setWithGroups(reader.readsGroups())
        .setNowMs(nowMs)
        .build();
  }

  Found found(LookupReply reply) {
    Map<Long, Integer> lengths = new HashMap<>();
    for (int i = 0; i < reply.getLengthsCount(); i++) {
      lengths.put(request.getCountedKeys(i), reply.getLengths(i));
    }
    NavigableMap<Long, Command> commands = new TreeMap<>();
    Map<Long, Deed> deeds = new HashMap<>();
    Map<Long, GroupRef> groups = new HashMap<>();
    for (var found : reply.getCommandsList()) {
      Entry entry = EntryCodec.entry(found.getEntry());
      commands.put(found.getIndex(), entry.shownCommand());
      if (!entry.deed().isNone()) {
        deeds.put(found.getIndex(), entry.deed());
      }
      if (!entry.group().isNone()) {
        groups.put(found.getIndex(), entry.group().at(found.getIndex()));
      }
    }
    return new Found(
        reply.getListsList().stream().map(Postings::getIndexesList).toList(),
        lengths,
        commands,
        deeds,
        groups,
        reply.getCutBehind(),
        reply.getGapsMap(),
        reply.getRootsMap(),
        PollResults.byPost(reply.getPollsMap()),
        reply.hasThreadNext()
            ? Optional.of(
                new ThreadCursor(
                    reply.getThreadNext().getIndex(), reply.getThreadNext().getSkipsReplies()))
            : Optional.empty(),
        Maps.transformValues(
            reply.getNoticeSummariesMap(),
            group ->
                new NoticeSummary(
                    group.getCount(),
                    group.getUsersList(),
                    group.getNewestIndex(),
                    group.getPageOldestIndex(),
                    group.getPageNewestIndex(),
                    group.getPageNewestTimeMs())),
        reply.getMutedList());
  }
}
