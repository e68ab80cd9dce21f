package parley.frontend.delivery;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Scans the log for events that {@link RecentEvents} lacks, and caches them for all subscriptions.
 * Example ({@code FanoutTest}):
 *
 * <ol>
 *   <li>A frontend starts at index 900. Ann resumes after 850, so a scan reads 851 to 900.
 *   <li>Bob resumes after 870, and needs no scan. Carol resumes after 840, which adds 841 to 850.
 *   <li>Post 860 is deleted at 905. It leaves the cache, so Dora does not get it after 850.
 * </ol>
 *
 * <p>Only subscriptions see these events, so they cause no push notification or email. Owned by the
 * loop.
 */
final class OlderEvents {
  private static final int SCANS_MAX = 4;
  private static final long BYTES_MAX = 16L << 20;
  private static final int RUN_OVERHEAD_BYTES = 1_024;

  /** A scan pauses after this much, until a subscription gets there. Others may take its place. */
  private static final int READ_AHEAD_BYTES = 512 << 10;

  /** A subscription waits for a running scan that is fewer than this many events before it. */
  private static final int NEAR_EVENTS = 1_024;

  private static final int REVISIONS_MAX = 256;

  private final RecentEvents recent;
  private final Backlog backlog;
  private final NewsIndex news;
  private final List<Scan> scans = new ArrayList<>();

  /** Disjoint runs by their first indexes. */
  private final NavigableMap<Long, AppliedRun> runs = new TreeMap<>();

  private final Queue<AppliedRun> evictionOrder = new ArrayDeque<>();

  /** The subscriptions by the index that they need, in the order of their requests. */
  private final SetMultimap<Long, Subscription> waiting = LinkedHashMultimap.create();

  private Consumer<Subscription> onRead = subscription -> {};
  private long bytes;

  OlderEvents(RecentEvents recent, Backlog backlog, NewsIndex news) {
    this.recent = recent;
    this.backlog = backlog;
    this.news = news;
  }

  /** Sets the listener for subscriptions whose requested event has arrived. */
  void onRead(Consumer<Subscription> listener) {
    onRead = listener;
  }

  /** Returns the cached run that contains an index. It may reach beyond the applied index. */
  Optional<AppliedRun> runAt(long index) {
    return Optional.ofNullable(runs.floorEntry(index))
        .map(Map.Entry::getValue)
        .filter(run -> index <= run.lastIndex());
  }

  /** Reads the event after a subscription's position, which is not cached. */
  void request(Subscription subscription) {
    waiting.put(subscription.position + 1, subscription);
    maybeScan(subscription.position + 1);
  }

  void cancel(Subscription subscription) {
    waiting.remove(subscription.position + 1, subscription);
  }

  /** Drops the cache, and restarts the scans that somebody waits for. */
  void clear() {
    runs.clear();
    evictionOrder.clear();
    bytes = 0;
    List.copyOf(scans).forEach(Scan::close);
    serveWaiting();
  }

  /** Repeats what the newest event does to earlier entries of the log. */
  void onApplied(TimelineEvent event) {
    if (runs.isEmpty() && scans.isEmpty()) {
      return;
    }
    if (event instanceof TimelineEvent.Removed removed && removed.withAuthor()) {
      clear();
    } else if (event instanceof TimelineEvent.Removed removed) {
      revise(removed.post(), any -> new TimelineEvent.Other());
    } else if (event instanceof TimelineEvent.Messaged deletion
        && deletion.kind() == TimelineEvent.Messaged.Kind.DELETED) {
      revise(deletion.message(), any -> new TimelineEvent.Other());
    } else if (event instanceof TimelineEvent.Edited edit && edit.correction().isPresent()) {
      UnaryOperator<TimelineEvent.Posted> correction = edit.correction().get();
      revise(
          edit.post(),
          old -> old instanceof TimelineEvent.Posted post ? correction.apply(post) : old);
    }
  }

  private void revise(long index, UnaryOperator<TimelineEvent> revision) {
    runAt(index)
        .ifPresent(run -> {
          TimelineEvent revised = revision.apply(run.event(index));
          TimelineEvent old = run.events().set((int) (index - run.firstIndex()), revised);
          addBytes(RecentEvents.size(revised) - RecentEvents.size(old));
        });
    List.copyOf(scans).forEach(scan -> scan.revise(index, revision));
  }

  private void addBytes(long more) {
    bytes += more;
    while (bytes > BYTES_MAX && evictionOrder.size() > 1) {
      bytes -= size(runs.remove(evictionOrder.remove().firstIndex()));
    }
  }

  private static long size(AppliedRun run) {
    return RUN_OVERHEAD_BYTES + run.events().stream().mapToLong(RecentEvents::size).sum();
  }

  private void serveWaiting() {
    for (long index : List.copyOf(waiting.keySet())) {
      if (!maybeScan(index)) {
        return;
      }
    }
  }

  /** Returns whether a scan is on its way to this index. Starts one if there is room. */
  private boolean maybeScan(long index) {
    for (Scan scan : scans) {
      if (scan.isPaused() && scan.nextIndex == index) {
        scan.resume();
      }
      if (!scan.isPaused() && scan.nextIndex <= index && index < scan.nextIndex + NEAR_EVENTS) {
        return true;
      }
    }
    if (scans.size() == SCANS_MAX) {
      scans.stream().filter(Scan::isPaused).findFirst().ifPresent(Scan::close);
    }
    if (scans.size() == SCANS_MAX) {
      return false;
    }
    Scan scan = new Scan(index);
    scans.add(scan);
    scan.resume();
    return true;
  }

  /** Reads forward until it reaches events that this frontend has. */
  private final class Scan {
    private final Backlog.Reader reader;

    /** The newest changes of entries that the replica may have sent already, by index. */
    private final Map<Long, UnaryOperator<TimelineEvent>> revisions = new HashMap<>();

    private long nextIndex;
    private long bytesLeft;

    Scan(long fromIndex) {
      nextIndex = fromIndex;
      reader = backlog.open(fromIndex, this::onRun, this::onDataLoss);
    }

    boolean isPaused() {
      return bytesLeft <= 0;
    }

    void resume() {
      bytesLeft = READ_AHEAD_BYTES;
      reader.next();
    }

    void close() {
      if (scans.remove(this)) {
        reader.close();
      }
    }

    void revise(long index, UnaryOperator<TimelineEvent> revision) {
      if (index >= nextIndex) {
        revisions.put(index, revision);
      }
      if (revisions.size() > REVISIONS_MAX) {
        close();
        serveWaiting();
      }
    }

    private void onRun(AppliedRun run) {
      news.add(run);
      if (runAt(nextIndex).isEmpty()) {
        Long cachedFrom = runs.higherKey(nextIndex);
        cache(
            run, cachedFrom == null ? run.lastIndex() : Math.min(run.lastIndex(), cachedFrom - 1));
      }
      if (nextIndex <= run.lastIndex()
          || nextIndex >= recent.firstIndex()
          || runAt(nextIndex).isPresent()) {
        close();
        serveWaiting();
      } else if (isPaused()) {
        serveWaiting();
      } else {
        reader.next();
      }
    }

    private void cache(AppliedRun run, long lastIndex) {
      AppliedRun kept = new AppliedRun(nextIndex, new ArrayList<>());
      for (; nextIndex <= lastIndex; nextIndex++) {
        UnaryOperator<TimelineEvent> revision = revisions.remove(nextIndex);
        TimelineEvent event = run.event(nextIndex);
        kept.events().add(revision == null ? event : revision.apply(event));
        waiting.removeAll(nextIndex).forEach(onRead);
      }
      runs.put(kept.firstIndex(), kept);
      evictionOrder.add(kept);
      long size = size(kept);
      bytesLeft -= size;
      addBytes(size);
    }

    private void onDataLoss() {
      close();
      waiting.removeAll(nextIndex).forEach(stuck -> stuck.subscriber.onBacklogDamaged());
      serveWaiting();
    }
  }
}
