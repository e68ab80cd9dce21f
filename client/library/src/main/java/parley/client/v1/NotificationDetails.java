package parley.client.v1;

import java.util.List;
import java.util.Optional;
import parley.client.v1.Conversations.Notification;

/**
 * A notification with what it tells about the {@link Community}. Only {@link #notification} is
 * abstract, also in later releases.
 */
@FunctionalInterface
public interface NotificationDetails {

  /** What has happened in the community. Later releases may add values. */
  enum Matter {
    /** For administrators: the user has signed up, and waits for approval. */
    WAITS,

    /** For administrators: the user has made a report. It has the notification's index. */
    REPORTED,

    /** An administrator has deleted a post of the notified user. The acting user is empty. */
    MODERATED,
    /** For managers: the user asks to join a group. */
    GROUP_REQUEST,
    /**
     * For managers: the user has joined a group by an invitation, or was added by an administrator.
     * Users also get it when somebody else adds them.
     */
    GROUP_JOINED,
    /** The user asks to follow the notified user. */
    FOLLOW_REQUEST,
    /**
     * An administrator has removed the notified user's second factors. The acting user is empty.
     */
    SECOND_FACTORS_RESET,
    /** The user asks for an answer on the post's sign-up sheet. */
    SHEET_REMINDER,
    /** The user has changed the post's sheet, which the notified user has answered. */
    SHEET_CHANGED,
    /** Such a sheet of the user was deleted. There is no post. */
    SHEET_DELETED,
    /** The post's sheet is cancelled. */
    SHEET_CANCELLED,
    /** The notified user's answer was removed from the post's sheet. */
    SHEET_ANSWER_REMOVED,
    /** For its author: a limited place on the post's sheet has become free. */
    SHEET_PLACE_FREED,
    /** For administrators: the hosts have {@link #problems}, or all is well again. */
    SERVER_HEALTH,
    /** The notified user has waited, and now has a place on the post's sheet. */
    SHEET_PLACE_GIVEN,
    /** For a group's managers: a series has stopped, because the user can no longer post there. */
    SERIES_STOPPED,
    /** For a group's members: dates of a series of the user were added, moved or removed. */
    SERIES_CHANGED,
    /** An organizer has answered for the notified user on the post's sheet. */
    SHEET_ANSWER_GIVEN
  }

  Notification notification();

  /** Returns what has happened, if this release knows more than {@link Notification.Kind#OTHER}. */
  default Optional<Matter> matter() {
    return Optional.empty();
  }

  /** Returns the number of the rule that an administrator has named; 0 for none. */
  default int rule() {
    return 0;
  }

  /**
   * Returns the reported user, the administrator who added a group member, or the manager who acted
   * instead of a sheet's author; otherwise empty.
   */
  default String about() {
    return "";
  }

  /** Returns a line in English for each host with a lasting problem; otherwise empty. */
  default List<String> problems() {
    return List.of();
  }

  /**
   * Returns each place that the notified user or one of her people has got from a waiting list,
   * such as "Drive" or "Mia: Drive"; otherwise empty.
   */
  default List<String> placesGiven() {
    return List.of();
  }

  /** Returns the group in which it happened; empty for none. */
  default String group() {
    return "";
  }
}
