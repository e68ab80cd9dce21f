package parley.frontend.v1.push;

import com.google.common.net.UrlEscapers;
import java.util.List;
import java.util.Optional;
import parley.frontend.i18n.HealthText;
import parley.frontend.i18n.SheetNotice;
import parley.frontend.i18n.SheetText;
import parley.frontend.i18n.Text;
import parley.frontend.push.PushMessage;
import parley.frontend.push.Subscription;
import parley.log.Deed;
import parley.log.Picture;
import parley.proto.store.Profile;
import parley.proto.v1.Notification;
import parley.proto.v1.Post;
import parley.proto.v1.TalkMessage;

/**
 * One reason for a phone to ring, with the words that people read.
 *
 * @param alert the name by which a subscription asks for it; empty if it always rings
 * @param from the user whom a policy judges; empty if only the policy "none" silences it
 */
record Ring(PushMessage message, String alert, Optional<Profile> from) {
  private static final int BODY_CHARS_MAX = 140;
  private static final int DISPLAY_NAME_CHARS_MAX = 20;
  private static final String MENTION = "mention";
  private static final String QUOTE = "quote";
  private static final String UPDATE = "update";
  private static final String FAVOURITE = "favourite";
  private static final String REBLOG = "reblog";
  private static final String FOLLOW = "follow";
  private static final String REPORT_CLOSED = "report_closed";
  private static final String GROUP_JOINED = "group_joined";

  long index() {
    return message.id();
  }

  boolean isWantedBy(Subscription subscription) {
    if (alert.isEmpty()) {
      return true;
    }
    return isAmong(subscription.alerts())
        && switch (subscription.policy()) {
          case "none" -> false;
          case "followed" -> from.map(Profile::getFollowedByViewer).orElse(true);
          case "follower" -> from.map(Profile::getFollowsViewer).orElse(true);
          default -> true;
        };
  }

  /**
   * Apps know only Mastodon's alerts, so a join counts as a mention unless the subscription decides
   * about it. Only the web UI asks for closed reports, in one switch with mentions and quotes. Many
   * subscriptions lack "update", so a changed sheet also counts as a mention.
   */
  private boolean isAmong(List<String> alerts) {
    return alerts.contains(alert)
        || alert.equals(UPDATE) && alerts.contains(MENTION)
        || alert.equals(QUOTE) && alerts.contains(REPORT_CLOSED)
        || alert.equals(GROUP_JOINED)
            && alerts.contains(MENTION)
            && !alerts.contains("no_group_joined");
  }

  /**
   * Words a notification.
   *
   * @param actor the user who has acted, as the notified user sees them. For a moderated post, the
   *     notified user
   */
  static Ring of(Notification notification, Profile actor) {
    String group = notification.getGroup();
    String name = label(actor);
    Words words = new Words(notification.getIndex(), actor);
    Post post = notification.getPost();
    String organizer = notification.getAbout().isEmpty() ? name : notification.getAbout();
    return switch (notification.getKind()) {
      case REPLY ->
          words.mention(
              group.isEmpty()
                  ? Text.of("{name} replied to you", name)
                  : Text.of("{name} replied to you in {group}", name, group),
              post);
      case MENTION ->
          words.mention(
              group.isEmpty()
                  ? Text.of("{name} mentioned you", name)
                  : Text.of("{name} mentioned you in {group}", name, group),
              post);
      case QUOTED ->
          words.ring(QUOTE, Text.of("{name} quoted your post", name), body(post), url(post), "");
      case MESSAGE -> words.message(notification.getMessage());
      case LIKED ->
          words.reaction(
              FAVOURITE,
              group.isEmpty()
                  ? Text.of("{name} liked your post", name)
                  : Text.of("{name} liked your post in {group}", name, group),
              post);
      case BOOSTED -> words.reaction(REBLOG, Text.of("{name} boosted your post", name), post);
      case POSTED ->
          words.ring(
              "status",
              group.isEmpty()
                  ? Text.of("{name} posted", name)
                  : Text.of("{name} posted in {group}", name, group),
              body(post),
              url(post),
              "");
      case FOLLOWED -> words.follow();
      case FOLLOW_REQUEST ->
          words.ring(
              "follow_request",
              Text.of("{name} asked to follow you", name),
              cut(actor.getAbout()),
              "/follow-requests",
              "");
      case POLL_CLOSED -> words.pollEnd(post);
      case SHEET_REMINDER ->
          words.mention(Text.of("{name} is waiting for your answer", organizer), post);
      case SHEET_CHANGED ->
          words.forAll(
              UPDATE,
              Text.of("{name} changed a sign-up", organizer),
              SheetText.withSubjects(body(post), notification),
              url(post));
      case SHEET_CANCELLED ->
          words.forAll(
              UPDATE,
              Text.of("{name} cancelled a sign-up", organizer),
              cut(SheetText.title(post)),
              url(post));
      case SHEET_ANSWER_REMOVED ->
          words.forAll(
              MENTION,
              Text.of("{name} removed your answer from a sign-up", organizer),
              body(post),
              url(post));
      case SHEET_PLACE_FREED ->
          words.forAll(
              MENTION,
              SheetText.vacancy(notification),
              SheetText.withSubjects(body(post), notification),
              url(post));
      case SHEET_PLACE_GIVEN ->
          words.forAll(MENTION, SheetText.placeGiven(), body(post), url(post));
      case SERIES_STOPPED ->
          words.forAll(
              MENTION,
              SheetText.seriesStopped(name),
              Text.verbatim(group),
              "/groups/"
                  + UrlEscapers.urlPathSegmentEscaper().escape(notification.getGroup())
                  + "?show=events");
      case SHEET_DELETED ->
          words.forAll(MENTION, SheetText.deleted(name), Text.verbatim(group), "/notifications");
      case SCHEDULE_FAILED ->
          words.official(MENTION, Text.of("A scheduled post was not published"));
      case SERVER_HEALTH ->
          words.forAll(
              MENTION,
              HealthText.title(notification),
              cut(String.join("; ", notification.getProblemsList())),
              "/cluster");
      case WAITS -> words.official("admin.sign_up", Text.of("{name} wants to join", name));
      case REPORTED ->
          words.official(
              "admin.report", Text.of("{name} reported {other}", name, notification.getAbout()));
      // Apps could not load this notification, so it has an alert that they do not subscribe to.
      case REPORT_CLOSED -> words.official(REPORT_CLOSED, Text.of("Your report was reviewed"));
      case MODERATED ->
          words.official(
              MENTION,
              group.isEmpty()
                  ? Text.of("An administrator deleted a post of yours")
                  : Text.of("A post of yours in {group} was deleted", group));
      case SECOND_FACTORS_RESET ->
          words.official(MENTION, Text.of("An administrator removed your second factor"));
      case GROUP_REQUEST ->
          words.official(MENTION, Text.of("{name} wants to join {group}", name, group));
      case GROUP_JOINED ->
          notification.getAbout().isEmpty()
              ? words.official(GROUP_JOINED, Text.of("{name} joined {group}", name, group))
              : words.official(MENTION, Text.of("{name} was added to {group}", name, group));
      case KIND_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalArgumentException("notification %d has no kind".formatted(words.index));
    };
  }

  /** Words a GROUP_JOINED for the member whom somebody else has added. */
  static Ring added(Notification notification, Profile member) {
    String by = notification.getAbout();
    String group = notification.getGroup();
    return new Words(notification.getIndex(), member)
        .official(
            MENTION,
            Deed.isHost(by)
                ? Text.of("An operator added you to {group}", group)
                : Text.of("{name} added you to {group}", by, group));
  }

  /** Words an announcement at its version, which is the index of the post or of its correction. */
  static Ring announcement(long version, Post post, Profile author) {
    Text title = announcementTitle(post, label(author));
    return always(
        new PushMessage(version, MENTION, title, body(post), icon(author), url(post), "", true));
  }

  private static Text announcementTitle(Post post, String name) {
    String group = post.getGroup();
    if (post.getCorrected()) {
      return group.isEmpty()
          ? Text.of("Updated announcement from {name}", name)
          : Text.of("Updated announcement from {name} in {group}", name, group);
    }
    return group.isEmpty()
        ? Text.of("Announcement from {name}", name)
        : Text.of("Announcement from {name} in {group}", name, group);
  }

  /** Shows that the subscription at this index works. */
  static Ring greeting(long index, String user) {
    return own(
        index,
        user,
        Text.of("Notifications are on"),
        Text.of("This device will ring from now on."),
        "/settings?show=notifications",
        "");
  }

  /** Warns that the token of the subscription at this index ends within a day. */
  static Ring farewell(long index, String user) {
    Text body = Text.of("Sign in again, or this phone will stay silent from tomorrow on.");
    return own(
        index, user, Text.of("Your sign-in ends soon"), body, "/settings", "sign-in " + user);
  }

  private static Ring own(
      long index, String user, Text title, Text body, String address, String topic) {
    return always(new PushMessage(index, MENTION, title, body, letter(user), address, topic, true));
  }

  private static Ring always(PushMessage message) {
    return new Ring(message, "", Optional.empty());
  }

  /** Words what one user has done at one index. */
  private record Words(long index, Profile actor) {
    Ring mention(Text title, Post post) {
      return ring(MENTION, title, body(post), url(post), "");
    }

    Ring message(TalkMessage message) {
      Text body =
          body(
              message.getWarning(),
              message.getText(),
              message.getPicturesList(),
              message.getDocumentsCount());
      return ring(
          MENTION,
          Text.of("{name} sent you a message", label(actor)),
          body,
          "/messages/" + message.getTalk(),
          "");
    }

    Ring reaction(String type, Text title, Post post) {
      return ring(type, title, body(post), url(post), topic(post));
    }

    Ring pollEnd(Post post) {
      Text title =
          post.getPoll().hasSheet() ? Text.of("A sign-up has ended") : Text.of("A poll has ended");
      Ring ring = ring("poll", title, body(post), url(post), "");
      // Authors do not follow themselves, so a policy would silence their own polls.
      return new Ring(ring.message(), ring.alert(), Optional.empty());
    }

    /**
     * Is urgent, and ignores who follows whom: a cancelled match must reach all who have answered.
     */
    Ring forAll(String type, Text title, Text body, String url) {
      return new Ring(
          new PushMessage(index, type, title, body, icon(actor), url, "", true),
          type,
          Optional.empty());
    }

    Ring follow() {
      return ring(
          FOLLOW,
          Text.of("{name} followed you", label(actor)),
          cut(actor.getAbout()),
          url(actor.getName()),
          "");
    }

    private Ring ring(String type, Text title, Text body, String url, String topic) {

      return new Ring(
          new PushMessage(
              index,
              type,
              title,
              body,
              icon(actor),
              url,
              topic,
              type.equals(MENTION) || type.equals(QUOTE)),
          type,
          Optional.of(actor));
    }

    /** A matter of administration does not depend on who follows whom. */
    Ring official(String alert, Text title) {
      return new Ring(
          new PushMessage(
              index, MENTION, title, Text.verbatim(""), icon(actor), "/notifications", "", false),
          alert,
          Optional.empty());
    }
  }

  private static String topic(Post post) {
    return "post " + post.getIndex();
  }

  private static Text body(Post post) {
    return body(
        post.getWarning(),
        SheetNotice.written(post),
        post.getPicturesList(),
        post.getDocumentsCount());
  }

  /** A warning stands in place of the text, because everybody sees a phone's locked screen. */
  private static Text body(
      String warning, String text, List<parley.proto.v1.Picture> pictures, int documents) {
    if (!warning.isEmpty()) {
      return cut(warning);
    } else if (text.isBlank() && !pictures.isEmpty()) {
      if (pictures.get(0).hasClip()) {
        return pictures.get(0).getClip().getSoundOnly()
            ? Text.of("A sound file")
            : Text.of("A video");
      }
      return pictures.size() == 1
          ? Text.of("A picture")
          : Text.of("more than one|{count} pictures", pictures.size());
    } else if (text.isBlank() && documents > 0) {
      return documents == 1
          ? Text.of("A document")
          : Text.of("more than one|{count} documents", documents);
    }
    return cut(text);
  }

  private static Text cut(String text) {
    return Text.verbatim(truncate(text, BODY_CHARS_MAX));
  }

  private static String truncate(String text, int codePoints) {
    return text.codePointCount(0, text.length()) <= codePoints
        ? text
        : text.substring(0, text.offsetByCodePoints(0, codePoints - 1)) + "…";
  }

  /** Anybody can choose any display name, so it must not push the username off a phone's screen. */
  private static String label(Profile user) {
    String displayName = user.getDisplayName();
    return displayName.isBlank()
        ? user.getName()
        : "%s (@%s)".formatted(truncate(displayName, DISPLAY_NAME_CHARS_MAX), user.getName());
  }

  private static String icon(Profile user) {
    Picture picture = Picture.of(user.getPicture());
    return picture.isNone() ? letter(user.getName()) : "/media/" + picture.name() + "/small";
  }

  private static String letter(String user) {
    return "/avatars/" + UrlEscapers.urlPathSegmentEscaper().escape(user);
  }

  private static String url(Post post) {
    return url(post.getAuthor()) + "/" + post.getIndex();
  }

  private static String url(String user) {
    return "/@" + UrlEscapers.urlPathSegmentEscaper().escape(user);
  }
}
