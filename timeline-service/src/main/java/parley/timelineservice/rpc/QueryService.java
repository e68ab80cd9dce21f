package parley.timelineservice.rpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import parley.proto.store.AccountReply;
import parley.proto.store.AccountRequest;
import parley.proto.store.CommunityReply;
import parley.proto.store.CommunityRequest;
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
import parley.proto.store.RecordsReply;
import parley.proto.store.RecordsRequest;
import parley.proto.store.StoreGrpc;
import parley.proto.store.UsersReply;
import parley.proto.store.UsersRequest;
import parley.timelineservice.query.TimelineQueries;
import parley.timelineservice.state.TimelineReads;

/** Answers the calls of the store that only read the timeline, and so need no role and no timer. */
class QueryService extends StoreGrpc.StoreImplBase {
  private final TimelineQueries queries;
  private final Executor readers;

  QueryService(int host, TimelineReads reads, Executor readers) {
    this.queries = new TimelineQueries(host, reads);
    this.readers = readers;
  }

  @Override
  public void history(HistoryRequest request, StreamObserver<HistoryReply> responses) {
    answer((ServerCallStreamObserver<HistoryReply>) responses, () -> queries.history(request));
  }

  @Override
  public void histories(HistoriesRequest request, StreamObserver<HistoriesReply> responses) {
    answer((ServerCallStreamObserver<HistoriesReply>) responses, () -> queries.histories(request));
  }

  @Override
  public void lookup(LookupRequest request, StreamObserver<LookupReply> responses) {
    answer((ServerCallStreamObserver<LookupReply>) responses, () -> queries.lookup(request));
  }

  @Override
  public void users(UsersRequest request, StreamObserver<UsersReply> responses) {
    answer((ServerCallStreamObserver<UsersReply>) responses, () -> queries.users(request));
  }

  @Override
  public void profiles(ProfilesRequest request, StreamObserver<ProfilesReply> responses) {
    answer((ServerCallStreamObserver<ProfilesReply>) responses, () -> queries.profiles(request));
  }

  @Override
  public void account(AccountRequest request, StreamObserver<AccountReply> responses) {
    answer((ServerCallStreamObserver<AccountReply>) responses, () -> queries.account(request));
  }

  @Override
  public void followees(FolloweesRequest request, StreamObserver<FolloweesReply> responses) {
    answer((ServerCallStreamObserver<FolloweesReply>) responses, () -> queries.followees(request));
  }

  @Override
  public void community(CommunityRequest request, StreamObserver<CommunityReply> responses) {
    answer((ServerCallStreamObserver<CommunityReply>) responses, () -> queries.community(request));
  }

  @Override
  public void records(RecordsRequest request, StreamObserver<RecordsReply> responses) {
    answer((ServerCallStreamObserver<RecordsReply>) responses, () -> queries.records(request));
  }

  @Override
  public void groups(GroupsRequest request, StreamObserver<GroupsReply> responses) {
    answer((ServerCallStreamObserver<GroupsReply>) responses, () -> queries.groups(request));
  }

  @Override
  public void groupMembers(
      GroupMembersRequest request, StreamObserver<GroupMembersReply> responses) {
    answer(
        (ServerCallStreamObserver<GroupMembersReply>) responses,
        () -> queries.groupMembers(request));
  }

  /** Computes one answer on a reader thread. */
  final <A> void answer(ServerCallStreamObserver<A> receiver, Supplier<A> answer) {
    receiver.setOnCancelHandler(() -> {});
    try {
      readers.execute(
          () -> {
            if (receiver.isCancelled()) {
              return;
            }
            try {
              receiver.onNext(answer.get());
            } catch (RuntimeException e) {
              receiver.onError(RpcErrors.of(e));
              return;
            }
            receiver.onCompleted();
          });
    } catch (RejectedExecutionException e) {
      receiver.onError(RpcErrors.of(e));
    }
  }
}
