package parley.frontend.background;

import java.util.Optional;
import parley.frontend.delivery.AppliedTimeline;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.Replicas;

/**
 * Runs work on the primary's frontend only, and moves it after a failover. Owned by the loop.
 *
 * <p>A <em>term</em> begins when this host serves in a new epoch, and ends when any host serves in
 * a later one. It is not a lock: the term of an isolated host continues. Work that must not repeat
 * therefore calls {@link HostSteps#sync} before each effect, and stores its progress in the log.
 */
public final class PrimaryRole {
  private static final int TICK_MS = 200;

  private final FrontendLoop loop;
  private final AppliedTimeline timeline;
  private final Replicas replicas;

  /** Work for one host at a time. All methods run on the loop, and must not block. */
  public interface Work {
    /** Resumes from what the log says. */
    default void beginTerm() {}

    /** Runs every 200 ms during a term. */
    void tick();

    /** Discards the term's state. It is not called when the process ends. */
    default void endTerm() {}

    /** Runs every 200 ms while another host serves. */
    default void standBy() {}
  }

  public PrimaryRole(FrontendLoop loop, AppliedTimeline timeline, Replicas replicas) {
    this.loop = loop;
    this.timeline = timeline;
    this.replicas = replicas;
  }

  /** Runs the work in each term of this host. */
  public void run(Work work) {
    Terms terms = new Terms(work);
    loop.every(
        TICK_MS,
        () -> {
          if (timeline.isStarted()) {
            terms.tick();
          }
        });
  }

  /** Returns whether this host is the serving primary, according to the newest reports. */
  public boolean isServing() {
    return servingPrimary().filter(primary -> primary.host() == replicas.ownHost()).isPresent();
  }

  private Optional<Replicas.Primary> servingPrimary() {
    return replicas.primary().filter(Replicas.Primary::serving);
  }

  private final class Terms {
    private final Work work;
    private long newestEpoch;
    private boolean isInTerm;

    Terms(Work work) {
      this.work = work;
    }

    void tick() {
      Optional<Replicas.Primary> serving = servingPrimary();
      serving.filter(primary -> primary.epoch() > newestEpoch).ifPresent(this::onNewEpoch);
      if (isInTerm) {
        work.tick();
      } else if (serving.isPresent()) {
        work.standBy();
      }
    }

    private void onNewEpoch(Replicas.Primary primary) {
      newestEpoch = primary.epoch();
      if (isInTerm) {
        work.endTerm();
      }
      isInTerm = primary.host() == replicas.ownHost();
      if (isInTerm) {
        work.beginTerm();
      }
    }
  }
}
