package parley.frontend.mastodon;

import com.google.gson.JsonArray;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.frontend.web.Response;
import parley.log.TextLinks;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.SearchPostsRequest;
import parley.proto.v1.SearchPostsResponse;

/** Describes and finds hashtags. */
final class TagEndpoints {
  /** How many posts are searched for tags. */
  private static final int POSTS = 200;

  private TagEndpoints() {}

  static CompletionStage<Response> one(AppRequest request) {
    String written = request.http().part("tag");
    return TextLinks.asTag(written.strip())
        .map(tag -> CompletableFuture.completedStage(Response.json(request.entities().tag(tag))))
        .orElseThrow(() -> AppRequest.notFound("%s cannot be a hashtag".formatted(written)));
  }

  /**
   * Finds hashtags that begin like the query. The one in the query comes first, however old its
   * posts are. The others are those of new posts, the most frequent first.
   */
  static CompletionStage<JsonArray> search(AppRequest request, PageLinks pageLinks) {
    Optional<String> asked = TextLinks.asTag(request.value("q").strip());
    if (asked.isEmpty()) {
      return CompletableFuture.completedStage(new JsonArray());
    }
    String tag = asked.get();
    CompletionStage<List<Post>> newest =
        posts(request, SearchPostsRequest.newBuilder().setQuery("#" + tag).setPageSize(POSTS));
    return posts(request, SearchPostsRequest.newBuilder().setTag(tag).setPageSize(1))
        .thenCombine(newest, (exact, similar) -> found(tag, exact, similar))
        .thenCompose(
            tags ->
                pageLinks.results(
                    (size, token) -> CompletableFuture.completedStage(new ForwardPage<>(tags, ""))))
        .thenApply(tags -> Json.array(tags.stream().map(request.entities()::tag).toList()));
  }

  private static CompletionStage<List<Post>> posts(
      AppRequest request, SearchPostsRequest.Builder search) {
    return request
        .call(ParleyGrpc.getSearchPostsMethod(), search.build())
        .thenApply(SearchPostsResponse::getPostsList);
  }

  private static List<String> found(String tag, List<Post> exact, List<Post> similar) {
    Map<String, Long> uses =
        similar.stream()
            .flatMap(post -> post.getTagsList().stream())
            .filter(each -> each.startsWith(tag) && !each.equals(tag))
            .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    Stream<String> others =
        uses.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .map(Map.Entry::getKey);
    return Stream.concat(exact.isEmpty() ? Stream.empty() : Stream.of(tag), others).toList();
  }
}
