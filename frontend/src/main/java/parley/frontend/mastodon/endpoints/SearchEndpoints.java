package parley.frontend.mastodon.endpoints;

import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import parley.frontend.mastodon.entities.AccountEntities;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.Form;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.proto.v1.Group;
import parley.proto.v1.ListGroupPostsRequest;
import parley.proto.v1.ListPostsResponse;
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
    boolean isLink =
        request.form().flag("resolve") && LINK.matcher(request.form().value("q")).find();
    Optional<PageAddress> address = PageAddress.of(request.form().value("q").strip());
    List<JsonText> accounts = List.of();
    if (wants(request, "accounts")) {
      accounts =
          isLink
              ? AccountEndpoints.accounts(
                  request, address.map(at -> at.users(request)).orElse(List.of()))
              : new PeopleSearch(pageLinks).results();
    }
    List<JsonText> statuses = List.of();
    if (wants(request, "statuses")) {
      List<User> authors = new ArrayList<>();
      List<Post> posts =
          isLink
              ? address.map(at -> at.posts(request)).orElse(List.of())
              : posts(pageLinks, budget, authors);
      statuses = request.read().statuses(posts, authors);
    }
    boolean lacksPosts = budget.hasTimedOut();
    List<JsonText> tags =
        wants(request, "hashtags") && !isLink
            ? TagEndpoints.search(request, pageLinks, budget)
            : List.of();
    // Apps would report an empty result as "nothing found", but they show an error.
    if (lacksPosts && accounts.isEmpty() && statuses.isEmpty() && tags.isEmpty()) {
      throw Status.UNAVAILABLE
          .withDescription(
              "The search is incomplete: %s. Try again later, or search on the website."
                  .formatted(
                      budget.isIndexBehind()
                          ? "the search index is behind"
                          : "it found nothing before its time ran out"))
          .asRuntimeException();
    }
    JsonText found =
        JsonText.of("accounts", JsonText.array(accounts))
            .with("statuses", JsonText.array(statuses))
            .with("hashtags", JsonText.array(tags));
    if (budget.isIncomplete()) {
      found = found.with("incomplete", JsonText.TRUE);
    }
    return (budget.isIndexBehind() ? found.with("index_behind", JsonText.TRUE) : found).response();
  }

  private static boolean wants(AppRequest request, String type) {
    return List.of("", type).contains(request.form().value("type"));
  }

  static Response accounts(AppRequest request) {
    return JsonText.array(
            new PeopleSearch(PageLinks.of(request, AccountEndpoints.PAGE_MAX)).results())
        .response();
  }

  /** Finds the newest posts with the words in the query, of everybody or of one account. */
  private static List<Post> posts(PageLinks pageLinks, SearchBudget budget, List<User> authors) {
    AppRequest request = pageLinks.request();
    SearchPostsRequest.Builder search =
        SearchPostsRequest.newBuilder()
            .setQuery(request.form().value("q"))
            .setOperators(true)
            .setRange(pageLinks.range())
            .setViewer(request.viewer());
    String account = request.form().value("account_id");
    if (!account.isEmpty()) {
      List<User> author = request.read().users(List.of(Form.id(account)), "");
      if (author.isEmpty()) {
        return request
            .groups()
            .withId(Form.id(account))
            .filter(AccountEntities::isMember)
            .map(group -> postsIn(group, pageLinks, budget))
            .orElse(List.of());
      }
      search.setAuthor(author.get(0).getName());
    }
    return pageLinks.results(matches(budget, search.setWithUsers(true), SEARCH_PAGES_MAX, authors));
  }

  private static List<Post> postsIn(Group group, PageLinks pageLinks, SearchBudget budget) {
    AppRequest request = pageLinks.request();
    if (request.form().value("q").isBlank()) {
      return List.of();
    }
    var search =
        ListGroupPostsRequest.newBuilder()
            .setGroup(group.getName())
            .setQuery(request.form().value("q"))
            .setRange(pageLinks.range())
            .setViewer(request.viewer());
    return pageLinks.results(
        budget.source(
            ParleyGrpc.getListGroupPostsMethod(),
            search.build(),
            ListPostsResponse::getPostsList,
            ListPostsResponse::getIncomplete,
            ListPostsResponse::getIndexBehind,
            SEARCH_PAGES_MAX));
  }

  /**
   * Returns the list of posts that a search finds.
   *
   * @param authors receives the users who come with the time of their last post
   */
  static ForwardPage.Source<Post> matches(
      SearchBudget budget, SearchPostsRequest.Builder search, int pagesMax, List<User> authors) {
    Function<SearchPostsResponse, List<Post>> posts =
        page -> {
          page.getUsersList().stream().filter(User::hasLastPostTime).forEach(authors::add);
          return page.getPostsList();
        };
    return budget.source(
        ParleyGrpc.getSearchPostsMethod(),
        search.build(),
        posts,
        SearchPostsResponse::getIncomplete,
        SearchPostsResponse::getIndexBehind,
        pagesMax);
  }
}
