package parley.timelineservice.simulation;

import java.util.SplittableRandom;

/**
 * A whole cluster from one seed: the real cores, timelines and primary services under everything
 * that may break. First safety under all of it, then faults stop and progress is demanded. The same
 * seed and number of hosts make the same run.
 */
final class Simulation {

  private static final int STEPS_MIN = 2_000;
  private static final int STEPS_MORE = 6_000;

  /** One run in so many goes on with a cluster that was restored from a backup of the first one. */
  private static final int RESTORED = 8;

  /** So long one host of it may lack the backup. */
  private static final int STEPS_INCOMPLETE = 500;

  /** In one run of so many, frontends resend some commands as placeholders (R12). */
  private static final int ABANDONING = 12;

  /** In one run of so many, lost disks are replaced by state copies (R19). */
  private static final int COPYING = 7;

  private final long seed;
  private final int voters;
  private final int observers;

  Simulation(long seed, int voters, int observers) {
    this.seed = seed;
    this.voters = voters;
    this.observers = observers;
  }

  /** Runs to the end, and adds what was done; throws the violation with the last steps. */
  void run(Tally tally) {
    SplittableRandom random = new SplittableRandom(seed);
    Faults faults = Faults.draw(random);
    Cluster cluster = new Cluster(voters, observers, random, tally);
    try {
      if (seed % RESTORED == 0) {
        new Disturbance(cluster, faults).run(random.nextInt(STEPS_MIN));
        cluster = cluster.restored();
        forgetOneHost(cluster, faults);
      }
      cluster.abandonsCommands = seed % ABANDONING == 0;
      cluster.copiesState = seed % COPYING == 1;
      new Disturbance(cluster, faults).run(STEPS_MIN + random.nextInt(STEPS_MORE));
      new Recovery(cluster).demand();
    } catch (Violation e) {
      throw new Failure(e.check(), told(e, faults, cluster), e);
    } catch (RuntimeException e) {
      throw new Failure("core", told(e, faults, cluster), e);
    }
    tally.run(
        cluster.steps(),
        cluster.invariants.chosenSlots(),
        cluster.invariants.history().effects(),
        cluster.reads());
  }

  /** An operator restores the backup everywhere but on one host, and notices it after a while. */
  private static void forgetOneHost(Cluster cluster, Faults faults) {
    if (cluster.random.nextInt(4) == 0) {
      SimulatedNode forgotten = cluster.nodes.get(cluster.random.nextInt(cluster.voters));
      forgotten.replaceDisk(cluster.newDisk());
      new Disturbance(cluster, faults).run(STEPS_INCOMPLETE);
      if (!forgotten.disk().voter()) {
        forgotten.replaceDisk(cluster.restoredDisk());
      }
    }
  }

  private String told(Throwable e, Faults faults, Cluster cluster) {
    return "seed %d, %d voters, %d observers, step %d%n%s%s%n%s%nagain: make simulate SEED=%d HOSTS=%d OBSERVERS=%d"
        .formatted(
            seed,
            voters,
            observers,
            cluster.steps(),
            cluster.story(),
            faults,
            e,
            seed,
            voters,
            observers);
  }

  /** A run in which something did not hold. */
  static final class Failure extends AssertionError {

    private static final long serialVersionUID = 1;

    private final String check;

    Failure(String check, String message, Throwable cause) {
      super(message, cause);
      this.check = check;
    }

    /** Which check noticed it; {@code core} if it was the core's own assertion. */
    String check() {
      return check;
    }
  }
}
