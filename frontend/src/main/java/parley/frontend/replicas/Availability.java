package parley.frontend.replicas;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether clients should use this host, or would do better at another one. Owned by the
 * loop.
 *
 * <p>A host is available while it serves, during an election, and while no other host can do
 * better. So an available host does not always have a primary. A host of a cluster starts as
 * unavailable; a single host is always available. An orderly stop changes nothing here, because it
 * finishes its requests.
 *
 * <p>While a majority has no primary, its hosts stay available, and so in {@code PARLEY_SERVING},
 * the list that {@code service.command} gets. Their clients then need not wait for DNS caches
 * afterwards.
 */
public final class Availability {
  private static final Logger LOG = LoggerFactory.getLogger(Availability.class);

  /** The period of {@link #tickWithoutPrimary}. */
  public static final int TICK_MS = 200;

  /** Counts ticks rather than time, so that a pause of this process sends nobody away. */
  static final int TICKS_TO_CHANGE = 10;

  private final Set<Integer> voters;
  private final List<Runnable> listeners = new ArrayList<>();
  private boolean available;
  private int contraryTicks;

  /**
   * @param voters the hosts that can elect a primary
   */
  public Availability(Set<Integer> voters) {
    this.voters = Set.copyOf(voters);
    available = voters.size() == 1;
  }

  /** Returns false while this host sends its clients away. */
  public boolean isAvailable() {
    return available;
  }

  /** Runs the listener on the loop after each change of {@link #isAvailable}. */
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /** Records that this frontend serves now. */
  public void onServing() {
    become(true, "it serves");
  }

  /**
   * Records one more period in which this frontend does not serve.
   *
   * @param reached this host, and the others of which some process answers
   * @param anotherServes whether another host's frontend says that it serves
   */
  public void tickWithoutPrimary(Set<Integer> reached, boolean anotherServes) {
    long votersReached = voters.stream().filter(reached::contains).count();
    boolean keepsClients = !anotherServes && 2 * votersReached > voters.size();
    if (keepsClients == available) {
      contraryTicks = 0;
    } else if (++contraryTicks >= TICKS_TO_CHANGE) {
      become(
          keepsClients,
          anotherServes
              ? "it has no primary, but another host serves"
              : "it has no primary, and reaches %d of the %d voters"
                  .formatted(votersReached, voters.size()));
    }
  }

  private void become(boolean next, String why) {
    contraryTicks = 0;
    if (next != available) {
      available = next;
      LOG.info("This host {}: {}.", next ? "accepts clients" : "sends its clients away", why);
      listeners.forEach(Runnable::run);
    }
  }
}
