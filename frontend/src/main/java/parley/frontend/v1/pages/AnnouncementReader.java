package parley.frontend.v1.pages;

import com.google.common.collect.Iterables;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.steps.Call;
import parley.log.Command;
import parley.log.PostingKind;

/**
 * Reads the announcements of the community and of a reader's groups. A mute hides only those of
 * groups, because anybody can become a manager. Owned by the loop.
 *
 * <p>Each announcement comes once, at its <em>version</em>: the index of its last correction, or
 * else its own.
 *
 * <p>A limit applies to the community and to the groups separately, so that groups cannot crowd out
 * the community.
 */
public final class AnnouncementReader {
  private static final List<Long> LIST =
      List.of(PostingKind.ANNOUNCEMENTS.key(PostingKind.EVERYBODY));

  /** So long after its last version, an announcement is current. */
  private static final long CURRENT_MS = TimeUnit.DAYS.toMillis(7);

  private AnnouncementReader() {}

  /** Returns the current version of the announcement at an index; for anything else, that index. */
  public static long version(Call call, Reader reader, long index) {
    if (index > call.asOf()) {
      return index;
    }
    return Iterables.getLast(
        call.ask(reader, call.newest(PostingKind.CORRECTIONS.key(index), 1)).commands().keySet(),
        index);
  }

  /** Reads the current announcements after {@code behind} and up to {@code upTo}, newest first. */
  public static Query<List<Posting>> current(long behind, long upTo, int limit, long nowMs) {
    // A page that left out the old ones would read on through all of them.
    Predicate<Posting> isCurrent = one -> one.command().timeMs() > nowMs - CURRENT_MS;
    return read(behind, upTo, limit).map(all -> all.entries().stream().filter(isCurrent).toList());
  }

  /** Reads a page of announcements of any age, with at most {@code limit} in total. */
  public static Query<Slice<Posting>> page(Stretch range, int limit) {
    return read(range.behind(), range.upTo(), limit)
        .map(found -> {
          List<Posting> all = found.entries();
          long end = Math.max(found.next(), all.size() > limit ? all.get(limit - 1).index() : 0);
          return new Slice<>(all.stream().filter(one -> one.index() >= end).toList(), end);
        });
  }

  /** Finds which of these versions the reader, who has this id, has dismissed. */
  public static Query<Set<Long>> dismissed(String user, int userId, List<Posting> newestFirst) {
    if (newestFirst.isEmpty()) {
      return Query.answered(Set.of());
    }
    Lookup lookup =
        new Lookup().part(Iterables.getLast(newestFirst).index(), Long.MAX_VALUE, false, 1);
    newestFirst.forEach(one -> lookup.list(PostingKind.DISMISSALS.mine(userId, one.index())));
    return lookup.map(found -> dismissed(user, found));
  }

  /** The keys are hashes, so this checks the commands themselves. */
  private static Set<Long> dismissed(String user, Lookup.Found found) {
    Set<Long> versions = new HashSet<>();
    for (Command command : found.commands().values()) {
      if (command instanceof Command.MarkRead read && read.name().equals(user)) {
        versions.add(read.announcement());
      }
    }
    return versions;
  }

  /** The result may have gaps below the index at which the next page begins. */
  private static Query<Slice<Posting>> read(long behind, long upTo, int limit) {
    Supplier<Query<Slice<Posting>>> newest =
        () ->
            new PostingPage(LIST, limit)
                .options(Lookup::usuallyShort)
                .where(AnnouncementReader::isLastVersion)
                .read(behind, upTo);
    return newest
        .get()
        .flatMap(all ->
            all.entries().stream().allMatch(one -> one.group().isNone())
                ? Query.answered(all)
                : newest
                    .get()
                    .as(Reader::withoutGroups)
                    .and(
                        newest.get().as(reader -> reader.withoutMutedBy(reader.caller())),
                        AnnouncementReader::merge));
  }

  private static Slice<Posting> merge(Slice<Posting> ofCommunity, Slice<Posting> unmuted) {
    Stream<Posting> ofGroups = unmuted.entries().stream().filter(one -> !one.group().isNone());
    return new Slice<>(
        Stream.concat(ofCommunity.entries().stream(), ofGroups)
            .sorted(Comparator.comparingLong(Posting::index).reversed())
            .toList(),
        Math.max(ofCommunity.next(), unmuted.next()));
  }

  /** Replicas return only the last correction of a post. */
  private static boolean isLastVersion(Posting posting) {
    return posting
        .post()
        .filter(post -> post.getCorrected() == (posting.index() != post.getIndex()))
        .isPresent();
  }
}
