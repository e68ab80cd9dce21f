package parley.frontend.v1.factors;

import java.util.function.Supplier;
import parley.frontend.v1.steps.Call;

/** Runs slow cryptography beside the loop, in a bounded queue. */
public interface Worker {
  /** Blocks the handler until the work has returned. If it throws, the call fails. */
  <T> T run(Call call, Supplier<T> work);
}
