package parley.client.v1;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import parley.client.v1.ParleyException.Kind;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.WatchHomeTimelineRequest;
import parley.proto.v1.WatchHomeTimelineResponse;

/**
 * Receives a home timeline over {@code WatchHomeTimeline}. Each new stream begins after the last
 * received cursor.
 *
 * <p>Another thread delivers the posts, because listeners may block. At most {@value #AHEAD}
 * messages are received and not delivered yet, over all streams together. Owned by the loop, except
 * for volatile fields.
 */
final class StreamSubscription extends ResumableCall implements Subscription {
  private static final int AHEAD = 256;

  private final WatchHomeTimelineRequest wanted;
  private final Consumer<WatchHomeTimelineResponse> reader;
  private final Executor turns;
  private final Consumer<StreamSubscription> onOver;
  private final CompletableFuture<String> started = new CompletableFuture<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private Optional<Stream> stream = Optional.empty();

  /** The cursor that was received last; empty before the first one. */
  private String received;

  /** How many messages were received, and are not delivered yet. */
  private int ahead;

  private boolean over;

  private volatile boolean closed;
  private volatile String handedOver;

  /**
   * Creates a subscription that does nothing before {@link #begin}.
   *
   * @param wanted includes the cursor after which the subscription begins, if any
   * @param reader receives the messages, one after the other
   * @param turns runs one task after the other
   */
  StreamSubscription(
      Loop loop,
      Connector connector,
      WatchHomeTimelineRequest wanted,
      Consumer<WatchHomeTimelineResponse> reader,
      Executor turns,
      Consumer<StreamSubscription> onOver) {
    super(loop, connector);
    this.wanted = wanted;
    this.received = wanted.getCursor();
    this.handedOver = received;
    this.reader = reader;
    this.turns = turns;
    this.onOver = onOver;
  }

  @Override
  public CompletableFuture<String> started() {
    return started.copy();
  }

  @Override
  public Optional<String> cursor() {
    return handedOver.isEmpty() ? Optional.empty() : Optional.of(handedOver);
  }

  @Override
  public CompletableFuture<Void> ended() {
    return ended.copy();
  }

  @Override
  public void close() {
    closed = true;
    loop().execute(() -> finish(() -> ended.complete(null)));
  }

  @Override
  WatchHomeTimelineRequest opening() {
    return wanted.toBuilder().setCursor(received).build();
  }

  @Override
  void open(FrontendConnection frontendConnection) {
    stream.ifPresent(Stream::abandon);
    Stream opened = new Stream(frontendConnection);
    stream = Optional.of(opened);
    opened.open();
  }

  @Override
  void fail(ParleyException why) {
    closed = true;
    finish(() -> {
      ended.completeExceptionally(why);
      started.completeExceptionally(why);
    });
  }

  private void finish(Runnable tell) {
    if (over) {
      return;
    }
    over = true;
    end();
    stream.ifPresent(Stream::abandon);
    onOver.accept(this);
    tell.run();
    started.completeExceptionally(
        new ParleyException(Kind.CLOSED, "the subscription has ended", null));
  }

  private void handOver(WatchHomeTimelineResponse response) {
    if (closed) {
      return;
    }
    try {
      reader.accept(response);
      handedOver = behind(response, handedOver);
      loop().execute(this::onHandedOver);
    } catch (Throwable e) { // Errors, too: the listener has not received this post.
      ParleyException why =
          new ParleyException(
              Kind.CLOSED,
              "the listener of %s's timeline has failed: %s".formatted(wanted.getUser(), e),
              e);
      closed = true;
      loop().execute(() -> fail(why));
    }
  }

  /**
   * Returns the cursor of a message. Messages about notifications have none, and leave the old
   * cursor.
   */
  private static String behind(WatchHomeTimelineResponse response, String before) {
    return response.getCursor().isEmpty() ? before : response.getCursor();
  }

  private void onHandedOver() {
    ahead--;
    stream.ifPresent(current -> current.request(1));
  }

  private void onBroken(Throwable failure) {
    RetryRules.permanent(failure).ifPresentOrElse(this::fail, this::openLater);
  }

  /** One WatchHomeTimeline. */
  private final class Stream
      implements ClientResponseObserver<WatchHomeTimelineRequest, WatchHomeTimelineResponse> {
    private final FrontendConnection frontendConnection;
    private ClientCallStreamObserver<WatchHomeTimelineRequest> call;
    private boolean abandoned;

    Stream(FrontendConnection frontendConnection) {
      this.frontendConnection = frontendConnection;
    }

    void open() {
      ParleyGrpc.newStub(frontendConnection.channel()).watchHomeTimeline(opening(), this);
      request(AHEAD - ahead);
    }

    void abandon() {
      abandoned = true;
      // After a connection has broken, gRPC releases its buffered messages only by delivering them.
      call.request(Integer.MAX_VALUE);
      if (frontendConnection.isOpen()) {
        call.cancel("continues at another frontend", null);
      }
    }

    void request(int messages) {
      if (!abandoned && frontendConnection.isOpen() && messages > 0) {
        call.request(messages);
      }
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<WatchHomeTimelineRequest> started) {
      call = started;
      started.disableAutoRequestWithInitial(0);
    }

    @Override
    public void onNext(WatchHomeTimelineResponse response) {
      if (abandoned) {
        return;
      }
      if (ahead < AHEAD / 2) {
        // With more messages waiting, this one may have arrived long ago.
        frontendConnection.heard();
      }
      goesWell();
      received = behind(response, received);
      ahead++;
      if (!received.isEmpty()) {
        started.complete(received);
      }
      turns.execute(() -> handOver(response));
    }

    @Override
    public void onError(Throwable e) {
      if (!abandoned) {
        abandoned = true;
        onBroken(e);
      }
    }

    @Override
    public void onCompleted() {
      onError(Status.UNAVAILABLE.withDescription("the stream was ended").asException());
    }
  }
}
