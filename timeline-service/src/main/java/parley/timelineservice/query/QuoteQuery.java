package parley.timelineservice.query;

import static parley.log.PostingKind.GROUP_QUOTES;
import static parley.log.PostingKind.QUOTES;

import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.More;
import parley.log.PostingKind;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.TimelineReads.IndexedEntry;
import parley.timelineservice.state.reads.Visibility;

/**
 * Lists and counts the quotes of posts. A quote counts while it is attached and the quoted author
 * may read it. One that is not public counts only for its own readers, so that no number reveals a
 * group's posts. For one thread and one request.
 *
 * @param asOfIndex an applied index; later quotes are left out
 */
record QuoteQuery(TimelineReads reads, Visibility visibility, long asOfIndex) {
  /** So many of a list's newest quotes are checked. Older public ones are only counted. */
  private static final int CHECKED_MAX = 40;

  int[] counts(long[] posts) {
    int[] counts = lengths(QUOTES, posts);
    int[] inGroups = readsGroups() ? lengths(GROUP_QUOTES, posts) : new int[posts.length];
    for (int i = 0; i < posts.length; i++) {
      if (counts[i] > 0) {
        counts[i] = Math.max(0, counts[i] - CHECKED_MAX) + newest(QUOTES, posts[i]).size();
      }
      if (inGroups[i] > 0) {
        counts[i] += newest(GROUP_QUOTES, posts[i]).size();
      }
    }
    return counts;
  }

  /** Also lists public quotes that are not {@link #counted}, so that the limit bounds the work. */
  List<Long> list(long post, IndexRange range, int limit) {
    List<Long> inGroups = readsGroups() ? newest(GROUP_QUOTES, post) : List.of();
    return Stream.concat(
            range.list(reads, QUOTES.key(post), limit).stream(),
            inGroups.stream().filter(range::contains))
        .sorted(range.order())
        .limit(limit)
        .toList();
  }

  /** Returns those of some quotes that count, in ascending order. */
  List<Long> counted(List<Long> quotes) {
    return reads.commands(new TreeSet<>(quotes)).stream()
        .filter(this::isCounted)
        .map(IndexedEntry::index)
        .toList();
  }

  private boolean isCounted(IndexedEntry quote) {
    if (!(quote.entry().command() instanceof Command.Post post)) {
      return false;
    }
    More more = More.decode(post.more());
    String author = more.quotedAuthor();
    return more.isQuote()
        && (quote.entry().group().isNone() || visibility.mayRead(quote.index(), quote.entry()))
        && Visibility.of(reads.community(), author, author, 0, true)
            .mayRead(quote.index(), quote.entry());
  }

  /** A host reads all groups, but passes its counts on to many users. */
  private boolean readsGroups() {
    return visibility.callerId() != Users.UNKNOWN
        && visibility.readsGroupsOf(visibility.callerId());
  }

  private List<Long> newest(PostingKind kind, long post) {
    return counted(new IndexRange(post, asOfIndex, false).list(reads, kind.key(post), CHECKED_MAX));
  }

  private int[] lengths(PostingKind kind, long[] posts) {
    return reads.lengths(Arrays.stream(posts).map(kind::key).toArray(), asOfIndex);
  }
}
