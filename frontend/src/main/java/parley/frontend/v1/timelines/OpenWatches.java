package parley.frontend.v1.timelines;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import parley.frontend.loop.Congestion;

/**
 * The open home timelines of this frontend. Each one ticks every 5 s. They do so in groups, so that
 * a post never waits behind the cursors of all of them. Owned by the loop, except for {@link
 * #mayBeBlocked}.
 */
public final class OpenWatches {
  public static final int GROUP_MS = 200;
  private static final int GROUPS = 5_000 / GROUP_MS;

  private final List<Set<Runnable>> groups =
      Stream.<Set<Runnable>>generate(LinkedHashSet::new).limit(GROUPS).toList();
  private final Map<String, Watcher> byUser = new ConcurrentHashMap<>();
  private final Set<HomeTimelineWatch> opening = new HashSet<>();
  private final Congestion congestion;
  private int nextToFill;
  private int nextToTick;

  private record Watcher(int watches, IntPredicate blocks) {
    /** Returns null if no watch is left. */
    Watcher plus(int more) {
      return watches + more == 0 ? null : new Watcher(watches + more, blocks);
    }
  }

  public OpenWatches(Congestion congestion) {
    this.congestion = congestion;
  }

  /** Records whether a client waits for its home timeline to open. */
  void setOpening(HomeTimelineWatch watch, boolean isOpening) {
    if (isOpening ? opening.add(watch) : opening.remove(watch)) {
      congestion.onWaiting(opening.size());
    }
  }

  /**
   * Adds a home timeline.
   *
   * @param blocks see {@link parley.frontend.delivery.Fanout#blocksOf}
   * @return removes it; run it once
   */
  Runnable add(String user, IntPredicate blocks, Runnable tick) {
    Set<Runnable> group = groups.get(nextToFill);
    nextToFill = (nextToFill + 1) % GROUPS;
    group.add(tick);
    byUser.merge(user, new Watcher(1, blocks), (known, added) -> known.plus(1));
    return () -> {
      group.remove(tick);
      byUser.computeIfPresent(user, (name, known) -> known.plus(-1));
    };
  }

  public int size() {
    return groups.stream().mapToInt(Set::size).sum();
  }

  /** Ticks the next group. Call it every {@link #GROUP_MS}. */
  public void tick() {
    groups.get(nextToTick).forEach(Runnable::run);
    nextToTick = (nextToTick + 1) % GROUPS;
  }

  /** See {@code ParleyService.mayBeBlocked}. */
  public boolean mayBeBlocked(String user, int other) {
    Watcher watcher = byUser.get(user);
    return watcher == null || watcher.blocks.test(other);
  }
}
