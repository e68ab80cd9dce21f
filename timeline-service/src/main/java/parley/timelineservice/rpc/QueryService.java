package parley.timelineservice.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import parley.common.host.BatchParts;
import parley.common.host.QueryLane;
import parley.concurrent.Cancellation;
import parley.proto.store.BatchReply;
import parley.proto.store.BatchRequest;
import parley.proto.store.StoreGrpc;
import parley.timelineservice.query.QueryException;
import parley.timelineservice.query.ReachQuery;
import parley.timelineservice.query.RetentionQuery;
import parley.timelineservice.query.TimelineQueries;
import parley.timelineservice.state.reads.TimelineReads;

/** Answers the calls of the store that only read the timeline, and so need no role and no timer. */
class QueryService implements StoreGrpc.AsyncService, BindableService {
  /** The limit for expensive queries that wait. */
  static final int EXPENSIVE_MAX = 128;

  private static final int BATCH_BYTES = 4 << 20;

  /** Expensive queries share one reader, so that pages and replication keep the others. */
  private final TurnQueue expensive = new TurnQueue(1);

  private final TimelineQueries queries;
  private final Map<String, Handler<?, ?>> handlers = new HashMap<>();
  private final Executor readers;

  private record Handler<Q extends Message, A extends Message>(
      MethodDescriptor<Q, A> method, Function<Q, A> query) {
    Part parse(ByteString bytes) {
      Q request = BatchParts.parse(method.getRequestMarshaller(), bytes);
      return new Part(request, () -> query.apply(request));
    }
  }

  /** One request of a batch. */
  private record Part(Message request, Supplier<Message> answer) {}

  QueryService(int host, TimelineReads reads, Executor readers) {
    this.queries = new TimelineQueries(host, reads);
    this.readers = readers;
    add(StoreGrpc.getHistoryMethod(), queries::history);

    add(StoreGrpc.getLookupMethod(), queries::lookup);
    add(StoreGrpc.getUsersMethod(), queries::users);
    add(StoreGrpc.getProfilesMethod(), queries::profiles);
    add(StoreGrpc.getAccountMethod(), queries::account);
    add(StoreGrpc.getFolloweesMethod(), queries::followees);
    add(StoreGrpc.getCommunityMethod(), queries::community);
    add(StoreGrpc.getRecordsMethod(), queries::records);
    add(StoreGrpc.getGroupsMethod(), queries::groups);
    add(StoreGrpc.getGroupMembersMethod(), queries::groupMembers);
    add(StoreGrpc.getReachMethod(), new ReachQuery(host, reads)::answer);
    add(StoreGrpc.getRetentionMethod(), request -> RetentionQuery.answer(host, reads, request));
    add(StoreGrpc.getExpiredMethod(), request -> RetentionQuery.answer(host, reads, request));
  }

  private <Q extends Message, A extends Message> void add(
      MethodDescriptor<Q, A> method, Function<Q, A> query) {
    handlers.put(method.getBareMethodName(), new Handler<>(method, query));
  }

  @Override
  public final ServerServiceDefinition bindService() {
    var service = ServerServiceDefinition.builder(StoreGrpc.getServiceDescriptor());
    for (ServerMethodDefinition<?, ?> method : StoreGrpc.bindService(this).getMethods()) {
      Handler<?, ?> handler = handlers.get(method.getMethodDescriptor().getBareMethodName());
      ServerMethodDefinition<?, ?> bound = handler == null ? method : bind(handler);
      service.addMethod(bound);
    }
    return service.build();
  }

  private <Q extends Message, A extends Message> ServerMethodDefinition<Q, A> bind(
      Handler<Q, A> handler) {
    return ServerMethodDefinition.create(
        handler.method,
        ServerCalls.asyncUnaryCall(
            (request, responses) -> answer(request, responses, handler.query)));
  }

  /** The first request decides the lane of a batch, so that no other can make it wait. */
  @Override
  public void batch(BatchRequest batch, StreamObserver<BatchReply> responses) {
    List<Part> parts;
    try {
      parts = parse(batch);
    } catch (StatusRuntimeException invalid) {
      responses.onError(invalid);
      return;
    }
    answer(parts.get(0).request, responses, first -> answerInOrder(parts));
  }

  private List<Part> parse(BatchRequest batch) {
    if (batch.getPartsCount() < 1 || batch.getPartsCount() > QueryLane.BATCH_MAX) {
      throw invalid(
          "a batch has %d requests; it must have from 1 to %d"
              .formatted(batch.getPartsCount(), QueryLane.BATCH_MAX));
    }
    List<Part> parts = new ArrayList<>();
    for (BatchRequest.Part part : batch.getPartsList()) {
      Handler<?, ?> handler = handlers.get(part.getMethod());
      if (handler == null) {
        throw invalid("request %d of a batch names no query".formatted(parts.size() + 1));
      }
      try {
        parts.add(handler.parse(part.getRequest()));
      } catch (StatusRuntimeException unreadable) {
        throw Status.INVALID_ARGUMENT
            .withDescription(
                "request %d of a batch is not a valid %s request"
                    .formatted(parts.size() + 1, part.getMethod()))
            .withCause(unreadable)
            .asRuntimeException();
      }
    }
    return parts;
  }

  private static StatusRuntimeException invalid(String why) {
    return Status.INVALID_ARGUMENT.withDescription(why).asRuntimeException();
  }

  private BatchReply answerInOrder(List<Part> parts) {
    boolean hasTurn = queries.isExpensive(parts.get(0).request);
    BatchReply.Builder reply = BatchReply.newBuilder();
    int bytes = 0;
    for (Part part : parts) {
      if (bytes >= BATCH_BYTES || (!hasTurn && queries.isExpensive(part.request))) {
        break;
      }
      try {
        ByteString answer = part.answer.get().toByteString();
        reply.addReplies(answer);
        bytes += answer.size();
      } catch (QueryException | TimelineReads.Incomplete refused) {
        break; // The frontend repeats this request alone, and then gets the error.
      }
    }
    return reply.build();
  }

  /** Computes one answer on a reader thread. An expensive query first waits for its turn. */
  final <Q extends Message, A> void answer(
      Q request, StreamObserver<A> responses, Function<Q, A> query) {
    ServerCallStreamObserver<A> receiver = (ServerCallStreamObserver<A>) responses;
    receiver.setOnCancelHandler(() -> {});
    Supplier<A> answer = () -> query.apply(request);
    if (!queries.isExpensive(request)) {
      start(receiver, answer, () -> {});
      return;
    }
    Runnable turn =
        new Runnable() {
          @Override
          public void run() {
            // A cancelled query keeps its turn until it has stopped, so a retry never runs beside
            // it.
            start(receiver, answer, () -> expensive.leave(this));
          }
        };
    if (!expensive.tryJoin(turn, EXPENSIVE_MAX)) {
      receiver.onError(RpcErrors.tooManyReads());
    }
  }

  private <A> void start(ServerCallStreamObserver<A> receiver, Supplier<A> answer, Runnable onEnd) {
    try {
      readers.execute(() -> {
        try {
          receiver.onNext(Cancellation.run(receiver::isCancelled, answer));
        } catch (RuntimeException e) {
          receiver.onError(RpcErrors.of(e));
          return;
        } finally {
          onEnd.run();
        }
        receiver.onCompleted();
      });
    } catch (RejectedExecutionException e) {
      onEnd.run();
      receiver.onError(RpcErrors.of(e));
    }
  }
}
