package parley.coordinator.supervision;

import java.util.concurrent.CompletableFuture;
import parley.common.config.ProcessKind;

/**
 * Hears at once that a process of this host has died. It can then free what the process held,
 * before others would have to wait for it.
 */
@FunctionalInterface
public interface DeathListener {
  /** Frees nothing. */
  DeathListener NONE = kind -> CompletableFuture.completedFuture(null);

  /**
   * Frees what a dead process held. The thread that watches the process calls this once for each
   * death, before the restart. It also does so before it kills a hung process, or if it finds one
   * dead at its own start. The method may read a file. Anything slower needs a thread of its own.
   *
   * @return completes when everything is freed, or cannot be; the restart waits for it, but not for
   *     long
   */
  CompletableFuture<Void> onDeath(ProcessKind kind);

  /**
   * Frees what must outlast the process. Unlike {@link #onDeath}, this follows the kill of a hung
   * process, so the kernel has closed its connections. The same thread calls it, and it must not
   * block.
   */
  default void onExit(ProcessKind kind) {}
}
