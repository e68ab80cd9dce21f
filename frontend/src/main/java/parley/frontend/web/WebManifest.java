package parley.frontend.web;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import parley.frontend.resources.WebSources;
import parley.proto.v1.GetCommunityRequest;
import parley.proto.v1.ParleyGrpc;

/**
 * Serves the manifest, which names the page on a phone's home screen after the community.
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

  @Override
  public CompletionStage<Response> answer(Request request) {
    return request
        .call(ParleyGrpc.getGetCommunityMethod(), GetCommunityRequest.getDefaultInstance())
        .thenAccept(community -> lastName = community.getName())
        .runAfterEither(request.after(TIMEOUT), () -> {})
        .handle((done, outage) -> named(lastName));
  }

  private Response named(String name) {
    JsonObject manifest = JsonParser.parseString(template.get()).getAsJsonObject();
    if (!name.isEmpty()) {
      manifest.addProperty("name", name);
      manifest.addProperty("short_name", name);
    }
    return Response.text("application/manifest+json", manifest.toString())
        .with("cache-control", "no-cache");
  }
}
