package parley.frontend.loop;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Spreads work for many streams over time, so that posts pass it on the loop and on the network
 * threads. A few items are served at once. Each item waits at most once. Owned by the loop.
 */
public final class Pacer<T> {
  private static final int STEP_MS = 40;

  private final FrontendLoop loop;
  private final int perStep;
  private final BooleanSupplier hasRoom;
  private final Consumer<T> serve;
  private final Set<T> waiting = new LinkedHashSet<>();
  private int servedInStep;
  private boolean isStepOpen;

  /**
   * @param hasRoom false postpones the waiting items
   */
  public Pacer(FrontendLoop loop, int perSecond, BooleanSupplier hasRoom, Consumer<T> serve) {
    this.loop = loop;
    this.perStep = Math.max(1, perSecond * STEP_MS / 1_000);
    this.hasRoom = hasRoom;
    this.serve = serve;
  }

  /** Serves an item now, or after those that wait. */
  public void add(T item) {
    waiting.add(item);
    drain();
  }

  public void remove(T item) {
    waiting.remove(item);
  }

  private void drain() {
    if (!isStepOpen && !waiting.isEmpty()) {
      isStepOpen = true;
      loop.after(STEP_MS, this::nextStep);
    }
    while (servedInStep < perStep && !waiting.isEmpty() && hasRoom.getAsBoolean()) {
      T next = waiting.iterator().next();
      waiting.remove(next);
      servedInStep++;
      serve.accept(next);
    }
  }

  private void nextStep() {
    isStepOpen = false;
    servedInStep = 0;
    drain();
  }
}
