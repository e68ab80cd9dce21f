package parley.frontend.v1.pages;

import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import parley.frontend.call.FrontendServices;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.log.PostingKind;

/**
 * Reads the announcements of the community and of a reader's groups. A mute hides only those of
 * groups, because anybody can become a manager. Owned by the loop.
 *
 * @param limit applies to the community and to the groups separately, so that groups cannot crowd
 *     out the community
 */
public record AnnouncementReader(
    FrontendServices services, BooleanSupplier isWanted, Reader reader, int limit) {
  private static final List<Long> LIST =
      List.of(PostingKind.ANNOUNCEMENTS.key(PostingKind.EVERYBODY));

  /** Reads the newest announcements after {@code behind} and up to {@code upTo}, newest first. */
  public void read(long behind, long upTo, Consumer<List<Posting>> then) {
    page(
        reader,
        behind,
        upTo,
        all -> {
          if (all.stream().allMatch(one -> one.group().isNone())) {
            then.accept(all);
          } else {
            readSeparately(behind, upTo, then);
          }
        });
  }

  private void readSeparately(long behind, long upTo, Consumer<List<Posting>> then) {
    Reader muting = reader.withoutMutedBy(reader.caller());
    page(
        reader.withoutGroups(),
        behind,
        upTo,
        ofCommunity ->
            page(muting, behind, upTo, unmuted -> then.accept(merge(ofCommunity, unmuted))));
  }

  private static List<Posting> merge(List<Posting> ofCommunity, List<Posting> unmuted) {
    return Stream.concat(
            ofCommunity.stream(), unmuted.stream().filter(one -> !one.group().isNone()))
        .sorted(Comparator.comparingLong(Posting::index).reversed())
        .toList();
  }

  private void page(Reader as, long behind, long upTo, Consumer<List<Posting>> then) {
    PostingPage.Selection newest =
        new PostingPage.Selection(LIST, as, posting -> true, limit, PageSize.BYTES_MAX);
    new PostingPage(services, isWanted, newest, (postings, next) -> then.accept(postings))
        .read(behind, upTo, false);
  }
}
