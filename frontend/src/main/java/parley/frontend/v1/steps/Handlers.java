package parley.frontend.v1.steps;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import parley.common.host.KeyMode;
import parley.common.host.QueryLane;
import parley.frontend.call.OpenCalls;
import parley.frontend.call.Principal;
import parley.frontend.call.UnaryCall;
import parley.frontend.loop.HandlerPool;

/**
 * Runs blocking handlers. Reads, expensive reads, writes and calls with passwords have separate
 * pools, so none can starve the others. Owned by the loop.
 */
public final class Handlers implements AutoCloseable {
  /** A waiting request keeps its memory, so a large one counts as several. */
  private static final int BYTES_PER_WEIGHT = 256;

  private final HandlerPool reads = new HandlerPool(128, 10_000, 30_000);
  private final HandlerPool expensiveReads = new HandlerPool(64, 10_000, 30_000);
  private final HandlerPool writes = new HandlerPool(128, 10_000, 30_000);

  /** 300 hashes take about 15 s on one thread, which is within the deadline of an HTTP call. */
  private final HandlerPool passwords = new HandlerPool(32, 300, 1_000);

  private final Set<Call> open = new HashSet<>();
  private final Executor loop;

  public Handlers(Executor loop) {
    this.loop = loop;
  }

  /**
   * Runs a handler when its pool has a thread. Ends the call if the queue is full, if the handler
   * throws, or if it brings a password to {@link PublicHosts}.
   */
  public void run(UnaryCall<?, ?> unary, Message request, boolean isRead, Consumer<Call> handler) {
    if (!unary.isPending()) {
      return;
    }
    boolean hashes =
        !isRead
            && request.getAllFields().keySet().stream()
                .anyMatch(field -> field.getName().endsWith("password"));
    if (hashes && unary.services().thisHost().keyMode() == KeyMode.PUBLIC) {
      unary.fail(PublicHosts.REFUSAL.status());
      return;
    }
    HandlerPool pool = hashes ? passwords : isRead ? poolForRead(request) : writes;
    String client =
        !hashes && unary.caller() instanceof Principal.SignedIn user
            ? "@" + user.name()
            : unary.address();
    Call call = new Call(unary, handler);
    HandlerPool.Task task =
        new HandlerPool.Task(
            client, 1 + request.getSerializedSize() / BYTES_PER_WEIGHT, call::start);
    Runnable release =
        () -> {
          if (open.remove(call)) {
            call.unwind();
            pool.release(task);
          }
        };
    // The call may end inside its own handler, whose thread is free only afterwards.
    unary.onEnd(() -> loop.execute(release));
    if (pool.offer(task)) {
      open.add(call);
    } else {
      unary.fail(OpenCalls.TOO_MANY);
    }
  }

  /** Searches and large pages keep their threads while they wait in a {@link QueryLane}. */
  private HandlerPool poolForRead(Message request) {
    FieldDescriptor query = request.getDescriptorForType().findFieldByName("query");
    FieldDescriptor size = request.getDescriptorForType().findFieldByName("page_size");
    boolean isSearch = query != null && request.hasField(query);
    boolean isLarge = size != null && (int) request.getField(size) > QueryLane.PAGE_MAX;
    return isSearch || isLarge ? expensiveReads : reads;
  }

  /** Frees all threads. Call it after the loop has ended. */
  @Override
  public void close() {
    open.forEach(Call::unwind);
  }
}
