package parley.timelineservice.query;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.LongStream;
import parley.concurrent.Cancellation;
import parley.log.Command;
import parley.log.NoticeGroup;
import parley.log.PostingKind;
import parley.proto.store.LookupRequest;
import parley.proto.store.NoticeFilter;
import parley.proto.store.NoticeSummary;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.TimelineReads.IndexedEntry;
import parley.timelineservice.state.reads.Visibility;

/** Lists one user's notifications, and summarizes their groups. For one thread and one request. */
final class NoticeQuery {
  /** So many members of a group are checked for visibility. Older ones are only counted. */
  private static final int CHECKED_MAX = 40;

  private static final int SAMPLE_USERS = 8;

  private final LookupRequest request;
  private final NoticeFilter filter;
  private final TimelineReads reads;
  private final Visibility visibility;
  private final int user;
  private final FollowDays days;

  NoticeQuery(LookupRequest request, TimelineReads reads, Visibility visibility, int user) {
    this.request = request;
    this.reads = reads;
    this.visibility = visibility;
    this.user = user;
    filter = request.getNoticeFilter();
    days = new FollowDays(reads, user, request.getAppliedIndex());
  }

  /** Merges those of the user's lists that the request selects. */
  List<Long> list(LongStream readableKeys) {
    IndexRange range = IndexRange.of(request);
    int limit = request.getLimit();
    if (!filter.getGroup().isEmpty()) {
      NoticeGroup group = parse(filter.getGroup());
      long key = membersKey(group);
      IndexRange members = narrow(range, group);
      List<Long> first = members.list(reads, key, limit);
      return isGrouped(group.kind().key(user))
          ? firstShown(first).map(member -> List.of(member.index())).orElse(first)
          : first;
    }
    long[] keys =
        readableKeys
            .filter(key -> !request.hasNoticeFilter() || hasKind(filter.getKindsList(), key))
            .toArray();
    List<List<Long>> lists = range.lists(reads, keys, limit);
    NavigableSet<Long> merged = new TreeSet<>(range.order());
    List<Long> keysToThin = new ArrayList<>();
    for (int i = 0; i < keys.length; i++) {
      if (needsThinning(keys[i], lists.get(i))) {
        keysToThin.add(keys[i]);
      } else {
        merged.addAll(lists.get(i));
      }
    }
    for (long key : keysToThin) {
      IndexRange needed = range.through(Iterables.get(merged, limit - 1, range.last()));
      merged.addAll(
          PostingKind.FOLLOW_NOTICES.has(key)
              ? firstFollowOfEachDay(key, needed)
              : new ReactionNotices(reads, user, key)
                  .list(needed, limit, index -> postToSkip(key, index)));
    }
    return merged.stream().limit(limit).toList();
  }

  private static boolean hasKind(List<Integer> kinds, long key) {
    return kinds.contains(PostingKind.of(key).ordinal());
  }

  private boolean isGrouped(long key) {
    return hasKind(filter.getGroupedKindsList(), key);
  }

  /** Returns whether a list has groups, or may continue with many reactions to a deleted post. */
  private boolean needsThinning(long key, List<Long> first) {
    return !first.isEmpty()
        && switch (PostingKind.of(key)) {
          case FOLLOW_NOTICES -> isGrouped(key);
          case LIKE_NOTICES, BOOST_NOTICES ->
              isGrouped(key)
                  || first.size() == request.getLimit()
                      && postToSkip(key, Iterables.getLast(first)).isPresent();
          default -> false;
        };
  }

  /**
   * Returns the post of a reaction, if the reaction represents its group or the post is deleted.
   */
  private Optional<Long> postToSkip(long key, long reaction) {
    Optional<IndexedEntry> lasting = read(reaction);
    if (lasting.isPresent()) {
      return lasting
          .filter(found -> isGrouped(key) && isShown(found))
          .flatMap(found -> subject(found.entry().command()));
    }
    return subject(reads.withoutTexts(reaction).command()).filter(post -> read(post).isEmpty());
  }

  private static Optional<Long> subject(Command command) {
    return NoticeGroup.of(command).map(NoticeGroup::subject);
  }

  /** Also lists the hidden follows before each visible one, so that the limit bounds the work. */
  private List<Long> firstFollowOfEachDay(long key, IndexRange range) {
    List<Long> listed = new ArrayList<>();
    IndexRange rest = range;
    while (listed.size() < request.getLimit()) {
      Cancellation.check();
      List<Long> next = rest.list(reads, key, 1);
      if (next.isEmpty()) {
        break;
      }
      long follow = next.get(0);
      listed.add(follow);
      Optional<IndexRange> sameDay =
          firstShown(next)
              .flatMap(found -> subject(found.entry().command()))
              .map(day -> days.narrow(range, day))
              .filter(day -> day.contains(follow));
      rest = rest.after(sameDay.map(IndexRange::last).orElse(follow));
    }
    return listed;
  }

  NoticeSummary summary(String groupKey) {
    Cancellation.check();
    NoticeGroup group = parse(groupKey);
    long key = membersKey(group);
    IndexRange all =
        narrow(
            new IndexRange(
                request.getNoticeGroups().getClearedIndex(), request.getAppliedIndex(), false),
            group);
    List<Long> newest = all.list(reads, key, CHECKED_MAX);
    NoticeSummary.Builder summary = NoticeSummary.newBuilder();
    List<IndexedEntry> shown =
        Lists.reverse(reads.commands(new TreeSet<>(newest))).stream()
            .filter(this::isShown)
            .toList();
    shown.stream()
        .limit(SAMPLE_USERS)
        .forEach(member -> summary.addUsers(member.entry().command().user()));
    summary.setNewestIndex(shown.isEmpty() ? 0 : shown.get(0).index());
    summary.setCount(
        shown.size()
            + (newest.size() < CHECKED_MAX
                ? 0
                : countUnchecked(group, all, Iterables.getLast(newest))));

    IndexRange page = all.within(request.getBehindIndex(), request.getUpToIndex());
    // Most groups are small, and so all their members have been read.
    boolean isWhole = newest.size() < CHECKED_MAX;
    List<IndexedEntry> onPage = shown.stream().filter(one -> page.contains(one.index())).toList();
    (isWhole ? onPage.stream().findFirst() : firstShown(page.list(reads, key, CHECKED_MAX)))
        .ifPresent(member ->
            summary
                .setPageNewestIndex(member.index())
                .setPageNewestTimeMs(member.entry().command().timeMs()));
    (isWhole
            ? Streams.findLast(onPage.stream())
            : firstShown(page.reversed().list(reads, key, CHECKED_MAX)))
        .ifPresent(member -> summary.setPageOldestIndex(member.index()));
    return summary.build();
  }

  private int countUnchecked(NoticeGroup group, IndexRange all, long oldestChecked) {
    int count = length(membersKey(group), all) - CHECKED_MAX;
    if (group.kind() != PostingKind.FOLLOW_NOTICES) {
      ReactionNotices reactions = reactions(group);
      count -= length(reactions.endedKey(group.subject()), all);
      count -= all.after(oldestChecked).list(reads, reactions.ownKey(group.subject()), 1).size();
    }
    return Math.max(0, count);
  }

  private int length(long key, IndexRange range) {
    long[] keys = {key};
    return reads.lengths(keys, range.high())[0] - reads.lengths(keys, range.low())[0];
  }

  private long membersKey(NoticeGroup group) {
    return group.kind() == PostingKind.FOLLOW_NOTICES
        ? group.kind().key(user)
        : reactions(group).begunKey(group.subject());
  }

  private ReactionNotices reactions(NoticeGroup group) {
    return new ReactionNotices(reads, user, group.kind().key(user));
  }

  /**
   * Returns the part of a range with a group's members; none for a hidden post, or another user's.
   */
  private IndexRange narrow(IndexRange range, NoticeGroup group) {
    if (group.kind() == PostingKind.FOLLOW_NOTICES) {
      return days.narrow(range, group.subject());
    }
    boolean isOwnPost =
        read(group.subject())
            .filter(post -> isByUser(post) && visibility.mayRead(post.index(), post.entry()))
            .isPresent();
    return isOwnPost ? range : range.within(0, 0);
  }

  private Optional<IndexedEntry> firstShown(List<Long> indexes) {
    return indexes.stream()
        .flatMap(index -> read(index).stream())
        .filter(this::isShown)
        .findFirst();
  }

  private boolean isShown(IndexedEntry member) {
    return !isByUser(member) && visibility.shows(member.index(), member.entry());
  }

  private boolean isByUser(IndexedEntry found) {
    return reads.community().users().id(found.entry().command().user()) == user;
  }

  private Optional<IndexedEntry> read(long index) {
    return reads.commands(new TreeSet<>(List.of(index))).stream().findFirst();
  }

  private static NoticeGroup parse(String key) {
    return NoticeGroup.parse(key)
        .orElseThrow(() ->
            QueryException.invalid(
                "the group key is %s; use one such as favourite-4700".formatted(key)));
  }
}
