package parley.client.v1;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import parley.client.v1.ParleyException.Kind;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.StreamPostsRequest;
import parley.proto.v1.StreamPostsResponse;

/**
 * Sends posts over {@code StreamPosts}, as one writer over one stream after the other.
 *
 * <p>Owned by the loop, except for the fields that {@code monitor} guards. Callers wait for those.
 */
final class StreamOutbox extends ResumableCall implements Outbox {
  /**
   * With three bytes for each character, such a text still fits into gRPC's largest message. The
   * cluster's own limit is far lower.
   */
  private static final int TEXT_CHARS_MAX = 1 << 20;

  /** Each request for answers wakes the network thread. */
  private static final int ANSWERS_PER_REQUEST = 32;

  private final String author;
  private final int capacity;
  private final Consumer<StreamOutbox> onOver;
  private final OutboxQueue queue = new OutboxQueue();
  private Optional<Stream> stream = Optional.empty();
  private long writer = drawWriter();

  /**
   * How many posts to send one at a time. One of them was refused, and the stream did not tell
   * which.
   */
  private int suspects;

  private final Object monitor = new Object();
  // Guarded by monitor.
  private int pending;
  private OutboxPost last;
  private ParleyException ended;

  StreamOutbox(
      Loop loop, Connector connector, String author, int capacity, Consumer<StreamOutbox> onOver) {
    super(loop, connector);
    this.author = Objects.requireNonNull(author);
    this.capacity = capacity;
    this.onOver = onOver;
  }

  private static long drawWriter() {
    long drawn = ThreadLocalRandom.current().nextLong();
    while (drawn == 0) {
      drawn = ThreadLocalRandom.current().nextLong();
    }
    return drawn;
  }

  @Override
  public PendingPost post(String text) throws InterruptedException, ParleyException {
    return post(NewPost.of(text));
  }

  @Override
  public PendingPost post(String text, Instant time) throws InterruptedException, ParleyException {
    return post(NewPost.of(text).at(time));
  }

  @Override
  public PendingPost post(NewPost content) throws InterruptedException, ParleyException {
    int chars = content.text().length() + content.warning().length();
    if (chars > TEXT_CHARS_MAX) {
      throw new ParleyException(
          Kind.INVALID,
          "the text is too long: it has %,d characters, and a message at most %,d"
              .formatted(chars, TEXT_CHARS_MAX),
          null);
    }
    OutboxPost post = new OutboxPost(content);
    synchronized (monitor) {
      while (ended == null && pending >= capacity) {
        monitor.wait();
      }
      if (ended != null) {
        throw new ParleyException(ended.kind(), ended.getMessage(), ended);
      }
      pending++;
      last = post;
      // While the monitor is held, so that the queue gets the posts in the order in which they were
      // counted.
      loop().execute(() -> add(post));
    }
    return post;
  }

  @Override
  public int pending() {
    synchronized (monitor) {
      return pending;
    }
  }

  @Override
  public CompletableFuture<Void> flushed() {
    synchronized (monitor) {
      // Posts end in their order, so it is enough to wait for the last one.
      return last == null
          ? CompletableFuture.completedFuture(null)
          : last.committed().handle((index, failure) -> null);
    }
  }

  @Override
  public void close() {
    loop().execute(() -> fail(new ParleyException(Kind.CLOSED, "the outbox was closed", null)));
  }

  private void add(OutboxPost post) {
    Optional<ParleyException> why = ended();
    if (why.isPresent()) {
      over();
      post.fail(why.get());
    } else {
      queue.add(post);
      stream.ifPresent(Stream::pump);
    }
  }

  private Optional<ParleyException> ended() {
    synchronized (monitor) {
      return Optional.ofNullable(ended);
    }
  }

  @Override
  StreamPostsRequest opening() {
    return StreamPostsRequest.newBuilder()
        .setOpening(StreamPostsRequest.Opening.newBuilder().setAuthor(author).setWriter(writer))
        .build();
  }

  @Override
  void open(FrontendConnection frontendConnection) {
    stream.ifPresent(Stream::abandon);
    queue.reopen();
    Stream opened = new Stream(frontendConnection);
    stream = Optional.of(opened);
    opened.open();
  }

  @Override
  void fail(ParleyException why) {
    synchronized (monitor) {
      if (ended != null) {
        return;
      }
      ended = why;
      monitor.notifyAll();
    }
    end();
    stream.ifPresent(Stream::abandon);
    stream = Optional.empty();
    for (Optional<OutboxPost> post = queue.giveUp(); post.isPresent(); post = queue.giveUp()) {
      over();
      post.get().fail(why);
    }
    onOver.accept(this);
  }

  // Call this before the post's future completes. Callers that wait for the future may then read
  // the count.
  private void over() {
    synchronized (monitor) {
      pending--;
      monitor.notifyAll();
    }
  }

  private void onBroken(Throwable e) {
    Status status = Status.fromThrowable(e);
    Optional<ParleyException> permanent = RetryRules.permanent(e);
    if (permanent.isEmpty()) {
      openLater();
    } else if (RetryRules.isAbout("post.sequence", e)) {
      onUnknownWriter(status);
    } else if (queue.underWay() == 0 || !isAboutOnePost(status, e)) {
      fail(permanent.get());
    } else if (status.getCode() == Status.Code.NOT_FOUND) {
      onNothingToAnswer(permanent.get());
    } else {
      onRefused(permanent.get());
    }
  }

  private static boolean isAboutOnePost(Status status, Throwable e) {
    return switch (status.getCode()) {
      case INVALID_ARGUMENT -> !RetryRules.isAbout("opening", e);
      case NOT_FOUND -> RetryRules.isAbout("post", e);
      // For example, the post replies in a closed thread.
      case FAILED_PRECONDITION -> true;
      default -> false;
    };
  }

  /** Finds the refused post. If several posts were sent, it sends them again one at a time. */
  private void onRefused(ParleyException why) {
    int underWay = queue.underWay();
    if (underWay == 1) {
      refuseFirst(why);
    } else {
      suspects = underWay;
    }
    openLater();
  }

  /**
   * Removes the first sent post: it answers a post that does not exist. An earlier attempt of it
   * may still reach the log. Its sequence must not become that of the next post, which would then
   * be taken for a duplicate. So all other posts get new sequences from a new writer.
   */
  private void onNothingToAnswer(ParleyException why) {
    refuseFirst(why);
    queue.maybeRenumber();
    writer = drawWriter();
    openLater();
  }

  private void refuseFirst(ParleyException why) {
    over();
    queue.refuse().fail(why);
    goesWell();
    suspects = Math.max(0, suspects - 1);
  }

  private void onUnknownWriter(Status status) {
    if (!queue.maybeRenumber()) {
      fail(
          new ParleyException(
              Kind.REFUSED,
              "the cluster no longer knows this outbox; posts on their way may have been posted or"
                  + " not: "
                  + RetryRules.words(status),
              status.asException()));
      return;
    }
    writer = drawWriter();
    openLater();
  }

  /** One StreamPosts. */
  private final class Stream
      implements ClientResponseObserver<StreamPostsRequest, StreamPostsResponse> {
    private final FrontendConnection frontendConnection;
    private ClientCallStreamObserver<StreamPostsRequest> call;
    private boolean abandoned;
    private long answers;

    Stream(FrontendConnection frontendConnection) {
      this.frontendConnection = frontendConnection;
    }

    void open() {
      ParleyGrpc.newStub(frontendConnection.channel()).streamPosts(this);
      call.onNext(opening());
      pump();
    }

    void abandon() {
      abandoned = true;
      // After a connection has broken, gRPC releases its buffered messages only by delivering them.
      call.request(Integer.MAX_VALUE);
      if (frontendConnection.isOpen()) {
        call.cancel("continues at another frontend", null);
      }
    }

    void pump() {
      while (!abandoned
          && queue.hasUnsent()
          && call.isReady()
          && (suspects == 0 || queue.underWay() == 0)) {
        long sequence = queue.nextSequence();
        call.onNext(queue.send().content().streamed(sequence));
      }
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<StreamPostsRequest> started) {
      call = started;
      started.setOnReadyHandler(this::pump);
      started.disableAutoRequestWithInitial(2 * ANSWERS_PER_REQUEST);
    }

    @Override
    public void onNext(StreamPostsResponse response) {
      if (abandoned) {
        return;
      }
      if (++answers % ANSWERS_PER_REQUEST == 0) {
        call.request(ANSWERS_PER_REQUEST);
      }
      frontendConnection.heard();
      goesWell();
      for (StreamPostsResponse.Acknowledgement each : response.getAcknowledgementsList()) {
        Optional<OutboxPost> post = queue.acknowledge(each.getSequence());
        if (post.isEmpty()) {
          abandon();
          onBroken(
              Status.INTERNAL
                  .withDescription(
                      "sequence %d was acknowledged out of order".formatted(each.getSequence()))
                  .asException());
          return;
        }
        suspects = Math.max(0, suspects - 1);
        over();
        post.get().commit(each.getIndex());
      }
      pump();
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
