package parley.frontend.notifications;

import com.google.common.net.UrlEscapers;
import java.util.List;
import java.util.Optional;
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
public record Ring(PushMessage message, String alert, Optional<Profile> from) {
  private static final int BODY_CHARS_MAX = 140;
  private static final int DISPLAY_NAME_CHARS_MAX = 20;
  private static final String MENTION = "mention";
  private static final String QUOTE = "quote";
  private static final String UPDATE = "update";

  static final String REPORT_CLOSED = "report_closed";
  static final String GROUP_JOINED = "group_joined";

  public long index() {
    return message.id();
  }

  public boolean isWantedBy(Subscription subscription) {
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
  public static Ring of(Notification notification, Profile actor) {
    NotificationKind row = NotificationKind.of(notification.getKind());
    return row.words.apply(new Words(notification, actor, row.mastodon.type().orElse(MENTION)));
  }

  /** Words a GROUP_JOINED for the member whom somebody else has added. */
  public static Ring added(Notification notification, Profile member) {
    String by = notification.getAbout();
    String group = notification.getGroup();
    return new Words(notification, member, MENTION)
        .official(
            Deed.isHost(by)
                ? Text.of("An operator added you to {group}", group)
                : Text.of("{name} added you to {group}", by, group));
  }

  /** Words an announcement at its version, which is the index of the post or of its correction. */
  public static Ring announcement(long version, Post post, Profile author) {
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
  public static Ring greeting(long index, String user) {
    return own(
        index,
        user,
        Text.of("Notifications are on"),
        Text.of("This device will ring from now on."),
        "/settings?show=notifications",
        "");
  }

  /** Warns that the token of the subscription at this index ends within a day. */
  public static Ring farewell(long index, String user) {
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

  /**
   * What a row of {@link NotificationKind} needs to word a notification.
   *
   * @param alert Mastodon's type, or "mention" for a kind that has none
   */
  record Words(Notification notification, Profile actor, String alert) {
    String name() {
      return label(actor);
    }

    String group() {
      return notification.getGroup();
    }

    /** Returns the manager who acted instead of a sheet's author, or else the author. */
    String organizer() {
      return notification.getAbout().isEmpty() ? name() : notification.getAbout();
    }

    Post post() {
      return notification.getPost();
    }

    Words withAlert(String other) {
      return new Words(notification, actor, other);
    }

    Ring aboutPost(Text title) {
      return ring(title, body(post()), url(post()), "");
    }

    Ring reaction(Text title) {
      return ring(title, body(post()), url(post()), "post " + post().getIndex());
    }

    Ring aboutUser(Text title, String url) {
      return ring(title, cut(actor.getAbout()), url, "");
    }

    Ring message(Text title) {
      TalkMessage message = notification.getMessage();
      Text body =
          body(
              message.getWarning(),
              message.getText(),
              message.getPicturesList(),
              message.getDocumentsCount());
      return ring(title, body, "/messages/" + message.getTalk(), "");
    }

    /** Authors do not follow themselves, so a policy would silence their own polls. */
    Ring pollEnd(Text title) {
      return new Ring(aboutPost(title).message(), alert, Optional.empty());
    }

    Ring aboutSheet(Text title) {
      return forAll(title, body(post()), url(post()));
    }

    /** Adds the options or fields that the notification concerns. */
    Ring aboutSheetParts(Text title) {
      return forAll(title, SheetText.withSubjects(body(post()), notification), url(post()));
    }

    /**
     * Is urgent, and ignores who follows whom: a cancelled match must reach all who have answered.
     */
    Ring forAll(Text title, Text body, String url) {
      return new Ring(
          new PushMessage(notification.getIndex(), alert, title, body, icon(actor), url, "", true),
          alert,
          Optional.empty());
    }

    private Ring ring(Text title, Text body, String url, String topic) {
      boolean isUrgent = alert.equals(MENTION) || alert.equals(QUOTE);
      return new Ring(
          new PushMessage(
              notification.getIndex(), alert, title, body, icon(actor), url, topic, isUrgent),
          alert,
          Optional.of(actor));
    }

    /** A matter of administration does not depend on who follows whom. */
    Ring official(Text title) {
      return new Ring(
          new PushMessage(
              notification.getIndex(),
              MENTION,
              title,
              Text.verbatim(""),
              icon(actor),
              "/notifications",
              "",
              false),
          alert,
          Optional.empty());
    }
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

  static Text cut(String text) {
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

  static String eventsUrl(String group) {
    return "/groups/" + UrlEscapers.urlPathSegmentEscaper().escape(group) + "?show=events";
  }

  static String url(Post post) {
    return url(post.getAuthor()) + "/" + post.getIndex();
  }

  static String url(String user) {
    return "/@" + UrlEscapers.urlPathSegmentEscaper().escape(user);
  }
}
