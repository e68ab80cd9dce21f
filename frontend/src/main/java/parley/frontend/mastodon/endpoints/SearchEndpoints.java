package parley.frontend.mastodon.endpoints;

import static parley.frontend.mastodon.entities.Json.object;

import com.google.gson.JsonObject;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import parley.common.UserHandle;
import parley.frontend.mastodon.entities.AccountEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.log.SearchQuery;
import parley.proto.v1.BatchGetUsersRequest;
import parley.proto.v1.Group;
import parley.proto.v1.ListGroupPostsRequest;
import parley.proto.v1.ListPostsResponse;
import parley.proto.v1.ListUsersRequest;
import parley.proto.v1.ListUsersResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.SearchPostsRequest;
import parley.proto.v1.SearchPostsResponse;
import parley.proto.v1.User;

/** Searches accounts, posts and hashtags, and resolves links to this cluster. */
final class SearchEndpoints {
  private static final int PAGE_MAX = 40;

  /** Without a search index, this many pages cover 12 million commands. */
  private static final int SEARCH_PAGES_MAX = 100;

  private static final Pattern LINK = Pattern.compile("^\\s*https?://", Pattern.CASE_INSENSITIVE);

  private SearchEndpoints() {}

  static Response all(AppRequest request) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    SearchBudget budget = new SearchBudget(request);
    boolean isLink = request.flag("resolve") && LINK.matcher(request.value("q")).find();
    Optional<PageAddress> address = PageAddress.of(request.value("q").strip());
    JsonObject found = object("accounts", List.of(), "statuses", List.of(), "hashtags", List.of());
    if (wants(request, "accounts")) {
      List<User> users =
          isLink
              ? address.map(at -> at.users(request)).orElse(List.of())
              : users(request, pageLinks);
      found.add(
          "accounts",
          AccountEndpoints.accounts(request, users, request.entities().accounts()::account));
    }
    if (wants(request, "statuses")) {
      List<Post> posts =
          isLink
              ? address.map(at -> at.posts(request)).orElse(List.of())
              : posts(request, pageLinks, budget);
      found.add("statuses", request.statuses(posts));
    }
    boolean lacksPosts = budget.hasTimedOut();
    if (wants(request, "hashtags") && !isLink) {
      found.add("hashtags", TagEndpoints.search(request, pageLinks, budget));
    }
    // Apps would report an empty result as "nothing found", but they show an error.
    if (lacksPosts
        && found.asMap().values().stream().allMatch(list -> list.getAsJsonArray().isEmpty())) {
      throw Status.UNAVAILABLE
          .withDescription(
              "The search is incomplete: it found nothing before its time ran out. Try again later,"
                  + " or search on the website.")
          .asRuntimeException();
    }
    if (budget.isIncomplete()) {
      found.addProperty("incomplete", true);
    }
    return Response.json(found);
  }

  private static boolean wants(AppRequest request, String type) {
    return List.of("", type).contains(request.value("type"));
  }

  static Response accounts(AppRequest request) {
    List<User> users = users(request, PageLinks.of(request, AccountEndpoints.PAGE_MAX));
    return Response.json(
        AccountEndpoints.accounts(request, users, request.entities().accounts()::account));
  }

  /**
   * Finds users. The one with exactly this name comes first, because apps look up mentioned users
   * this way.
   */
  private static List<User> users(AppRequest request, PageLinks pageLinks) {
    String name = UserHandle.name(request.value("q"));
    if (name.isEmpty()) {
      return List.of();
    }
    if (request.flag("following")) {
      return pageLinks.results(followed(request, SearchQuery.forNames(name)));
    }
    int count =
        pageLinks.limit() + (int) Math.min(request.number("offset", 0), PageLinks.RESULTS_MAX);
    return PageAddress.ofHandle(request.value("q"))
        .map(handle -> handle.users(request))
        .orElseGet(
            () -> pageLinks.results(similar(request, name, request.findAccount(name), count)));
  }

  /**
   * Returns the exact match, and then staff, the user's groups, the users and the other groups with
   * similar names.
   *
   * @param count how many results the caller will read
   */
  private static ForwardPage.Source<User> similar(
      AppRequest request, String name, List<User> exact, int count) {
    List<User> first = new ArrayList<>(exact);
    Predicate<User> isFurther =
        user -> first.stream().noneMatch(each -> each.getId() == user.getId());
    ListUsersRequest staff =
        ListUsersRequest.newBuilder().setQuery(name).setStaff(true).setPageSize(PAGE_MAX).build();
    first.addAll(
        request.call(ParleyGrpc.getListUsersMethod(), staff).getUsersList().stream()
            .filter(isFurther)
            .toList());
    int wanted = first.size() + count;
    List<Group> groups = request.groups().matching(name, wanted);
    // Unless these are all matches, the user's groups may be among the others.
    List<Group> joined =
        groups.size() < wanted
            ? groups.stream().filter(AccountEntities::isMember).toList()
            : request.groups().joinedMatching(name);
    first.addAll(joined.stream().map(AccountEntities::asUser).filter(isFurther).toList());
    List<User> last = groups.stream().map(AccountEntities::asUser).filter(isFurther).toList();
    return ForwardPage.source(
            request,
            ParleyGrpc.getListUsersMethod(),
            ListUsersRequest.newBuilder().setQuery(name).build(),
            ListUsersResponse::getUsersList)
        .filter(isFurther)
        .between(first, last);
  }

  /** Returns the users whom the app's user follows, and whose names match. */
  private static ForwardPage.Source<User> followed(AppRequest request, Predicate<String> words) {
    ForwardPage.Source<User> matching =
        RelationshipEndpoints.followeesOf(request, request.self())
            .filter(user -> words.test(user.getName()) || words.test(user.getDisplayName()));
    return (size, token) -> matching.read(ForwardPage.WIDEST, token);
  }

  /** Finds the newest posts with the words in the query, of everybody or of one account. */
  private static List<Post> posts(AppRequest request, PageLinks pageLinks, SearchBudget budget) {
    SearchPostsRequest.Builder search =
        SearchPostsRequest.newBuilder()
            .setQuery(request.value("q"))
            .setOperators(true)
            .setRange(pageLinks.range())
            .setViewer(request.viewer());
    String account = request.value("account_id");
    if (!account.isEmpty()) {
      List<User> author =
          request.users(BatchGetUsersRequest.newBuilder().addIds(AppRequest.id(account)));
      if (author.isEmpty()) {
        return request
            .groups()
            .withId(AppRequest.id(account))
            .filter(AccountEntities::isMember)
            .map(group -> postsIn(group, pageLinks, budget))
            .orElse(List.of());
      }
      search.setAuthor(author.get(0).getName());
    }
    return pageLinks.results(matches(budget, search, SEARCH_PAGES_MAX));
  }

  private static List<Post> postsIn(Group group, PageLinks pageLinks, SearchBudget budget) {
    AppRequest request = pageLinks.request();
    if (request.value("q").isBlank()) {
      return List.of();
    }
    var search =
        ListGroupPostsRequest.newBuilder()
            .setGroup(group.getName())
            .setQuery(request.value("q"))
            .setRange(pageLinks.range())
            .setViewer(request.viewer());
    return pageLinks.results(
        budget.source(
            ParleyGrpc.getListGroupPostsMethod(),
            search.build(),
            ListPostsResponse::getPostsList,
            ListPostsResponse::getIncomplete,
            SEARCH_PAGES_MAX));
  }

  /** Returns the list of posts that a search finds. */
  static ForwardPage.Source<Post> matches(
      SearchBudget budget, SearchPostsRequest.Builder search, int pagesMax) {
    return budget.source(
        ParleyGrpc.getSearchPostsMethod(),
        search.build(),
        SearchPostsResponse::getPostsList,
        SearchPostsResponse::getIncomplete,
        pagesMax);
  }
}
