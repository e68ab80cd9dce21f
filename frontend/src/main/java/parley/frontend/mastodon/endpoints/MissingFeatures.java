package parley.frontend.mastodon.endpoints;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.Routes;
import parley.frontend.web.Response;

/**
 * Answers apps that ask for something that Parley lacks. Lists are empty. A change fails, and the
 * app shows the reason. The opposite change succeeds, because its result holds anyway. {@link
 * StatusAudience} handles what would limit the readers of a status.
 */
final class MissingFeatures {
  private static final List<String> LISTS =
      List.of(
          "/api/v1/accounts/familiar_followers",
          "/api/v1/custom_emojis",
          "/api/v1/domain_blocks",
          "/api/v1/endorsements",
          "/api/v1/featured_tags",
          "/api/v1/featured_tags/suggestions",
          "/api/v1/instance/activity",
          "/api/v1/instance/domain_blocks",
          "/api/v1/instance/peers",
          "/api/v1/notifications/requests",
          "/api/v1/trends/links",
          "/api/v1/trends/statuses");

  private static final List<String> LISTS_OF_ACCOUNTS =
      List.of(
          "/api/v1/accounts/{id}/endorsements",
          "/api/v1/accounts/{id}/featured_tags",
          "/api/v1/accounts/{id}/identity_proofs");

  /**
   * The first version of this path stays unanswered. If it succeeds, the official Android app
   * offers its filters for notifications.
   */
  private static final String POLICY = "/api/v2/notifications/policy";

  /** The senders whose notifications a policy can filter or drop. Parley accepts all. */
  private static final List<String> POLICY_FIELDS =
      List.of(
          "for_not_following",
          "for_not_followers",
          "for_new_accounts",
          "for_private_mentions",
          "for_limited_accounts",
          "for_bots");

  private static final String ACCEPT = "accept";

  private static final Map<String, Text> CHANGES =
      Map.ofEntries(
          Map.entry(
              "/api/v1/accounts/{id}/endorse",
              Text.of("Profiles can't feature other people here.")),
          Map.entry(
              "/api/v1/accounts/{id}/pin", Text.of("Profiles can't feature other people here.")),
          Map.entry(
              "/api/v1/conversations/{id}/unread",
              Text.of("Conversations can't be marked as unread here.")),
          Map.entry(
              "/api/v1/domain_blocks", Text.of("This server shows no posts of other servers.")),
          Map.entry(
              "/api/v1/emails/confirmations",
              Text.of(
                  "Parley sends no confirmation email. An administrator will look at your"
                      + " request.")),
          Map.entry("/api/v1/featured_tags", Text.of("Profiles can't feature hashtags here.")),
          Map.entry("/api/v1/statuses/{id}/translate", Text.of("Parley can't translate posts.")),
          Map.entry(
              "/api/v1/tags/{tag}/feature", Text.of("Profiles can't feature hashtags here.")));

  private static final Map<String, Routes.Handler> OPPOSITES =
      Map.of(
          "/api/v1/accounts/{id}/unendorse", RelationshipEndpoints::relationship,
          "/api/v1/accounts/{id}/unpin", RelationshipEndpoints::relationship,
          "/api/v1/tags/{tag}/unfeature", TagEndpoints::one);

  /** Settings that nobody can switch on. */
  private static final Map<String, Text> ALWAYS_OFF =
      Map.of(
          "bot", Text.of("Accounts can't be marked as automated here."),
          "hide_collections", Text.of("Everyone can see whom you follow here."),
          "source[sensitive]",
              Text.of("Parley can't hide your pictures by default. Choose it for each post."));

  /** Settings that nobody can switch off. */
  private static final Map<String, Text> ALWAYS_ON =
      Map.of(
          "discoverable", Text.of("Everyone can find every account here."),
          "indexable", Text.of("Everyone can search all public posts here."));

  /** Settings that nobody can choose. */
  private static final Map<String, Text> ALWAYS_EMPTY =
      Map.of(
          "attribution_domains", Text.of("Parley can't name you as the author of websites."),
          "languages", Text.of("You can't choose the languages in which you read a person."));

  private MissingFeatures() {}

  /** Adds all routes. They must precede routes for one account, post or notification. */
  static void addTo(Routes routes) {
    Response empty = Response.json(Json.array(List.of()));
    LISTS.forEach(path -> routes.addImmediate("GET " + path, request -> empty));
    for (String path : LISTS_OF_ACCOUNTS) {
      routes.add(
          "GET " + path,
          request -> {
            request.read().accountInPath();
            return empty;
          });
    }
    CHANGES.forEach((path, why) ->
        routes.addImmediate(
            "POST " + path,
            request -> {
              throw AppErrors.impossible(why);
            }));
    OPPOSITES.forEach((path, answer) -> routes.add("POST " + path, answer));
    routes.addImmediate(
        "GET /api/v1/instance/translation_languages", request -> Response.json(Json.object()));
    routes.addImmediate(
        "GET /api/v1/notifications/requests/merged",
        request -> Response.json(Json.object("merged", true)));
    List.of("GET ", "PATCH ", "PUT ")
        .forEach(method -> routes.add(method + POLICY, MissingFeatures::notificationPolicy));
  }

  /** Answers with the only policy that Parley has, and refuses any other. */
  private static Response notificationPolicy(AppRequest request) {
    JsonObject policy = new JsonObject();
    for (String field : POLICY_FIELDS) {
      if (!List.of("", ACCEPT).contains(request.form().value(field))) {
        throw AppErrors.impossible(
            Text.of("Notifications can't be filtered here. You can mute or block people."));
      }
      policy.addProperty(field, ACCEPT);
    }
    policy.add(
        "summary", Json.object("pending_requests_count", 0, "pending_notifications_count", 0));
    AccountEndpoints.token(request);
    return Response.json(policy);
  }

  /**
   * Refuses a setting that Parley lacks, unless its value holds anyway. Call this only for a
   * request that asks for nothing else: apps hide errors, so the rest would be lost unnoticed.
   */
  static void refuseSettings(AppRequest request) {
    refuse(ALWAYS_OFF, request.form()::flag);
    refuse(ALWAYS_ON, setting -> !request.form().flag(setting, true));
    refuse(ALWAYS_EMPTY, request.form()::has);
  }

  private static void refuse(Map<String, Text> settings, Predicate<String> isWanted) {
    settings.forEach((setting, why) -> {
      if (isWanted.test(setting)) {
        throw AppErrors.impossible(why);
      }
    });
  }
}
