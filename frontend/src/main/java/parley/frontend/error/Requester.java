package parley.frontend.error;

import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import parley.frontend.timing.CallTimer;

/**
 * A call or a background job that waits for callbacks, and fails alone if one of them throws.
 *
 * <p>Code that keeps a callback also keeps its requester, and runs the callback through {@link
 * #guard}. So the exception never interrupts code that serves others. An exception outside a guard
 * halts the frontend. Owned by the loop.
 */
public interface Requester {
  /** The error for data that is damaged at each replica that answers. */
  Status DATA_LOSS =
      Status.DATA_LOSS.withDescription(
          "this can't be read, because stored data is damaged; ask an operator to repair it");

  /** Returns whether it still waits. Otherwise its queries are dropped. */
  boolean isPending();

  /** Ends it with an error, and releases all that it holds. Does nothing if it has ended. */
  void abort(Status why);

  /** Returns the timer that learns what it waits for. */
  default CallTimer timer() {
    return CallTimer.NONE;
  }

  /** Runs a step on its behalf, even after its end. */
  default void guard(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | StackOverflowError e) {
      onThrown(e);
    }
  }

  /** Aborts with an {@link ApiError}. Any other exception is a bug. */
  default void onThrown(Throwable thrown) {
    if (thrown instanceof ApiError error) {
      abort(error.status());
    } else {
      Bugs.report("A call or background job", thrown);
      abort(ApiError.internal().status());
    }
  }

  /**
   * Aborts, because the data for a query is damaged at each replica that answers.
   *
   * @param retry repeats the query later, for a requester that cannot do without it
   */
  default void onDataLoss(Runnable retry) {
    abort(DATA_LOSS);
  }

  /** Returns a requester that waits while the condition holds, and until it is aborted. */
  static Requester of(BooleanSupplier isWanted, Consumer<Status> onAborted) {
    return of(isWanted, onAborted, CallTimer.NONE);
  }

  /** Does the same for a part of a call, whose waits count as those of the call. */
  static Requester of(BooleanSupplier isWanted, Consumer<Status> onAborted, CallTimer timer) {
    return new Requester() {
      private boolean isAborted;

      @Override
      public CallTimer timer() {
        return timer;
      }

      @Override
      public boolean isPending() {
        return !isAborted && isWanted.getAsBoolean();
      }

      @Override
      public void abort(Status why) {
        if (!isAborted) {
          isAborted = true;
          onAborted.accept(why);
        }
      }
    };
  }

  /** Returns a requester that fails this future with a {@link io.grpc.StatusRuntimeException}. */
  static Requester of(CompletableFuture<?> result) {
    return of(
        () -> !result.isDone(),
        why -> result.completeExceptionally(why.asRuntimeException(ApiError.trailers(why))));
  }

  /** Maintains state that all calls or jobs rely on. It cannot fail alone, so a bug halts. */
  @FunctionalInterface
  interface Essential extends Requester {
    @Override
    default void abort(Status why) {
      throw why.asRuntimeException();
    }

    @Override
    default void guard(Runnable step) {
      step.run();
    }

    @Override
    default void onDataLoss(Runnable retry) {
      retry.run();
    }
  }

  /** Returns an {@link Essential} requester that waits while the condition holds. */
  static Requester essential(BooleanSupplier isWanted) {
    return (Essential) isWanted::getAsBoolean;
  }

  /** Returns an {@link Essential} requester that always waits. */
  static Requester essential() {
    return essential(() -> true);
  }
}
