package parley.timelineservice.query;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;
import parley.concurrent.Cancellation;
import parley.log.PostingKind;
import parley.proto.store.UsersRequest;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.values.Mutes;

/**
 * Finds a page of the member directory by its offset. Recent authors may come first, and all other
 * users follow, the newest account first. For one thread and one request.
 */
record DirectoryQuery(UsersRequest request, TimelineReads reads, Visibility visibility) {

  /** With more users than this, only the authors of so many of the newest posts are ranked. */
  static final int RANKED_MAX = 2_000;

  private static final int POSTS_PER_READ = 100;

  UsersQuery.Page page() {
    RoaringBitmap listed = listed();
    if (request.getDirectory().getSuggested()) {
      return suggestions(listed);
    }
    int total = listed.getCardinality();
    int end = (int) Math.min(total, (long) request.getFrom() + request.getLimit());
    List<Integer> ranked =
        request.getDirectory().getByActivity() ? byActivity(listed, end) : List.of();
    ranked.forEach(listed::remove);
    List<Integer> ids = new ArrayList<>();
    for (int position = request.getFrom(); position < end; position++) {
      ids.add(
          position < ranked.size() ? ranked.get(position) : listed.select(total - 1 - position));
    }
    return new UsersQuery.Page(ids, end, end < total);
  }

  /** The newest posts usually fill a page, and cost less than a look at every author. */
  private List<Integer> byActivity(RoaringBitmap listed, int wanted) {
    if (listed.getCardinality() > RANKED_MAX) {
      return recentAuthors(listed::contains, wanted, RANKED_MAX);
    }
    List<Integer> recent = recentAuthors(listed::contains, wanted, POSTS_PER_READ);
    return recent.size() >= wanted
        ? recent
        : byLastPost(listed.stream().filter(id -> reads.postCount(id) > 0).toArray());
  }

  /** Tests only the candidates, because the caller may follow a million users. */
  private UsersQuery.Page suggestions(RoaringBitmap listed) {
    Community community = reads.community();
    int caller = community.users().id(request.getCaller());
    IntPredicate isSuggested =
        id ->
            id != caller
                && listed.contains(id)
                && visibility.standing(id).isMember()
                && (caller == Users.UNKNOWN || !community.follows().has(caller, id));
    int end = (int) Math.min(2L * RANKED_MAX, (long) request.getFrom() + request.getLimit());
    Set<Integer> found = new LinkedHashSet<>(recentAuthors(isSuggested, end + 1, RANKED_MAX));
    IntIterator newest = listed.getReverseIntIterator();
    for (int i = 0; i < RANKED_MAX && newest.hasNext() && found.size() <= end; i++) {
      int id = newest.next();
      if (isSuggested.test(id)) {
        found.add(id);
      }
    }
    List<Integer> ids = found.stream().limit(end).skip(request.getFrom()).toList();
    return new UsersQuery.Page(ids, end, found.size() > end);
  }

  /** Returns the users whom neither a mute nor a block hides from the caller. */
  private RoaringBitmap listed() {
    Community community = reads.community();
    String caller = request.getCaller();
    RoaringBitmap listed = community.sets().admitted();
    Mutes mutes = community.mutes().of(community.users().id(caller));
    Arrays.stream(mutes.ids())
        .filter(id -> mutes.include(id, request.getNowMs()))
        .forEach(listed::remove);
    Stream.of(community.blocks().blockedBy(caller), community.blocks().blockersOf(caller))
        .flatMap(List::stream)
        .forEach(name -> listed.remove(community.users().idEver(name)));
    return listed;
  }

  private List<Integer> byLastPost(int[] users) {
    long[] keys = Arrays.stream(users).mapToLong(PostingKind.POSTS::key).toArray();
    List<List<Long>> newest =
        reads.lists(new TimelineReads.Lists(keys, 0, reads.appliedIndex(), 1, false));
    Map<Long, Integer> byIndex = new TreeMap<>(Comparator.reverseOrder());
    for (int i = 0; i < users.length; i++) {
      for (long index : newest.get(i)) {
        byIndex.put(index, users[i]);
      }
    }
    return List.copyOf(byIndex.values());
  }

  private List<Integer> recentAuthors(IntPredicate isListed, int wanted, int postsMax) {
    Set<Integer> authors = new LinkedHashSet<>();
    long upTo = reads.appliedIndex();
    for (int read = 0;
        read < postsMax && upTo > 0 && authors.size() < wanted;
        read += POSTS_PER_READ) {
      Cancellation.check();
      TimelineReads.Found found =
          reads.posts(
              new TimelineReads.Selection(
                  Optional.empty(), 0, upTo, POSTS_PER_READ, false, false, Optional.empty()));
      Lists.reverse(found.posts()).stream()
          .map(post -> reads.community().users().id(post.post().author()))
          .filter(isListed::test)
          .forEach(authors::add);
      upTo =
          found.posts().size() == POSTS_PER_READ
              ? found.posts().get(0).index() - 1
              : found.goOnAt();
    }
    return List.copyOf(authors);
  }
}
