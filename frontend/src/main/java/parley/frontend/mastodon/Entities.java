package parley.frontend.mastodon;

import static parley.frontend.mastodon.Json.object;

import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import parley.frontend.pictures.PictureSize;
import parley.frontend.web.JsonBytes;
import parley.proto.v1.Group;
import parley.proto.v1.GroupRole;
import parley.proto.v1.Notification;
import parley.proto.v1.Picture;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.proto.v1.Preferences;
import parley.proto.v1.Reaction;
import parley.proto.v1.Relationship;
import parley.proto.v1.Report;
import parley.proto.v1.Standing;
import parley.proto.v1.Talk;
import parley.proto.v1.TalkMessage;
import parley.proto.v1.User;

/**
 * Converts users, posts, messages and notifications into Mastodon's objects. They have every field,
 * because many apps refuse a whole page if one is missing.
 *
 * @param origin the address of this host's page, such as {@code http://host1:8055}
 * @param users the users in the posts, by name
 */
record Entities(String origin, Map<String, User> users) {
  /** The visibility of messages. */
  static final String DIRECT = "direct";

  /** The visibility of group posts. Apps then offer no boost, and keep replies private. */
  private static final String PRIVATE = "private";

  /** Begins the key of a notification's group, which ends with its id. */
  static final String GROUP = "ungrouped-";

  /** With these two permissions of Mastodon, apps offer the notifications for administrators. */
  private static final int MANAGE_REPORTS = 0x10;

  private static final int MANAGE_USERS = 0x400;

  private String address(Picture picture) {
    return origin + "/media/" + picture.getName();
  }

  /** Converts a picture into a MediaAttachment. */
  JsonObject attachment(Picture picture) {
    PictureSize size = new PictureSize(picture.getWidth(), picture.getHeight());
    return object(
        "id",
        id(picture.getId()),
        "type",
        "image",
        "url",
        address(picture),
        "preview_url",
        address(picture) + "/small",
        "remote_url",
        null,
        "preview_remote_url",
        null,
        "text_url",
        null,
        "meta",
        object("original", size(size), "small", size(size.small())),
        "description",
        picture.getDescription().isEmpty() ? null : picture.getDescription(),
        "blurhash",
        picture.getBlurhash().isEmpty() ? null : picture.getBlurhash());
  }

  private static JsonObject size(PictureSize size) {
    return object(
        "width",
        size.width(),
        "height",
        size.height(),
        "size",
        size.width() + "x" + size.height(),
        "aspect",
        (double) size.width() / size.height());
  }

  /** Converts a user into an Account. */
  JsonObject account(User user) {
    return object(accountFields(user));
  }

  /** Returns the names and values of an Account. They depend only on the user and the origin. */
  Object[] accountFields(User user) {
    String avatar =
        user.hasPicture()
            ? address(user.getPicture()) + "/small"
            : origin + "/avatars/" + user.getName();
    // Apps know by the end of this address that there is no header. They show something else then.
    String header = origin + "/headers/original/missing.png";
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
      false,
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
      List.of(),
      "emojis",
      List.of(),
      "roles",
      isAdministrator(user) ? List.of(role(user)) : List.of()
    };
  }

  private static boolean isAdministrator(User user) {
    return user.getStanding() == Standing.ADMINISTRATOR;
  }

  /**
   * Converts a user's standing into a Role. In Mastodon, -99 is the role of users who have none.
   */
  private static JsonObject role(User user) {
    boolean administers = isAdministrator(user);
    return object(
        "id",
        administers ? "1" : "-99",
        "name",
        administers ? "Administrator" : "",
        "permissions",
        Integer.toString(administers ? MANAGE_REPORTS | MANAGE_USERS : 0),
        "color",
        "",
        "highlighted",
        administers);
  }

  /** Does the same for a user whom the app's user has muted. */
  JsonObject mutedAccount(User user) {
    JsonObject account = account(user);
    String end = user.hasMuteEndTime() ? time(user.getMuteEndTime()) : null;
    account.addProperty("mute_expires_at", end);
    return account;
  }

  /**
   * Does the same for the app's own user. The source has no {@code indexable}: with it, the
   * official Android app offers a switch, and hides that Parley refuses the change.
   */
  JsonObject ownAccount(User user, Preferences defaults) {
    JsonObject account = account(user);
    account.add(
        "source",
        object(
            "privacy",
            defaults.getUnlisted() ? "unlisted" : "public",
            "sensitive",
            false,
            "language",
            defaults.getLanguage().isEmpty() ? null : defaults.getLanguage(),
            "note",
            user.getAbout(),
            "fields",
            List.of(),
            "follow_requests_count",
            0,
            "hide_collections",
            false,
            "discoverable",
            true));
    account.add("role", role(user));
    return account;
  }

  /** Converts a user, as read for a viewer, into a Relationship. */
  static JsonObject relationship(User user, Relationship own) {
    return object(
        "id",
        id(user.getId()),
        "following",
        user.getFollowedByViewer(),
        "followed_by",
        user.getFollowsViewer(),
        "showing_reblogs",
        user.getFollowedByViewer(),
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
        user.getMutedByViewer(),
        "requested",
        false,
        "requested_by",
        false,
        "domain_blocking",
        false,
        "endorsed",
        false,
        "note",
        own.getNote());
  }

  /** Converts a group into an Account. */
  JsonObject groupAccount(Group group) {
    JsonObject account = account(GroupLookup.asUser(group));
    account.addProperty("group", true);
    account.addProperty("locked", group.getClosed());
    return account;
  }

  /** Converts the user's role in a group into a Relationship. */
  static JsonObject membership(Group group) {
    boolean isMember = GroupLookup.isMember(group);
    JsonObject relationship =
        relationship(
            User.newBuilder().setId(group.getId()).setFollowedByViewer(isMember).build(),
            Relationship.newBuilder().setNotify(isMember && group.getNotify()).build());
    relationship.addProperty("requested", group.getRole() == GroupRole.REQUESTED);
    return relationship;
  }

  /** Converts a user into a Mention. */
  private JsonObject mention(User user) {
    return object(
        "id", id(user.getId()),
        "username", user.getName(),
        "acct", user.getName(),
        "url", url(user));
  }

  /** Converts a user into a description for WebFinger (RFC 7033). */
  JsonObject webFinger(User user) {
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

  /** Returns the names of all users in some posts. */
  static Stream<String> names(List<Post> posts) {
    return posts.stream()
        .flatMap(
            post ->
                Stream.concat(
                    Stream.of(post.getAuthor(), post.getBoost().getUser(), post.getReplyToAuthor()),
                    post.getMentionsList().stream()))
        .filter(name -> !name.isEmpty());
  }

  /** Returns the names of all users in a message. */
  static Stream<String> names(TalkMessage message) {
    return Stream.concat(
            Stream.of(message.getAuthor(), message.getReplyToAuthor()),
            message.getPeopleList().stream())
        .filter(name -> !name.isEmpty());
  }

  /** Returns the names of the others in a talk, and those in its last message. */
  static Stream<String> names(Talk talk) {
    return Stream.concat(talk.getPeopleList().stream(), names(talk.getLastMessage()));
  }

  /** Returns the user whom a name means, whichever of its letters are capitals. */
  Optional<String> user(String name) {
    return users.containsKey(name)
        ? Optional.of(name)
        : users.keySet().stream().filter(name::equalsIgnoreCase).findFirst();
  }

  /** Returns the index of a post in a list, which may be that of its boost. */
  static long index(Post post) {
    return post.hasBoost() ? post.getBoost().getIndex() : post.getIndex();
  }

  /** Returns the user who brings a post into a list: its author, or the user who boosts it. */
  static String bringer(Post post) {
    return post.hasBoost() ? post.getBoost().getUser() : post.getAuthor();
  }

  /** Converts posts, and leaves out those whose users are unknown. */
  JsonArray statuses(List<Post> posts) {
    return Json.array(posts.stream().filter(this::isKnown).map(this::status).toList());
  }

  boolean isKnown(Post post) {
    return users.containsKey(post.getAuthor()) && users.containsKey(bringer(post));
  }

  /**
   * Converts a post into a Status. A boost is a Status without a text, with the boosted one in it.
   */
  private JsonObject status(Post post) {
    return post.hasBoost() ? status(boost(post), status(post, null)) : status(post, null);
  }

  /** Returns the empty post that stands for the boost of a post. */
  static Post boost(Post post) {
    return Post.newBuilder()
        .setIndex(index(post))
        .setAuthor(bringer(post))
        .setCreateTime(post.getBoost().getTime())
        .addAllViewerReactions(post.getViewerReactionsList())
        .addAllFiltered(post.getFilteredList())
        .setThreadMuted(post.getThreadMuted())
        .build();
  }

  private JsonObject status(Post post, JsonObject boosted) {
    JsonObject status = object(statusFields(post));
    status.add("account", account(users.get(post.getAuthor())));
    status.add("reblog", boosted);
    return status;
  }

  /**
   * Returns the names and values of a Status, without {@code account} and {@code reblog}. They
   * depend only on the post, the origin, and the ids of the answered and mentioned users.
   */
  Object[] statusFields(Post post) {
    String url = origin + "/@" + post.getAuthor() + "/" + post.getIndex();
    String text = GroupAddress.prepend(post, post.getText());
    List<User> group =
        post.getGroup().isEmpty()
            ? List.of()
            : List.of(User.newBuilder().setId(post.getGroupId()).setName(post.getGroup()).build());
    List<User> mentioned =
        Stream.concat(group.stream(), post.getMentionsList().stream().map(users::get))
            .filter(Objects::nonNull)
            .toList();
    User answered = users.get(post.getReplyToAuthor());
    // The answered author is told of the post, so apps expect a mention, and begin answers with it.
    Set<User> toldOf = new LinkedHashSet<>(group);
    if (answered != null && !answered.getName().equals(post.getAuthor())) {
      toldOf.add(answered);
    }
    toldOf.addAll(mentioned);
    DocumentLinks documents = new DocumentLinks(origin, post);
    return new Object[] {
      "id",
      id(post.getIndex()),
      "created_at",
      time(post.getCreateTime()),
      "content",
      Html.of(
              text,
              origin,
              name ->
                  mentioned.stream().map(User::getName).filter(name::equalsIgnoreCase).findFirst())
          + documents.html(),
      "text",
      text,
      "visibility",
      visibility(post),
      "url",
      url,
      "uri",
      url,
      "sensitive",
      post.getSensitive() || !post.getWarning().isEmpty(),
      "spoiler_text",
      post.getWarning(),
      "media_attachments",
      Lists.transform(post.getPicturesList(), this::attachment),
      "mentions",
      Lists.transform(List.copyOf(toldOf), this::mention),
      "tags",
      Lists.transform(post.getTagsList(), this::tag),
      "emojis",
      List.of(),
      "reblogs_count",
      post.getBoostCount(),
      "favourites_count",
      post.getLikeCount(),
      "replies_count",
      post.getReplyCount(),
      "in_reply_to_id",
      post.getReplyTo() == 0 ? null : id(post.getReplyTo()),
      "in_reply_to_account_id",
      answered == null ? null : id(answered.getId()),
      "poll",
      post.hasPoll() ? poll(post.getIndex(), post.getPoll()) : null,
      "card",
      documents.card(),
      "application",
      null,
      "language",
      post.getLanguage().isEmpty() ? null : post.getLanguage(),
      "edited_at",
      post.hasEditTime() ? time(post.getEditTime()) : null,
      "favourited",
      post.getViewerReactionsList().contains(Reaction.LIKE),
      "reblogged",
      post.getViewerReactionsList().contains(Reaction.BOOST),
      "bookmarked",
      post.getViewerReactionsList().contains(Reaction.BOOKMARK),
      "pinned",
      post.getPinned(),
      "muted",
      post.getThreadMuted(),
      "filtered",
      Lists.transform(
          post.getFilteredList(), match -> FilterEntities.result(match, post.getIndex()))
    };
  }

  /**
   * Converts the poll of the post at an index. While its totals are hidden, each voter counts as
   * one vote.
   */
  static JsonObject poll(long index, Poll poll) {
    boolean isHidden = poll.getTotalsHidden();
    int votes = poll.getOptionsList().stream().mapToInt(Poll.Option::getVoteCount).sum();
    return object(
        "id",
        id(index),
        "expires_at",
        time(poll.getEndTime()),
        "expired",
        poll.getEnded(),
        "multiple",
        poll.getMultiple(),
        "votes_count",
        isHidden ? poll.getVoterCount() : votes,
        "voters_count",
        poll.getVoterCount(),
        "voted",
        poll.getOwnChoicesCount() > 0,
        "own_votes",
        poll.getOwnChoicesList(),
        "options",
        Lists.transform(
            poll.getOptionsList(),
            option ->
                object(
                    "title",
                    option.getText(),
                    "votes_count",
                    isHidden ? null : option.getVoteCount())),
        "emojis",
        List.of());
  }

  static String visibility(Post post) {
    if (!post.getGroup().isEmpty()) {
      return PRIVATE;
    }
    return post.getUnlisted() ? "unlisted" : "public";
  }

  /** Returns the boosted Status, or this one if it is no boost. */
  static JsonObject unboosted(JsonObject status) {
    return status.get("reblog") instanceof JsonObject boosted ? boosted : status;
  }

  /** Converts a Status into the StatusEdit for its present version. */
  static JsonObject version(JsonObject found) {
    JsonObject status = unboosted(found);
    JsonObject version =
        Json.part(
            status,
            "content",
            "spoiler_text",
            "sensitive",
            "account",
            "media_attachments",
            "emojis");
    boolean isEdited = !status.get("edited_at").isJsonNull();
    version.add("created_at", status.get(isEdited ? "edited_at" : "created_at"));
    if (status.get("poll") instanceof JsonObject poll) {
      version.add("poll", poll);
    }
    return version;
  }

  /** Converts messages, and leaves out those whose authors are unknown. */
  JsonArray messages(List<TalkMessage> messages) {
    return Json.array(messages.stream().filter(this::isKnown).map(this::status).toList());
  }

  private boolean isKnown(TalkMessage message) {
    return users.containsKey(message.getAuthor());
  }

  /**
   * Converts a message into a Status. Its people stand before its text and in its mentions, because
   * apps begin an answer with these. It answers the post that it refers to, or else the first
   * message of its talk.
   */
  private JsonObject status(TalkMessage message) {
    List<String> people = message.getPeopleList().stream().filter(users::containsKey).toList();
    long first = message.getTalk() == message.getIndex() ? 0 : message.getTalk();
    Post post =
        Post.newBuilder()
            .setIndex(message.getIndex())
            .setAuthor(message.getAuthor())
            .setCreateTime(message.getCreateTime())
            .setText(AddressedText.join(people, message.getText()))
            .addAllMentions(people)
            .setWarning(message.getWarning())
            .addAllPictures(message.getPicturesList())
            .addAllDocuments(message.getDocumentsList())
            .setSensitive(message.getSensitive())
            .setLanguage(message.getLanguage())
            .addAllFiltered(message.getFilteredList())
            .setThreadMuted(message.getThreadMuted())
            .setReplyTo(message.getReplyTo() == 0 ? first : message.getReplyTo())
            .setReplyToAuthor(message.getReplyToAuthor())
            .build();
    JsonObject status = status(post, null);
    String url = origin + "/messages/" + message.getIndex();
    status.addProperty("url", url);
    status.addProperty("uri", url);
    status.addProperty("visibility", DIRECT);
    // The author of a post that it refers to may be none of its people.
    status.add("mentions", Json.array(people.stream().map(users::get).map(this::mention).toList()));
    return status;
  }

  /**
   * Converts a talk into a Conversation. If the user is left alone in it, it has the user's own
   * account, because apps need one.
   */
  JsonObject conversation(Talk talk, String self) {
    List<String> others = talk.getPeopleList().stream().filter(users::containsKey).toList();
    return object(
        "id",
        id(talk.getId()),
        "unread",
        talk.getUnread(),
        "accounts",
        (others.isEmpty() ? List.of(self) : others)
            .stream().map(users::get).filter(Objects::nonNull).map(this::account).toList(),
        "last_status",
        isKnown(talk.getLastMessage()) ? status(talk.getLastMessage()) : null);
  }

  /**
   * Converts posts into Announcements, and leaves out those whose authors are unknown.
   *
   * @param dismissed the indexes of those that the user has read
   */
  JsonArray announcements(List<Post> posts, List<Long> dismissed) {
    return Json.array(
        posts.stream()
            .filter(this::isKnown)
            .map(post -> announcement(post, dismissed.contains(post.getIndex())))
            .toList());
  }

  /** An Announcement has no warning and no attachments. So it leads to a post that has them. */
  private JsonObject announcement(Post post, boolean isRead) {
    JsonObject status = status(post);
    String link = "\n" + status.get("url").getAsString();
    String text =
        !post.getWarning().isEmpty()
            ? post.getWarning() + link
            : post.getText()
                + (post.getPicturesCount() + post.getDocumentsCount() > 0 || post.hasPoll()
                    ? link
                    : "");
    return object(
        "id", status.get("id"),
        "content", Html.of(GroupAddress.prepend(post, text.strip()), origin, this::user),
        "starts_at", null,
        "ends_at", null,
        "all_day", false,
        "published_at", status.get("created_at"),
        "updated_at", version(status).get("created_at"),
        "read", isRead,
        "mentions", status.get("mentions"),
        "statuses", List.of(),
        "tags", status.get("tags"),
        "emojis", List.of(),
        "reactions", List.of());
  }

  /**
   * Converts a hashtag into a Tag that is the same for all readers, and so lacks {@code following}.
   */
  JsonObject tag(String name) {
    return object(
        "name",
        name,
        "url",
        origin + "/tags/" + URLEncoder.encode(name, StandardCharsets.UTF_8),
        "history",
        List.of());
  }

  /** Converts a report into Mastodon's. Its category and its rules are part of its text. */
  JsonObject report(Report report, User reported) {
    return object(
        "id",
        id(report.getIndex()),
        "action_taken",
        false,
        "action_taken_at",
        null,
        "category",
        report.getRulesCount() == 0 ? "other" : "violation",
        "comment",
        report.getText(),
        "forwarded",
        false,
        "created_at",
        time(report.getCreateTime()),
        "status_ids",
        report.getPostsList().stream().map(post -> id(post.getIndex())).toList(),
        "rule_ids",
        report.getRulesCount() == 0
            ? null
            : report.getRulesList().stream().map(String::valueOf).toList(),
        "target_account",
        account(reported));
  }

  /**
   * Converts notifications, and leaves out those whose users are unknown. A report outlasts its
   * users.
   *
   * @param reports by index. Any other report is shown without its text and its posts
   */
  JsonArray notifications(List<Notification> notifications, Map<Long, Report> reports) {
    return Json.array(
        notifications.stream()
            .filter(
                each ->
                    each.getKind() == Notification.Kind.REPORTED
                        || users.containsKey(each.getUser()))
            .filter(each -> !each.hasPost() || isKnown(each.getPost()))
            .map(each -> notification(each, reports))
            .toList());
  }

  private JsonObject notification(Notification notification, Map<Long, Report> reports) {
    JsonObject entity =
        object(
            "id", id(notification.getIndex()),
            "group_key", GROUP + notification.getIndex(),
            "type", type(notification.getKind()),
            "created_at", time(notification.getTime()),
            "account", account(orDeleted(notification.getUser())));
    if (notification.hasPost()) {
      entity.add("status", status(notification.getPost()));
    } else if (notification.hasMessage()) {
      entity.add("status", status(notification.getMessage()));
    }
    if (notification.getKind() == Notification.Kind.REPORTED) {
      long index = notification.getIndex();
      Report bare =
          Report.newBuilder().setIndex(index).setCreateTime(notification.getTime()).build();
      entity.add(
          "report", report(reports.getOrDefault(index, bare), orDeleted(notification.getAbout())));
    }
    return entity;
  }

  /**
   * Returns a user, or a placeholder with a negative id, which no user has. The id depends on the
   * name, because apps and grouped notifications keep one account for each id.
   */
  private User orDeleted(String name) {
    long id = Hashing.farmHashFingerprint64().hashUnencodedChars(name).asLong() | Long.MIN_VALUE;
    return users.getOrDefault(
        name,
        User.newBuilder().setId(id).setName(name).setDisplayName(name + " (deleted)").build());
  }

  /** Returns Mastodon's name for a kind of notifications. */
  static String type(Notification.Kind kind) {
    return switch (kind) {
      case REPLY, MENTION, MESSAGE -> "mention";
      case LIKED -> "favourite";
      case BOOSTED -> "reblog";
      case POSTED -> "status";
      case FOLLOWED -> "follow";
      case WAITS -> "admin.sign_up";
      case REPORTED -> "admin.report";
      case MODERATED, REPORT_CLOSED, GROUP_REQUEST, GROUP_JOINED, KIND_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalArgumentException("Mastodon has no such notifications: " + kind);
    };
  }

  private static String date(Timestamp time) {
    return time(time).substring(0, "2026-12-31".length());
  }

  static String time(Timestamp time) {
    return time(Timestamps.toMillis(time));
  }

  /** Always includes milliseconds, because some apps read no other form. */
  static String time(long ms) {
    return JsonBytes.time(ms);
  }

  /** Ids are texts, because JavaScript would round numbers beyond 2^53. */
  private static String id(long id) {
    return Long.toString(id);
  }
}
