package parley.frontend.replicas;

import com.google.common.collect.Maps;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import parley.common.host.QueryLane;
import parley.frontend.delivery.AppliedTimeline;
import parley.frontend.delivery.Followees;
import parley.frontend.error.Requester;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.timing.Wait;
import parley.log.RecordKind;
import parley.proto.store.ReachRequest;
import parley.proto.store.StoreGrpc;

/**
 * Runs every {@link Query}: it reads from replicas what this frontend does not keep. An answer
 * includes at least everything that this frontend had applied when it asked. Owned by the loop.
 */
public final class ReplicaReader {
  private final Replicas replicas;
  private final AppliedTimeline timeline;
  private final Map<QueryLane, QuestionQueue> queues;

  /** The context that all questions of one query share. */
  record Asker(
      ReplicaReader owner, Reader reader, Requester requester, Optional<Runnable> insteadOfRetry) {
    long asOf() {
      return owner.timeline.appliedIndex();
    }

    /** Returns the time that decides which mutes and links have ended. */
    long nowMs() {
      return owner.replicas.time().nowMs();
    }

    boolean knowsKind(int recordKind) {
      return RecordKind.of(recordKind).orElseThrow().existsIn(owner.replicas.logFormat());
    }

    Asker with(Reader other) {
      return new Asker(owner, other, requester, insteadOfRetry);
    }

    void whenApplied(long index, Runnable then) {
      if (index <= asOf()) {
        then.run();
      } else {
        owner.timeline.whenApplied(
            index,
            requester
                .timer()
                .during(
                    Wait.REPLICA_LAG,
                    () -> {
                      if (requester.isPending()) {
                        requester.guard(then);
                      }
                    }));
      }
    }

    <Q extends Message, A> void send(
        MethodDescriptor<Q, A> method, Q request, int weight, Consumer<A> then) {
      owner
          .queues
          .get(QueryLane.of(request))
          .add(this, method, request, weight, requester.timer().during(Wait.REPLICA, then));
    }
  }

  /**
   * @param tail its replica is asked first, because it has applied all that this frontend has
   */
  public ReplicaReader(
      FrontendLoop loop,
      Replicas replicas,
      TimelineTail tail,
      AppliedTimeline timeline,
      ReadIndex confirmations) {
    this.replicas = replicas;
    this.timeline = timeline;
    queues =
        Maps.toMap(
            EnumSet.allOf(QueryLane.class),
            lane -> new QuestionQueue(lane, loop, replicas, tail::host, confirmations));
  }

  /** Asks until a replica answers, or refuses the reader. */
  public <A> void ask(Reader reader, Query<A> query, Requester requester, Consumer<A> then) {
    query.start(new Asker(this, reader, requester, Optional.empty()), then);
  }

  /** Implements {@link parley.frontend.delivery.NoticeRouter.Source}. */
  public void boosters(long post, long asOfIndex, Consumer<Optional<List<Integer>>> then) {
    Runnable everybody = () -> then.accept(Optional.empty());
    new Asker(this, Reader.of("", everybody), Requester.essential(), Optional.of(everybody))
        .send(
            StoreGrpc.getReachMethod(),
            ReachRequest.newBuilder().setPost(post).setAppliedIndex(asOfIndex).build(),
            1,
            reply ->
                then.accept(
                    reply.getEverybody()
                        ? Optional.empty()
                        : Optional.of(reply.getBoostersList())));
  }

  /** Drops or cancels questions for which nobody waits any more. Call it regularly. */
  public void dropUnwanted() {
    queues.values().forEach(QuestionQueue::dropUnwanted);
  }

  /**
   * Reads whom a user follows, for a subscription. Answers once this frontend's own timeline can
   * continue from there.
   */
  public void readFollowees(
      Reader user, Requester requester, Consumer<Followees> then, Runnable unknown) {
    Consumer<Followees> onApplied =
        followees -> {
          if (timeline.holds(followees.index() + 1)) {
            then.accept(followees);
          } else {
            readFollowees(user, requester, then, unknown);
          }
        };
    ask(
        user,
        FolloweesQuery.of(user.caller(), 0),
        requester,
        answer ->
            answer.ifPresentOrElse(
                found ->
                    timeline.whenApplied(
                        found.index(),
                        requester
                            .timer()
                            .during(
                                Wait.REPLICA_LAG,
                                () -> requester.guard(() -> onApplied.accept(found)))),
                unknown));
  }
}
