package parley.client.v1;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A post with its replies, reactions and pictures. Only {@link #post} is abstract, also in later
 * releases. So a program can create such a post as {@code () -> post}.
 */
@FunctionalInterface
public interface PostDetails {

  /**
   * Tells that a post is shown because {@code user} has boosted it.
   *
   * @param index the boost's own position in the timeline
   */
  record Boost(String user, long index, Optional<Instant> time) {}

  /**
   * An attached file. Hosts serve it over HTTP at {@code /v1/posts/INDEX/documents/N} to those who
   * may read the post. N is its position in {@link #documents}.
   */
  record Document(String name, int sizeBytes) {}

  /**
   * Describes the page behind the post's first link. The site chooses the title and the
   * description, so show them as plain text, with the host of the URL.
   */
  record LinkPreview(String url, String title, String description, Optional<Picture> picture) {}

  /**
   * A poll. Posts from a {@link Subscription} have no votes.
   *
   * @param multiple whether a voter may choose several options
   * @param totalsHidden whether the options' counts are withheld until the end
   * @param ownChoices the positions of the options that the viewer chose, from 0
   */
  record Poll(
      List<Option> options,
      boolean multiple,
      boolean totalsHidden,
      Optional<Instant> endTime,
      boolean ended,
      int voterCount,
      List<Integer> ownChoices) {
    /** One possible answer. */
    public record Option(String text, int voteCount) {}
  }

  /**
   * Makes a {@link Poll} a sign-up sheet, whose answers have names.
   *
   * @param notice says who sees the names. The post's text ends with it
   * @param places how many users can choose each option; 0 for any number
   * @param startTime that of the event, like the end time and the location, which may be empty
   */
  record Sheet(
      String notice,
      List<Integer> places,
      Optional<Instant> startTime,
      Optional<Instant> endTime,
      String location) {
    /** Returns the post's text as its author wrote it. */
    public String withoutNotice(String text) {
      return text.replace("\n\n" + notice, "");
    }
  }

  Post post();

  /** Returns the index of the answered post; 0 if this post answers none. */
  default long replyTo() {
    return 0;
  }

  /**
   * Returns the author of the answered post; empty if this post answers none. The answered post may
   * have been deleted since.
   */
  default String replyToAuthor() {
    return "";
  }

  /**
   * Returns how many replies the post has. Posts from a {@link Subscription} have no counts of
   * replies, likes and boosts.
   */
  default int replyCount() {
    return 0;
  }

  default int likeCount() {
    return 0;
  }

  default int boostCount() {
    return 0;
  }

  default int quoteCount() {
    return 0;
  }

  /** Returns the index of the quoted post; 0 for none, or if its author has detached it. */
  default long quoteOf() {
    return 0;
  }

  /**
   * Returns the quoted post as it is now. Empty if {@link #isQuoteHidden}, and for posts from a
   * {@link Subscription}.
   */
  default Optional<PostDetails> quoted() {
    return Optional.empty();
  }

  /** Returns whether the quoted post is deleted, detached, muted or hidden by a block. */
  default boolean isQuoteHidden() {
    return false;
  }

  /** Returns the reactions of the user that this {@link Conversations} belongs to. */
  default Set<Reaction> viewerReactions() {
    return Set.of();
  }

  /** Returns the users that the text mentions. */
  default List<String> mentions() {
    return List.of();
  }

  /** Returns the hashtags in the text, in lower case and without their #. */
  default List<String> tags() {
    return List.of();
  }

  /**
   * Returns the text that people should see until they ask for the post's own text; empty if there
   * is none.
   */
  default String warning() {
    return "";
  }

  /** Returns whether people should see the pictures only when they ask for them. */
  default boolean isSensitive() {
    return false;
  }

  /**
   * Returns whether the post stays out of public timelines, lists of tags, and searches by other
   * users than its author.
   */
  default boolean isUnlisted() {
    return false;
  }

  /** Returns the language of the text, such as "de" (ISO 639); empty if unknown. */
  default String language() {
    return "";
  }

  /**
   * Returns up to four pictures in the order in which they are shown, or one {@link Picture#clip}.
   */
  default List<Picture> pictures() {
    return List.of();
  }

  /** Returns up to four documents. */
  default List<Document> documents() {
    return List.of();
  }

  default Optional<Poll> poll() {
    return Optional.empty();
  }

  /** Returns what a sign-up sheet adds to the {@link #poll}; empty for an anonymous poll. */
  default Optional<Sheet> sheet() {
    return Optional.empty();
  }

  /** Returns whether an organizer has cancelled the {@link #sheet}. It has then also ended. */
  default boolean isCancelled() {
    return false;
  }

  /** Returns the preview of the first link. A host adds it some seconds after the post. */
  default Optional<LinkPreview> linkPreview() {
    return Optional.empty();
  }

  /** Returns the boost that brought the post here, if one did. */
  default Optional<Boost> boost() {
    return Optional.empty();
  }

  /** Returns when the author last changed the post, by the cluster's clock; empty if never. */
  default Optional<Instant> edited() {
    return Optional.empty();
  }

  /**
   * Returns whether this is a message of a talk, which only a few people may read. Only {@link
   * Talks} and reports have messages.
   */
  default boolean isMessage() {
    return false;
  }

  /**
   * Returns the group whose members alone may read the post; empty for a public post. See {@link
   * ClientOptions#withGroups}.
   */
  default String group() {
    return "";
  }

  /** Returns the id of that group; 0 for a public post. */
  default long groupId() {
    return 0;
  }

  /**
   * Returns the user whose followers alone may read the post; empty for any other post. Such posts
   * need {@link ClientOptions#withGroups}.
   */
  default String followersOf() {
    return "";
  }

  /**
   * Returns whether the post is pinned in its group or to the viewer's own profile; false for posts
   * from a {@link Subscription}.
   */
  default boolean isPinned() {
    return false;
  }

  /**
   * Returns whether an administrator has announced the post to everybody, or a manager to a group.
   */
  default boolean isAnnouncement() {
    return false;
  }

  /** Returns whether the last edit announced the post again. */
  default boolean isCorrected() {
    return false;
  }

  /** Returns the titles of the viewer's filters that match the post, in any context. */
  default List<String> matchedFilters() {
    return List.of();
  }

  /**
   * Returns whether the viewer has muted the post's thread; false for posts from a {@link
   * Subscription}.
   */
  default boolean isThreadMuted() {
    return false;
  }

  /**
   * Returns whether a moderator has closed the thread; false for posts from a {@link Subscription}.
   */
  default boolean isThreadClosed() {
    return false;
  }

  /** Returns who may reply in the thread that this post begins; empty if there is no limit. */
  default Optional<PostPolicy> replyPolicy() {
    return Optional.empty();
  }

  /** Returns who may quote this public post; empty if there is no limit. */
  default Optional<PostPolicy> quotePolicy() {
    return Optional.empty();
  }

  /**
   * Returns whether a {@link #quotePolicy} admits the viewer; false if there is none, and for posts
   * from a {@link Subscription}.
   */
  default boolean viewerMayQuote() {
    return false;
  }
}
