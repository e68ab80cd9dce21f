package parley.frontend.web;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import parley.frontend.resources.WebSources;
import parley.proto.v1.GetCommunityRequest;
import parley.proto.v1.GetLogoRequest;
import parley.proto.v1.Logo;
import parley.proto.v1.ParleyGrpc;

/**
 * Serves the manifest, which gives the page the community's name and logo on a phone's home screen.
 * Thread-safe.
 */
final class WebManifest implements Router.Handler {
  static final String PATH = "parley.webmanifest";

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Supplier<String> template = WebSources.memoize(() -> WebSources.text(PATH));

  /**
   * Answers during an outage, because phones rename an installed page when its manifest changes.
   */
  private volatile String lastName = "";

  private volatile Logo lastLogo = Logo.getDefaultInstance();

  @Override
  public CompletionStage<Response> answer(Request request) {
    return request
        .call(ParleyGrpc.getGetCommunityMethod(), GetCommunityRequest.getDefaultInstance())
        .thenCompose(community -> {
          lastName = community.getName();
          return community.getLogoPath().equals(lastLogo.getPath())
              ? CompletableFuture.completedStage(lastLogo)
              : request.call(ParleyGrpc.getGetLogoMethod(), GetLogoRequest.getDefaultInstance());
        })
        .thenAccept(logo -> lastLogo = logo)
        .runAfterEither(request.after(TIMEOUT), () -> {})
        .handle((done, outage) -> named(lastName, lastLogo));
  }

  private Response named(String name, Logo logo) {
    JsonObject manifest = JsonParser.parseString(template.get()).getAsJsonObject();
    if (!name.isEmpty()) {
      manifest.addProperty("name", name);
      manifest.addProperty("short_name", name);
    }
    if (!logo.getPath().isEmpty()) {
      JsonObject icon = new JsonObject();
      icon.addProperty("src", logo.getPath());
      icon.addProperty("type", "image/png");
      icon.addProperty("sizes", logo.getSize() + "x" + logo.getSize());
      JsonArray icons = new JsonArray();
      icons.add(icon);
      manifest.add("icons", icons);
    }
    return Response.text("application/manifest+json", manifest.toString())
        .with("cache-control", "no-cache");
  }
}
