package parley.client.v1;

import static io.grpc.stub.ServerCalls.asyncBidiStreamingCall;
import static io.grpc.stub.ServerCalls.asyncClientStreamingCall;
import static io.grpc.stub.ServerCalls.asyncServerStreamingCall;
import static io.grpc.stub.ServerCalls.asyncUnaryCall;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.rpc.Code;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import parley.log.TextLinks;
import parley.proto.v1.AddPictureRequest;
import parley.proto.v1.AddReactionResponse;
import parley.proto.v1.DeletePictureResponse;
import parley.proto.v1.DeletePostResponse;
import parley.proto.v1.DeleteUserResponse;
import parley.proto.v1.FollowUserResponse;
import parley.proto.v1.GetThreadResponse;
import parley.proto.v1.ListHomeTimelineResponse;
import parley.proto.v1.ListTokensResponse;
import parley.proto.v1.MarkReadResponse;
import parley.proto.v1.MuteUserResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;
import parley.proto.v1.Post;
import parley.proto.v1.RemoveReactionResponse;
import parley.proto.v1.SearchPostsRequest;
import parley.proto.v1.SetPasswordResponse;
import parley.proto.v1.SignInResponse;
import parley.proto.v1.SignOutRequest;
import parley.proto.v1.SignOutResponse;
import parley.proto.v1.StreamPostsRequest;
import parley.proto.v1.StreamPostsResponse;
import parley.proto.v1.StreamPostsResponse.Acknowledgement;
import parley.proto.v1.UnfollowUserResponse;
import parley.proto.v1.UnmuteUserResponse;
import parley.proto.v1.User;
import parley.proto.v1.WatchHomeTimelineRequest;
import parley.proto.v1.WatchHomeTimelineResponse;
import parley.proto.v1.WatchHomeTimelineResponse.Inbox;

/** Serves parley.v1 from a {@link FakeCluster}. One thread runs all calls, and owns all fields. */
final class FakeParleyService {

  /** A call that goes on until it is ended. */
  private interface OpenStream {
    void end(StatusRuntimeException why);
  }

  /** The authorization that the current call shows. */
  static final Context.Key<String> CALLER = Context.keyWithDefault("caller", "");

  private static final int PAGE_DEFAULT = 50;
  private static final int PAGE_MAX = 1_000;

  /** Small, so that tests need few replies for a second page. */
  private static final int THREAD_PAGE = 10;

  private final FakeCluster cluster;
  private final Executor thread;
  private final ServerServiceDefinition.Builder methods =
      ServerServiceDefinition.builder(ParleyGrpc.SERVICE_NAME);
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final Set<OpenStream> streams = new LinkedHashSet<>();
  private final Set<Watch> watches = new LinkedHashSet<>();
  private int acknowledgementsToDrop;
  private int answersToLose;

  /**
   * @param host the id of the host that this frontend belongs to
   */
  FakeParleyService(FakeCluster cluster, int host, Executor thread) {
    this.cluster = cluster;
    this.thread = thread;
    cluster.onChange(() -> thread.execute(() -> List.copyOf(watches).forEach(Watch::send)));
    addAccounts();
    addFollows();
    addPosting();
    addTimelines();
    addConversations();
    unary(ParleyGrpc.getGetClusterMethod(), request -> cluster.status(host));
  }

  ServerServiceDefinition definition() {
    return methods.build();
  }

  List<String> calls() {
    return calls;
  }

  void dropAcknowledgements(int posts) {
    thread.execute(() -> acknowledgementsToDrop = posts);
  }

  void loseAnswers(int count) {
    thread.execute(() -> answersToLose = count);
  }

  void breakStreams(Status status) {
    thread.execute(
        () -> List.copyOf(streams).forEach(stream -> stream.end(status.asRuntimeException())));
  }

  private void addAccounts() {
    FakeAccounts accounts = cluster.accounts();
    unary(
        ParleyGrpc.getCreateUserMethod(),
        request -> {
          cluster.addUser(request.getName(), request.getPassword());
          return accounts.user(request.getName());
        });
    unary(
        ParleyGrpc.getGetUserMethod(),
        request -> {
          cluster.checkUser("name", request.getName());
          return accounts.user(request.getName());
        });
    unary(
        ParleyGrpc.getUpdateUserMethod(),
        request -> {
          String name = actor("name", request.getName());
          if (request.hasPicture()) {
            accounts.show(name, cluster.pictures().find(name, request.getPicture()));
          }
          accounts.describe(request);
          return accounts.user(name);
        });
    unary(
        ParleyGrpc.getSetPasswordMethod(),
        request -> {
          String name = request.getName();
          cluster.checkUser("name", name);
          accounts.changePassword(
              name, request.getOldPassword(), request.getNewPassword(), CALLER.get());
          return SetPasswordResponse.getDefaultInstance();
        });
    unary(
        ParleyGrpc.getSignInMethod(),
        request ->
            SignInResponse.newBuilder()
                .setToken(
                    accounts.signIn(request.getName(), request.getPassword(), request.getDevice()))
                .build());
    unary(
        ParleyGrpc.getListTokensMethod(),
        request ->
            ListTokensResponse.newBuilder()
                .addAllTokens(accounts.tokens(actor("name", request.getName()), CALLER.get()))
                .build());
    unary(
        ParleyGrpc.getSignOutMethod(),
        request -> {
          String name = actor("name", request.getName());
          accounts.signOut(name, request.getEverywhere() ? "" : tokenId(request));
          return SignOutResponse.getDefaultInstance();
        });
    unary(
        ParleyGrpc.getDeleteUserMethod(),
        request -> {
          cluster.removeUser(actor("name", request.getName()));
          return DeleteUserResponse.getDefaultInstance();
        });
  }

  private String tokenId(SignOutRequest request) {
    return request.getTokenId().isEmpty()
        ? cluster.accounts().tokens(request.getName(), CALLER.get()).stream()
            .filter(ListTokensResponse.Token::getCurrent)
            .findFirst()
            .orElseThrow(() -> FakeCluster.invalid("token_id", "the call has no token"))
            .getId()
        : request.getTokenId();
  }

  private void addFollows() {
    unary(
        ParleyGrpc.getFollowUserMethod(),
        request ->
            FollowUserResponse.newBuilder()
                .setChanged(
                    cluster.follow(actor("follower", request.getFollower()), request.getFollowee()))
                .build());
    unary(
        ParleyGrpc.getUnfollowUserMethod(),
        request ->
            UnfollowUserResponse.newBuilder()
                .setChanged(
                    cluster.unfollow(
                        actor("follower", request.getFollower()), request.getFollowee()))
                .build());
    list(ParleyGrpc.getListUsersMethod(), request -> users(cluster.users()));
    list(
        ParleyGrpc.getListFolloweesMethod(),
        request -> users(cluster.followees(request.getUser())));
    list(
        ParleyGrpc.getListFollowersMethod(),
        request -> users(cluster.followers(request.getUser())));
  }

  private void addPosting() {
    unary(
        ParleyGrpc.getCreatePostMethod(),
        request -> {
          Post post =
              Post.newBuilder()
                  .setAuthor(actor("author", request.getAuthor()))
                  .setText(request.getText())
                  .setAuthorTime(request.getAuthorTime())
                  .setReplyTo(request.getReplyTo())
                  .setWarning(request.getWarning())
                  .setSensitive(request.getSensitive())
                  .setUnlisted(request.getUnlisted())
                  .setLanguage(request.getLanguage())
                  .addAllPictures(
                      cluster.pictures().shown(request.getAuthor(), request.getPicturesList()))
                  .build();
          long index = cluster.post("request " + request.getRequestId(), 1, post);
          return post.toBuilder().setIndex(index).build();
        });
    methods.addMethod(ParleyGrpc.getStreamPostsMethod(), asyncBidiStreamingCall(PostStream::new));
    unary(
        ParleyGrpc.getDeletePostMethod(),
        request -> {
          cluster.removePost(actor("author", request.getAuthor()), request.getIndex());
          return DeletePostResponse.getDefaultInstance();
        });
    methods.addMethod(ParleyGrpc.getAddPictureMethod(), asyncClientStreamingCall(Upload::new));
    unary(
        ParleyGrpc.getDeletePictureMethod(),
        request -> {
          if (!CALLER.get().equals(FakeAccounts.OPERATOR)) {
            throw FakeCluster.status(
                Code.PERMISSION_DENIED, "only operators of a host can delete pictures");
          }
          return DeletePictureResponse.newBuilder()
              .setPosts(cluster.removePicture(request.getName()))
              .build();
        });
  }

  private void addTimelines() {
    list(
        ParleyGrpc.getListPublicTimelineMethod(),
        request -> shown(cluster.allPosts(), request.getViewer()));
    list(
        ParleyGrpc.getListPostsMethod(),
        request ->
            shown(
                cluster.postsOf(request.getAuthor(), request.getWithBoosts()),
                request.getViewer()));
    list(ParleyGrpc.getSearchPostsMethod(), request -> shown(found(request), request.getViewer()));
    unary(
        ParleyGrpc.getListHomeTimelineMethod(),
        request -> {
          String user = actor("user", request.getUser());
          return page(
              ListHomeTimelineResponse.newBuilder()
                  .setCursor(Long.toString(cluster.lastIndex()))
                  .build(),
              shown(cluster.homeTimeline(user, request.getWithBoosts()), user),
              request.getPageSize(),
              request.getPageToken());
        });
    methods.addMethod(
        ParleyGrpc.getWatchHomeTimelineMethod(), asyncServerStreamingCall(this::watch));
  }

  private List<Post> found(SearchPostsRequest request) {
    List<String> words = List.of(request.getQuery().toLowerCase(Locale.ROOT).split(" "));
    String tag = request.getTag();
    List<Post> posts =
        request.getAuthor().isEmpty()
            ? cluster.allPosts()
            : cluster.postsOf(request.getAuthor(), false);
    return posts.stream()
        .filter(post -> words.stream().allMatch(post.getText().toLowerCase(Locale.ROOT)::contains))
        .filter(
            post ->
                tag.isEmpty()
                    || post.getTagsList().contains(TextLinks.tag(tag.replaceFirst("^#", ""))))
        .toList();
  }

  private void watch(
      WatchHomeTimelineRequest request, StreamObserver<WatchHomeTimelineResponse> answer) {
    calls.add("WatchHomeTimeline");
    try {
      actor("user", request.getUser());
      new Watch(
              request,
              request.getCursor().isEmpty()
                  ? cluster.lastIndex()
                  : Long.parseLong(request.getCursor()),
              answer)
          .begin();
    } catch (StatusRuntimeException e) {
      answer.onError(e);
    }
  }

  private void addConversations() {
    unary(
        ParleyGrpc.getAddReactionMethod(),
        request ->
            AddReactionResponse.newBuilder()
                .setChanged(
                    cluster.react(
                        actor("user", request.getUser()),
                        request.getReaction(),
                        request.getIndex(),
                        false))
                .build());
    unary(
        ParleyGrpc.getRemoveReactionMethod(),
        request ->
            RemoveReactionResponse.newBuilder()
                .setChanged(
                    cluster.react(
                        actor("user", request.getUser()),
                        request.getReaction(),
                        request.getIndex(),
                        true))
                .build());
    list(
        ParleyGrpc.getListReactedPostsMethod(),
        request ->
            cluster.inConversations(
                all -> all.reactedPosts(request.getUser(), request.getReaction())));
    list(
        ParleyGrpc.getListReactorsMethod(),
        request ->
            users(
                cluster.inConversations(
                    all -> all.reactors(request.getIndex(), request.getReaction()))));
    unary(
        ParleyGrpc.getGetThreadMethod(),
        request -> {
          GetThreadResponse thread =
              cluster.inConversations(all -> all.thread(request.getIndex(), request.getViewer()));
          return page(
              request.getPageToken().isEmpty() ? thread : GetThreadResponse.getDefaultInstance(),
              thread.getRepliesList(),
              THREAD_PAGE,
              request.getPageToken());
        });
    list(
        ParleyGrpc.getListNotificationsMethod(),
        request ->
            cluster.notifications(actor("user", request.getUser())).stream()
                .filter(each -> each.getIndex() > request.getRange().getAfter())
                .toList());
    unary(
        ParleyGrpc.getMarkReadMethod(),
        request -> {
          cluster.markRead(actor("user", request.getUser()), request.getNotificationsIndex());
          return MarkReadResponse.getDefaultInstance();
        });
    unary(
        ParleyGrpc.getMuteUserMethod(),
        request ->
            MuteUserResponse.newBuilder()
                .setChanged(
                    cluster.mute(
                        actor("user", request.getUser()), request.getMuted(), request.getSeconds()))
                .build());
    unary(
        ParleyGrpc.getUnmuteUserMethod(),
        request ->
            UnmuteUserResponse.newBuilder()
                .setChanged(
                    cluster.inConversations(
                        all -> all.unmute(actor("user", request.getUser()), request.getMuted())))
                .build());
    list(
        ParleyGrpc.getListMutedMethod(),
        request ->
            users(cluster.inConversations(all -> all.muted(actor("user", request.getUser())))));
  }

  private List<Post> shown(List<Post> posts, String viewer) {
    return cluster.inConversations(
        all -> posts.stream().map(post -> all.shown(post, viewer)).toList());
  }

  private List<User> users(List<String> names) {
    return names.stream().map(cluster.accounts()::user).toList();
  }

  /** Returns a user's name, unless the caller may not act for this user. */
  private String actor(String field, String name) {
    cluster.checkUser(field, name);
    cluster.accounts().check(name, CALLER.get());
    return name;
  }

  private <Q, A> void unary(MethodDescriptor<Q, A> method, Function<Q, A> work) {
    methods.addMethod(
        method,
        asyncUnaryCall(
            (request, observer) ->
                answer(method.getBareMethodName(), observer, () -> work.apply(request))));
  }

  private <T> void answer(String call, StreamObserver<T> observer, Supplier<T> work) {
    calls.add(call);
    try {
      T result = work.get();
      if (answersToLose > 0) {
        answersToLose--;
        throw Status.UNAVAILABLE.withDescription("the answer was lost").asRuntimeException();
      }
      observer.onNext(result);
      observer.onCompleted();
    } catch (StatusRuntimeException e) {
      observer.onError(e);
    }
  }

  /** Adds a method that answers with one page of a list. */
  private <Q extends Message, A extends Message> void list(
      MethodDescriptor<Q, A> method, Function<Q, List<? extends Message>> all) {
    A empty =
        ((MethodDescriptor.PrototypeMarshaller<A>) method.getResponseMarshaller())
            .getMessagePrototype();
    unary(
        method,
        request ->
            page(
                empty,
                all.apply(request),
                (int) request.getField(field(request, "page_size")),
                (String) request.getField(field(request, "page_token"))));
  }

  /**
   * Puts a page of a list into the last list of a response. The token counts the items that are
   * left, so new posts in front of them do not move the next page.
   */
  @SuppressWarnings("unchecked") // A builder makes messages of its own type.
  private static <A extends Message> A page(
      A response, List<? extends Message> all, int size, String token) {
    if (size > PAGE_MAX) {
      throw FakeCluster.invalid("page_size", "the page_size is not from 0 to " + PAGE_MAX);
    }
    int begin = token.isEmpty() ? 0 : Math.max(0, all.size() - Integer.parseInt(token));
    int end = Math.min(begin + (size == 0 ? PAGE_DEFAULT : size), all.size());
    FieldDescriptor items =
        response.getDescriptorForType().getFields().stream()
            .filter(FieldDescriptor::isRepeated)
            .reduce((one, next) -> next)
            .orElseThrow();
    return (A)
        response.toBuilder()
            .setField(items, all.subList(begin, end))
            .setField(
                field(response, "next_page_token"),
                end == all.size() ? "" : Integer.toString(all.size() - end))
            .build();
  }

  private static FieldDescriptor field(Message message, String name) {
    return message.getDescriptorForType().findFieldByName(name);
  }

  /** One AddPicture. */
  private final class Upload implements StreamObserver<AddPictureRequest> {
    private final StreamObserver<Picture> answer;
    private AddPictureRequest.Opening opening = AddPictureRequest.Opening.getDefaultInstance();
    private ByteString file = ByteString.EMPTY;
    private boolean isRefused;

    Upload(StreamObserver<Picture> answer) {
      this.answer = answer;
    }

    @Override
    public void onNext(AddPictureRequest message) {
      file = file.concat(message.getPiece());
      if (message.hasOpening()) {
        opening = message.getOpening();
        try {
          actor("opening.user", opening.getUser());
          cluster.accounts().checkPassword(opening.getUser());
        } catch (StatusRuntimeException e) {
          isRefused = true;
          answer.onError(e);
        }
      }
    }

    @Override
    public void onError(Throwable clientGone) {
      // Half of a file is of no use.
    }

    @Override
    public void onCompleted() {
      if (!isRefused) {
        answer(
            "AddPicture",
            answer,
            () -> cluster.pictures().add(opening.getUser(), opening.getDescription(), file));
      }
    }
  }

  /** One StreamPosts. */
  private final class PostStream implements StreamObserver<StreamPostsRequest>, OpenStream {
    private final StreamObserver<StreamPostsResponse> answer;
    private StreamPostsRequest.Opening opening;

    PostStream(StreamObserver<StreamPostsResponse> answer) {
      this.answer = answer;
      calls.add("StreamPosts");
      streams.add(this);
    }

    @Override
    public void onNext(StreamPostsRequest message) {
      if (!streams.contains(this)) {
        return;
      }
      try {
        if (opening == null) {
          actor("opening.author", message.getOpening().getAuthor());
          opening = message.getOpening();
        } else {
          take(message.getPost());
        }
      } catch (StatusRuntimeException e) {
        end(e);
      }
    }

    private void take(StreamPostsRequest.NewPost post) {
      long index =
          cluster.post(
              "writer " + opening.getWriter(),
              post.getSequence(),
              Post.newBuilder()
                  .setAuthor(opening.getAuthor())
                  .setText(post.getText())
                  .setAuthorTime(post.getAuthorTime())
                  .setReplyTo(post.getReplyTo())
                  .setWarning(post.getWarning())
                  .setUnlisted(post.getUnlisted())
                  .setLanguage(post.getLanguage())
                  .build());
      if (acknowledgementsToDrop > 0) {
        acknowledgementsToDrop--;
        if (acknowledgementsToDrop == 0) {
          throw Status.UNAVAILABLE.withDescription("acknowledgements lost").asRuntimeException();
        }
        return;
      }
      answer.onNext(
          StreamPostsResponse.newBuilder()
              .addAcknowledgements(
                  Acknowledgement.newBuilder().setSequence(post.getSequence()).setIndex(index))
              .build());
    }

    @Override
    public void end(StatusRuntimeException why) {
      if (streams.remove(this)) {
        answer.onError(why);
      }
    }

    @Override
    public void onError(Throwable clientGone) {
      streams.remove(this);
    }

    @Override
    public void onCompleted() {
      if (streams.remove(this)) {
        answer.onCompleted();
      }
    }
  }

  /** One WatchHomeTimeline. It sends no more than its client takes. */
  private final class Watch implements OpenStream {
    private final WatchHomeTimelineRequest request;
    private final ServerCallStreamObserver<WatchHomeTimelineResponse> answer;
    private long position;
    private Inbox inbox = Inbox.getDefaultInstance();

    Watch(
        WatchHomeTimelineRequest request,
        long position,
        StreamObserver<WatchHomeTimelineResponse> answer) {
      this.request = request;
      this.position = position;
      this.answer = (ServerCallStreamObserver<WatchHomeTimelineResponse>) answer;
      this.answer.setOnReadyHandler(this::send);
      this.answer.setOnCancelHandler(this::remove);
      streams.add(this);
      watches.add(this);
    }

    void begin() {
      answer.onNext(
          WatchHomeTimelineResponse.newBuilder().setCursor(Long.toString(position)).build());
      send();
    }

    void send() {
      var next = next();
      while (next.isPresent() && answer.isReady() && watches.contains(this)) {
        position = next.get().getKey();
        answer.onNext(next.get().getValue().setCursor(Long.toString(position)).build());
        next = next();
      }
      Inbox current = cluster.inbox(request.getUser());
      if (request.getWithInbox() && !current.equals(inbox) && watches.contains(this)) {
        inbox = current;
        answer.onNext(WatchHomeTimelineResponse.newBuilder().setInbox(current).build());
      }
    }

    private Optional<Map.Entry<Long, WatchHomeTimelineResponse.Builder>> next() {
      return cluster.next(request.getUser(), request.getWithBoosts(), position);
    }

    private void remove() {
      streams.remove(this);
      watches.remove(this);
    }

    @Override
    public void end(StatusRuntimeException why) {
      remove();
      answer.onError(why);
    }
  }
}
