package parley.client.discovery;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Shares one watch for each target among all channels of this JVM. The first channel opens it and
 * the last one closes it. Thread-safe; no method blocks.
 */
final class Watches {
  private static final int REMEMBERED_MAX = 16;

  private final Map<ZkTarget, Shared> open = new HashMap<>();

  /**
   * The frontends that closed watches knew. An idle channel leaves its watch. At its next call it
   * must find a frontend, even if ZooKeeper is away then.
   */
  private final Map<ZkTarget, List<FrontendAddress>> remembered = new LinkedHashMap<>();

  /** Adds a listener to the watch of a target. */
  synchronized RegistryWatch join(ZkTarget target, Consumer<FrontendList> listener) {
    Shared shared = open.get(target);
    if (shared == null) {
      List<FrontendAddress> known = remembered.remove(target);
      shared = new Shared(new RegistryWatch(target, known == null ? List.of() : known));
      shared.watch.start();
      open.put(target, shared);
    }
    shared.listeners++;
    shared.watch.add(listener);
    return shared.watch;
  }

  /** Removes a listener. The last one closes the watch. */
  synchronized void leave(ZkTarget target, Consumer<FrontendList> listener) {
    Shared shared = open.get(target);
    shared.watch.remove(listener);
    if (--shared.listeners > 0) {
      return;
    }
    open.remove(target);
    List<FrontendAddress> known = shared.watch.known();
    shared.watch.close();
    if (!known.isEmpty()) {
      remembered.put(target, known);
      if (remembered.size() > REMEMBERED_MAX) {
        remembered.remove(remembered.keySet().iterator().next());
      }
    }
  }

  private static final class Shared {
    private final RegistryWatch watch;
    private int listeners;

    Shared(RegistryWatch watch) {
      this.watch = watch;
    }
  }
}
