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
import parley.timelineservice.state.collections.IdSet;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.follows.AccountLocks;
import parley.timelineservice.state.members.UserSets.Kind;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.values.Account;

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
  private final Community community;
  private final Visibility visibility;
  private IdSet candidates;
  private IntPredicate condition;

  UsersQuery(UsersRequest request, TimelineReads reads, Visibility visibility) {
    this.request = request;
    this.reads = reads;
    this.visibility = visibility;
    community = reads.community();
    candidates = community.sets().with(Kind.PRESENT);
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
            .anyMatch(name -> !name.isEmpty() && !visibility.knows(community.users().id(name)))) {
      return UsersReply.newBuilder().setUnknownUser(true).build();
    }
    Page page =
        request.hasDirectory() ? new DirectoryQuery(request, reads, visibility).page() : page();
    UsersReply.Builder reply = UsersReply.newBuilder().setNext(page.next()).setMore(page.more());
    page.ids().forEach(id -> reply.addNames(community.users().name(id)));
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
    return request.hasFolloweeId()
        ? request.getFolloweeId()
        : community.users().id(request.getFollowee());
  }

  private Page page() {
    // A caller may continue from the last page's `next`, and must then find all newer users.
    int end = community.users().created();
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
      within(community.follows().followers(followee()));
    }
    if (request.getRequestingViewer()) {
      List<AccountLocks.Request> requests = community.locks().requestsTo(request.getViewer());
      within(
          named(requests.stream().map(AccountLocks.Request::follower), visibility::isRequesting));
    }
    if (!request.getMutedBy().isEmpty()) {
      within(IdSet.of(community.mutes().of(community.users().id(request.getMutedBy())).ids()));
      require(viewedBy(request.getMutedBy())::isMuted);
    }
    if (!request.getBlockedBy().isEmpty()) {
      List<String> blocked = community.blocks().blockedBy(request.getBlockedBy());
      within(named(blocked.stream(), viewedBy(request.getBlockedBy())::isBlocked));
    }
  }

  private void filterByRoles() {
    if (request.hasStanding()) {
      require(id -> visibility.standing(id).message() == request.getStanding());
      Stream.of(Standing.WAITING, Standing.SUSPENDED, Standing.ADMINISTRATOR)
          .filter(standing -> standing.message() == request.getStanding())
          .forEach(standing -> within(community.sets().with(Kind.valueOf(standing.name()))));
    } else if (!request.getWithTokens()) {
      require(id -> visibility.standing(id) != Standing.WAITING);
    }
    if (request.getStaff()) {
      within(community.sets().with(Kind.STAFF));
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
          community
              .groups()
              .findEver(group)
              .filter(found -> found.name().equals(group))
              .map(found -> community.groups().users(found.id(), GroupRole.MEMBER))
              .orElse(NOBODY));
    }
    if (request.getByGroups().getNoOtherGroup()) {
      require(id -> groupsOf(id).allMatch(group::equals));
    }
  }

  private void filterByDevices() {
    if (request.getWithPush()) {
      within(community.sets().with(Kind.PUSH));
      require(id -> visibility.isOwn(community.users().name(id)));
    }
    if (request.getWithTokens()) {
      require(
          id -> Deed.isHost(request.getCaller()) && community.accounts().packed(id).hasTokens());
    }
    if (request.getSignedOn()) {
      within(Deed.isHost(request.getCaller()) ? community.sets().with(Kind.SIGNED_ON) : NOBODY);
      ByteString session = request.getSession();
      if (!session.isEmpty()) {
        within(community.sets().withSession(session.hashCode()));
        require(id -> hasSession(community.accounts().of(id), session));
      }
    }
  }

  private void filterByName() {
    if (!request.getContaining().isBlank()) {
      NameQuery query = SearchQuery.forNames(request.getContaining());
      within(community.candidates(query));
      require(id ->
          query.test(community.users().name(id))
              || query.test(community.accounts().packed(id).profile().displayName()));
    }
  }

  private void within(IdSet ids) {
    candidates = candidates.and(ids);
  }

  private void require(IntPredicate further) {
    condition = condition.and(further);
  }

  private IdSet named(Stream<String> names, IntPredicate isVisible) {
    return IdSet.of(names.mapToInt(community.users()::idEver).filter(isVisible).sorted().toArray());
  }

  private Visibility viewedBy(String viewer) {
    return Visibility.of(community, request.getCaller(), viewer, request.getNowMs())
        .forToken(request.getScoped());
  }

  private Stream<String> groupsOf(int user) {
    return community.groups().of(user).stream()
        .filter(own -> own.role().isMember())
        .map(own -> own.group().name());
  }

  private static boolean hasSession(Account account, ByteString session) {
    return account.tokens().stream().anyMatch(given -> session.equals(given.token().session()));
  }
}
