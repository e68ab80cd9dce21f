package parley.frontend.v1.notifications;

import java.util.List;
import java.util.Map;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.personal.PersonalRules;
import parley.log.PostingKind;
import parley.proto.v1.Filter;
import parley.proto.v1.FilterMatch;
import parley.proto.v1.Notification;
import parley.proto.v1.Post;
import parley.proto.v1.TalkMessage;

/**
 * Applies a user's filters, muted threads and post alerts alike to lists, unread counts and push
 * notifications.
 */
record NotificationRules(String user, PersonalRules rules) {

  /** Selects the user's notifications, as far as they pass a filter. Ask with the user's mutes. */
  PostingPage select(int userId, NotificationFilter filter, int size) {
    Map<Integer, Long> alerts =
        filter.wants(Notification.Kind.POSTED) ? rules.postAlerts() : Map.of();
    return new PostingPage(List.of(PostingKind.NOTICES.key(userId)), size)
        .where(posting -> filter.matches(posting) && isListed(posting) && filter.admit(posting))
        .options(lookup ->
            filter
                .narrow(rules.hasMutedThreads() ? lookup.withRoots() : lookup)
                .postAlerts(alerts));
  }

  private boolean isListed(Posting posting) {
    // A post from elsewhere is an announcement, which nothing hides.
    if (posting.post().isEmpty() || posting.source() == PostingPage.Source.OTHERS) {
      return true;
    }
    Post post = posting.post().get();
    return (posting.source() != PostingPage.Source.POST_ALERTS || isAlerted(post))
        && !rules.isMutedAt(posting.root(), posting.index())
        && !has(matches(post), Filter.Action.HIDE);
  }

  /**
   * An alert for a user omits replies to others. One for a group covers all posts of the other
   * members.
   */
  private boolean isAlerted(Post post) {
    if (!post.getFollowersOf().isEmpty() && !post.getFollowersOf().equals(post.getAuthor())) {
      return false;
    }
    return post.getGroup().isEmpty()
        ? post.getReplyTo() == 0 || post.getReplyToAuthor().equals(post.getAuthor())
        : !post.getAuthor().equals(user);
  }

  /**
   * Judges a direct message of a finished page. Leaving it out earlier could make the page skip
   * other talks.
   */
  boolean keeps(Notification notification) {
    TalkMessage message = notification.getMessage();
    return !rules.isMutedAt(message.getTalk(), message.getIndex())
        && !has(message.getFilteredList(), Filter.Action.HIDE);
  }

  /** A push notification would show the text that a filter's warning covers. */
  boolean isPushed(Notification notification) {
    return keeps(notification)
        && !has(
            notification.hasPost()
                ? matches(notification.getPost())
                : notification.getMessage().getFilteredList(),
            Filter.Action.WARN);
  }

  private List<FilterMatch> matches(Post post) {
    return post.getAuthor().equals(user) ? List.of() : rules.match(post);
  }

  private static boolean has(List<FilterMatch> matches, Filter.Action action) {
    return matches.stream()
        .map(FilterMatch::getFilter)
        .anyMatch(filter ->
            filter.getAction() == action
                && filter.getContextsList().contains(Filter.Context.NOTIFICATIONS));
  }
}
