package parley.client.v1;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Lets one user take part in conversations: with threads, reactions, notifications and muting.
 * Replies are posted through an {@link Outbox}.
 *
 * <p>Pages leave out posts by muted users, except {@link #posts}.
 */
public interface Conversations {

  /** Changes which posts a timeline shows. */
  enum Filter {
    /** Also show boosted posts. */
    WITH_BOOSTS,

    /**
     * Leave out replies to strangers from a home timeline, and replies to others from the posts of
     * one user.
     */
    FEWER_REPLIES
  }

  /**
   * One page of the home timeline, newest first.
   *
   * @param next the token of the page with older posts; empty on the last page
   * @param cursor begins a subscription that continues after the newest page
   */
  record Home(List<PostDetails> posts, Optional<String> next, String cursor) {
    public Home {
      posts = List.copyOf(posts);
    }
  }

  /**
   * One page of a post's thread.
   *
   * @param ancestors the posts that lead to the post, oldest first: each answers the one before it.
   *     Only on the first page
   * @param post only on the first page
   * @param replies in reading order: each reply, oldest first, is followed by the replies to it
   * @param next the token of the page with further replies; empty on the last page
   */
  record PostThread(
      List<PostDetails> ancestors,
      Optional<PostDetails> post,
      List<PostDetails> replies,
      Optional<String> next) {
    public PostThread {
      ancestors = List.copyOf(ancestors);
      replies = List.copyOf(replies);
    }
  }

  /**
   * An action of another user that concerns this one.
   *
   * @param index its position in the timeline
   * @param user the user who acted
   * @param post the reply, or the post with the mention; or this user's own post that is liked or
   *     boosted. Empty for {@link Kind#FOLLOWED}
   */
  record Notification(
      long index, Kind kind, String user, Optional<PostDetails> post, Optional<Instant> time) {

    /** The kind of the action. It gets no further values, because programs switch over them. */
    public enum Kind {
      REPLY,
      MENTION,
      LIKED,
      BOOSTED,
      FOLLOWED,

      /** Any other kind. {@link NotificationDetails#matter} may know it. The user may be empty. */
      OTHER
    }
  }

  /**
   * How far the user has read the notifications.
   *
   * @param count how many are unread; 100 stands for more
   * @param newestIndex of the newest unread one; 0 if there is none
   * @param readIndex of the newest one that the user has seen
   */
  record Unread(int count, long newestIndex, long readIndex) {}

  /** Lists the posts of all users that this one follows, newest first. */
  CompletableFuture<Home> homeTimeline(Set<Filter> filters, PageRequest page);

  /**
   * Delivers the home timeline as it grows, oldest first.
   *
   * @param cursor as in {@link ParleyClient#watch}
   */
  Subscription watch(Optional<String> cursor, Set<Filter> filters, ConversationListener listener);

  /** Lists the posts of one user, newest first. */
  CompletableFuture<Page<PostDetails>> posts(String author, Set<Filter> filters, PageRequest page);

  /** Lists the posts of all users, newest first. */
  CompletableFuture<Page<PostDetails>> publicTimeline(PageRequest page);

  /** Finds posts by words, as {@link ParleyClient#search} does. */
  CompletableFuture<Page<PostDetails>> search(String words, String author, PageRequest page);

  /**
   * Finds posts as {@link #search} does, and also understands {@code from:NAME}, {@code from:me},
   * {@code has:media}, {@code is:reply}, and {@code before:}, {@code after:} or {@code
   * during:YYYY-MM-DD} (UTC).
   *
   * @param author only posts by this user; may be empty
   * @param tag only posts with this hashtag; may be empty
   */
  default CompletableFuture<Page<PostDetails>> searchWithOperators(
      String query, String author, String tag, PageRequest page) {
    throw new UnsupportedOperationException("this implementation has no search operators");
  }

  /**
   * Lists all posts with a hashtag, newest first.
   *
   * @param words only posts that also contain all of these; may be empty
   */
  CompletableFuture<Page<PostDetails>> tagged(String tag, String words, PageRequest page);

  /** Finds a post. The result is empty if there is none at this index, or no longer. */
  default CompletableFuture<Optional<PostDetails>> post(long index) {
    throw new UnsupportedOperationException("posts are only found with their threads here");
  }

  /**
   * Returns a post with its thread.
   *
   * @param token empty for the first page; {@link PostThread#next} for further ones
   */
  CompletableFuture<PostThread> thread(long index, String token);

  /** Likes, boosts or bookmarks a post. Returns false if the user had done so before. */
  CompletableFuture<Boolean> add(Reaction reaction, long index);

  /** Takes a reaction back. Returns false if there was none. */
  CompletableFuture<Boolean> remove(Reaction reaction, long index);

  /** Lists the posts that the user likes, boosts or has bookmarked, newest reaction first. */
  CompletableFuture<Page<PostDetails>> reactedPosts(Reaction reaction, PageRequest page);

  /** Lists the users who like or boost a post, newest reaction first. */
  CompletableFuture<Page<String>> reactors(long index, Reaction reaction, PageRequest page);

  /** Lists the posts that quote a post, newest first. Fails until all hosts know quotes. */
  default CompletableFuture<Page<PostDetails>> quotes(long index, PageRequest page) {
    throw new UnsupportedOperationException("this implementation has no quotes");
  }

  /** Removes the user's post from the quoting post at this index, for good. Returns that post. */
  default CompletableFuture<PostDetails> detachQuote(long index) {
    throw new UnsupportedOperationException("this implementation has no quotes");
  }

  /** Lists what others did that concerns the user, newest first. */
  CompletableFuture<Page<Notification>> notifications(PageRequest page);

  /**
   * Lists the oldest notifications after a known one, newest first. The list is empty if there is
   * nothing new.
   */
  CompletableFuture<List<Notification>> notificationsAfter(long index);

  /** Does the same as {@link #notifications}, with the details of each notification. */
  default CompletableFuture<Page<NotificationDetails>> notificationDetails(PageRequest page) {
    throw new UnsupportedOperationException("notifications have no details here");
  }

  /** Does the same as {@link #notificationsAfter}, with the details of each notification. */
  default CompletableFuture<List<NotificationDetails>> notificationDetailsAfter(long index) {
    throw new UnsupportedOperationException("notifications have no details here");
  }

  /** Remembers, for all devices, that the user has seen the notifications up to an index. */
  CompletableFuture<Void> markNotificationsRead(long index);

  /** Tells how many notifications are unread: at once, and then whenever that changes. */
  Subscription watchUnread(Consumer<Unread> listener);

  /** Hides another user from this one. Returns false if that was so before. */
  CompletableFuture<Boolean> mute(String muted);

  /**
   * Does the same for a limited time. The mute then ends by itself.
   *
   * @param time more than 0; it is rounded up to whole seconds
   */
  default CompletableFuture<Boolean> mute(String muted, Duration time) {
    throw new UnsupportedOperationException("mutes have no end here");
  }

  /** Shows a muted user again. Returns false if that user was not muted. */
  CompletableFuture<Boolean> unmute(String muted);

  /** Lists the users that this one has muted, the oldest account first. */
  CompletableFuture<Page<String>> muted(PageRequest page);
}
