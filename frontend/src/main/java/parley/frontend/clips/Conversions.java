package parley.frontend.clips;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.grpc.Channel;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.error.ApiError;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.ReplicaChannels;
import parley.log.Picture;
import parley.proto.conversion.Conversion;
import parley.proto.conversion.ConversionRequest;
import parley.proto.conversion.ConversionsGrpc;
import parley.proto.v1.ErrorReason;

/**
 * Finds the state of a pending clip at the frontend that has its original, so that any host can
 * answer a poll. The log holds only the start and the success of a conversion. Owned by the loop.
 */
public final class Conversions {
  /** The error for a pending clip that no frontend knows. */
  public static final ApiError LOST =
      new ApiError(
          ErrorReason.CLIP_LOST,
          "the host that was preparing this file has failed; upload it again");

  private static final Logger LOG = LoggerFactory.getLogger(Conversions.class);

  /** The library gives up a poll after 5 s. */
  private static final int ANSWER_S = 3;

  /** One timeout may only show a busy host. A frontend that stays silent so long has failed. */
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final int SILENCES_KEPT = 1_024;

  private final FrontendLoop loop;
  private final int ownHost;
  private final ConversionQueue queue;
  private final ReplicaChannels frontends;

  /** The time of the first timeout since the last answer, by the clip's id. */
  private final Map<Long, Long> silentSinceNanos =
      Caffeine.newBuilder()
          .executor(Runnable::run)
          .maximumSize(SILENCES_KEPT)
          .<Long, Long>build()
          .asMap();

  /** Takes this host's queue, and channels to the other hosts' frontends. */
  public Conversions(
      FrontendLoop loop, int ownHost, ConversionQueue queue, ReplicaChannels frontends) {
    this.loop = loop;
    this.ownHost = ownHost;
    this.queue = queue;
    this.frontends = frontends;
  }

  /** Returns this host's queue. */
  public ConversionQueue queue() {
    return queue;
  }

  /**
   * Continues on the loop with a conversion's state. It has none if the frontend does not know it,
   * or has failed.
   */
  public void find(Picture pending, boolean cancel, Consumer<Conversion> then) {
    int host = pending.clip().orElseThrow().getHost();
    ConversionRequest request =
        ConversionRequest.newBuilder()
            .setTicket(ConversionQueue.ticket(pending))
            .setCancel(cancel)
            .build();
    Channel other = frontends.byHost().get(host);
    if (host == ownHost || other == null) {
      then.accept(queue.find(request));
      return;
    }
    frontends.retryBroken();
    ConversionsGrpc.newStub(other)
        .withWaitForReady()
        .withDeadlineAfter(ANSWER_S, TimeUnit.SECONDS)
        .find(
            request,
            new StreamObserver<>() {
              @Override
              public void onNext(Conversion state) {
                loop.execute(() -> {
                  silentSinceNanos.remove(pending.upload());
                  then.accept(state);
                });
              }

              @Override
              public void onError(Throwable why) {
                LOG.info(
                    "Host {} does not report clip {}: {}",
                    host,
                    pending.upload(),
                    Status.fromThrowable(why).getCode());
                loop.execute(() -> then.accept(afterTimeout(pending)));
              }

              @Override
              public void onCompleted() {}
            });
  }

  private Conversion afterTimeout(Picture pending) {
    long sinceNanos = silentSinceNanos.computeIfAbsent(pending.upload(), first -> loop.nanoTime());
    return loop.nanoTime() - sinceNanos < SILENCE_NANOS
        ? Conversion.newBuilder().setAhead(0).build()
        : Conversion.getDefaultInstance();
  }

  /** Returns the service that answers the other frontends. */
  public ServerServiceDefinition service() {
    return new ConversionsGrpc.ConversionsImplBase() {
      @Override
      public void find(ConversionRequest request, StreamObserver<Conversion> reply) {
        Consumer<Conversion> answer =
            state -> {
              reply.onNext(state);
              reply.onCompleted();
            };
        // Anybody may call. A busy frontend has lost nothing, so it lets the user ask again.
        if (!loop.offer(() -> answer.accept(queue.find(request)))) {
          answer.accept(Conversion.newBuilder().setAhead(0).build());
        }
      }
    }.bindService();
  }

  static Conversion encode(ApiError failure) {
    return Conversion.newBuilder()
        .setFailure(
            Conversion.Failure.newBuilder()
                .setReason(failure.reason().getNumber())
                .setMessage(failure.getMessage())
                .putAllMetadata(failure.metadata()))
        .build();
  }

  /** Returns the error of a failed conversion. */
  public static ApiError decode(Conversion.Failure failure) {
    ErrorReason reason =
        Optional.ofNullable(ErrorReason.forNumber(failure.getReason()))
            .orElse(ErrorReason.CLIP_LOST);
    ApiError error = new ApiError(reason, failure.getMessage());
    failure.getMetadataMap().forEach(error::with);
    return error;
  }
}
