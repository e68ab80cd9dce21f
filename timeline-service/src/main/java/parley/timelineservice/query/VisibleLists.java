package parley.timelineservice.query;

import com.google.common.primitives.Longs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.PostingKind;
import parley.proto.store.LookupRequest;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;

/**
 * Reads lists of the posting index as one caller sees them. Page tokens and counts come from lists,
 * so none has an index from a group that the caller is not in. For one thread and one request.
 */
record VisibleLists(LookupRequest request, TimelineReads reads, Visibility visibility) {
  /** A user has one list of each of these kinds in each group. */
  private static final List<PostingKind> PERSONAL =
      List.of(PostingKind.LIKED, PostingKind.BOOKMARKED);

  private static final long PUBLIC_ANNOUNCEMENTS =
      PostingKind.ANNOUNCEMENTS.key(PostingKind.EVERYBODY);

  List<List<Long>> lists(List<Long> keys) {
    List<List<Long>> lists = new ArrayList<>(read(Longs.toArray(keys)));
    for (int i = 0; i < keys.size(); i++) {
      long key = keys.get(i);
      long[] counterparts = counterparts(key);
      int user = (int) key;
      if (key == PostingKind.NOTICES.key(user)) {
        lists.set(
            i,
            new NoticeQuery(request, reads, visibility, user)
                .list(LongStream.concat(LongStream.of(key), Arrays.stream(counterparts))));
      } else if (PostingKind.QUOTES.has(key)) {
        lists.set(
            i, quotes().list(PostingKind.behind(key), IndexRange.of(request), request.getLimit()));
      } else if (PostingKind.hasMedia(key)) {
        long after = mediaVisibleAfter(key);
        if (after > request.getBehindIndex()) {
          lists.set(
              i,
              IndexRange.of(request)
                  .within(after, Long.MAX_VALUE)
                  .list(reads, key, request.getLimit()));
        }
      } else if (counterparts.length > 0) {
        lists.set(
            i,
            Stream.concat(lists.get(i).stream(), read(counterparts).stream().flatMap(List::stream))
                .sorted(request.getOldest() ? Comparator.naturalOrder() : Comparator.reverseOrder())
                .limit(request.getLimit())
                .toList());
      } else if (!lists.get(i).isEmpty() && !mayRead(key)) {
        lists.set(i, List.of());
      }
    }
    return lists;
  }

  /** Returns the index after which the caller may read a list of media. */
  private long mediaVisibleAfter(long key) {
    int owner = (int) key;
    if (PostingKind.GROUP_MEDIA.has(key) && visibility.role(owner).isMember()) {
      return 0;
    }
    if (!visibility.knows(owner) || !visibility.mayRead(reads.community().users().name(owner))) {
      return Long.MAX_VALUE;
    }
    return PostingKind.MEDIA.has(key) ? 0 : visibility.readsThreadsAfter(owner);
  }

  private List<List<Long>> read(long[] keys) {
    return IndexRange.of(request).lists(reads, keys, request.getLimit());
  }

  int[] lengths(List<Long> keys) {
    int[] lengths = reads.lengths(Longs.toArray(keys), request.getUpToIndex());
    for (int i = 0; i < lengths.length; i++) {
      long[] counterparts = counterparts(keys.get(i));
      if (counterparts.length > 0) {
        lengths[i] += Arrays.stream(reads.lengths(counterparts, request.getUpToIndex())).sum();
      } else if (PostingKind.QUOTES.has(keys.get(i))) {
        lengths[i] = quotes().counts(new long[] {PostingKind.behind(keys.get(i))})[0];
      } else if (lengths[i] > 0 && !mayRead(keys.get(i))) {
        lengths[i] = 0;
      }
    }
    return lengths;
  }

  QuoteQuery quotes() {
    return new QuoteQuery(reads, visibility, request.getAppliedIndex());
  }

  /**
   * Returns the keys of a list's counterparts: in the caller's groups, and for other kinds of
   * notifications.
   */
  private long[] counterparts(long key) {
    if (key == PUBLIC_ANNOUNCEMENTS) {
      String user = Deed.isHost(request.getCaller()) ? request.getViewer() : request.getCaller();
      return visibility.groupsOf(reads.community().users().id(user)).stream()
          .mapToLong(own -> PostingKind.ANNOUNCEMENTS.key(own.group().id()))
          .toArray();
    }
    if (PostingKind.TAG.has(key)) {
      return visibility.groupsOf(visibility.callerId()).stream()
          .mapToLong(own -> PostingKind.groupTag(key, own.group()))
          .toArray();
    }
    int user = (int) key;
    if (key == PostingKind.NOTICES.key(user)) {
      return Stream.concat(Stream.of(GroupRef.NONE), audiences(user))
          .flatMapToLong(
              group -> PostingKind.NOTICE_KINDS.stream().mapToLong(kind -> kind.key(user, group)))
          .filter(other -> other != key)
          .toArray();
    }
    for (PostingKind kind : PERSONAL) {
      if (key == kind.key(user)) {
        return audiences(user).mapToLong(group -> kind.key(user, group)).toArray();
      }
    }
    return new long[0];
  }

  /** Returns the groups and followers-only audiences in which the caller reads a user's lists. */
  private Stream<GroupRef> audiences(int user) {
    return Stream.concat(
        visibility.groupsOf(user).stream().map(own -> own.group()),
        visibility.audiencesOf(user).stream());
  }

  /**
   * Returns false for a list that belongs to a group, or to a post in a group, unless the caller is
   * in it.
   */
  boolean mayRead(long key) {
    if (PostingKind.GROUP.has(key)
        || PostingKind.ANNOUNCEMENTS.has(key) && key != PUBLIC_ANNOUNCEMENTS) {
      return visibility.role((int) key).isMember();
    }
    // Only storage needs this list, which mixes the edits of all groups.
    if (PostingKind.EDITED.has(key)) {
      return false;
    }
    // The key does not reveal its groups. Members read the list through its public counterpart.
    if (PostingKind.GROUP_TAG.has(key) || PostingKind.GROUP_QUOTES.has(key)) {
      return false;
    }
    if (PostingKind.POLLS.has(key)) {
      return Deed.isHost(request.getCaller());
    }
    // The length of a list of media would count posts that the caller may not read.
    if (PostingKind.hasVotes(key) || PostingKind.hasMedia(key)) {
      return false;
    }
    if (PostingKind.isGroupPosts(key)) {
      return visibility.readsGroupsOf((int) key);
    }
    long post = PostingKind.TALK.has(key) ? 0 : PostingKind.behind(key);
    return post == 0 || post > reads.appliedIndex() || visibility.isIn(groupAt(post).at(post));
  }

  /** Tries the lasting commands first, because they are cached. */
  GroupRef groupAt(long post) {
    List<TimelineReads.IndexedEntry> lasting = reads.commands(new TreeSet<>(List.of(post)));
    return (lasting.isEmpty() ? reads.withoutTexts(post) : lasting.get(0).entry()).group();
  }
}
