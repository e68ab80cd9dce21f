package parley.frontend.replicas;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Receives a replica's answer. All parts are called on the loop.
 *
 * @param isWanted whether somebody still waits for the answer
 * @param onUnknownUser called instead of {@code onAnswer} if the named user does not exist
 */
public record ReplicaCallback<T>(
    BooleanSupplier isWanted, Consumer<T> onAnswer, Runnable onUnknownUser) {

  /** Creates a callback for a question that names no user who must exist. */
  public ReplicaCallback(BooleanSupplier isWanted, Consumer<T> onAnswer) {
    this(isWanted, onAnswer, () -> {});
  }
}
