package parley.frontend.replicas;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import parley.common.host.HostHistory;
import parley.common.host.JoinProgress;

/**
 * Reads the state of this frontend's host without its timeline service, which may be the broken
 * part.
 */
public interface OwnHost {
  /** Reads nothing, and reports no problem. */
  OwnHost UNSEEN = answer -> answer.accept(new View(""));

  /** Reads the state, and answers on any thread: within about a second, or ten if a disk hangs. */
  void look(Consumer<View> answer);

  /** Returns what the host remembers of its past. */
  default HostHistory history() {
    return HostHistory.NONE;
  }

  /**
   * The state of the host at one moment.
   *
   * @param problem what is wrong, in one line for people; empty if nothing is
   * @param zooKeeper the role of its ZooKeeper peer; empty if the peer belongs to no majority
   * @param damaged whether its data has damage that is not repaired yet
   * @param repairs how often its data was repaired
   * @param joining how far its timeline service is with copying the data; empty unless it copies
   */
  record View(
      String problem,
      String zooKeeper,
      long diskFreeBytes,
      List<Process> processes,
      boolean damaged,
      int repairs,
      Optional<JoinProgress> joining) {

    /** Creates the view of a host of which only a problem is known. */
    public View(String problem) {
      this(problem, "", 0, List.of(), false, 0, Optional.empty());
    }
  }

  /**
   * One process of the host.
   *
   * @param starts how often it was started since the machine was
   */
  record Process(String name, boolean answers, int starts, long residentBytes, double cpuSeconds) {}
}
