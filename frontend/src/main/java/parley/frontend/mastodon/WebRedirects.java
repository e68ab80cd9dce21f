package parley.frontend.mastodon;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import parley.frontend.web.Response;
import parley.frontend.web.Router;

/**
 * Redirects the paths of Mastodon's web interface, which apps open in a browser, to the matching
 * views of Parley's page. A redirect is the same for every caller and every id, so it reveals
 * nothing.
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
    PATHS.forEach(
        (view, paths) ->
            paths.forEach(
                path ->
                    router.add(
                        "GET " + path,
                        request -> CompletableFuture.completedStage(Response.redirect(view)))));
  }
}
