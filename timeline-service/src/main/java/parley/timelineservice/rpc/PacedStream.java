package parley.timelineservice.rpc;

import io.grpc.stub.ServerCallStreamObserver;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends the messages of a source, never faster than the receiver takes them. It reads one message
 * at a time, on a reader thread if the source may block. While there is nothing to send, the stream
 * needs no thread.
 */
final class PacedStream<T> implements Runnable {

  /** Yields the messages of a stream. May block on the disk. One thread at a time calls it. */
  interface Source<T> {

    /** Returns the next message; empty if there is none now. */
    Optional<T> next();

    /** Returns whether {@link #next} will be empty for ever. The stream then ends. */
    boolean ended();

    /** Returns whether all remaining messages are few, and in memory. */
    default boolean isInMemory() {
      return false;
    }
  }

  /** How many messages to send in a row. Then other streams get the reader threads. */
  private static final int TURN = 8;

  private final ServerCallStreamObserver<T> receiver;
  private final Source<T> source;
  private final Executor readers;
  // How often the stream was woken since it went to sleep. It is above 0 while the stream is queued
  // or runs, and after its end. Only a call that raises it from 0 queues the stream, so it is
  // queued at most once.
  private final AtomicInteger wakes = new AtomicInteger();

  PacedStream(ServerCallStreamObserver<T> receiver, Source<T> source, Executor readers) {
    this.receiver = receiver;
    this.source = source;
    this.readers = readers;
  }

  /** Wakes the stream, because the receiver can take more, or the source may have more. */
  void wake() {
    if (wakes.getAndIncrement() == 0) {
      queue();
    }
  }

  /**
   * Like {@link #wake}, but sends on this thread if the source will not block. Only the thread that
   * adds to the source may call it.
   */
  void onAppended() {
    if (wakes.getAndIncrement() != 0) {
      return;
    }
    if (source.isInMemory()) {
      run();
    } else {
      queue();
    }
  }

  private void queue() {
    try {
      readers.execute(this);
    } catch (RejectedExecutionException e) {
      receiver.onError(RpcErrors.of(e));
    }
  }

  /** Takes one turn. */
  @Override
  public void run() {
    int seen = wakes.get();
    Turn turn;
    try {
      turn = takeTurn();
    } catch (RuntimeException e) {
      receiver.onError(RpcErrors.of(e));
      return;
    }
    switch (turn) {
      case MORE -> queue();
      case ASLEEP -> {
        if (wakes.addAndGet(-seen) != 0) {
          queue();
        }
      }
      case OVER -> receiver.onCompleted();
      case CANCELLED -> {}
    }
  }

  private enum Turn {
    MORE,
    ASLEEP,
    OVER,
    CANCELLED
  }

  private Turn takeTurn() {
    for (int sent = 0; sent < TURN; sent++) {
      if (receiver.isCancelled()) {
        return Turn.CANCELLED;
      }
      if (!receiver.isReady()) {
        return Turn.ASLEEP;
      }
      if (source.ended()) {
        return Turn.OVER;
      }
      Optional<T> next = source.next();
      if (next.isEmpty()) {
        return source.ended() ? Turn.OVER : Turn.ASLEEP;
      }
      receiver.onNext(next.get());
    }
    return Turn.MORE;
  }
}
