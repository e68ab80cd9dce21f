package parley.frontend.mastodon;

import com.google.common.net.UrlEscapers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import parley.frontend.web.Response;
import parley.frontend.web.Router;

/**
 * Redirects the paths of Mastodon's web interface, which apps open in a browser, to the matching
 * views of Parley's page. A redirect depends only on its path, so it reveals nothing.
 */
final class WebRedirects {
  /** Mastodon's paths, by the view that replaces them. */
  private static final Map<String, List<String>> PATHS =
      Map.ofEntries(
          Map.entry("/community", List.of("/about", "/about/more")),
          Map.entry("/privacy", List.of("/privacy-policy", "/terms")),
          Map.entry("/legal", List.of("/terms-of-service")),
          Map.entry("/community?show=decide", List.of("/admin/reports", "/admin/reports/{id}")),
          Map.entry("/forgot-password", List.of("/auth/password/new")),
          Map.entry("/login", List.of("/auth/sign_in")),
          Map.entry("/settings", List.of("/settings/preferences")),
          Map.entry("/settings?show=data", List.of("/settings/delete")),
          Map.entry("/settings?show=profile", List.of("/settings/profile")),
          Map.entry("/settings?show=security", List.of("/auth/edit")),
          Map.entry("/signup", List.of("/auth/sign_up")));

  private WebRedirects() {}

  static void addTo(Router router) {
    // A status with a sign-up sheet links here.
    router.add(
        "GET /posts/{index}/sheet",
        request -> {
          String index = UrlEscapers.urlPathSegmentEscaper().escape(request.part("index"));
          return CompletableFuture.completedStage(Response.redirect("/posts/" + index));
        });
    PATHS.forEach((view, paths) ->
        paths.forEach(path ->
            router.add(
                "GET " + path,
                request -> CompletableFuture.completedStage(Response.redirect(view)))));
  }
}
