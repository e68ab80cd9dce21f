package parley.timelineservice.rpc;

import com.google.protobuf.Message;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import parley.concurrent.Cancellation;
import parley.proto.store.AccountReply;
import parley.proto.store.AccountRequest;
import parley.proto.store.CommunityReply;
import parley.proto.store.CommunityRequest;
import parley.proto.store.ExpiredReply;
import parley.proto.store.ExpiredRequest;
import parley.proto.store.FolloweesReply;
import parley.proto.store.FolloweesRequest;
import parley.proto.store.GroupMembersReply;
import parley.proto.store.GroupMembersRequest;
import parley.proto.store.GroupsReply;
import parley.proto.store.GroupsRequest;
import parley.proto.store.HistoriesReply;
import parley.proto.store.HistoriesRequest;
import parley.proto.store.HistoryReply;
import parley.proto.store.HistoryRequest;
import parley.proto.store.LookupReply;
import parley.proto.store.LookupRequest;
import parley.proto.store.ProfilesReply;
import parley.proto.store.ProfilesRequest;
import parley.proto.store.ReachReply;
import parley.proto.store.ReachRequest;
import parley.proto.store.RecordsReply;
import parley.proto.store.RecordsRequest;
import parley.proto.store.RetentionReply;
import parley.proto.store.RetentionRequest;
import parley.proto.store.StoreGrpc;
import parley.proto.store.UsersReply;
import parley.proto.store.UsersRequest;
import parley.timelineservice.query.ReachQuery;
import parley.timelineservice.query.RetentionQuery;
import parley.timelineservice.query.TimelineQueries;
import parley.timelineservice.state.TimelineReads;

/** Answers the calls of the store that only read the timeline, and so need no role and no timer. */
class QueryService extends StoreGrpc.StoreImplBase {
  /** The limit for expensive queries that wait. An older frontend sends up to 33 at once. */
  static final int EXPENSIVE_MAX = 128;

  /** Expensive queries share one reader, so that pages and replication keep the others. */
  private final TurnQueue expensive = new TurnQueue(1);

  private final int host;
  private final TimelineReads reads;
  private final TimelineQueries queries;
  private final ReachQuery reach;
  private final Executor readers;

  QueryService(int host, TimelineReads reads, Executor readers) {
    this.host = host;
    this.reads = reads;
    this.queries = new TimelineQueries(host, reads);
    this.reach = new ReachQuery(host, reads);
    this.readers = readers;
  }

  @Override
  public void history(HistoryRequest request, StreamObserver<HistoryReply> responses) {
    answer(request, responses, queries::history);
  }

  @Override
  public void histories(HistoriesRequest request, StreamObserver<HistoriesReply> responses) {
    answer(request, responses, queries::histories);
  }

  @Override
  public void lookup(LookupRequest request, StreamObserver<LookupReply> responses) {
    answer(request, responses, queries::lookup);
  }

  @Override
  public void reach(ReachRequest request, StreamObserver<ReachReply> responses) {
    answer(request, responses, reach::answer);
  }

  @Override
  public void retention(RetentionRequest request, StreamObserver<RetentionReply> responses) {
    answer(request, responses, asked -> RetentionQuery.answer(host, reads, asked));
  }

  @Override
  public void expired(ExpiredRequest request, StreamObserver<ExpiredReply> responses) {
    answer(request, responses, asked -> RetentionQuery.answer(host, reads, asked));
  }

  @Override
  public void users(UsersRequest request, StreamObserver<UsersReply> responses) {
    answer(request, responses, queries::users);
  }

  @Override
  public void profiles(ProfilesRequest request, StreamObserver<ProfilesReply> responses) {
    answer(request, responses, queries::profiles);
  }

  @Override
  public void account(AccountRequest request, StreamObserver<AccountReply> responses) {
    answer(request, responses, queries::account);
  }

  @Override
  public void followees(FolloweesRequest request, StreamObserver<FolloweesReply> responses) {
    answer(request, responses, queries::followees);
  }

  @Override
  public void community(CommunityRequest request, StreamObserver<CommunityReply> responses) {
    answer(request, responses, queries::community);
  }

  @Override
  public void records(RecordsRequest request, StreamObserver<RecordsReply> responses) {
    answer(request, responses, queries::records);
  }

  @Override
  public void groups(GroupsRequest request, StreamObserver<GroupsReply> responses) {
    answer(request, responses, queries::groups);
  }

  @Override
  public void groupMembers(
      GroupMembersRequest request, StreamObserver<GroupMembersReply> responses) {
    answer(request, responses, queries::groupMembers);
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
      readers.execute(
          () -> {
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
