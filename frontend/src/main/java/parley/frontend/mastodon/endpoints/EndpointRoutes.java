package parley.frontend.mastodon.endpoints;

import static parley.frontend.mastodon.endpoints.GroupEndpoints.accountOr;
import static parley.frontend.mastodon.endpoints.GroupEndpoints.listOr;

import com.google.gson.JsonArray;
import java.util.List;
import java.util.function.LongSupplier;
import parley.frontend.mastodon.request.Lookups;
import parley.frontend.mastodon.request.Routes;
import parley.frontend.web.Response;
import parley.proto.v1.Reaction;

/** Connects each path of Mastodon's client API, except streams, with the method that answers it. */
public final class EndpointRoutes {
  private final Routes routes;

  private EndpointRoutes(Routes routes) {
    this.routes = routes;
  }

  /**
   * Adds the endpoints.
   *
   * @param clusterMs cluster time, in milliseconds since 1970
   */
  public static void addTo(Routes routes, LongSupplier clusterMs) {
    new EndpointRoutes(routes)
        .addAll(new OAuthEndpoints(clusterMs), new MarkerEndpoints(clusterMs));
  }

  private void addAll(OAuthEndpoints oauth, MarkerEndpoints markers) {
    add("GET /api/v1/instance", InstanceEndpoints::first);
    add("GET /api/v2/instance", InstanceEndpoints::second);
    add("GET /api/v1/instance/rules", InstanceEndpoints::rules);
    add("GET /api/v1/instance/extended_description", InstanceEndpoints::extendedDescription);
    add("GET /api/v1/instance/privacy_policy", NoticeEndpoints::privacy);
    add("GET /api/v1/instance/terms_of_service", NoticeEndpoints::legal);
    add("GET /api/v1/instance/terms_of_service/{date}", NoticeEndpoints::legalOfDate);
    routes.addImmediate("GET /api/v1/instance/languages", InstanceEndpoints::languages);

    routes.addImmediate("GET /.well-known/nodeinfo", DiscoveryEndpoints::nodeInfos);
    add("GET /nodeinfo/2.0", DiscoveryEndpoints::nodeInfo);
    routes.addImmediate("GET /.well-known/host-meta", DiscoveryEndpoints::hostMeta);
    add("GET /.well-known/webfinger", DiscoveryEndpoints::webFinger);
    routes.addImmediate("GET /.well-known/oauth-authorization-server", OAuthEndpoints::describe);

    add("POST /api/v1/apps", oauth::register);
    add("GET /api/v1/apps/verify_credentials", oauth::verify);
    add("GET /oauth/authorize", oauth::ask);
    add("GET /oauth/authorize/", oauth::ask);
    routes.addSignIn("POST /oauth/authorize", oauth::grant);
    routes.addSignIn("POST /oauth/token", oauth::token);
    add("POST /oauth/revoke", oauth::revoke);

    routes.addSignIn("POST /api/v1/accounts", request -> SignUpEndpoints.create(request, oauth));
    routes.addForJson("GET /invite/{code}", SignUpEndpoints::invitation);

    MissingFeatures.addTo(routes);
    add("GET /api/v1/preferences", PreferenceEndpoints::get);
    addOwnList("GET /api/v1/filters", FilterEndpoints::listPhrases);
    addOwnList("GET /api/v2/filters", FilterEndpoints::list);
    FilterEndpoints.addTo(routes);

    add("GET /api/v1/accounts/verify_credentials", AccountEndpoints::self);
    routes.addUpload(
        "PATCH /api/v1/accounts/update_credentials",
        AccountEndpoints.PICTURES,
        AccountEndpoints::update,
        AccountEndpoints::restrict);
    add("DELETE /api/v1/profile/avatar", AccountEndpoints::removeAvatar);
    add("DELETE /api/v1/profile/header", AccountEndpoints::removeHeader);
    add("GET /api/v1/accounts", AccountEndpoints::some);
    add("GET /api/v1/accounts/relationships", RelationshipEndpoints::relationships);
    add("GET /api/v1/accounts/lookup", AccountEndpoints::named);
    add("GET /api/v1/accounts/search", SearchEndpoints::accounts);
    add("GET /api/v1/directory", DirectoryEndpoint::list);
    add("GET /api/v1/suggestions", DirectoryEndpoint::suggestedAccounts);
    add("GET /api/v2/suggestions", DirectoryEndpoint::suggestions);
    add("GET /api/v1/accounts/{id}", accountOr(AccountEndpoints::one, GroupEndpoints::account));
    routes.addAsync("GET /api/v1/accounts/{id}/statuses", TimelineEndpoints::ofOneUser);
    add(
        "GET /api/v1/accounts/{id}/following",
        accountOr(RelationshipEndpoints::followees, GroupEndpoints::empty));
    add(
        "GET /api/v1/accounts/{id}/followers",
        accountOr(RelationshipEndpoints::followers, GroupEndpoints::followers));
    add(
        "POST /api/v1/accounts/{id}/follow",
        accountOr(RelationshipEndpoints::follow, GroupEndpoints::join));
    add(
        "POST /api/v1/accounts/{id}/unfollow",
        accountOr(RelationshipEndpoints::unfollow, GroupEndpoints::leave));
    add("POST /api/v1/accounts/{id}/remove_from_followers", RelationshipEndpoints::removeFollower);
    addOwnList("GET /api/v1/follow_requests", FollowRequestEndpoints::list);
    add("POST /api/v1/follow_requests/{id}/authorize", FollowRequestEndpoints::authorize);
    add("POST /api/v1/follow_requests/{id}/reject", FollowRequestEndpoints::reject);
    add(
        "POST /api/v1/accounts/{id}/mute",
        accountOr(RelationshipEndpoints::mute, GroupEndpoints::refuse));
    add(
        "POST /api/v1/accounts/{id}/unmute",
        accountOr(RelationshipEndpoints::unmute, GroupEndpoints::relationship));
    add(
        "POST /api/v1/accounts/{id}/note",
        accountOr(RelationshipEndpoints::note, GroupEndpoints::refuse));
    add("GET /api/v1/mutes", RelationshipEndpoints::muted);
    add(
        "POST /api/v1/accounts/{id}/block",
        accountOr(RelationshipEndpoints::block, GroupEndpoints::refuse));
    add(
        "POST /api/v1/accounts/{id}/unblock",
        accountOr(RelationshipEndpoints::unblock, GroupEndpoints::relationship));
    addOwnList("GET /api/v1/blocks", RelationshipEndpoints::blocked);
    add("POST /api/v1/reports", ReportEndpoints::create);

    addOwnList("GET /api/v1/lists", ListEndpoints::all);
    add("POST /api/v1/lists", ListEndpoints::create);
    add("GET /api/v1/lists/{id}", listOr(ListEndpoints::one, GroupEndpoints::list));
    add("PUT /api/v1/lists/{id}", listOr(ListEndpoints::update, GroupEndpoints::refuse));
    add("DELETE /api/v1/lists/{id}", listOr(ListEndpoints::remove, GroupEndpoints::refuse));
    add(
        "GET /api/v1/lists/{id}/accounts",
        listOr(ListEndpoints::members, GroupEndpoints::listMembers));
    add(
        "POST /api/v1/lists/{id}/accounts",
        listOr(ListEndpoints::addMembers, GroupEndpoints::refuse));
    add(
        "DELETE /api/v1/lists/{id}/accounts",
        listOr(ListEndpoints::removeMembers, GroupEndpoints::refuse));
    addOwnList(
        "GET /api/v1/accounts/{id}/lists",
        accountOr(ListEndpoints::withAccount, GroupEndpoints::empty));
    routes.addAsync("GET /api/v1/timelines/list/{id}", TimelineEndpoints::list);

    routes.addAsync("GET /api/v1/timelines/home", TimelineEndpoints::home);
    routes.addAsync("GET /api/v1/timelines/public", TimelineEndpoints::publicTimeline);
    routes.addAsync("GET /api/v1/timelines/tag/{tag}", TimelineEndpoints::tagged);
    add("GET /api/v1/statuses", StatusEndpoints::some);
    add("POST /api/v1/statuses", StatusWriter::create);
    add("GET /api/v1/statuses/{id}", StatusEndpoints::one);
    add("PUT /api/v1/statuses/{id}", StatusWriter::edit);
    add("DELETE /api/v1/statuses/{id}", StatusEndpoints::remove);
    add("GET /api/v1/statuses/{id}/source", StatusEndpoints::source);
    add("GET /api/v1/statuses/{id}/context", ContextEndpoint::answer);
    add("GET /api/v1/statuses/{id}/history", StatusEndpoints::history);
    add("POST /api/v1/statuses/{id}/mute", StatusEndpoints::mute);
    add("POST /api/v1/statuses/{id}/unmute", StatusEndpoints::unmute);
    add("POST /api/v1/statuses/{id}/pin", StatusEndpoints::pin);
    add("POST /api/v1/statuses/{id}/unpin", StatusEndpoints::unpin);
    add("GET /api/v1/statuses/{id}/quotes", QuoteEndpoints::list);
    add("POST /api/v1/statuses/{id}/quotes/{index}/revoke", QuoteEndpoints::revoke);
    add("PUT /api/v1/statuses/{id}/interaction_policy", QuoteEndpoints::setPolicy);
    add("GET /api/v1/polls/{id}", PollEndpoints::one);
    add("POST /api/v1/polls/{id}/votes", PollEndpoints::vote);
    routes.addUpload(
        "POST /api/v1/media", List.of(MediaEndpoints.FILE), MediaEndpoints::createAndWait);
    routes.addUpload("POST /api/v2/media", List.of(MediaEndpoints.FILE), MediaEndpoints::create);
    add("GET /api/v1/scheduled_statuses", ScheduleEndpoints::list);
    add("GET /api/v1/scheduled_statuses/{id}", ScheduleEndpoints::one);
    add("PUT /api/v1/scheduled_statuses/{id}", ScheduleEndpoints::move);
    add("DELETE /api/v1/scheduled_statuses/{id}", ScheduleEndpoints::cancel);
    add("GET /api/v1/media/{id}", MediaEndpoints::one);
    add("PUT /api/v1/media/{id}", MediaEndpoints::update);
    add("DELETE /api/v1/media/{id}", MediaEndpoints::remove);
    addReaction("favourite", Reaction.LIKE);
    addReaction("bookmark", Reaction.BOOKMARK);
    addReaction("reblog", Reaction.BOOST);
    add("GET /api/v1/statuses/{id}/favourited_by", r -> ReactionEndpoints.users(r, Reaction.LIKE));
    add("GET /api/v1/statuses/{id}/reblogged_by", r -> ReactionEndpoints.users(r, Reaction.BOOST));
    add("GET /api/v1/favourites", request -> ReactionEndpoints.posts(request, Reaction.LIKE));
    add("GET /api/v1/bookmarks", request -> ReactionEndpoints.posts(request, Reaction.BOOKMARK));
    add("GET /api/v1/trends", TagEndpoints::trending);
    add("GET /api/v1/trends/tags", TagEndpoints::trending);
    add("GET /api/v1/tags/{tag}", TagEndpoints::one);
    add("POST /api/v1/tags/{tag}/follow", TagEndpoints::follow);
    add("POST /api/v1/tags/{tag}/unfollow", TagEndpoints::unfollow);
    addOwnList("GET /api/v1/followed_tags", TagEndpoints::followed);

    addOwnList("GET /api/v1/conversations", TalkEndpoints::list);
    // Mastodon.py ends this path with a slash.
    addOwnList("GET /api/v1/conversations/", TalkEndpoints::list);
    add("POST /api/v1/conversations/{id}/read", TalkEndpoints::markRead);
    add("DELETE /api/v1/conversations/{id}", TalkEndpoints::hide);

    add("POST /api/v1/push/subscription", PushEndpoints::create);
    add("GET /api/v1/push/subscription", PushEndpoints::one);
    add("PUT /api/v1/push/subscription", PushEndpoints::update);
    add("DELETE /api/v1/push/subscription", PushEndpoints::remove);
    add("GET /api/v1/announcements", AnnouncementEndpoints::list);
    add("POST /api/v1/announcements/{id}/dismiss", AnnouncementEndpoints::dismiss);

    add(
        "GET /api/v1/notifications",
        request -> request.await(() -> NotificationEndpoints.list(request)));
    add("GET /api/v1/notifications/unread_count", NotificationEndpoints::countUnread);
    add("POST /api/v1/notifications/clear", NotificationEndpoints::clear);
    add("GET /api/v1/notifications/{id}", NotificationEndpoints::one);
    add("POST /api/v1/notifications/{id}/dismiss", r -> NotificationEndpoints.dismiss(r, r.id()));
    add("GET /api/v2/notifications", NotificationGroups::list);
    add("GET /api/v2/notifications/unread_count", NotificationGroups::countUnread);
    add("POST /api/v2/notifications/clear", NotificationEndpoints::clear);
    add("GET /api/v2/notifications/{id}", NotificationGroups::one);
    add("GET /api/v2/notifications/{id}/accounts", NotificationGroups::accounts);
    add("POST /api/v2/notifications/{id}/dismiss", NotificationGroups::dismiss);
    add("GET /api/v1/markers", markers::read);
    add("POST /api/v1/markers", markers::update);
    add("GET /api/v2/search", SearchEndpoints::all);
  }

  private void addReaction(String action, Reaction reaction) {
    String path = "POST /api/v1/statuses/{id}/";
    add(path + action, request -> ReactionEndpoints.add(request, reaction));
    add(path + "un" + action, request -> ReactionEndpoints.remove(request, reaction));
  }

  private void add(String route, Routes.Handler handler) {
    routes.add(route, handler);
  }

  /**
   * Adds a list of the app's user, which programs may also read without a token. It is empty then,
   * although Mastodon answers 401. A closed community refuses them.
   */
  private void addOwnList(String route, Routes.Handler list) {
    add(
        route,
        request ->
            request.user().isEmpty() && !Lookups.isClosed(request.read().community())
                ? Response.json(new JsonArray())
                : list.answer(request));
  }
}
