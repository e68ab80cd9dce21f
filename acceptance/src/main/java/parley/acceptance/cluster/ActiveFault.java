package parley.acceptance.cluster;

import java.io.IOException;
import java.util.List;

/**
 * A fault that was injected, and how it ends.
 *
 * @param victims the processes that were killed or stopped, or will die of it: others must take
 *     their place
 */
public record ActiveFault(List<ServiceProcess> victims, Cure cure) {
  /** Ends a fault. For a fault that heals by itself it does nothing. */
  public interface Cure {
    void apply() throws IOException, InterruptedException;
  }

  public ActiveFault {
    victims = List.copyOf(victims);
  }

  /** A fault of no particular process. */
  ActiveFault(Cure cure) {
    this(List.of(), cure);
  }

  /** Several, healed in the order given. */
  public static ActiveFault all(List<ActiveFault> faults) {
    return new ActiveFault(
        faults.stream().flatMap(fault -> fault.victims.stream()).toList(),
        () -> {
          for (ActiveFault fault : faults) {
            fault.heal();
          }
        });
  }

  /**
   * Ends the fault: plugs in, starts again, sets right. If supervision heals the fault, it does
   * nothing. To be called once.
   */
  public void heal() throws IOException, InterruptedException {
    cure.apply();
  }
}
