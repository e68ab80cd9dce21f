package parley.frontend.mastodon.entities;

import static parley.frontend.mastodon.entities.Json.id;
import static parley.frontend.mastodon.entities.Json.object;
import static parley.frontend.mastodon.entities.Json.time;

import com.google.gson.JsonObject;
import com.google.protobuf.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import parley.proto.v1.Group;
import parley.proto.v1.GroupRole;
import parley.proto.v1.Preferences;
import parley.proto.v1.Relationship;
import parley.proto.v1.Standing;
import parley.proto.v1.User;

/**
 * Converts users and groups into Mastodon's objects, with addresses at the {@link Entities#origin}.
 */
public record AccountEntities(String origin, StatusRenderer renderer) {
  /** With these two permissions of Mastodon, apps offer the notifications for administrators. */
  private static final int MANAGE_REPORTS = 0x10;

  private static final int MANAGE_USERS = 0x400;

  /** Converts a user into an Account. */
  public JsonText account(User user) {
    return renderer.account(this, user);
  }

  /** Returns the names and values of an Account. They depend only on the user and the origin. */
  Object[] accountFields(User user) {
    String avatar =
        user.hasPicture()
            ? new MediaEntities(origin).address(user.getPicture()) + "/small"
            : origin + "/avatars/" + user.getName();
    // Apps recognize a missing header by the end of its address, and show something else.
    String header =
        user.hasHeader()
            ? new MediaEntities(origin).address(user.getHeader())
            : origin + "/headers/original/missing.png";
    return new Object[] {
      "id",
      id(user.getId()),
      "username",
      user.getName(),
      "acct",
      user.getName(),
      "display_name",
      user.getDisplayName(),
      // Only administrators get a reason to join, and apps have no other place for it.
      "note",
      Html.of(
          user.getJoinReason().isEmpty()
              ? user.getAbout()
              : (user.getJoinReason() + "\n\n" + user.getAbout()).strip(),
          origin,
          Optional::of),
      "url",
      url(user),
      "uri",
      url(user),
      "avatar",
      avatar,
      "avatar_static",
      avatar,
      "header",
      header,
      "header_static",
      header,
      "created_at",
      time(user.getCreateTime()),
      "last_status_at",
      user.hasLastPostTime() ? date(user.getLastPostTime()) : null,
      "followers_count",
      user.getFollowerCount(),
      "following_count",
      user.getFolloweeCount(),
      "statuses_count",
      user.getPostCount(),
      "locked",
      user.getLocked(),
      "bot",
      false,
      "group",
      false,
      "discoverable",
      true,
      "indexable",
      true,
      "noindex",
      false,
      "hide_collections",
      false,
      "fields",
      profileFields(user, value -> Html.ofLine(value, origin)),
      "emojis",
      List.of(),
      "roles",
      roles(user)
    };
  }

  /** Returns the Fields. None is verified, because hosts never fetch a member's link. */
  private static List<JsonObject> profileFields(User user, UnaryOperator<String> format) {
    return user.getFieldsList().stream()
        .map(field ->
            object(
                "name",
                field.getName(),
                "value",
                format.apply(field.getValue()),
                "verified_at",
                null))
        .toList();
  }

  /** Returns the Roles that apps show as badges, the highest first. */
  private static List<JsonObject> roles(User user) {
    List<JsonObject> roles = new ArrayList<>();
    if (user.getStanding() == Standing.ADMINISTRATOR) {
      roles.add(role("1", "Administrator", MANAGE_REPORTS | MANAGE_USERS));
    }
    if (user.getStaff()) {
      roles.add(role("2", "Staff", 0));
    }
    return roles;
  }

  /** Returns a user's highest Role. In Mastodon, -99 is the role of users who have none. */
  private static JsonObject role(User user) {
    return roles(user).stream().findFirst().orElseGet(() -> role("-99", "", 0));
  }

  private static JsonObject role(String id, String name, int permissions) {
    return object(
        "id",
        id,
        "name",
        name,
        "permissions",
        Integer.toString(permissions),
        "color",
        "",
        "highlighted",
        !name.isEmpty());
  }

  /** Converts a user whom the app's user has muted. */
  public JsonText mutedAccount(User user) {
    return renderer.account(
        this, user, "mute_expires_at", user.hasMuteEndTime() ? time(user.getMuteEndTime()) : null);
  }

  /**
   * Does the same for the app's own user. The source has no {@code indexable}: with it, the
   * official Android app offers a switch, which has no effect here.
   */
  public JsonText ownAccount(User user, Preferences defaults) {
    return renderer.account(
        this,
        user,
        "source",
        object(
            "privacy",
            defaultVisibility(defaults),
            "quote_policy",
            QuoteEntities.POLICIES.get(defaults.getQuotePolicy()),
            "sensitive",
            false,
            "language",
            defaults.getLanguage().isEmpty() ? null : defaults.getLanguage(),
            "note",
            user.getAbout(),
            "fields",
            profileFields(user, value -> value),
            "follow_requests_count",
            user.getFollowRequestCount(),
            "hide_collections",
            false,
            "discoverable",
            true),
        "role",
        role(user));
  }

  /** Returns the visibility of a new status that names none. */
  public static String defaultVisibility(Preferences defaults) {
    return defaults.getFollowersOnly()
        ? Entities.PRIVATE
        : defaults.getUnlisted() ? "unlisted" : "public";
  }

  /** Converts a user, as read for a viewer, into a Relationship. */
  public static JsonObject relationship(User user, Relationship own) {
    return object(
        "id",
        id(user.getId()),
        "following",
        user.getFollowedByViewer(),
        "followed_by",
        user.getFollowsViewer(),
        "showing_reblogs",
        user.getFollowedByViewer() && !own.getHideBoosts(),
        "notifying",
        own.getNotify(),
        "languages",
        null,
        "blocking",
        user.getBlockedByViewer(),
        "blocked_by",
        false,
        "muting",
        user.getMutedByViewer(),
        "muting_notifications",
        user.getMutedByViewer() && !user.getMuteKeepsNotifications(),
        "requested",
        user.getRequestedByViewer(),
        "requested_by",
        user.getRequestsViewer(),
        "domain_blocking",
        false,
        "endorsed",
        false,
        "note",
        own.getNote());
  }

  /** Converts a group into an Account. */
  public JsonText groupAccount(Group group) {
    return renderer.account(this, asUser(group), "group", true, "locked", group.getClosed());
  }

  /** Converts the user's role in a group into a Relationship. */
  public static JsonObject membership(Group group) {
    boolean isMember = isMember(group);
    JsonObject relationship =
        relationship(
            User.newBuilder().setId(group.getId()).setFollowedByViewer(isMember).build(),
            Relationship.newBuilder().setNotify(isMember && group.getNotify()).build());
    relationship.addProperty("requested", group.getRole() == GroupRole.REQUESTED);
    return relationship;
  }

  /** Converts a user into a Mention. */
  JsonObject mention(User user) {
    return object(
        "id", id(user.getId()),
        "username", user.getName(),
        "acct", user.getName(),
        "url", url(user));
  }

  /** Converts a user into a description for WebFinger (RFC 7033). */
  public JsonObject webFinger(User user) {
    return object(
        "subject",
        "acct:%s@%s".formatted(user.getName(), origin.replaceFirst("^https?://", "")),
        "aliases",
        List.of(url(user)),
        "links",
        List.of(
            object(
                "rel",
                "http://webfinger.net/rel/profile-page",
                "type",
                "text/html",
                "href",
                url(user))));
  }

  private String url(User user) {
    return origin + "/@" + user.getName();
  }

  private static String date(Timestamp time) {
    return time(time).substring(0, "2026-12-31".length());
  }

  public static boolean isMember(Group group) {
    return group.getRole() == GroupRole.GROUP_MEMBER || group.getRole() == GroupRole.MANAGER;
  }

  /** Returns the fields that a group shares with users, so that both fit into one list. */
  public static User asUser(Group group) {
    return User.newBuilder()
        .setId(group.getId())
        .setName(group.getName())
        .setDisplayName(group.getDisplayName())
        .setAbout(group.getAbout())
        .setCreateTime(group.getCreateTime())
        .setFollowerCount(group.getMemberCount())
        .build();
  }
}
