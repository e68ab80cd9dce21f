package parley.client.v1;

import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import parley.client.Channels;
import parley.client.ServerAddress;
import parley.client.Trust;

/** Wraps the channel to one frontend. Owned by the loop, which also runs all answers. */
final class FrontendConnection {

  /** The health that a frontend reports. */
  sealed interface Health {

    /** The frontend serves. */
    record Serving() implements Health {}

    /** The frontend runs, but has no primary. */
    record NotServing() implements Health {}

    /** The frontend does not report its health. */
    record Silent(String why) implements Health {}
  }

  private static final Metadata.Key<String> HOST =
      Metadata.Key.of("parley-host", Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<String> FEATURES =
      Metadata.Key.of("parley-features", Metadata.ASCII_STRING_MARSHALLER);
  // People see the name, so it must be harmless.
  private static final Pattern HOST_NAME = Pattern.compile("[\\w.-]{1,64}");

  private final ServerAddress frontend;
  private final Loop loop;
  private final ManagedChannel channel;
  private final AtomicReference<Metadata> headers = new AtomicReference<>();
  private final HealthGrpc.HealthStub health;
  private Channel calls;
  private boolean heard;
  private boolean watched;
  private boolean serves;
  private Consumer<Health> watcher;

  FrontendConnection(ServerAddress frontend, Trust trust, Loop loop) {
    this.frontend = frontend;
    this.loop = loop;
    this.channel = Channels.open(frontend, trust, loop::executeEvenIfClosed);
    this.calls = channel;
    this.health =
        HealthGrpc.newStub(channel)
            .withInterceptors(
                MetadataUtils.newCaptureMetadataInterceptor(headers, new AtomicReference<>()));
  }

  ServerAddress frontend() {
    return frontend;
  }

  /**
   * Returns the name of the frontend's host, from its first answer. Empty before that, or if the
   * frontend sends no name.
   */
  Optional<String> host() {
    return Optional.ofNullable(headers.get())
        .map(answer -> answer.get(HOST))
        .filter(name -> HOST_NAME.matcher(name).matches());
  }

  /** Returns the channel for calls. */
  Channel channel() {
    return calls;
  }

  /** Adds the caller's authorization and features to all later calls. */
  void attachHeaders(ClientOptions options) {
    calls = Channels.authorized(channel, options.authorization());
    if (options.groups()) {
      Metadata features = new Metadata();
      features.put(FEATURES, "groups");
      calls =
          ClientInterceptors.intercept(calls, MetadataUtils.newAttachHeadersInterceptor(features));
    }
  }

  /** Passes all later calls through an interceptor. */
  void intercept(ClientInterceptor interceptor) {
    calls = ClientInterceptors.intercept(calls, interceptor);
  }

  /**
   * Returns false after {@link #close}. All calls over a closed connection have ended. Do not
   * cancel them: gRPC may have ended the thread that would run the cancellation.
   */
  boolean isOpen() {
    return !channel.isShutdown();
  }

  /** Notes that an answer has arrived, so that no probe is needed now. */
  void heard() {
    heard = true;
  }

  /** Tells whether {@link #heard} was called since the last call of this method. */
  boolean takeHeard() {
    boolean was = heard;
    heard = false;
    return was;
  }

  /** Tells whether the last report of {@link #watch} was {@link Health.Serving}. */
  boolean serves() {
    return serves;
  }

  /**
   * Asks for the frontend's health once, and connects if necessary. The answer comes exactly once.
   */
  void probe(Duration within, Consumer<Health> answer) {
    health
        .withDeadlineAfter(within.toNanos(), TimeUnit.NANOSECONDS)
        .check(
            HealthCheckRequest.getDefaultInstance(),
            new Answers() {
              private boolean answered;

              @Override
              void answer(Health health) {
                // The second event is the end of the call.
                if (!answered) {
                  answered = true;
                  answer.accept(health);
                }
              }
            });
  }

  /**
   * Reports the frontend's health now and after each change, and connects if necessary. The last
   * report is {@link Health.Silent}. A later call of this method replaces the listener. The new one
   * receives only later changes.
   */
  void watch(Consumer<Health> answer) {
    watcher = answer;
    if (watched) {
      return;
    }
    watched = true;
    health.watch(
        HealthCheckRequest.getDefaultInstance(),
        new Answers() {
          @Override
          void answer(Health health) {
            serves = health instanceof Health.Serving;
            watcher.accept(health);
          }
        });
  }

  private abstract class Answers implements StreamObserver<HealthCheckResponse> {
    abstract void answer(Health health);

    // As a task of the loop, which reports exceptions. gRPC would hide them.
    private void tell(Health health) {
      loop.execute(() -> answer(health));
    }

    @Override
    public void onNext(HealthCheckResponse response) {
      tell(
          response.getStatus() == ServingStatus.SERVING
              ? new Health.Serving()
              : new Health.NotServing());
    }

    @Override
    public void onError(Throwable e) {
      tell(new Health.Silent(RetryRules.words(Status.fromThrowable(e))));
    }

    @Override
    public void onCompleted() {
      tell(new Health.Silent("it stopped reporting its health"));
    }
  }

  /**
   * Runs a task once, when the connection breaks. Runs it at once if the connection is not ready
   * now.
   */
  void whenBroken(Runnable task) {
    channel.notifyWhenStateChanged(ConnectivityState.READY, task);
  }

  /** Closes the connection, and ends every call over it. */
  void close() {
    channel.shutdownNow();
  }
}
