package parley.client.v1;

import com.google.common.util.concurrent.MoreExecutors;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.client.ServerAddress;
import parley.client.base.DaemonThreads;
import parley.client.v1.ParleyException.Kind;
import parley.client.v1.RetryRules.Repeat;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.FollowUserRequest;
import parley.proto.v1.FollowUserResponse;
import parley.proto.v1.ListFolloweesRequest;
import parley.proto.v1.ListFollowersRequest;
import parley.proto.v1.ListHomeTimelineRequest;
import parley.proto.v1.ListPostsRequest;
import parley.proto.v1.ListPublicTimelineRequest;
import parley.proto.v1.ListUsersRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SearchPostsRequest;
import parley.proto.v1.UnfollowUserRequest;
import parley.proto.v1.UnfollowUserResponse;
import parley.proto.v1.WatchHomeTimelineRequest;
import parley.proto.v1.WatchHomeTimelineResponse;

/** Connects callers with the loop: their calls become tasks, and results become futures. */
final class GrpcParleyClient implements ParleyClient {
  private static final Logger log = LoggerFactory.getLogger(GrpcParleyClient.class);

  /** The limit for calls, outboxes and subscriptions together. */
  private static final int ONGOING_MAX = 10_000;

  private final Loop loop;
  private final ClientOptions options;
  private final Connector connector;
  private final ExecutorService callbacks =
      Executors.newCachedThreadPool(task -> DaemonThreads.named("parley-client-callback", task));
  private final Accounts accounts = new GrpcAccounts(this);
  private final Executor eventTurns = MoreExecutors.newSequentialExecutor(callbacks);
  private final List<Consumer<ConnectionEvent>> eventListeners = new CopyOnWriteArrayList<>();
  private volatile Optional<ServerAddress> frontend = Optional.empty();

  /** The reason why this client has ended, if it has. */
  private volatile Optional<ParleyException> ended = Optional.empty();

  // Owned by the loop.
  private final Set<ResumableCall> ongoing = new LinkedHashSet<>();

  private GrpcParleyClient(Loop loop, FrontendDirectory frontendDirectory, ClientOptions options) {
    this.loop = loop;
    this.options = options;
    this.connector =
        new Connector(
            loop,
            frontendDirectory,
            FrontendRace.Timing.DEFAULT,
            Connector.backoff(),
            options,
            this::onEvent,
            mistake -> failAll(new ParleyException(Kind.REFUSED, mistake, null)));
    loop.onFault(
        fault -> loop.execute(() -> end("this client has failed and was closed: " + fault, fault)));
  }

  static GrpcParleyClient connect(String target, ClientOptions options, Loop loop) {
    GrpcParleyClient client = new GrpcParleyClient(loop, directory(target, options, loop), options);
    loop.execute(client.connector::start);
    return client;
  }

  static FrontendDirectory directory(String target, ClientOptions options, Loop loop) {
    if (ServerAddress.isList(target)) {
      return new ListedFrontends(ServerAddress.parseList(target, options.trust().defaultPort()));
    } else if (options.trust().hasTls()) {
      throw new IllegalArgumentException(
          "the target '%s' gives IP addresses, but TLS certificates are for names: write HOST,HOST,…"
              .formatted(target));
    }
    return new ResolvedFrontends(uri(target), options.trust().defaultPort(), loop);
  }

  private static URI uri(String target) {
    try {
      return URI.create(target);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the target '%s' cannot be used: %s".formatted(target, e.getMessage()), e);
    }
  }

  @Override
  public Accounts accounts() {
    return accounts;
  }

  @Override
  public CompletableFuture<Boolean> createUser(String name) {
    return accounts.create(name, "");
  }

  @Override
  public CompletableFuture<Boolean> deleteUser(String name) {
    return community().deleteUser(name, 0);
  }

  @Override
  public CompletableFuture<Boolean> userExists(String name) {
    return accounts.find(name).thenApply(Optional::isPresent);
  }

  @Override
  public CompletableFuture<Page<String>> users(PageRequest page) {
    return call(
        ParleyGrpc.getListUsersMethod(),
        page.applyTo(ListUsersRequest.newBuilder()).build(),
        response -> Messages.users(response.getUsersList(), response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<Boolean> follow(String follower, String followee) {
    return call(
        ParleyGrpc.getFollowUserMethod(),
        FollowUserRequest.newBuilder().setFollower(follower).setFollowee(followee).build(),
        FollowUserResponse::getChanged);
  }

  @Override
  public CompletableFuture<FollowResult> followOrRequest(String follower, String followee) {
    return call(
        ParleyGrpc.getFollowUserMethod(),
        FollowUserRequest.newBuilder()
            .setFollower(follower)
            .setFollowee(followee)
            .setAllowRequest(true)
            .build(),
        reply -> new FollowResult(reply.getChanged(), reply.getRequested()));
  }

  @Override
  public CompletableFuture<Boolean> unfollow(String follower, String followee) {
    return call(
        ParleyGrpc.getUnfollowUserMethod(),
        UnfollowUserRequest.newBuilder().setFollower(follower).setFollowee(followee).build(),
        UnfollowUserResponse::getChanged);
  }

  @Override
  public CompletableFuture<Page<String>> followees(String user, PageRequest page) {
    return call(
        ParleyGrpc.getListFolloweesMethod(),
        page.applyTo(ListFolloweesRequest.newBuilder().setUser(user)).build(),
        response -> Messages.users(response.getUsersList(), response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<Page<String>> followers(String user, PageRequest page) {
    return call(
        ParleyGrpc.getListFollowersMethod(),
        page.applyTo(ListFollowersRequest.newBuilder().setUser(user)).build(),
        response -> Messages.users(response.getUsersList(), response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<Page<Post>> posts(String author, PageRequest page) {
    return call(
        ParleyGrpc.getListPostsMethod(),
        page.applyTo(ListPostsRequest.newBuilder().setAuthor(author)).build(),
        response -> Messages.posts(response.getPostsList(), response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<Page<Post>> publicTimeline(PageRequest page) {
    return call(
        ParleyGrpc.getListPublicTimelineMethod(),
        page.applyTo(ListPublicTimelineRequest.newBuilder()).build(),
        response -> Messages.posts(response.getPostsList(), response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<Page<Post>> search(String words, String author, PageRequest page) {
    return call(
        ParleyGrpc.getSearchPostsMethod(),
        page.applyTo(SearchPostsRequest.newBuilder().setQuery(words).setAuthor(author)).build(),
        response -> Messages.posts(response.getPostsList(), response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<Boolean> deletePost(String author, long index) {
    return community().deletePost(author, index, 0);
  }

  @Override
  public CompletableFuture<PostDetails> updatePost(
      String author, long index, NewPost content, List<Picture> pictures) {
    return new PostEdit(this, content.edit(pictures).setAuthor(author).setIndex(index).build())
        .send();
  }

  @Override
  public CompletableFuture<HomeTimeline> homeTimeline(String user, PageRequest page) {
    return call(
        ParleyGrpc.getListHomeTimelineMethod(),
        page.applyTo(ListHomeTimelineRequest.newBuilder().setUser(user)).build(),
        Messages::homeTimeline);
  }

  @Override
  public Conversations conversations(String user) {
    return new GrpcConversations(this, user);
  }

  @Override
  public Pictures pictures(String user) {
    return new GrpcPictures(this, user);
  }

  @Override
  public Talks talks(String user) {
    return new GrpcTalks(this, user);
  }

  @Override
  public Community community() {
    return new GrpcCommunity(this);
  }

  @Override
  public CompletableFuture<OptionalInt> deletePicture(String name) {
    return community().deletePicture(name, 0);
  }

  /** Makes one post exactly once, outside of any outbox, and returns its index. */
  CompletableFuture<Long> post(String author, CreatePostRequest.Builder request) {
    return call(
        ParleyGrpc.getCreatePostMethod(),
        RetryRules.withRequestId(request.setAuthor(author).build()),
        parley.proto.v1.Post::getIndex);
  }

  /** Uploads a picture or a clip. {@code sent} may block. */
  CompletableFuture<Picture> upload(PictureUpload.Source file, LongConsumer sent) {
    CompletableFuture<Picture> picture = new CompletableFuture<>();
    Executor turns = MoreExecutors.newSequentialExecutor(callbacks);
    begin(
        picture,
        () ->
            new PictureUpload(
                loop,
                connector,
                file,
                options.callTimeout(),
                bytes -> turns.execute(() -> sent.accept(bytes)),
                picture,
                ongoing::remove));
    return picture;
  }

  /** Runs work that may block, such as reading a file. */
  <T> CompletableFuture<T> inBackground(Callable<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    try {
      callbacks.execute(() -> {
        try {
          result.complete(work.call());
        } catch (Exception e) {
          result.completeExceptionally(e);
        }
      });
    } catch (RejectedExecutionException closed) {
      result.completeExceptionally(ended.orElseThrow());
    }
    return result;
  }

  @Override
  public Outbox outbox(String author) {
    StreamOutbox outbox =
        new StreamOutbox(loop, connector, author, options.outboxPosts(), ongoing::remove);
    begin(outbox);
    return outbox;
  }

  @Override
  public Subscription watch(String user, Optional<String> cursor, TimelineListener listener) {
    return conversations(user).watch(cursor, Set.of(), new PlainPosts(listener));
  }

  /**
   * Begins a subscription.
   *
   * @param wanted includes the cursor after which the subscription begins, if any
   * @param reader receives the messages, one after the other
   */
  Subscription watch(WatchHomeTimelineRequest wanted, Consumer<WatchHomeTimelineResponse> reader) {
    StreamSubscription subscription =
        new StreamSubscription(
            loop,
            connector,
            wanted,
            reader,
            MoreExecutors.newSequentialExecutor(callbacks),
            ongoing::remove);
    begin(subscription);
    return subscription;
  }

  @Override
  public void onConnection(Consumer<ConnectionEvent> listener) {
    eventListeners.add(listener);
  }

  @Override
  public Optional<ServerAddress> frontend() {
    return frontend;
  }

  @Override
  public void close() {
    loop.execute(() -> end("the client was closed", null));
  }

  private void end(String message, Throwable cause) {
    if (ended.isPresent()) {
      return;
    }
    ParleyException why = new ParleyException(Kind.CLOSED, message, cause);
    ended = Optional.of(why);
    failAll(why);
    loop.execute(connector::close);
    loop.execute(() -> {
      frontend = Optional.empty();
      callbacks.shutdown();
      loop.close();
    });
  }

  private void failAll(ParleyException why) {
    // As a task for each of them: if one throws, the others still end.
    List.copyOf(ongoing).forEach(each -> loop.execute(() -> each.fail(why)));
  }

  @Override
  public <Q extends Message, R> CompletableFuture<R> call(
      MethodDescriptor<Q, R> method, Q request) {
    if (method.getType() != MethodDescriptor.MethodType.UNARY) {
      throw new IllegalArgumentException(
          method.getBareMethodName() + " is a stream: use outbox, watch or pictures");
    }
    Q keyed = RetryRules.withRequestId(request);
    return call(method, keyed, RetryRules.repeat(method, keyed), Function.identity());
  }

  <Q extends MessageLite, R, T> CompletableFuture<T> call(
      MethodDescriptor<Q, R> method, Q request, Function<R, T> result) {
    return call(method, request, Repeat.ALWAYS, result);
  }

  <Q extends MessageLite, R, T> CompletableFuture<T> call(
      MethodDescriptor<Q, R> method, Q request, Repeat repeat, Function<R, T> result) {
    return call(method, request, repeat, result, status -> Optional.empty());
  }

  /**
   * Makes a call.
   *
   * @param instead turns a status into a result, if the status is no failure for this call
   */
  <Q extends MessageLite, R, T> CompletableFuture<T> call(
      MethodDescriptor<Q, R> method,
      Q request,
      Function<R, T> result,
      Function<Status, Optional<T>> instead) {
    return call(method, request, Repeat.ALWAYS, result, instead);
  }

  private <Q extends MessageLite, R, T> CompletableFuture<T> call(
      MethodDescriptor<Q, R> method,
      Q request,
      Repeat repeat,
      Function<R, T> result,
      Function<Status, Optional<T>> instead) {
    CompletableFuture<T> future = new CompletableFuture<>();
    RetriedCall.Listener<R> listener =
        new RetriedCall.Listener<>() {
          @Override
          public void onAnswer(R answer) {
            future.complete(result.apply(answer));
          }

          @Override
          public void onFailure(Status status, ParleyException why) {
            instead
                .apply(status)
                .ifPresentOrElse(future::complete, () -> future.completeExceptionally(why));
          }
        };
    begin(
        future,
        () ->
            new RetriedCall<>(
                loop,
                connector,
                method,
                request,
                repeat,
                options.callTimeout(),
                listener,
                ongoing::remove));
    return future;
  }

  /** Makes a call that removes something. The result is false if there is no such thing. */
  <Q extends MessageLite, R> CompletableFuture<Boolean> remove(
      MethodDescriptor<Q, R> method, Q request) {
    return call(method, request, done -> true, instead(Status.Code.NOT_FOUND, false));
  }

  /** Returns a rule for {@link #call}: this status is a result, and no failure. */
  static <T> Function<Status, Optional<T>> instead(Status.Code code, T result) {
    return status -> status.getCode() == code ? Optional.of(result) : Optional.empty();
  }

  /** Creates a call on the loop, and begins it. Fails its result if the client has ended. */
  private void begin(CompletableFuture<?> result, Supplier<ResumableCall> call) {
    if (!loop.maybeExecute(() -> beginNow(call.get()))) {
      result.completeExceptionally(ended.orElseThrow());
    }
  }

  private void begin(ResumableCall begun) {
    if (!loop.maybeExecute(() -> beginNow(begun))) {
      begun.fail(ended.orElseThrow());
    }
  }

  private void beginNow(ResumableCall begun) {
    Optional<ParleyException> tooLarge = RetryRules.tooLarge(begun.opening());
    if (ended.isPresent()) {
      begun.fail(ended.get());
    } else if (tooLarge.isPresent()) {
      begun.fail(tooLarge.get());
    } else if (ongoing.size() >= ONGOING_MAX) {
      begun.fail(
          new ParleyException(
              Kind.REFUSED,
              "too many calls at once: %d have no answer yet".formatted(ONGOING_MAX),
              null));
    } else {
      ongoing.add(begun);
      begun.begin();
    }
  }

  private void onEvent(ConnectionEvent event) {
    if (ended.isPresent()) {
      return;
    }
    frontend =
        event instanceof ConnectionEvent.Connected connected
            ? Optional.of(connected.frontend())
            : Optional.empty();
    log.debug("{}", event);
    eventListeners.forEach(listener -> eventTurns.execute(() -> listener.accept(event)));
  }
}
