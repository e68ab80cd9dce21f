package parley.timelineservice.rpc;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import parley.log.WordMatcher;
import parley.proto.store.AccountReply;
import parley.proto.store.AccountRequest;
import parley.proto.store.FolloweesReply;
import parley.proto.store.FolloweesRequest;
import parley.proto.store.HistoryReply;
import parley.proto.store.HistoryRequest;
import parley.proto.store.LookupReply;
import parley.proto.store.LookupRequest;
import parley.proto.store.Profile;
import parley.proto.store.ProfilesReply;
import parley.proto.store.ProfilesRequest;
import parley.proto.store.UsersReply;
import parley.proto.store.UsersRequest;
import parley.timelineservice.state.Mutes;
import parley.timelineservice.state.SocialGraph;
import parley.timelineservice.state.TimelineReads;
import parley.timelineservice.state.Visibility;

/**
 * Answers the questions of frontends about users, follows and posts. It may block on the disk, and
 * any reader thread may call it. If there is no answer, it throws an error of {@link RpcErrors}.
 */
final class TimelineQueries {

  static final int MAX_POSTS = 1_024;
  static final int MAX_FOLLOWEES = 100_000;
  static final int MAX_NAMES = 10_000;
  static final int MAX_PROFILES = 1_000;

  /**
   * How many searches for words may run at once. Posts on their way need most of the few readers.
   */
  private static final int SEARCHES_MAX = 1;

  private final int host;
  private final TimelineReads reads;
  private final Semaphore searches = new Semaphore(SEARCHES_MAX);

  TimelineQueries(int host, TimelineReads reads) {
    this.host = host;
    this.reads = reads;
  }

  HistoryReply history(HistoryRequest request) {
    requireLimit(request.getLimit(), MAX_POSTS);
    requireApplied(request.getUpToIndex());
    if (request.getBehindIndex() < 0) {
      throw RpcErrors.invalid("no post has an index as high as behind_index");
    }
    HistoryQuery query = new HistoryQuery(request, reads);
    if (request.getWords().isBlank()) {
      return query.answer();
    }
    if (!searches.tryAcquire()) {
      throw RpcErrors.searching(host);
    }
    try {
      return query.answer();
    } finally {
      searches.release();
    }
  }

  LookupReply lookup(LookupRequest request) {
    LookupQuery.requireBounds(request);
    requireApplied(Math.max(request.getAppliedIndex(), request.getUpToIndex()));
    return new LookupQuery(request, reads).answer();
  }

  UsersReply users(UsersRequest request) {
    requireLimit(request.getLimit(), request.getWithProfiles() ? MAX_PROFILES : MAX_NAMES);
    requireApplied(request.getAppliedIndex());
    if (request.getFrom() < 0) {
      throw RpcErrors.invalid("no user has an id as high as from");
    }
    SocialGraph graph = reads.graph();
    int followee = graph.id(request.getFollowee());
    int mutedBy = graph.id(request.getMutedBy());
    if (followee == SocialGraph.UNKNOWN && !request.getFollowee().isEmpty()
        || mutedBy == SocialGraph.UNKNOWN && !request.getMutedBy().isEmpty()) {
      return UsersReply.newBuilder().setUnknownUser(true).build();
    }
    Predicate<String> called =
        request.getContaining().isBlank() ? name -> true : new WordMatcher(request.getContaining());
    Visibility ofMuting = Visibility.of(graph, request.getMutedBy(), request.getNowMs());
    IntPredicate among = mutedBy == SocialGraph.UNKNOWN ? id -> true : id -> !ofMuting.shows(id);
    SocialGraph.Page page =
        graph.page(followee, among, called, request.getFrom(), request.getLimit());
    UsersReply.Builder reply = UsersReply.newBuilder().setNext(page.next()).setMore(page.more());
    page.ids().forEach(id -> reply.addNames(graph.name(id)));
    if (request.getWithProfiles()) {
      reply.addAllProfiles(profiles(page.ids(), request.getViewer(), request.getNowMs()));
    }
    return reply.build();
  }

  ProfilesReply profiles(ProfilesRequest request) {
    int wanted = request.getNamesCount() + request.getIdsCount();
    if (wanted > MAX_PROFILES) {
      throw RpcErrors.invalid(
          "%d users are asked for; it must be %d at most".formatted(wanted, MAX_PROFILES));
    }
    requireApplied(request.getAppliedIndex());
    SocialGraph graph = reads.graph();
    ToIntFunction<String> ids = request.getAnyCase() ? graph::idInAnyCase : graph::id;
    List<Integer> found =
        IntStream.concat(
                request.getNamesList().stream().mapToInt(ids),
                request.getIdsList().stream().mapToInt(id -> id))
            .filter(graph::isThere)
            .boxed()
            .toList();
    return ProfilesReply.newBuilder()
        .addAllProfiles(profiles(found, request.getViewer(), request.getNowMs()))
        .build();
  }

  private List<Profile> profiles(List<Integer> ids, String viewerName, long nowMs) {
    SocialGraph graph = reads.graph();
    int viewer = graph.id(viewerName);
    Visibility visibility = Visibility.of(graph, viewerName, nowMs);
    return ids.stream()
        .map(
            id ->
                StoreCodec.toProto(id, graph.user(id), graph.account(id)).toBuilder()
                    .setPosts(graph.posts(id))
                    .setFollowedByViewer(follows(viewer, id))
                    .setFollowsViewer(follows(id, viewer))
                    .setMutedByViewer(!visibility.shows(id))
                    .setMutedUntilMs(visibility.hiddenUntilMs(id))
                    .build())
        .toList();
  }

  private boolean follows(int follower, int followee) {
    return follower != SocialGraph.UNKNOWN
        && followee != SocialGraph.UNKNOWN
        && reads.graph().followsSince(follower, followee) != 0;
  }

  AccountReply account(AccountRequest request) {
    requireApplied(request.getAppliedIndex());
    int user = reads.graph().id(request.getName());
    return user == SocialGraph.UNKNOWN
        ? AccountReply.newBuilder().setUnknownUser(true).build()
        : StoreCodec.toProto(reads.graph().account(user)).setUser(user).build();
  }

  FolloweesReply followees(FolloweesRequest request) {
    requireLimit(request.getLimit(), request.getWithNames() ? MAX_NAMES : MAX_FOLLOWEES);
    requireApplied(request.getAppliedIndex());
    FolloweesReply.Builder reply = FolloweesReply.newBuilder().setIndex(reads.appliedIndex());
    SocialGraph graph = reads.graph();
    int user = graph.id(request.getUser());
    if (user == SocialGraph.UNKNOWN) {
      return reply.setUnknownUser(true).build();
    }
    // Ask for one more than wanted, to see whether there are more.
    SocialGraph.Followees found =
        graph.followees(user, request.getBehindIndex(), request.getLimit() + 1);
    int count = Math.min(found.ids().length, request.getLimit());
    for (int i = 0; i < count; i++) {
      reply.addIds(found.ids()[i]).addSince(found.since()[i]);
      if (request.getWithNames()) {
        reply.addNames(graph.name(found.ids()[i]));
      }
    }
    if (request.getBehindIndex() == 0) {
      Mutes mutes = graph.mutes(user);
      Arrays.stream(mutes.ids()).forEach(reply::addMuted);
      Arrays.stream(mutes.untilMs()).forEach(reply::addMutedUntilMs);
    }
    return reply
        .setUser(user)
        .setMore(count < found.ids().length)
        .setHasPassword(graph.account(user).hasPassword())
        .build();
  }

  private void requireApplied(long index) {
    long appliedIndex = reads.appliedIndex();
    if (index > appliedIndex) {
      throw RpcErrors.notApplied(host, index, appliedIndex);
    }
  }

  private static void requireLimit(int limit, int max) {
    if (limit < 1 || limit > max) {
      throw RpcErrors.invalid("limit is %d; it must be from 1 to %d".formatted(limit, max));
    }
  }
}
