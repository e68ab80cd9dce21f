package parley.frontend.v1.pages;

import com.google.common.collect.Iterables;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import parley.frontend.call.FrontendServices;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.steps.Call;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.PostingKind;

/**
 * Reads the announcements of the community and of a reader's groups. A mute hides only those of
 * groups, because anybody can become a manager. Owned by the loop.
 *
 * <p>Each announcement comes once, at its <em>version</em>: the index of its last correction, or
 * else its own.
 *
 * @param limit applies to the community and to the groups separately, so that groups cannot crowd
 *     out the community
 */
public record AnnouncementReader(
    FrontendServices services, BooleanSupplier isWanted, Reader reader, int limit) {
  private static final List<Long> LIST =
      List.of(PostingKind.ANNOUNCEMENTS.key(PostingKind.EVERYBODY));

  /** So long after its last version, an announcement is current. */
  private static final long CURRENT_MS = TimeUnit.DAYS.toMillis(7);

  /** Returns the current version of the announcement at an index; for anything else, that index. */
  public static long version(Call call, Reader reader, long index) {
    if (index > call.asOf() || !call.knows(EntryCodec.MODERATION_FORMAT)) {
      return index;
    }
    return Iterables.getLast(
        call.ask(reader, call.newest(PostingKind.CORRECTIONS.key(index), 1)).commands().keySet(),
        index);
  }

  /** Reads the current announcements after {@code behind} and up to {@code upTo}, newest first. */
  public void readCurrent(long behind, long upTo, Consumer<List<Posting>> then) {
    // A page that left out the old ones would read on through all of them.
    long sinceMs = services.time().nowMs() - CURRENT_MS;
    read(
        behind,
        upTo,
        (all, next) ->
            then.accept(all.stream().filter(one -> one.command().timeMs() > sinceMs).toList()));
  }

  /** Reads a page of announcements of any age, with at most {@code limit} in total. */
  public void readPage(Stretch range, PostingPage.Receiver then) {
    read(
        range.behind(),
        range.upTo(),
        (all, next) -> {
          long end = all.size() > limit ? Math.max(next, all.get(limit - 1).index()) : next;
          then.accept(all.stream().filter(one -> one.index() >= end).toList(), end);
        });
  }

  /** Finds which of these versions the reader, who has this id, has dismissed. */
  public void readDismissed(int userId, List<Posting> newestFirst, Consumer<Set<Long>> then) {
    if (newestFirst.isEmpty() || !services.knows(EntryCodec.SAFEGUARD_FORMAT)) {
      then.accept(Set.of());
      return;
    }
    long asOf = services.timeline().appliedIndex();
    Lookup lookup = new Lookup().part(Iterables.getLast(newestFirst).index(), asOf, false, 1);
    newestFirst.forEach(one -> lookup.list(PostingKind.DISMISSALS.mine(userId, one.index())));
    services.replicas().ask(reader, lookup, isWanted, found -> then.accept(dismissed(found)));
  }

  /** The keys are hashes, so this checks the commands themselves. */
  private Set<Long> dismissed(Lookup.Found found) {
    Set<Long> versions = new HashSet<>();
    for (Command command : found.commands().values()) {
      if (command instanceof Command.MarkRead read && read.name().equals(reader.caller())) {
        versions.add(read.announcement());
      }
    }
    return versions;
  }

  /** The result may have gaps below the index at which the next page begins. */
  private void read(long behind, long upTo, PostingPage.Receiver then) {
    if (!services.knows(EntryCodec.TALK_FORMAT)) {
      then.accept(List.of(), 0);
      return;
    }
    page(
        reader,
        behind,
        upTo,
        (all, next) -> {
          if (all.stream().allMatch(one -> one.group().isNone())) {
            then.accept(all, next);
          } else {
            readSeparately(behind, upTo, then);
          }
        });
  }

  private void readSeparately(long behind, long upTo, PostingPage.Receiver then) {
    Reader muting = reader.withoutMutedBy(reader.caller());
    page(
        reader.withoutGroups(),
        behind,
        upTo,
        (ofCommunity, next) ->
            page(
                muting,
                behind,
                upTo,
                (unmuted, nextUnmuted) ->
                    then.accept(merge(ofCommunity, unmuted), Math.max(next, nextUnmuted))));
  }

  private static List<Posting> merge(List<Posting> ofCommunity, List<Posting> unmuted) {
    return Stream.concat(
            ofCommunity.stream(), unmuted.stream().filter(one -> !one.group().isNone()))
        .sorted(Comparator.comparingLong(Posting::index).reversed())
        .toList();
  }

  private void page(Reader as, long behind, long upTo, PostingPage.Receiver then) {
    PostingPage.Selection newest =
        new PostingPage.Selection(
            LIST, as, AnnouncementReader::isLastVersion, limit, PageSize.BYTES_MAX);
    new PostingPage(services, isWanted, newest).read(behind, upTo, then);
  }

  /** Replicas return only the last correction of a post. */
  private static boolean isLastVersion(Posting posting) {
    return posting
        .post()
        .filter(post -> post.getCorrected() == (posting.index() != post.getIndex()))
        .isPresent();
  }
}
