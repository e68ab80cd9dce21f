package parley.frontend.mastodon.endpoints;

import com.google.gson.JsonObject;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.log.TextFolding;
import parley.log.TextLinks;
import parley.proto.v1.GetTagHistoryRequest;
import parley.proto.v1.ListFollowedTagsRequest;
import parley.proto.v1.ListTrendingTagsRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.SearchPostsRequest;
import parley.proto.v1.Tag;
import parley.proto.v1.TagDay;
import parley.proto.v1.TagHistory;
import parley.proto.v1.TagRequest;

/** Describes, finds and follows hashtags. */
final class TagEndpoints {
  /** How many posts are searched for tags. */
  private static final int POSTS = 200;

  /** Apps ask after each keystroke, so this search gives up sooner than one for posts. */
  private static final int PAGES_MAX = 10;

  private static final int FOLLOWED_PAGE_MAX = 200;
  private static final int TRENDING_PAGE_MAX = 20;

  private static final Set<Status.Code> REFUSED =
      Set.of(Status.Code.UNAUTHENTICATED, Status.Code.PERMISSION_DENIED, Status.Code.NOT_FOUND);

  private TagEndpoints() {}

  static Response one(AppRequest request) {
    String name = inPath(request);
    return answer(request, name, followedNames(request).contains(name));
  }

  static Response follow(AppRequest request) {
    return call(request, ParleyGrpc.getFollowTagMethod());
  }

  static Response unfollow(AppRequest request) {
    return call(request, ParleyGrpc.getUnfollowTagMethod());
  }

  static Response followed(AppRequest request) {
    return PageLinks.of(request, FOLLOWED_PAGE_MAX)
        .slice(
            readFollowed(request),
            Tag::getSinceIndex,
            page -> entities(request, page.stream().map(Tag::getName).toList(), name -> true));
  }

  /** The list is empty for a caller who may not read posts. */
  static Response trending(AppRequest request) {
    ListTrendingTagsRequest question =
        ListTrendingTagsRequest.newBuilder()
            .setPageSize(ForwardPage.WIDEST)
            .setViewer(request.viewer())
            .build();
    List<String> all =
        emptyIfRefused(
            () -> request.call(ParleyGrpc.getListTrendingTagsMethod(), question).getTagsList());
    List<String> tags =
        PageLinks.of(request, TRENDING_PAGE_MAX)
            .results((size, token) -> new ForwardPage<>(all, ""));
    return JsonText.array(entities(request, tags, followedNames(request)::contains)).response();
  }

  private static List<Tag> readFollowed(AppRequest request) {
    return request
        .call(
            ParleyGrpc.getListFollowedTagsMethod(),
            ListFollowedTagsRequest.newBuilder().setUser(request.self()).build())
        .getTagsList();
  }

  /** Anybody may look at a tag. A caller without a working token follows none. */
  private static List<String> followedNames(AppRequest request) {
    if (request.viewer().isEmpty()) {
      return List.of();
    }
    return emptyIfRefused(() -> readFollowed(request).stream().map(Tag::getName).toList());
  }

  static <T> List<T> emptyIfRefused(Supplier<List<T>> read) {
    return AppErrors.unless(REFUSED, read).orElse(List.of());
  }

  private static Response call(AppRequest request, MethodDescriptor<TagRequest, Tag> method) {
    Tag tag =
        request.call(
            method,
            TagRequest.newBuilder().setUser(request.self()).setTag(inPath(request)).build());
    return answer(request, tag.getName(), tag.getFollowing());
  }

  private static String inPath(AppRequest request) {
    String written = request.http().part("tag");
    return TextLinks.asTag(written.strip())
        .orElseThrow(() -> AppErrors.notFound("%s cannot be a hashtag".formatted(written)));
  }

  private static Response answer(AppRequest request, String name, boolean following) {
    return entities(request, List.of(name), any -> following).get(0).response();
  }

  /** Converts tags. Their history stays empty for a caller who may not read posts. */
  private static List<JsonText> entities(
      AppRequest request, List<String> names, Predicate<String> isFollowed) {
    GetTagHistoryRequest question = GetTagHistoryRequest.newBuilder().addAllTags(names).build();
    List<TagHistory> histories =
        emptyIfRefused(
            () -> request.call(ParleyGrpc.getGetTagHistoryMethod(), question).getHistoriesList());
    List<JsonText> tags = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      JsonObject tag = request.entities().tag(names.get(i));
      tag.addProperty("following", isFollowed.test(names.get(i)));
      if (!histories.isEmpty()) {
        tag.add(
            "history",
            Json.array(histories.get(i).getDaysList().stream().map(TagEndpoints::day).toList()));
        if (histories.get(i).getIncomplete()) {
          tag.addProperty("incomplete", true);
        }
      }
      tags.add(JsonText.of(tag));
    }
    return tags;
  }

  private static JsonObject day(TagDay day) {
    return Json.object(
        "day",
        Long.toString(day.getStartTime().getSeconds()),
        "uses",
        Integer.toString(day.getPostCount()),
        "accounts",
        Integer.toString(day.getAuthorCount()));
  }

  /**
   * Finds hashtags that begin like the query, ignoring accents. The one in the query comes first,
   * however old its posts are. The others are those of new posts, the most frequent first.
   */
  static List<JsonText> search(AppRequest request, PageLinks pageLinks, SearchBudget budget) {
    String written = request.form().value("q").strip();
    Optional<String> asked = TextLinks.asTagBeginning(written);
    if (asked.isEmpty()) {
      return List.of();
    }
    String beginning = asked.get();
    List<String> exact =
        TextLinks.asTag(written).filter(tag -> isUsed(budget, tag)).stream().toList();
    List<Post> newest =
        posts(budget, SearchPostsRequest.newBuilder().setQuery("#" + beginning), POSTS);
    List<String> tags =
        pageLinks.results((size, token) -> new ForwardPage<>(found(beginning, exact, newest), ""));
    return entities(request, tags, followedNames(request)::contains);
  }

  private static boolean isUsed(SearchBudget budget, String tag) {
    return !posts(budget, SearchPostsRequest.newBuilder().setTag(tag), 1).isEmpty();
  }

  private static List<Post> posts(
      SearchBudget budget, SearchPostsRequest.Builder search, int count) {
    ForwardPage.Source<Post> source =
        SearchEndpoints.matches(budget, search, PAGES_MAX, new ArrayList<>());
    return ForwardPage.find(source, count, "").items();
  }

  private static List<String> found(String beginning, List<String> exact, List<Post> similar) {
    String folded = TextFolding.fold(beginning);
    Map<String, Long> uses =
        similar.stream()
            .flatMap(post -> post.getTagsList().stream())
            .filter(each -> TextFolding.fold(each).startsWith(folded) && !exact.contains(each))
            .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    Stream<String> others =
        uses.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .map(Map.Entry::getKey);
    return Stream.concat(exact.stream(), others).toList();
  }
}
