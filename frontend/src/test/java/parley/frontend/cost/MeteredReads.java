package parley.frontend.cost;

import com.google.common.reflect.Reflection;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.function.Predicate;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.TimelineReads.IndexedPost;
import parley.timelineservice.state.reads.TimelineReads.Selection;

/**
 * Charges a read of the in-memory timeline as if it had the real storage's indexes: for what it
 * returns, and for each post that a filter rejects. The fake's own scans are free.
 */
final class MeteredReads implements InvocationHandler {
  private final Object reads;
  private long rejected;

  private MeteredReads(Object reads) {
    this.reads = reads;
  }

  static TimelineReads around(Object reads) {
    return Reflection.newProxy(TimelineReads.class, new MeteredReads(reads));
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("skippingDamage")) {
      // It only wraps other reads, which must be charged.
      return InvocationHandler.invokeDefault(proxy, method, arguments);
    }
    long rejectedBefore = rejected;
    long returned = 0;
    WorkMeter.pause();
    try {
      // The search index proposes only posts that have the words.
      if (arguments != null
          && arguments[0] instanceof Selection wanted
          && wanted.search().isEmpty()) {
        arguments[0] = countingRejected(wanted);
      }
      Object result = method.invoke(reads, arguments);
      returned = size(result);
      return result;
    } catch (InvocationTargetException e) {
      throw e.getCause();
    } finally {
      WorkMeter.resume();
      WorkMeter.add(
          Work.Unit.STORAGE_READS, method.getName(), returned + rejected - rejectedBefore);
    }
  }

  private Selection countingRejected(Selection wanted) {
    Predicate<IndexedPost> count =
        post -> {
          rejected++;
          return false;
        };
    return new Selection(
        wanted.authors(),
        wanted.behindIndex(),
        wanted.upToIndex(),
        wanted.limit(),
        wanted.oldest(),
        wanted.withBoosts(),
        wanted.filter().map(filter -> filter.or(count)),
        wanted.search(),
        wanted.tags(),
        wanted.sources());
  }

  private static long size(Object result) {
    if (result instanceof Collection<?> items) {
      return items.size() + items.stream().mapToLong(MeteredReads::size).sum();
    } else if (result instanceof TimelineReads.Found found) {
      return found.posts().size();
    } else if (result instanceof TimelineReads.Run run) {
      return run.count();
    }
    return result instanceof int[] lengths ? lengths.length : 0;
  }
}
