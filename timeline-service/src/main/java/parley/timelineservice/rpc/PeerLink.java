package parley.timelineservice.rpc;

import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.SynchronizationContext;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.Backoff;
import parley.common.StatusWords;
import parley.proto.replication.Envelope;
import parley.proto.replication.Goodbye;
import parley.proto.replication.Introduced;
import parley.proto.replication.ReplicationGrpc;
import parley.timelineservice.replica.Identity;
import parley.timelineservice.replica.PeerCheck;

/**
 * The link to one other replica. It opens a new stream after each failure. Before that, one
 * replica's log must be a prefix of the other's (R17). Any thread may send. A message is dropped if
 * there is no stream, or if the send buffer is full. The buffer ends with its stream, so that no
 * old message arrives after a long absence.
 */
final class PeerLink implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(PeerLink.class);

  static final int MAX_WAITING = 1_024;
  private static final long REOPEN_MIN_MILLIS = 20;
  private static final long REOPEN_MAX_MILLIS = 1_000;

  /** How often to compare the logs. A difference shows after this time. */
  private static final long COMPARE_MILLIS = 2_000;

  /** How long to wait for an answer. If the host is not there, it is then asked again at once. */
  private static final long INTRODUCTION_SECONDS = 2;

  /** After a stream that lasted so long, the pauses between attempts are short again. */
  private static final long PROVEN_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final PeerCheck peerCheck;
  private final Executor readers;
  private final ClusterClock clock;
  private final int host;
  private final String address;
  private final long maxWaitingBytes;
  private final PeerChannel channel;
  private final ScheduledExecutorService timer;
  private final SynchronizationContext serial = new SynchronizationContext(this::onBroken);

  // All fields below are used only inside `serial`.
  private Stream stream;
  private final Backoff reopening =
      new Backoff(REOPEN_MIN_MILLIS, REOPEN_MAX_MILLIS, new SplittableRandom());
  private boolean introducing;
  private SynchronizationContext.ScheduledHandle planned;
  private boolean closed;

  PeerLink(
      RpcThreads threads,
      PeerCheck peerCheck,
      Executor readers,
      int host,
      String address,
      int maxMessageBytes,
      ClusterClock clock,
      Access access) {
    this.peerCheck = peerCheck;
    this.readers = readers;
    this.clock = clock;
    this.host = host;
    this.address = address;
    this.maxWaitingBytes = 2L * maxMessageBytes;
    this.channel = new PeerChannel(threads, address, maxMessageBytes, access);
    this.timer = threads.timer();
    serial.execute(this::introduce);
  }

  void send(Envelope envelope) {
    serial.execute(() -> {
      if (stream != null) {
        stream.send(envelope);
      }
    });
  }

  /** Starts over after an error of this program, since otherwise nothing would open the link. */
  private void onBroken(Thread thread, Throwable failure) {
    log.error("The link to host {} failed; opening it again", host, failure);
    serial.execute(() -> {
      introducing = false;
      introduceLater();
      if (stream != null) {
        stream.call.cancel("an error of this replica", failure);
      }
    });
  }

  private void introduce() {
    if (!closed && !introducing) {
      introducing = true;
      ReplicationGrpc.newStub(channel.channel())
          .withWaitForReady()
          .withDeadlineAfter(INTRODUCTION_SECONDS, TimeUnit.SECONDS)
          .introduce(MessageCodec.toProto(peerCheck.introduction()), new Introduction());
    }
  }

  /** Returns whether to talk to the other replica. Runs on a reader thread. */
  private boolean acceptable(Introduced answer) {
    Identity other = MessageCodec.fromProto(answer.getIdentity());
    Optional<String> objection =
        answer.getObjection().isEmpty()
            ? peerCheck.objection(other)
            : Optional.of(answer.getObjection());
    if (other.host() != host) {
      objection = Optional.of("at %s answers host %d".formatted(address, other.host()));
    }
    if (objection.isEmpty()) {
      clock.heard(host, answer.getClocksMsMap());
    }
    return peerCheck.onAnswer(host, answer.getKnownRecords(), objection);
  }

  /**
   * Opens the stream if there is none. Compares the logs again later, since they may begin to
   * differ.
   */
  private void onAccepted() {
    if (!closed && stream == null) {
      stream = new Stream();
      ReplicationGrpc.newStub(channel.channel()).deliver(stream);
    }
    introduceIn(COMPARE_MILLIS);
  }

  private void onRefused() {
    introduceLater();
    if (stream != null) {
      stream.call.cancel("another history", null);
    }
  }

  private void onNoAnswer(Status status) {
    if (stream != null) {
      introduceIn(COMPARE_MILLIS);
    } else if (status.getCode() == Code.DEADLINE_EXCEEDED) {
      introduce();
    } else {
      introduceLater();
    }
  }

  private void onEnd(Stream ended, Status status) {
    if (closed || ended != stream) {
      return;
    }
    stream = null;
    if (ended.connected) {
      log.info("Lost the link to host {} at {}: {}", host, address, StatusWords.of(status));
      if (System.nanoTime() - ended.connectedNanos >= PROVEN_NANOS) {
        reopening.reset();
      }
    }
    introduceLater();
  }

  private void introduceLater() {
    introduceIn(reopening.nextMs());
  }

  /** Plans the next introduction, in place of the one planned before. */
  private void introduceIn(long millis) {
    if (closed) {
      return; // the timer may have ended too
    }
    if (planned != null) {
      planned.cancel();
    }
    planned = serial.schedule(this::introduce, millis, TimeUnit.MILLISECONDS, timer);
  }

  @Override
  public void close() {
    serial.execute(() -> {
      closed = true;
      stream = null;
    });
    channel.close();
  }

  /** Receives the answer to one introduction. */
  private final class Introduction implements StreamObserver<Introduced> {

    @Override
    public void onNext(Introduced answer) {
      try {
        readers.execute(() -> end(next(answer)));
      } catch (RejectedExecutionException e) {
        end(() -> onNoAnswer(Status.RESOURCE_EXHAUSTED));
      }
    }

    @Override
    public void onError(Throwable failure) {
      end(() -> onNoAnswer(Status.fromThrowable(failure)));
    }

    private Runnable next(Introduced answer) {
      try {
        return acceptable(answer) ? PeerLink.this::onAccepted : PeerLink.this::onRefused;
      } catch (RuntimeException e) {
        log.error("The answer of host {} cannot be used; asking again", host, e);
        return () -> onNoAnswer(Status.INTERNAL);
      }
    }

    private void end(Runnable then) {
      serial.execute(() -> {
        introducing = false;
        then.run();
      });
    }

    @Override
    public void onCompleted() {
      // The answer has come before.
    }
  }

  /** One stream, from its opening to its end. */
  private final class Stream implements ClientResponseObserver<Envelope, Goodbye> {

    private ClientCallStreamObserver<Envelope> call;
    private SendBuffer<Envelope> sendBuffer;
    private boolean connected;
    private boolean dropping;
    private long connectedNanos;

    @Override
    public void beforeStart(ClientCallStreamObserver<Envelope> call) {
      this.call = call;
      sendBuffer = new SendBuffer<>(call, MAX_WAITING, maxWaitingBytes);
      call.setOnReadyHandler(() -> serial.execute(this::onReady));
    }

    private void onReady() {
      if (!connected && call.isReady()) {
        connected = true;
        connectedNanos = System.nanoTime();
        log.info("Connected to host {} at {}", host, address);
      }
      sendBuffer.drain();
      if (dropping && sendBuffer.isEmpty()) {
        dropping = false;
      }
    }

    private void send(Envelope envelope) {
      if (connected && !sendBuffer.offer(envelope) && !dropping) {
        dropping = true;
        log.warn(
            "Host {} at {} does not take messages as fast as they are sent: dropping some",
            host,
            address);
      }
    }

    @Override
    public void onNext(Goodbye goodbye) {
      // The end of the stream follows.
    }

    @Override
    public void onError(Throwable failure) {
      serial.execute(() -> onEnd(this, Status.fromThrowable(failure)));
    }

    @Override
    public void onCompleted() {
      serial.execute(() -> onEnd(this, Status.OK));
    }
  }
}
