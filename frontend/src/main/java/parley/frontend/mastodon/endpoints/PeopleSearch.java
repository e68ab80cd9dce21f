package parley.frontend.mastodon.endpoints;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import parley.common.host.UserHandle;
import parley.frontend.mastodon.entities.AccountEntities;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.mastodon.request.PageLinks;
import parley.log.SearchQuery;
import parley.proto.v1.BatchGetUsersRequest;
import parley.proto.v1.Group;
import parley.proto.v1.ListFolloweesRequest;
import parley.proto.v1.ListGroupsResponse;
import parley.proto.v1.ListUsersRequest;
import parley.proto.v1.ListUsersResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.User;

/**
 * Finds the accounts of users and groups for one request. The one with exactly the wanted name
 * comes first, because apps look up mentioned users this way. Its methods block.
 */
final class PeopleSearch {
  private static final int STAFF_MAX = 40;

  private final PageLinks pageLinks;
  private final AppRequest request;
  private final String name;
  private final Map<Long, Group> groupsById = new HashMap<>();

  /** The first page of each list that has results. */
  private record Matches(
      List<User> exact,
      ListUsersResponse staff,
      ListGroupsResponse groups,
      ListUsersResponse users) {}

  PeopleSearch(PageLinks pageLinks) {
    this.pageLinks = pageLinks;
    request = pageLinks.request();
    name = UserHandle.name(request.form().value("q"));
  }

  List<JsonText> results() {
    if (name.isEmpty()) {
      return List.of();
    }
    Optional<PageAddress> handle = PageAddress.ofHandle(request.form().value("q"));
    if (handle.isPresent() && !request.form().flag("following")) {
      return AccountEndpoints.accounts(request, handle.get().users(request));
    }
    AccountEntities accounts = request.entities().accounts();
    return pageLinks.results(request.form().flag("following") ? followed() : similar()).stream()
        .map(found ->
            groupsById.containsKey(found.getId())
                ? accounts.groupAccount(groupsById.get(found.getId()))
                : accounts.account(found))
        .toList();
  }

  /** Returns the users whom the app's user follows, and whose names match. */
  private ForwardPage.Source<User> followed() {
    Predicate<String> words = SearchQuery.forNames(name);
    ForwardPage.Source<User> matching =
        RelationshipEndpoints.followeesOf(
                request, ListFolloweesRequest.newBuilder().setUser(request.self()))
            .filter(user -> words.test(user.getName()) || words.test(user.getDisplayName()));
    return (size, token) -> matching.read(ForwardPage.WIDEST, token);
  }

  /**
   * Returns the exact match, and then staff, the user's groups, the users and the other groups with
   * similar names.
   */
  private ForwardPage.Source<User> similar() {
    int count =
        pageLinks.limit()
            + (int) Math.min(request.form().number("offset", 0), PageLinks.RESULTS_MAX);
    int groupCount = 1 + STAFF_MAX + count;
    ListUsersRequest users =
        ListUsersRequest.newBuilder().setQuery(name).setWithLastPosts(true).build();
    Matches found = request.await(() -> firstPages(users, count, groupCount));
    List<Group> groups =
        found.groups.getNextPageToken().isEmpty() || found.groups.getGroupsCount() == groupCount
            ? found.groups.getGroupsList()
            : request.groups().matching(name, groupCount);
    // Unless these are all matches, the exact one and the user's groups may be among the others.
    boolean hasAll = groups.size() < groupCount;
    List<User> first = new ArrayList<>(found.exact);
    if (first.isEmpty()) {
      Stream<Group> exact =
          hasAll
              ? groups.stream().filter(group -> group.getName().equalsIgnoreCase(name))
              : request.groups().named(name).stream();
      exact.map(this::asUser).forEach(first::add);
    }
    Predicate<User> isFurther =
        user -> first.stream().noneMatch(each -> each.getId() == user.getId());
    first.addAll(found.staff.getUsersList().stream().filter(isFurther).toList());
    Stream<Group> joined =
        hasAll
            ? groups.stream().filter(AccountEntities::isMember)
            : request.groups().joined(name).stream();
    first.addAll(joined.map(this::asUser).filter(isFurther).toList());
    ForwardPage.Source<User> further =
        ForwardPage.source(
            request, ParleyGrpc.getListUsersMethod(), users, ListUsersResponse::getUsersList);
    ForwardPage.Source<User> all =
        (size, token) ->
            token.isEmpty()
                ? new ForwardPage<>(found.users.getUsersList(), found.users.getNextPageToken())
                : further.read(size, token);
    return all.filter(isFurther)
        .between(first, groups.stream().map(this::asUser).filter(isFurther).toList());
  }

  /** Begins all calls at once, so that they share their read confirmations and replica calls. */
  private CompletionStage<Matches> firstPages(ListUsersRequest users, int count, int groupCount) {
    CompletableFuture<List<User>> exact =
        request.mayBeName(name)
            ? request
                .read()
                .usersAsync(BatchGetUsersRequest.newBuilder().addNames(name))
                .toCompletableFuture()
            : CompletableFuture.completedFuture(List.of());
    CompletableFuture<ListUsersResponse> staff =
        list(users.toBuilder().setStaff(true).setPageSize(STAFF_MAX));
    CompletableFuture<ListGroupsResponse> groups =
        request.groups().matchingAsync(name, groupCount).toCompletableFuture();
    CompletableFuture<ListUsersResponse> all =
        list(users.toBuilder().setPageSize(Math.min(count, ForwardPage.WIDEST)));
    return CompletableFuture.allOf(exact, staff, groups, all)
        .thenApply(done -> new Matches(exact.join(), staff.join(), groups.join(), all.join()));
  }

  private CompletableFuture<ListUsersResponse> list(ListUsersRequest.Builder which) {
    return request.callAsync(ParleyGrpc.getListUsersMethod(), which.build()).toCompletableFuture();
  }

  private User asUser(Group group) {
    groupsById.put(group.getId(), group);
    return AccountEntities.asUser(group);
  }
}
