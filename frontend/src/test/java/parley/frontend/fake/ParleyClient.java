package parley.frontend.fake;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.util.List;
import java.util.stream.LongStream;
import parley.proto.v1.AddPictureRequest;
import parley.proto.v1.Clip;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;
import parley.proto.v1.Post;
import parley.proto.v1.StreamPostsRequest;
import parley.proto.v1.StreamPostsRequest.NewPost;
import parley.proto.v1.StreamPostsResponse;
import parley.proto.v1.StreamPostsResponse.Acknowledgement;
import parley.proto.v1.WatchHomeTimelineRequest;
import parley.proto.v1.WatchHomeTimelineResponse;
import parley.proto.v1.WatchHomeTimelineResponse.Inbox;

/**
 * A client of parley.v1, with a connection of its own. Requests are in protobuf's text format, such
 * as {@code author: 'ann' page_size: 2}.
 */
public final class ParleyClient implements AutoCloseable {

  private final ManagedChannel channel;

  public ParleyClient(ManagedChannel channel) {
    this.channel = channel;
  }

  public ManagedChannel channel() {
    return channel;
  }

  /** The message that a text says. */
  public static Message message(Message.Builder empty, String text) {
    try {
      TextFormat.merge(text, empty);
      return empty.build();
    } catch (TextFormat.ParseException e) {
      throw new AssertionError(text, e);
    }
  }

  /** The request that a text says. */
  @SuppressWarnings("unchecked") // A message builds its own type.
  public static <Q> Q request(MethodDescriptor<Q, ?> method, String text) {
    PrototypeMarshaller<Q> marshaller = (PrototypeMarshaller<Q>) method.getRequestMarshaller();
    return (Q) message(((Message) marshaller.getMessagePrototype()).newBuilderForType(), text);
  }

  public <Q, R> R call(MethodDescriptor<Q, R> method, String request) {
    return ClientCalls.blockingUnaryCall(
        channel, method, CallOptions.DEFAULT, request(method, request));
  }

  /** Makes the same call, and does not wait for its end. */
  public <Q, R> ListenableFuture<R> begin(MethodDescriptor<Q, R> method, String request) {
    return ClientCalls.futureUnaryCall(
        channel.newCall(method, CallOptions.DEFAULT), request(method, request));
  }

  public void createUsers(String... names) {
    for (String name : names) {
      call(ParleyGrpc.getCreateUserMethod(), "name: '%s'".formatted(name));
    }
  }

  /** Returns whether this is new. */
  public boolean follow(String follower, String followee) {
    String request = "follower: '%s' followee: '%s'".formatted(follower, followee);
    return call(ParleyGrpc.getFollowUserMethod(), request).getChanged();
  }

  /** Returns whether this is new. */
  public boolean unfollow(String follower, String followee) {
    String request = "follower: '%s' followee: '%s'".formatted(follower, followee);
    return call(ParleyGrpc.getUnfollowUserMethod(), request).getChanged();
  }

  public Post post(String author, String text, String requestId) {
    return ParleyGrpc.newBlockingStub(channel).createPost(postRequest(author, text, requestId));
  }

  public ListenableFuture<Post> beginPost(String author, String text, String requestId) {
    return ParleyGrpc.newFutureStub(channel).createPost(postRequest(author, text, requestId));
  }

  private static CreatePostRequest postRequest(String author, String text, String requestId) {
    return CreatePostRequest.newBuilder()
        .setAuthor(author)
        .setText(text)
        .setRequestId(requestId)
        .build();
  }

  public void deletePost(String author, long index) {
    call(ParleyGrpc.getDeletePostMethod(), "author: '%s' index: %d".formatted(author, index));
  }

  /** Returns the status of a call that must fail. */
  public static Status failure(Runnable call) {
    try {
      call.run();
    } catch (StatusRuntimeException e) {
      return e.getStatus();
    }
    throw new AssertionError("the call did not fail");
  }

  /** The call must fail, with a reason that has these words. */
  public static void assertRefused(Status.Code code, String words, Runnable call) {
    assertRefused(code, words, failure(call));
  }

  /** The same for a call that has failed. */
  public static void assertRefused(Status.Code code, String words, Status end) {
    assertThat(end.getCode()).as(end.toString()).isEqualTo(code);
    assertThat(end.getDescription()).contains(words);
  }

  /** Returns when the frontend has taken everything that this client has sent before. */
  public void awaitTaken() {
    failure(() -> createUsers(""));
  }

  /** Opens a stream of posts with its first message. */
  public PostingStream posting(String author, long writer) {
    return posting(author, writer, Integer.MAX_VALUE);
  }

  /** Opens a stream of posts that takes so many acknowledging messages and then no more. */
  public PostingStream posting(String author, long writer, int messages) {
    PostingStream stream = new PostingStream(messages);
    ParleyGrpc.newStub(channel).streamPosts(stream);
    stream.say(
        "opening { author: '%s' writer: %s }".formatted(author, Long.toUnsignedString(writer)));
    return stream;
  }

  /** Opens an upload with its first message. */
  public UploadStream uploading(String user, String description) {
    UploadStream stream = new UploadStream();
    ParleyGrpc.newStub(channel).addPicture(stream);
    stream.send(
        request(
            ParleyGrpc.getAddPictureMethod(),
            "opening { user: '%s' description: '%s' }".formatted(user, description)));
    return stream;
  }

  /** Uploads a file as a whole. */
  public UploadStream upload(String user, String description, byte[] file) {
    UploadStream stream = uploading(user, description);
    stream.send(file);
    stream.halfClose();
    return stream;
  }

  /** Opens an AddClip with the fields of its opening, such as {@code user: 'ann'}. */
  public UploadStream uploadingClip(String opening) {
    UploadStream stream = new UploadStream();
    ParleyGrpc.newStub(channel).addClip(stream);
    stream.send(request(ParleyGrpc.getAddClipMethod(), "opening { %s }".formatted(opening)));
    return stream;
  }

  /** Uploads a clip as a whole, such as a {@link FakeConverter#video}. */
  public UploadStream uploadClip(String user, byte[] file) {
    UploadStream stream = uploadingClip("user: '%s'".formatted(user));
    stream.send(file);
    stream.halfClose();
    return stream;
  }

  /** Uploads a clip, and returns it once it can be posted. */
  public Picture addClip(String user, byte[] file) {
    String clip = "user: '%s' id: %d".formatted(user, uploadClip(user, file).picture().getId());
    return Simulation.runUntil(
        () -> call(ParleyGrpc.getGetPictureMethod(), clip),
        found -> found.getClip().getState() == Clip.State.READY);
  }

  public WatchStream watch(String user, String cursor) {
    return watch("user: '%s' cursor: '%s'".formatted(user, cursor));
  }

  public WatchStream watch(String request) {
    return watch(request, Integer.MAX_VALUE);
  }

  /** Opens a watch that takes so many messages and then no more. */
  public WatchStream watch(String request, int messages) {
    WatchStream stream = new WatchStream(messages);
    ParleyGrpc.newStub(channel)
        .watchHomeTimeline(request(ParleyGrpc.getWatchHomeTimelineMethod(), request), stream);
    return stream;
  }

  /** The connection ends as if the process had been killed. */
  @Override
  public void close() {
    channel.shutdownNow();
  }

  /** One StreamPosts. */
  public static final class PostingStream
      extends ClientStream<StreamPostsRequest, StreamPostsResponse> {
    PostingStream(int firstRequest) {
      super(firstRequest);
    }

    /** Sends a message in text format. */
    public void say(String message) {
      send(request(ParleyGrpc.getStreamPostsMethod(), message));
    }

    /** Sends a post with its number as its text. */
    public void post(long sequence) {
      post(sequence, Long.toString(sequence));
    }

    public void post(long sequence, String text) {
      send(
          StreamPostsRequest.newBuilder()
              .setPost(NewPost.newBuilder().setSequence(sequence).setText(text))
              .build());
    }

    public void post(long first, long last) {
      LongStream.rangeClosed(first, last).forEach(this::post);
    }

    public List<Acknowledgement> acknowledgements() {
      return received().stream().flatMap(r -> r.getAcknowledgementsList().stream()).toList();
    }

    /** The numbers that have been acknowledged so far, in order. */
    public List<Long> acknowledged() {
      return acknowledgements().stream().map(Acknowledgement::getSequence).toList();
    }
  }

  /** One AddPicture or AddClip. */
  public static final class UploadStream extends ClientStream<AddPictureRequest, Picture> {
    private static final int PIECE_BYTES = 64 << 10;

    UploadStream() {
      super(Integer.MAX_VALUE);
    }

    public void send(byte[] bytes) {
      for (int from = 0; from < bytes.length; from += PIECE_BYTES) {
        int length = Math.min(PIECE_BYTES, bytes.length - from);
        send(
            AddPictureRequest.newBuilder()
                .setPiece(ByteString.copyFrom(bytes, from, length))
                .build());
      }
    }

    /** The picture, once it is durable. */
    public Picture picture() {
      assertThat(end().isOk()).as(end().toString()).isTrue();
      return received().get(0);
    }
  }

  /** One WatchHomeTimeline. */
  public static final class WatchStream
      extends ClientStream<WatchHomeTimelineRequest, WatchHomeTimelineResponse> {
    WatchStream(int firstRequest) {
      super(firstRequest);
    }

    public List<Post> posts() {
      return received().stream()
          .filter(WatchHomeTimelineResponse::hasPost)
          .map(WatchHomeTimelineResponse::getPost)
          .toList();
    }

    public List<String> texts() {
      return posts().stream().map(Post::getText).toList();
    }

    public List<Inbox> inboxes() {
      return received().stream()
          .filter(WatchHomeTimelineResponse::hasInbox)
          .map(WatchHomeTimelineResponse::getInbox)
          .toList();
    }

    /** The cursor received last; empty if none has come. */
    public String cursor() {
      return received().stream()
          .map(WatchHomeTimelineResponse::getCursor)
          .filter(cursor -> !cursor.isEmpty())
          .reduce("", (earlier, later) -> later);
    }
  }
}
