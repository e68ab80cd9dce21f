package parley.client.v1;

import com.google.common.primitives.Ints;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.NewPoll;
import parley.proto.v1.Post.Policy;
import parley.proto.v1.SendMessageRequest;
import parley.proto.v1.StreamPostsRequest;
import parley.proto.v1.UpdatePostRequest;

/** A post to be added to an {@link Outbox}, or the content of an edit or a message. Immutable. */
public final class NewPost {
  // The message is the only list of fields, so each kind of request carries all that it has.
  private final StreamPostsRequest.NewPost content;
  // Concerns pictures, which a stream does not carry.
  private final boolean sensitive;

  private NewPost(StreamPostsRequest.NewPost.Builder content, boolean sensitive) {
    this.content = content.build();
    this.sensitive = sensitive;
  }

  private NewPost with(UnaryOperator<StreamPostsRequest.NewPost.Builder> change) {
    return new NewPost(change.apply(content.toBuilder()), sensitive);
  }

  /** Returns a post with this machine's time that answers no other one. */
  public static NewPost of(String text) {
    return new NewPost(StreamPostsRequest.NewPost.newBuilder().setText(text), false)
        .at(Instant.now());
  }

  /** Returns the same post with another time. Readers see it as the time of the post. */
  public NewPost at(Instant otherTime) {
    return with(post -> post.setAuthorTime(Messages.timestamp(otherTime)));
  }

  /** Returns the same post as an answer to the post at this index. */
  public NewPost inReplyTo(long index) {
    return with(post -> post.setReplyTo(index));
  }

  /**
   * Returns the same post as a quote of the public post at this index; 0 for none. Edits and direct
   * messages ignore it.
   */
  public NewPost quoting(long index) {
    return with(post -> post.setQuoteOf(index));
  }

  /**
   * Returns the same post with a warning. Readers see it in place of the text until they ask for
   * the text.
   */
  public NewPost withWarning(String otherWarning) {
    return with(post -> post.setWarning(otherWarning));
  }

  /** Returns the same post with pictures that readers see only when they ask for them. */
  public NewPost asSensitive() {
    return new NewPost(content.toBuilder(), true);
  }

  /**
   * Returns the same post as one that stays out of public timelines, lists of tags, and searches by
   * other users.
   */
  public NewPost asUnlisted() {
    return with(post -> post.setUnlisted(true));
  }

  /**
   * Returns the same post with a limit on who may reply in its thread. A reply can't have one.
   * Edits and direct messages ignore it.
   */
  public NewPost withReplyPolicy(PostPolicy policy) {
    return with(post -> post.setReplyPolicy(Policy.valueOf(policy.name())));
  }

  /** Does the same for who may quote it, in place of the author's default. */
  public NewPost withQuotePolicy(PostPolicy policy) {
    return with(post -> post.setQuotePolicy(Policy.valueOf(policy.name())));
  }

  /** Returns the same post with the language of its text, such as "de" (ISO 639). */
  public NewPost inLanguage(String otherLanguage) {
    return with(post -> post.setLanguage(otherLanguage));
  }

  /**
   * Returns the same post with a poll. Edits and direct messages ignore it.
   *
   * @param options 2 to 10 different lines of up to 100 characters
   * @param duration from five minutes to 31 days
   * @param multiple whether a voter may choose several options
   */
  public NewPost withPoll(List<String> options, Duration duration, boolean multiple) {
    return with(post ->
        post.setPoll(
            NewPoll.newBuilder()
                .addAllOptions(options)
                .setMultiple(multiple)
                .setDurationSeconds(Ints.saturatedCast(duration.toSeconds()))));
  }

  public String text() {
    return content.getText();
  }

  public Instant time() {
    return Messages.instant(content.getAuthorTime()).orElseThrow();
  }

  /** Returns the index of the answered post; 0 if this post answers none. */
  public long replyTo() {
    return content.getReplyTo();
  }

  /** Returns the warning; empty if there is none. */
  public String warning() {
    return content.getWarning();
  }

  /** Returns whether readers see the pictures only when they ask for them. */
  public boolean isSensitive() {
    return sensitive;
  }

  /** See {@link #asUnlisted}. */
  public boolean isUnlisted() {
    return content.getUnlisted();
  }

  /** Returns the language of the text; empty if unknown. */
  public String language() {
    return content.getLanguage();
  }

  /** Returns the request for an outbox's stream. */
  StreamPostsRequest streamed(long sequence) {
    return StreamPostsRequest.newBuilder()
        .setPost(content.toBuilder().setSequence(sequence))
        .build();
  }

  /** Begins the request for a single call. */
  CreatePostRequest.Builder single(List<Picture> pictures) {
    CreatePostRequest.Builder request =
        Messages.copy(content, CreatePostRequest.newBuilder()).setSensitive(sensitive);
    for (Picture picture : pictures) {
      request.addPicturesBuilder().setId(picture.id()).setDescription(picture.description());
    }
    return request;
  }

  /** Begins the request that gives another post this content. */
  UpdatePostRequest.Builder edit(List<Picture> pictures) {
    return Messages.copy(single(pictures), UpdatePostRequest.newBuilder());
  }

  /** Begins the request that sends this content as a message. */
  SendMessageRequest.Builder message(List<Picture> pictures) {
    return Messages.copy(single(pictures), SendMessageRequest.newBuilder());
  }
}
