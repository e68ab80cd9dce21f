package parley.timelineservice.query;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import parley.concurrent.Cancellation;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRole;
import parley.log.More;
import parley.log.NoticeGroup;
import parley.log.PostingKind;
import parley.log.ReadRule;
import parley.proto.store.HistoryReply;
import parley.proto.store.IndexedEntry;
import parley.proto.store.LookupReply;
import parley.proto.store.LookupRequest;
import parley.proto.store.Postings;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;
import parley.proto.store.Talk;
import parley.timelineservice.state.groups.Groups;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;

/**
 * Answers one question to the posting index. The answer has lists, their lengths, and commands:
 * those in the lists, and those that were asked for. For one thread and one question.
 */
final class LookupQuery {

  static final int LIMIT_MAX = 1_024;
  static final int LISTED_MAX = 16_384;
  static final int INDEXES_MAX = 1_024;

  /** The highest thread_end. It bounds the lists that one question reads for a thread. */
  static final int THREAD_MAX = 4_096;

  /** The most posts above the requested ones. */
  private static final int ANSWERED_MAX = 1_000;

  /**
   * How many commands to read at once. They may have any length, so it is not known how many fit.
   */
  static final int READ_AT_ONCE = 100;

  /** Half of the longest message for frontends. */
  private static final int BYTES_MAX = 8 << 20;

  /** More than the author, the times and the counts of a post on a page. */
  private static final int POST_FRAME_BYTES = 512;

  private final LookupRequest request;
  private final TimelineReads reads;
  private final Visibility visibility;
  private final ThreadQuery threads;
  private final VisibleLists visible;
  private final Optional<PageQuery> page;

  /**
   * @param message empty for a post that only the page has
   */
  private record Added(
      TimelineReads.IndexedEntry found, Optional<IndexedEntry> message, int bytes) {}

  /** The commands of the answer, by index. If not all fit, those with the lowest indexes stay. */
  private final NavigableMap<Long, Added> commands = new TreeMap<>();

  private int bytes;

  /** The lowest index of a command that did not fit. */
  private long cutAt = Long.MAX_VALUE;

  LookupQuery(
      LookupRequest request, TimelineReads reads, Visibility visibility, Optional<PageQuery> page) {
    this.page = page;
    this.request = request;
    this.reads = reads;
    this.visibility = asksForNotifications(request) ? visibility.forNotifications() : visibility;
    visible = new VisibleLists(request, reads, this.visibility);
    int limit = limit(request);
    threads =
        new ThreadQuery(
            limit == request.getLimit() ? request : request.toBuilder().setLimit(limit).build(),
            reads);
  }

  private static boolean asksForNotifications(LookupRequest request) {
    return request.hasTalks()
        || request.hasNoticeGroups()
        || request.getKeysList().stream()
            .anyMatch(key -> PostingKind.NOTICES.has(key) || PostingKind.ANNOUNCEMENTS.has(key));
  }

  /** Refuses a question whose answer could be too large. */
  static void requireBounds(LookupRequest request) {
    requireAtMost("limit", Integer.toUnsignedLong(request.getLimit()), LIMIT_MAX);
    requireAtMost("thread_end", Integer.toUnsignedLong(request.getThreadEnd()), THREAD_MAX);
    requireAtMost("thread_start", Integer.toUnsignedLong(request.getThreadStart()), THREAD_MAX);
    long listed = (long) request.getKeysCount() * Math.max(1, limit(request));
    requireAtMost("limit times the number of keys", listed, LISTED_MAX);
    requireAtMost("the number of counted_keys", request.getCountedKeysCount(), LISTED_MAX);
    requireAtMost("the number of indexes", request.getIndexesCount(), INDEXES_MAX);
    requireAtMost("the number of post_alerts", request.getPostAlertsCount(), INDEXES_MAX);
    requireAtMost(
        "the number of notice_groups",
        request.getNoticeGroups().getKeysCount(),
        NoticeGroup.PAGE_MAX);
    requireAtMost("the number of polls", request.getPollsCount(), LISTED_MAX);
    requireAtMost("the number of post_readers", request.getPostReadersCount(), INDEXES_MAX);
    if (request.getPostReadersCount() > 0
        && (request.getIndexesCount() == 0 || !Deed.isHost(request.getCaller()))) {
      throw QueryException.invalid("post_readers needs an index, and a host as the caller");
    }
  }

  private static int limit(LookupRequest request) {
    if (request.hasThreadCursor()) {
      return Math.max(1, request.getThreadEnd() - request.getThreadStart());
    }
    return request.getLimit();
  }

  private static void requireAtMost(String what, long value, int max) {
    if (value > max) {
      throw QueryException.invalid("%s is %d; it must be %d at most".formatted(what, value, max));
    }
  }

  LookupReply.Builder answer() {
    LookupReply.Builder reply = LookupReply.newBuilder();
    SortedSet<Long> listed = new TreeSet<>();
    List<List<Long>> lists = new ArrayList<>(lists());
    if (request.getPostAlertsCount() > 0) {
      lists.add(alertedPosts());
    }

    for (int i = 0; i < lists.size(); i++) {
      List<Long> list = lists.get(i);
      reply.addLists(Postings.newBuilder().addAllIndexes(list));
      listed.addAll(
          i < request.getKeysCount() && PostingKind.QUOTES.has(request.getKeys(i))
              ? visible.quotes().counted(list)
              : list);
    }

    Arrays.stream(visible.lengths(request.getCountedKeysList())).forEach(reply::addLengths);
    addSingleCommands();
    if (visibility.hasMutes()) {
      request.getIndexesList().stream().filter(this::isMuted).forEach(reply::addMuted);
    }
    if (request.getWithMessages() && request.hasTalks()) {
      addTalks(reply, listed);
    }
    if (request.getWithCommands() || request.getWithPosts()) {
      SortedSet<Long> posts = add(listed, false, LookupQuery::post);
      if (request.getWithPosts()) {
        add(posts, false, command -> 0);
      }
    }
    if (request.getPollsCount() > 0) {
      reply.putAllPolls(
          new PollQuery(reads, visibility, request.getAppliedIndex())
              .results(request.getPollsList()));
    }
    if (request.getPostReadersCount() > 0) {
      // After the commands, so that no reader's rights are older than the text.
      reply.addAllPostViews(new PostViewsQuery(request, reads).views(request.getIndexes(0)));
    }
    if (request.getVotersOf() != 0 && Deed.isHost(request.getCaller())) {
      reply.putAllVoters(
          new PollQuery(reads, visibility, request.getAppliedIndex())
              .voters(request.getVotersOf(), request.getBehindIndex(), request.getLimit()));
    }
    if (request.hasSheet()) {
      reply.setSheet(sheet());
    }
    if (request.hasWriter() && Deed.isHost(request.getCaller())) {
      reply.setLastWrite(lastWrite(request.getWriter()));
    }
    if (request.hasNoticeGroups()) {
      NoticeQuery notices =
          new NoticeQuery(
              request, reads, visibility, reads.community().users().id(request.getViewer()));
      request
          .getNoticeGroups()
          .getKeysList()
          .forEach(key -> reply.putNoticeSummaries(key, notices.summary(key)));
    }
    if (request.hasThreadCursor()) {
      reply.setThreadNext(threads.next());
    }
    if (request.getWithRules()) {
      request.getIndexesList().stream()
          .distinct()
          .filter(commands::containsKey)
          .forEach(index -> addRules(index, reply));
    }
    if (request.getWithReportedGroups()) {
      commands.values().forEach(added -> addReportedPosts(added.found, reply));
    }
    if (request.getWithRoots()) {
      reply.putAllRoots(threads.roots(commands.navigableKeySet()));
    }
    commands.values().forEach(added -> added.message.ifPresent(reply::addCommands));
    page.ifPresent(details -> reply.setPage(page(details)));
    return reply.putAllGaps(threads.gaps()).setCutBehind(cutAt == Long.MAX_VALUE ? 0 : cutAt - 1);
  }

  private LookupReply.LastWrite.Builder lastWrite(LookupRequest.Writer writer) {
    LookupReply.LastWrite.Builder reply = LookupReply.LastWrite.newBuilder();
    reads
        .community()
        .posts()
        .writers()
        .last(reads.community().users().id(writer.getAuthor()), writer.getId())
        .ifPresent(last -> reply.setSequence(last.sequence()).setIndex(last.index()));
    return reply;
  }

  private SheetReply sheet() {
    SheetRequest wanted = request.getSheet();
    if (wanted.getLimit() < 1 || wanted.getLimit() > LIMIT_MAX || wanted.getFrom() < 0) {
      throw QueryException.invalid(
          "a sheet's page needs a position, and a limit from 1 to " + LIMIT_MAX);
    }
    SheetReply forbidden = SheetReply.newBuilder().setForbidden(true).build();
    return switch (wanted.getPart()) {
      case ANSWERS, UNANSWERED, MEMBER -> new SheetNamesQuery(wanted, reads, visibility).answer();
      case STEP, INDEXES, VACANCIES ->
          Deed.isHost(request.getCaller())
              ? new SheetStepQuery(request, reads, visibility).answer().build()
              : forbidden;
      case UPCOMING -> new UpcomingQuery(request, reads, visibility).answer();
      case SERIES -> new SeriesQuery(request, reads, visibility).series();
      case ABSENCES -> new SeriesQuery(request, reads, visibility).absences();
      case UNRECOGNIZED -> forbidden;
    };
  }

  private HistoryReply.Builder page(PageQuery details) {
    List<TimelineReads.IndexedPost> posts = new ArrayList<>();
    List<String> actors = new ArrayList<>();
    Set<Long> named = Set.copyOf(request.getIndexesList());
    for (Added added : commands.values()) {
      Command command = added.found.entry().command();
      PageQuery.post(added.found).ifPresent(posts::add);
      // A client may name any index, and must not learn who has acted there.
      if (command.isBoost()
          || !(command instanceof Command.Post || named.contains(added.found.index()))) {
        actors.add(command.user());
      }
    }
    return details.answer(posts, actors);
  }

  private void addRules(long index, LookupReply.Builder reply) {
    Command command = commands.get(index).found.entry().command();
    if (command instanceof Command.Post || command.isBoost()) {
      long post = command.isBoost() ? post(command) : index;
      long root = threads.roots(new TreeSet<>(List.of(post))).getOrDefault(post, post);
      reply.putRules(index, new PolicyQuery(reads, request.getCaller()).rules(post, root));
    }
  }

  private void addReportedPosts(TimelineReads.IndexedEntry found, LookupReply.Builder reply) {
    if (found.entry().command() instanceof Command.Report report) {
      for (long post : report.posts()) {
        Cancellation.check();
        // The log does not check a report's indexes.
        if (post > 0 && post < found.index()) {
          reads
              .skippingDamage(() -> visible.groupAt(post))
              .filter(group -> !group.isNone())
              .ifPresent(group -> reply.putReportedGroups(post, group.at(post).message()));
          if (reads.community().posts().isRemoved(post, report.about())) {
            reply.addReportedDeleted(post);
          }
        }
      }
    }
  }

  /** Returns the part of the request's range that ends with the last index within the limit. */
  private IndexRange firstOf(Collection<Long> indexes) {
    IndexRange range = IndexRange.of(request);
    return indexes.stream()
        .sorted(range.order())
        .skip(Math.max(0, request.getLimit() - 1))
        .findFirst()
        .map(range::through)
        .orElse(range);
  }

  /**
   * Adds the talks and their commands. A caller who also asks for lists merges both, and keeps as
   * many entries as the limit. So only those are read.
   *
   * @param listed the indexes in the lists; loses those that the caller will not keep
   */
  private void addTalks(LookupReply.Builder reply, Set<Long> listed) {
    TalksQuery query = new TalksQuery(request, firstOf(listed), reads, visibility);
    List<Talk> talks = query.talks();
    reply
        .addAllTalks(talks)
        .setTalkForbidden(
            request.getTalks().getOthersCount() > 0
                && !reads
                    .community()
                    .allowsTalk(request.getCaller(), request.getTalks().getOthersList()))
        .setUnreadTalks(request.getTalks().getWithoutUnread() ? 0 : query.unread())
        .setTalksIncomplete(query.isIncomplete());
    SortedSet<Long> positions =
        talks.stream().map(query::position).collect(Collectors.toCollection(TreeSet::new));
    if (!listed.isEmpty()) {
      IndexRange kept = firstOf(Sets.union(listed, positions));
      listed.removeIf(index -> !kept.contains(index));
      positions.removeIf(index -> !kept.contains(index));
    }
    if (request.getWithCommands()) {
      add(positions, true, command -> 0);
    }
  }

  // ------------------------------------------------------------------ lists

  private List<List<Long>> lists() {
    if (!request.getWithThreads()) {
      return visible.lists(request.getKeysList());
    }
    // A client can forge a cursor that points into another thread.
    if (!visible.mayRead(PostingKind.REPLIES.key(request.getThreadCursor().getIndex()))) {
      return Collections.nCopies(request.getKeysCount(), List.of());
    }
    return request.getKeysList().stream()
        .map(key ->
            PostingKind.REPLIES.has(key) && visible.mayRead(key)
                ? threads.below(PostingKind.behind(key))
                : visible.lists(List.of(key)).get(0))
        .toList();
  }

  /** Merges the authors' lists here, so that the reply has the commands of only one list. */
  private List<Long> alertedPosts() {
    int viewer = reads.community().users().id(request.getViewer());
    List<Long> posts = new ArrayList<>();
    request
        .getPostAlertsMap()
        .forEach((author, since) -> {
          long followed = followsSince(viewer, author);
          IndexRange range = IndexRange.of(request).within(since, Long.MAX_VALUE);
          if (followed > 0 && followed < since && !range.isEmpty() && visibility.shows(author)) {
            range.lists(reads, alertKeys(author), request.getLimit()).forEach(posts::addAll);
          }
        });
    posts.sort(IndexRange.of(request).order());
    return posts.subList(0, Math.min(posts.size(), request.getLimit()));
  }

  private long[] alertKeys(int followed) {
    if (reads.community().users().isGroup(followed)) {
      return new long[] {PostingKind.GROUP.key(followed)};
    }
    return visibility.readsThreadsAfter(followed) == ReadRule.NO_THREADS
        ? new long[] {PostingKind.POSTS.key(followed)}
        : new long[] {PostingKind.POSTS.key(followed), PostingKind.GROUP.key(followed)};
  }

  /** Returns the index at which the viewer followed a user or joined a group; 0 for neither. */
  private long followsSince(int viewer, int followed) {
    Groups.Membership own = reads.community().groups().of(viewer, followed);
    if (own.role().isMember() && visibility.readsGroupsOf(viewer)) {
      return own.since();
    }
    return viewer == Users.UNKNOWN ? 0 : reads.community().follows().since(viewer, followed);
  }

  // ------------------------------------------------------------------ commands

  /** Adds the commands that were asked for, and the posts above them, the nearest first. */
  private void addSingleCommands() {
    SortedSet<Long> wanted = new TreeSet<>(request.getIndexesList());
    SortedSet<Long> answered = add(wanted, true, LookupQuery::answered);
    if (page.isPresent()) {
      SortedSet<Long> boosted = new TreeSet<>();
      for (Added added : commands.values()) {
        if (added.found.entry().command().isBoost()) {
          boosted.add(post(added.found.entry().command()));
        }
      }
      add(boosted, true, command -> 0);
    }
    int left = request.getWithThreads() ? ANSWERED_MAX : 0;
    while (!answered.isEmpty() && left > 0) {
      left -= answered.size();
      SortedSet<Long> level = answered;
      answered = add(level, false, LookupQuery::answered);
      level.removeAll(commands.keySet());
      answered.addAll(threads.aboveDeleted(level));
    }
  }

  private boolean isMuted(long index) {
    Added added = commands.get(index);
    return added != null && !visibility.shows(index, added.found.entry());
  }

  static long answered(Command command) {
    return command instanceof Command.Post post ? More.decode(post.more()).replyTo() : 0;
  }

  private static long post(Command command) {
    return command instanceof Command.OfPost about ? about.index() : 0;
  }

  /**
   * Adds the commands at some indexes.
   *
   * @param evenMuted whether to add them even if the viewer has muted their users
   * @param next returns the index to which a command leads, or 0
   * @return the indexes to which these commands lead
   */
  private SortedSet<Long> add(
      SortedSet<Long> indexes, boolean evenMuted, ToLongFunction<Command> next) {
    SortedSet<Long> leadTo = new TreeSet<>();
    Iterator<Long> left = indexes.iterator();
    while (left.hasNext()) {
      Cancellation.check();
      SortedSet<Long> some = new TreeSet<>();
      while (left.hasNext() && some.size() < READ_AT_ONCE) {
        some.add(left.next());
      }
      for (TimelineReads.IndexedEntry found : reads.commands(some.headSet(cutAt))) {
        Entry entry = asSeen(found);
        if (visibility.isIn(entry.group())) {
          leadTo.add(next.applyAsLong(entry.command()));
        }
        if (found.index() < cutAt
            && isAskedFor(entry)
            && (evenMuted
                ? visibility.mayRead(found.index(), entry)
                : visibility.shows(found.index(), entry))) {
          add(new TimelineReads.IndexedEntry(found.index(), entry));
        }
      }
    }
    leadTo.remove(0L);
    return leadTo;
  }

  /**
   * A manager sees a sign-up by a link only as the membership that it brought, because the entry
   * itself has a password hash.
   */
  private Entry asSeen(TimelineReads.IndexedEntry found) {
    Entry entry = found.entry();
    if (entry.group().isNone()
        && entry.command() instanceof Command.Joining joining
        && joining.told().contains(request.getCaller())) {
      String user = joining.user();
      for (Groups.Membership joined :
          reads.community().groups().of(reads.community().users().id(user))) {
        if (joined.since() == found.index()
            && visibility.role(joined.group().id()) == GroupRole.MANAGER) {
          return new Entry(
              entry.producerId(),
              entry.sequence(),
              true,
              Deed.NONE,
              joined.group(),
              new Command.SetMembership(
                  user,
                  user,
                  GroupRole.MEMBER,
                  true,
                  joining.link(),
                  joining.told(),
                  joining.timeMs()));
        }
      }
    }
    return entry;
  }

  /** A question for posts never brings a message, whichever index it names. */
  private boolean isAskedFor(Entry entry) {
    return request.getWithMessages()
        || !(entry.command() instanceof Command.InTalk)
        || entry.isAdministration();
  }

  private void add(TimelineReads.IndexedEntry found) {
    Added added = encode(found);
    if (commands.put(found.index(), added) == null) {
      bytes += added.bytes;
    }
    while (bytes > BYTES_MAX && commands.size() > 1) {
      Added last = commands.pollLastEntry().getValue();
      bytes -= last.bytes;
      cutAt = last.found.index();
    }
  }

  private Added encode(TimelineReads.IndexedEntry found) {
    int pageBytes =
        page.isPresent() && found.entry().command() instanceof Command.Post post
            ? POST_FRAME_BYTES + post.contentBytes()
            : 0;
    if (pageBytes > 0 && request.getWithThreads()) {
      return new Added(found, Optional.empty(), pageBytes);
    }
    IndexedEntry message =
        IndexedEntry.newBuilder()
            .setIndex(found.index())
            .setEntry(EntryCodec.message(found.entry()))
            .build();
    return new Added(found, Optional.of(message), pageBytes + message.getSerializedSize());
  }
}
