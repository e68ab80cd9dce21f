package parley.frontend.mastodon;

import com.google.gson.JsonArray;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.frontend.web.Response;
import parley.log.TextFolding;
import parley.log.TextLinks;
import parley.proto.v1.Post;
import parley.proto.v1.SearchPostsRequest;

/** Describes and finds hashtags. */
final class TagEndpoints {
  /** How many posts are searched for tags. */
  private static final int POSTS = 200;

  /** Apps ask after each keystroke, so this search gives up sooner than one for posts. */
  private static final int PAGES_MAX = 10;

  private TagEndpoints() {}

  static Response one(AppRequest request) {
    String written = request.http().part("tag");
    return TextLinks.asTag(written.strip())
        .map(tag -> Response.json(request.entities().tag(tag)))
        .orElseThrow(() -> AppErrors.notFound("%s cannot be a hashtag".formatted(written)));
  }

  /**
   * Finds hashtags that begin like the query, ignoring accents. The one in the query comes first,
   * however old its posts are. The others are those of new posts, the most frequent first.
   */
  static JsonArray search(AppRequest request, PageLinks pageLinks) {
    String written = request.value("q").strip();
    Optional<String> asked = TextLinks.asTagBeginning(written);
    if (asked.isEmpty()) {
      return new JsonArray();
    }
    String beginning = asked.get();
    List<String> exact =
        TextLinks.asTag(written).filter(tag -> isUsed(request, tag)).stream().toList();
    List<Post> newest =
        posts(request, SearchPostsRequest.newBuilder().setQuery("#" + beginning), POSTS);
    List<String> tags =
        pageLinks.results((size, token) -> new ForwardPage<>(found(beginning, exact, newest), ""));
    return Json.array(tags.stream().map(request.entities()::tag).toList());
  }

  private static boolean isUsed(AppRequest request, String tag) {
    return !posts(request, SearchPostsRequest.newBuilder().setTag(tag), 1).isEmpty();
  }

  private static List<Post> posts(
      AppRequest request, SearchPostsRequest.Builder search, int count) {
    ForwardPage.Source<Post> source = SearchEndpoints.matches(request, search);
    return ForwardPage.find(source.limitedTo(PAGES_MAX), count, "").items();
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
