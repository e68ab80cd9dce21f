package parley.timelineservice.backup.saving;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.ConnectivityState;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ConnectTimeoutException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import parley.common.HostNameResolver;
import parley.common.StatusWords;
import parley.common.config.ConfigException;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;
import parley.common.tls.ClusterKey;
import parley.common.tls.HostCertificate;
import parley.proto.store.CopyLogRequest;
import parley.proto.store.LogSlots;
import parley.proto.store.StatusReply;
import parley.proto.store.StatusRequest;
import parley.proto.store.StoreGrpc;
import parley.timelineservice.backup.file.LogSummary;
import parley.timelineservice.backup.file.SlotReceiver;

/**
 * Copies the applied log of a running timeline service. Everything else can be derived from the
 * log, as each replica does. It has the hashes of passwords and tokens. So only a user who may read
 * the host's data folder gets it.
 */
public final class LogDownload implements AutoCloseable {

  private static final int MESSAGE_BYTES_MAX = 8 << 20;
  private static final int HELD_BYTES_MAX = 32 << 20;
  private static final Duration CATCH_UP_PAUSE = Duration.ofMillis(100);
  private static final long ANSWER_SECONDS = 60;
  private static final long COPY_HOURS = 24;
  private static final int ATTEMPTS = 6;
  private static final long RECONNECT_SECONDS = 10;

  /** The failures that a busy machine causes. */
  private static final Set<Status.Code> PASSING =
      Set.of(
          Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.RESOURCE_EXHAUSTED);

  private final String address;
  private final String operatorKey;
  private final ManagedChannel channel;

  /** Whether a part of the log has arrived, which shows that the address is right. */
  private boolean hasAnswered;

  /**
   * Connects to a service.
   *
   * @param address {@code address:port} of the service
   * @param folder the folder of its host, on this machine
   * @param conf the folder with the cluster's key, if there is one
   * @throws IOException in one line for people, if the operator's key cannot be read there
   * @throws ConfigException if the cluster's key cannot be used
   */
  public LogDownload(String address, HostFolder folder, Path conf)
      throws IOException, ConfigException {
    this.address = address;
    try {
      operatorKey = OperatorKey.read(folder).key();
    } catch (IOException e) {
      throw new IOException(
          "only who operates a host may copy its data, and there is no operator's key for you in %s: call this on the host, as the user whom it runs as, and name its data folder with --data and its configuration with --conf"
              .formatted(folder.run()),
          e);
    }
    channel =
        NettyChannelBuilder.forTarget(
                HostNameResolver.target(address),
                ClusterKey.of(ClusterKey.folder(conf, folder))
                    .map(key -> key.sign("operator").forChannels())
                    .orElse(InsecureChannelCredentials.create()))
            .overrideAuthority(HostCertificate.name())
            .maxInboundMessageSize(MESSAGE_BYTES_MAX)
            .build();
  }

  /** Returns the status of the service. */
  StatusReply status() throws IOException {
    for (int failures = 1; ; failures++) {
      try {
        return StoreGrpc.newBlockingStub(channel)
            .withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS)
            .status(StatusRequest.getDefaultInstance());
      } catch (StatusRuntimeException e) {
        awaitRetry(e, failures);
      }
    }
  }

  /**
   * Passes on the log, in order, as it is at one slot at or after this call. If the connection
   * breaks, it resumes after the last slot.
   *
   * @throws IOException in one line for people, if the service cannot be reached, refuses, or lags
   *     and does not catch up
   */
  public void copyLog(SlotReceiver to) throws IOException {
    copyLog(1, 0, to);
  }

  /** Does the same from a slot on, as {@link LiveLog#copy} describes. */
  void copyLog(long fromSlot, long upToSlot, SlotReceiver to) throws IOException {
    long missing = complete(new LogCopy(to, HELD_BYTES_MAX, fromSlot, upToSlot));
    if (missing > 0) {
      throw new IOException(
          "the timeline service at %s lacks %s and does not catch up; use another host, or see parley status"
              .formatted(address, LogSummary.count(missing, "slot")));
    }
  }

  /**
   * Does the same, but takes what a service has if it does not catch up.
   *
   * @return how many slots it lacks. Values that they replace may be erased in the copy
   */
  public long copyAvailable(SlotReceiver to) throws IOException {
    return complete(new LogCopy(to, HELD_BYTES_MAX));
  }

  private long complete(LogCopy copy) throws IOException {
    long deadline = System.nanoTime() + TimeUnit.HOURS.toNanos(COPY_HOURS);
    int failures = 0;
    while (true) {
      long fromSlot = copy.nextSlot();
      try {
        resume(copy, deadline);
        failures = copy.nextSlot() > fromSlot ? 1 : failures + 1;
        if (copy.missingSlots() <= 0 || failures == ATTEMPTS) {
          copy.flush();
          return copy.missingSlots();
        }
        Uninterruptibles.sleepUninterruptibly(CATCH_UP_PAUSE.multipliedBy(1L << failures));
      } catch (StatusRuntimeException e) {
        failures = copy.nextSlot() > fromSlot ? 1 : failures + 1;
        awaitRetry(e, failures);
      }
    }
  }

  private void resume(LogCopy copy, long deadlineNanos) throws IOException {
    Iterator<LogSlots> log =
        StoreGrpc.newBlockingStub(channel)
            .withDeadlineAfter(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
            .copyLog(
                CopyLogRequest.newBuilder()
                    .setFromSlot(copy.nextSlot())
                    .setOperatorKey(operatorKey)
                    .build());
    while (log.hasNext()) {
      hasAnswered = true;
      copy.onSlots(log.next());
    }
  }

  /**
   * Reconnects for the next attempt, or throws if none can help. On an overloaded machine, the
   * service closes a connection whose handshake or ping takes too long.
   *
   * @param failures how many attempts in a row have failed without progress
   */
  private void awaitRetry(StatusRuntimeException e, int failures) throws IOException {
    String failed =
        "the timeline service at %s cannot be copied (%s)"
            .formatted(address, StatusWords.of(e.getStatus()));
    if (!hasAnswered && Throwables.getCausalChain(e).stream().anyMatch(LogDownload::isAbsence)) {
      throw new IOException(
          failed
              + "; if it runs elsewhere, name the hosts with --conf; if it does not run, its data"
              + " folder with --data",
          e);
    } else if (e.getStatus().getCode() == Status.Code.PERMISSION_DENIED) {
      throw new IOException(
          failed + "; name its data folder with --data, or try again if the host has restarted", e);
    } else if (!PASSING.contains(e.getStatus().getCode())
        || Throwables.getRootCause(e) instanceof GeneralSecurityException) {
      throw new IOException(failed + "; see parley status and its log", e);
    } else if (failures == ATTEMPTS) {
      throw new IOException(
          "%s after %d attempts; see parley status and its log, and try again"
              .formatted(failed, ATTEMPTS),
          e);
    }
    try {
      awaitConnection();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException(failed + ", and the command was interrupted", interrupted);
    }
  }

  /** Returns when the channel is connected, or after some seconds. The next call tells which. */
  private void awaitConnection() throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(RECONNECT_SECONDS);
    channel.resetConnectBackoff();
    ConnectivityState state = channel.getState(true);
    while (state != ConnectivityState.READY) {
      CountDownLatch changed = new CountDownLatch(1);
      channel.notifyWhenStateChanged(state, changed::countDown);
      if (!changed.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        return;
      }
      state = channel.getState(true);
    }
  }

  /** Returns whether a failure shows that no service listens at the address. */
  private static boolean isAbsence(Throwable cause) {
    return (cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException))
        || cause instanceof NoRouteToHostException
        || cause instanceof UnknownHostException;
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
