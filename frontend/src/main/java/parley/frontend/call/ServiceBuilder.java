package parley.frontend.call;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import parley.frontend.loop.FrontendLoop;
import parley.log.TokenScope;

/**
 * Builds a gRPC service whose methods run on the loop. It answers unreadable requests with a text.
 * In a closed community, a method is for members unless a mark before it says otherwise.
 */
public final class ServiceBuilder {
  /**
   * The limit for requests with one reply, far above any real one. Decoded, many short texts take
   * 16 times as much memory.
   */
  private static final int REQUEST_BYTES_MAX = 128 << 10;

  /**
   * The limit for messages of streams, which is gRPC's own. So the handler can name the text that
   * is too long.
   */
  private static final int MESSAGE_BYTES_MAX = 4 << 20;

  private static final Function<Object, List<TokenScope>> WHOLE_ACCOUNT =
      request -> List.of(TokenScope.ACCOUNT);

  private final ServiceDescriptor published;
  private final FrontendLoop loop;
  private final FrontendServices services;
  private Turn turn = Turn.SOON;
  private boolean hasSignIn = true;
  private boolean isWatching;

  /** The audience of the next method, by its request. */
  private Function<Object, Audience> audience = request -> Audience.MEMBERS;

  private Function<Object, List<TokenScope>> scopes = WHOLE_ACCOUNT;
  private boolean impliesGroups;
  private final List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();

  /**
   * @param published the generated description of the service
   */
  public ServiceBuilder(ServiceDescriptor published, FrontendLoop loop, FrontendServices services) {
    this.published = published;
    this.loop = loop;
    this.services = services;
  }

  /**
   * Changes the methods that are added from here on. Their calls wait for their turn instead of
   * being refused, because their clients never try again.
   */
  public ServiceBuilder patient() {
    turn = Turn.IN_THE_END;
    return this;
  }

  /** Marks the next method as one for monitoring, to which no other client gives way. */
  public ServiceBuilder watching() {
    isWatching = true;
    return this;
  }

  /**
   * Changes the methods that are added from here on. Their clients cannot sign in, so the gate
   * refuses strangers with {@code PERMISSION_DENIED}.
   */
  public ServiceBuilder withoutSignIn() {
    hasSignIn = false;
    return this;
  }

  /**
   * Opens the next method to strangers. It must tell them nothing about members, and a replica
   * refuses its {@link PendingCall#reader}.
   */
  public ServiceBuilder anybody() {
    return audience(request -> Audience.ANYBODY);
  }

  /** Sets the audience of the next method by its request, which is null for a stream. */
  public ServiceBuilder audience(Function<Object, Audience> ofNext) {
    audience = ofNext;
    return this;
  }

  /** Opens the next method to tokens with all of these scopes. */
  public ServiceBuilder needs(TokenScope... all) {
    List<TokenScope> fixed = List.of(all);
    return needs(request -> fixed);
  }

  /** Does the same by the request, which is null for a stream. */
  public ServiceBuilder needs(Function<Object, List<TokenScope>> ofNext) {
    scopes = ofNext;
    return this;
  }

  /** Sets whether the next method sees groups without asking for them. */
  public ServiceBuilder impliesGroups(boolean ofNext) {
    impliesGroups = ofNext;
    return this;
  }

  /** Uses up the mark, so that no method is opened by the one before it. */
  private Door takeDoor() {
    Door door =
        new Door(
            isWatching ? Turn.BESIDE_OTHERS : turn, audience, scopes, impliesGroups, hasSignIn);
    impliesGroups = false;
    scopes = WHOLE_ACCOUNT;
    isWatching = false;
    audience = request -> Audience.MEMBERS;
    return door;
  }

  /**
   * Adds a method with one request and one reply.
   *
   * @param handler called on the loop
   */
  public <Q extends Message, R> ServiceBuilder unary(
      MethodDescriptor<Q, R> method, BiConsumer<UnaryCall<Q, R>, Q> handler) {
    return unary(method, method.getResponseMarshaller(), handler);
  }

  /**
   * Adds such a method with another encoding of replies.
   *
   * @param replies encodes the replies
   */
  public <Q extends Message, R, S> ServiceBuilder unary(
      MethodDescriptor<Q, R> method,
      Marshaller<S> replies,
      BiConsumer<UnaryCall<Q, S>, Q> handler) {
    Door door = takeDoor();
    Q unreadable = unreadable(method);
    methods.add(
        ServerMethodDefinition.create(
            method.toBuilder(new LenientMarshaller<>(unreadable, REQUEST_BYTES_MAX), replies)
                .build(),
            (call, headers) ->
                new UnaryCall<>(call, headers, loop, services, door, unreadable, handler)));
    return this;
  }

  /**
   * Adds a method with a stream of messages in each direction.
   *
   * @param responses encodes the responses
   * @param opener called on the loop once for each stream
   */
  public <Q extends Message, R, S> ServiceBuilder stream(
      MethodDescriptor<Q, R> method,
      Marshaller<S> responses,
      Function<StreamCall<Q, S>, StreamHandler<Q>> opener) {
    Door door = takeDoor();
    Q unreadable = unreadable(method);
    methods.add(
        ServerMethodDefinition.create(
            method.toBuilder(new LenientMarshaller<>(unreadable, MESSAGE_BYTES_MAX), responses)
                .build(),
            (call, headers) ->
                StreamCall.start(call, headers, loop, services, door, unreadable, opener)));
    return this;
  }

  /** Creates the one instance that stands for each unreadable message of this method. */
  @SuppressWarnings("unchecked")
  private static <Q extends Message> Q unreadable(MethodDescriptor<Q, ?> method) {
    Q prototype = ((PrototypeMarshaller<Q>) method.getRequestMarshaller()).getMessagePrototype();
    return (Q) prototype.newBuilderForType().build();
  }

  /** Returns the service. */
  public ServerServiceDefinition build() {
    ServiceDescriptor.Builder descriptor =
        ServiceDescriptor.newBuilder(published.getName())
            .setSchemaDescriptor(published.getSchemaDescriptor());
    methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
    ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(descriptor.build());
    methods.forEach(service::addMethod);
    return service.build();
  }
}
