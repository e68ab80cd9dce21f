package parley.frontend.web;

import com.google.common.base.Throwables;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import parley.frontend.call.OpenCalls;
import parley.frontend.error.ApiError;
import parley.frontend.loop.HandlerPool;
import parley.frontend.loop.Platform;

/**
 * Runs HTTP handlers that block, on a bounded pool which addresses share fairly. A handler hands
 * each asynchronous step to its connection's thread. When the client leaves, the step fails, which
 * frees the handler's thread. Thread-safe.
 */
public final class BlockingHandlers {
  /**
   * A request that has waited longer for a thread is refused, because its client is about to give
   * up.
   */
  private static final Duration QUEUE_TIME_MAX = Duration.ofSeconds(20);

  /** The queue has room for the full shares of this many addresses. */
  private static final int QUEUE_SHARES = 3;

  /** A large read that takes longer is probably waiting, and lets the next one begin. */
  private static final long TURN_MS = 250;

  private final Platform platform;
  private final Executor threads;
  private final HandlerPool queue;
  private final Optional<StreamAdmission> turns;

  /** Lets one handler wait. Only that handler's thread may call it. */
  public interface Waiter {
    /** Starts a step on the connection's thread, and returns its result or throws its error. */
    <T> T await(Supplier<CompletionStage<T>> step);
  }

  /**
   * Separate pools, so that writes without a primary, searches and slow password hashes cannot
   * starve other requests.
   *
   * @param largeReads runs only one handler per processor, because all other requests queue behind
   *     each large response on the event loops
   */
  public record Pools(
      BlockingHandlers reads,
      BlockingHandlers largeReads,
      BlockingHandlers searches,
      BlockingHandlers writes,
      BlockingHandlers passwords) {
    /** Creates the pools of a frontend. Their threads start on demand. */
    public static Pools on(Platform platform) {
      StreamAdmission turns =
          new StreamAdmission(Runtime.getRuntime().availableProcessors(), TURN_MS);
      return new Pools(
          new BlockingHandlers(platform, "http-read", 64, 10_000),
          new BlockingHandlers(platform, "http-large-read", 64, 10_000, Optional.of(turns)),
          new BlockingHandlers(platform, "http-search", 64, 10_000),
          new BlockingHandlers(platform, "http-write", 64, 10_000),
          new BlockingHandlers(platform, "http-password", 16, 300));
    }
  }

  /** Creates a pool with at most {@code size} threads. */
  public BlockingHandlers(Platform platform, String name, int size, int queuedPerAddressMax) {
    this(platform, name, size, queuedPerAddressMax, Optional.empty());
  }

  private BlockingHandlers(
      Platform platform,
      String name,
      int size,
      int queuedPerAddressMax,
      Optional<StreamAdmission> turns) {
    this.turns = turns;
    this.platform = platform;
    this.threads = platform.newBlockingPool(name, size, size);
    this.queue = new HandlerPool(size, queuedPerAddressMax, QUEUE_SHARES * queuedPerAddressMax);
  }

  /**
   * Runs a handler when a thread is free. Call it on the connection's thread, where the result
   * arrives, too. The result fails with {@code RESOURCE_EXHAUSTED} if the queue is full or too
   * slow.
   */
  public CompletionStage<Response> run(Request request, Function<Waiter, Response> handler) {
    Job job = new Job(request, handler);
    if (!offer(job.task)) {
      return CompletableFuture.failedStage(busy());
    }
    var _ = request.ended().thenRun(job::onEnd);
    return job.response;
  }

  private synchronized boolean offer(HandlerPool.Task task) {
    return queue.offer(task);
  }

  private synchronized void release(HandlerPool.Task task) {
    queue.release(task);
  }

  private static RuntimeException busy() {
    return ApiError.of(OpenCalls.TOO_MANY).toGrpc();
  }

  private final class Job implements Waiter {
    private final Request request;
    private final Function<Waiter, Response> handler;
    private final HandlerPool.Task task;
    private final long queuedNanos = platform.nanoTime();
    private final CompletableFuture<Response> response = new CompletableFuture<>();

    // Owned by the connection's thread.
    private boolean isStarted;
    private CompletableFuture<?> awaited = CompletableFuture.completedFuture(null);

    Job(Request request, Function<Waiter, Response> handler) {
      this.request = request;
      this.handler = handler;
      this.task = new HandlerPool.Task(request.address(), 1, () -> onConnection(this::startInTurn));
    }

    private void startInTurn() {
      Supplier<CompletionStage<?>> run =
          () -> {
            start();
            return response;
          };
      turns.ifPresentOrElse(
          it -> it.admit(request.address(), request.timers(), request.ended(), run), this::start);
    }

    private void start() {
      if (request.ended().isDone()) {
        return;
      }
      isStarted = true;
      if (platform.nanoTime() - queuedNanos > QUEUE_TIME_MAX.toNanos()) {
        release(task);
        response.completeExceptionally(busy());
      } else {
        request.detachBody();
        threads.execute(this::handle);
      }
    }

    private void handle() {
      try {
        Response result = handler.apply(this);
        onConnection(() -> response.complete(result));
      } catch (RuntimeException | StackOverflowError e) {
        onConnection(() -> response.completeExceptionally(e));
      } finally {
        release(task);
      }
    }

    @Override
    public <T> T await(Supplier<CompletionStage<T>> step) {
      CompletableFuture<T> result = new CompletableFuture<>();
      if (!onConnection(() -> startStep(step, result))) {
        cancel(result);
      }
      try {
        return platform.await(result);
      } catch (CompletionException e) {
        Throwables.throwIfUnchecked(e.getCause());
        throw e;
      }
    }

    private <T> void startStep(Supplier<CompletionStage<T>> step, CompletableFuture<T> result) {
      if (request.ended().isDone()) {
        cancel(result);
        return;
      }
      awaited = result;
      CompletableFuture.completedStage(step)
          .thenCompose(Supplier::get)
          .handle((value, failure) ->
              failure == null ? result.complete(value) : result.completeExceptionally(failure));
    }

    private void onEnd() {
      if (!isStarted) {
        release(task);
      } else if (!awaited.isDone()) {
        cancel(awaited);
      }
    }

    private void cancel(CompletableFuture<?> step) {
      step.completeExceptionally(Status.CANCELLED.asRuntimeException());
    }

    /**
     * Hands work to the connection's thread. Returns false if that has stopped, with the frontend.
     */
    private boolean onConnection(Runnable work) {
      try {
        request.thread().execute(work);
        return true;
      } catch (RejectedExecutionException stopped) {
        return false;
      }
    }
  }
}
