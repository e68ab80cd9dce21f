package parley.timelineservice.store.search;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.LongPredicate;
import org.agrona.collections.LongArrayList;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.PointValues;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.search.Weight;
import org.apache.lucene.util.Bits;
import parley.concurrent.Cancellation;
import parley.timelineservice.state.collections.TopIndexes;

/**
 * The posts that one commit of the index proposes for one search. The caller reads and checks each
 * of them. For one thread.
 */
public final class Candidates {
  /** Tells a failure of the index from one of the log. */
  static final class Unreadable extends RuntimeException {
    private static final long serialVersionUID = 1;

    Unreadable(Exception cause) {
      super(cause);
    }
  }

  private record Segment(LeafReaderContext leaf, long lowest, long highest) {}

  private final IndexSearcher searcher;
  private final Query query;
  private final long indexedUpTo;
  private final long[] edited;

  Candidates(IndexSearcher searcher, Query query, long indexedUpTo, long[] edited) {
    this.searcher = searcher;
    this.query = query;
    this.indexedUpTo = indexedUpTo;
    this.edited = edited;
  }

  /** Returns the log index up to which every match is a candidate. */
  public long indexedUpTo() {
    return indexedUpTo;
  }

  /**
   * Offers the candidates after one log index, up to another. Blocks on the disk.
   *
   * @param isInSources checks recently edited posts, which the query has not filtered. Otherwise
   *     they would use up the search's bound, and its continuation would reveal them
   */
  public void offer(long afterIndex, long upToIndex, LongPredicate isInSources, TopIndexes into) {
    for (int i = 0; i < edited.length; i++) {
      long post = edited[into.isLowest() ? i : edited.length - 1 - i];
      if (post > afterIndex && post <= upToIndex && into.wants(post) && isInSources.test(post)) {
        into.offer(post);
      }
    }
    try {
      Weight weight =
          searcher.createWeight(searcher.rewrite(query), ScoreMode.COMPLETE_NO_SCORES, 1);
      for (Segment segment : segments(into.isLowest())) {
        long lowest = Math.max(segment.lowest, afterIndex + 1);
        long highest = Math.min(segment.highest, upToIndex);
        if (lowest <= highest && into.wants(into.isLowest() ? lowest : highest)) {
          Cancellation.check();
          long[] matches = matches(weight, segment.leaf);
          into.offer(matches, matches.length, afterIndex, upToIndex);
        }
      }
    } catch (CancellationException e) {
      throw e; // The index is intact.
    } catch (IOException | RuntimeException e) {
      throw new Unreadable(e);
    }
  }

  private List<Segment> segments(boolean oldestFirst) throws IOException {
    List<Segment> segments = new ArrayList<>();
    for (LeafReaderContext leaf : searcher.getLeafContexts()) {
      PointValues indexes = leaf.reader().getPointValues(PostSchema.INDEX);
      segments.add(
          new Segment(
              leaf,
              LongPoint.decodeDimension(indexes.getMinPackedValue(), 0),
              LongPoint.decodeDimension(indexes.getMaxPackedValue(), 0)));
    }
    segments.sort(
        Comparator.comparingLong(segment -> oldestFirst ? segment.lowest : -segment.highest));
    return segments;
  }

  /** Returns the log indexes of a segment's matches, in ascending order. */
  private static long[] matches(Weight weight, LeafReaderContext leaf) throws IOException {
    Scorer scorer = weight.scorer(leaf);
    DocIdSetIterator documents = scorer == null ? DocIdSetIterator.empty() : scorer.iterator();
    NumericDocValues indexes = leaf.reader().getNumericDocValues(PostSchema.INDEX);
    Bits live = leaf.reader().getLiveDocs();
    LongArrayList found = new LongArrayList();
    for (int id = documents.nextDoc();
        id != DocIdSetIterator.NO_MORE_DOCS;
        id = documents.nextDoc()) {
      if ((live == null || live.get(id)) && indexes.advanceExact(id)) {
        found.addLong(indexes.longValue());
      }
    }
    long[] sorted = found.toLongArray();
    Arrays.sort(sorted); // Only edited posts are out of order.
    return sorted;
  }
}
