package parley.frontend.v1.push;

import parley.frontend.i18n.Text;

/**
 * Something that a member has not read, with the title of its push notification.
 *
 * @param timeMs cluster time in milliseconds since 1970
 * @param text the text of an announcement or the title of a cancelled sheet, or its content
 *     warning. It is empty for other kinds, because a mail cannot be erased
 * @param path the page that shows the item
 */
public record NewsItem(Kind kind, long index, long timeMs, Text title, String text, String path) {
  /** In order of importance. */
  public enum Kind {
    COMMUNITY_ANNOUNCEMENT,
    GROUP_ANNOUNCEMENT,
    MESSAGE,
    /** Also a reply, a quote, and news of a sign-up sheet. */
    MENTION;

    public boolean isAnnouncement() {
      return this == COMMUNITY_ANNOUNCEMENT || this == GROUP_ANNOUNCEMENT;
    }
  }
}
