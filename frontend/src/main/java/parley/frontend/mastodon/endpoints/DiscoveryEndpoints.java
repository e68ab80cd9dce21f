package parley.frontend.mastodon.endpoints;

import static parley.frontend.mastodon.entities.Json.object;

import com.google.gson.JsonObject;
import java.util.List;
import parley.frontend.mastodon.entities.Html;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.Lookups;
import parley.frontend.web.Response;
import parley.proto.v1.Cluster;
import parley.proto.v1.Community;
import parley.proto.v1.User;

/** Tells programs that know only an address what this server is, and where its users are. */
final class DiscoveryEndpoints {
  private static final String HOST_META =
      """
      <?xml version="1.0" encoding="UTF-8"?>
      <XRD xmlns="http://docs.oasis-open.org/ns/xri/xrd-1.0">
        <Link rel="lrdd" template="%s/.well-known/webfinger?resource={uri}"/>
      </XRD>
      """;

  private DiscoveryEndpoints() {}

  /** Answers with the address of this server's description. Some apps ask for it first. */
  static Response nodeInfos(AppRequest request) {
    return Response.json(
        object(
            "links",
            List.of(
                object(
                    "rel",
                    "http://nodeinfo.diaspora.software/ns/schema/2.0",
                    "href",
                    request.http().origin() + "/nodeinfo/2.0"))));
  }

  static Response nodeInfo(AppRequest request) {
    Community community = request.read().community();
    Cluster cluster = request.read().cluster();
    JsonObject usage =
        object("users", object("total", cluster.getUsers()), "localPosts", cluster.getPosts());
    return Response.json(
        object(
            "version", "2.0",
            // Apps choose their features by this name. For a name that it does not know, Phanpy
            // hides the editing of descriptions, and turns a list's `exclusive` off with each edit.
            "software", object("name", "mastodon", "version", InstanceEndpoints.VERSION),
            "protocols", List.of(),
            "services", object("inbound", List.of(), "outbound", List.of()),
            "openRegistrations", InstanceEndpoints.takesSignUps(community),
            "usage", usage,
            "metadata", object("parley", object("version", version(cluster)))));
  }

  private static String version(Cluster cluster) {
    return cluster.getHostsList().stream()
        .filter(host -> host.getId() == cluster.getAnsweringHost())
        .map(Cluster.Host::getVersion)
        .findFirst()
        .orElse("");
  }

  /**
   * Says where to ask for users. Apps take the name of the server from this address, if people have
   * entered another one.
   */
  static Response hostMeta(AppRequest request) {
    return Response.text(
        "application/xrd+xml; charset=utf-8",
        HOST_META.formatted(Html.escape(request.http().origin())));
  }

  /** Finds the page of a user, who is named like {@code acct:alice@host1} or by that page. */
  static Response webFinger(AppRequest request) {
    String resource = request.form().value("resource").strip();
    List<User> found =
        PageAddress.ofHandle(resource.replaceFirst("^acct:", ""))
            .or(() -> PageAddress.of(resource))
            .map(address -> address.users(request))
            .orElse(List.of());
    User user = Lookups.first(found, "there is no user " + resource);
    return Response.json(request.entities().accounts().webFinger(user))
        .with("content-type", "application/jrd+json");
  }
}
