package parley.timelineservice.query;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import parley.concurrent.Cancellation;
import parley.log.Deed;
import parley.log.GroupRole;
import parley.log.NameQuery;
import parley.log.SearchQuery;
import parley.log.Standing;
import parley.proto.store.Profile;
import parley.proto.store.UsersReply;
import parley.proto.store.UsersRequest;
import parley.timelineservice.state.Account;
import parley.timelineservice.state.AccountLocks;
import parley.timelineservice.state.IdSet;
import parley.timelineservice.state.SocialGraph;
import parley.timelineservice.state.TimelineReads;
import parley.timelineservice.state.UserSets.Kind;
import parley.timelineservice.state.Visibility;

/**
 * Answers one request for a page of users. Each filter narrows the candidates with an index, and
 * adds a condition that they must meet. For one thread and one request.
 */
final class UsersQuery {

  /** After so many rejected candidates, the page ends early, and the next one continues. */
  static final int REJECTED_MAX = 10_000;

  private static final int GROUPS_SHOWN_MAX = 20;
  private static final IdSet NOBODY = from -> IdSet.END;

  private final UsersRequest request;
  private final TimelineReads reads;
  private final SocialGraph graph;
  private final Visibility visibility;
  private IdSet candidates;
  private IntPredicate condition;

  UsersQuery(UsersRequest request, TimelineReads reads, Visibility visibility) {
    this.request = request;
    this.reads = reads;
    this.visibility = visibility;
    graph = reads.graph();
    candidates = graph.sets().with(Kind.PRESENT);
    condition = visibility::knows;
  }

  /**
   * Some users by id.
   *
   * @param next the value of {@code from} for the next page
   */
  record Page(List<Integer> ids, int next, boolean more) {}

  /**
   * @param profiles returns the profiles of users, in their order
   */
  UsersReply answer(Function<List<Integer>, List<Profile>> profiles) {
    if (request.getFrom() < 0) {
      throw QueryException.invalid("no user has an id as high as from");
    }
    if ((hasFollowee() && !visibility.knows(followee()))
        || Stream.of(request.getMutedBy(), request.getBlockedBy())
            .anyMatch(name -> !name.isEmpty() && !visibility.knows(graph.id(name)))) {
      return UsersReply.newBuilder().setUnknownUser(true).build();
    }
    Page page =
        request.hasDirectory() ? new DirectoryQuery(request, reads, visibility).page() : page();
    UsersReply.Builder reply =
        UsersReply.newBuilder()
            .setNext(page.next())
            .setMore(page.more())
            .setIsDirectory(request.hasDirectory());
    page.ids().forEach(id -> reply.addNames(graph.name(id)));
    if (request.getWithProfiles()) {
      reply.addAllProfiles(profiles.apply(page.ids()));
    }
    if (request.hasByGroups()) {
      reply
          .getProfilesBuilderList()
          .forEach(user -> groupsOf(user.getId()).limit(GROUPS_SHOWN_MAX).forEach(user::addGroups));
    }
    return reply.build();
  }

  private boolean hasFollowee() {
    return request.hasFolloweeId() || !request.getFollowee().isEmpty();
  }

  private int followee() {
    return request.hasFolloweeId() ? request.getFolloweeId() : graph.id(request.getFollowee());
  }

  private Page page() {
    // A caller may continue from the last page's `next`, and must then find all newer users.
    int end = graph.users();
    filterByRelations();
    filterByRoles();
    filterByDevices();
    filterByName();
    List<Integer> found = new ArrayList<>();
    int rejected = 0;
    int next = candidates.ceiling(request.getFrom());
    // A full page reads on to the next match, because a candidate may be hidden from the caller.
    while (next < end && rejected < REJECTED_MAX) {
      Cancellation.check();
      if (!condition.test(next)) {
        rejected++;
      } else if (found.size() < request.getLimit()) {
        found.add(next);
      } else {
        break;
      }
      next = candidates.ceiling(next + 1);
    }
    return new Page(found, Math.max(request.getFrom(), Math.min(next, end)), next < end);
  }

  private void filterByRelations() {
    if (hasFollowee()) {
      within(graph.followers(followee()));
    }
    if (request.getRequestingViewer()) {
      List<AccountLocks.Request> requests =
          graph.community().locks().requestsTo(request.getViewer());
      within(
          named(requests.stream().map(AccountLocks.Request::follower), visibility::isRequesting));
    }
    if (!request.getMutedBy().isEmpty()) {
      within(IdSet.of(graph.mutes(graph.id(request.getMutedBy())).ids()));
      require(viewedBy(request.getMutedBy())::isMuted);
    }
    if (!request.getBlockedBy().isEmpty()) {
      List<String> blocked = graph.community().blockedBy(request.getBlockedBy());
      within(named(blocked.stream(), viewedBy(request.getBlockedBy())::isBlocked));
    }
  }

  private void filterByRoles() {
    if (request.hasStanding()) {
      require(id -> visibility.standing(id).message() == request.getStanding());
      Stream.of(Standing.WAITING, Standing.SUSPENDED, Standing.ADMINISTRATOR)
          .filter(standing -> standing.message() == request.getStanding())
          .forEach(standing -> within(graph.sets().with(Kind.valueOf(standing.name()))));
    } else if (!request.getWithTokens()) {
      require(id -> visibility.standing(id) != Standing.WAITING);
    }
    if (request.getStaff()) {
      within(graph.sets().with(Kind.STAFF));
    }
    if (request.hasByGroups()) {
      filterByGroups(request.getByGroups().getGroup());
    }
  }

  private void filterByGroups(String group) {
    if (!visibility.administers()) {
      within(NOBODY);
    }
    if (!group.isEmpty()) {
      within(
          graph
              .groups()
              .findEver(group)
              .filter(found -> found.name().equals(group))
              .map(found -> graph.groups().users(found.id(), GroupRole.MEMBER))
              .orElse(NOBODY));
    }
    if (request.getByGroups().getNoOtherGroup()) {
      require(id -> groupsOf(id).allMatch(group::equals));
    }
  }

  private void filterByDevices() {
    if (request.getWithPush()) {
      within(graph.sets().with(Kind.PUSH));
      require(id -> visibility.isOwn(graph.name(id)));
    }
    if (request.getWithTokens()) {
      require(id -> Deed.isHost(request.getCaller()) && graph.packedAccount(id).hasTokens());
    }
    if (request.getSignedOn()) {
      within(Deed.isHost(request.getCaller()) ? graph.sets().with(Kind.SIGNED_ON) : NOBODY);
      ByteString session = request.getSession();
      if (!session.isEmpty()) {
        within(graph.sets().withSession(session.hashCode()));
        require(id -> hasSession(graph.account(id), session));
      }
    }
  }

  private void filterByName() {
    if (!request.getContaining().isBlank()) {
      NameQuery query = SearchQuery.forNames(request.getContaining());
      within(graph.candidates(query));
      require(
          id ->
              query.test(graph.name(id))
                  || query.test(graph.packedAccount(id).profile().displayName()));
    }
  }

  private void within(IdSet ids) {
    candidates = candidates.and(ids);
  }

  private void require(IntPredicate further) {
    condition = condition.and(further);
  }

  private IdSet named(Stream<String> names, IntPredicate isVisible) {
    return IdSet.of(names.mapToInt(graph::idEver).filter(isVisible).sorted().toArray());
  }

  private Visibility viewedBy(String viewer) {
    return Visibility.of(graph, request.getCaller(), viewer, request.getNowMs())
        .forToken(request.getScoped());
  }

  private Stream<String> groupsOf(int user) {
    return graph.groups().of(user).stream()
        .filter(own -> own.role().isMember())
        .map(own -> own.group().name());
  }

  private static boolean hasSession(Account account, ByteString session) {
    return account.tokens().stream().anyMatch(given -> session.equals(given.token().session()));
  }
}
