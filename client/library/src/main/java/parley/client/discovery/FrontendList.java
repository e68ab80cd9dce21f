package parley.client.discovery;

import java.util.List;

/** Tells channels about the frontends of their target. */
sealed interface FrontendList {

  /**
   * Some frontends are known: at least one in both lists together.
   *
   * @param registered the frontends in the registry
   * @param vanished frontends that left the registry a short time ago, and may still run
   */
  record Frontends(List<FrontendAddress> registered, List<FrontendAddress> vanished)
      implements FrontendList {
    public Frontends {
      registered = List.copyOf(registered);
      vanished = List.copyOf(vanished);
    }
  }

  /**
   * No frontend was ever known.
   *
   * @param why for people
   */
  record Nothing(String why) implements FrontendList {}
}
