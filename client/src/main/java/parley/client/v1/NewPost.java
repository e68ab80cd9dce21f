package parley.client.v1;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.time.Instant;
import java.util.Objects;
import java.util.function.UnaryOperator;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.StreamPostsRequest;

/** A post to be added to an {@link Outbox}. Immutable. */
public final class NewPost {
  // The message is the only list of fields, so both kinds of request carry all of them.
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

  /** Returns the same post with the language of its text, such as "de" (ISO 639). */
  public NewPost inLanguage(String otherLanguage) {
    return with(post -> post.setLanguage(otherLanguage));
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

  /** Begins the request for a single call. It has the same fields under other numbers. */
  CreatePostRequest.Builder single() {
    CreatePostRequest.Builder request = CreatePostRequest.newBuilder().setSensitive(sensitive);
    content.getAllFields().forEach((field, value) -> request.setField(namesake(field), value));
    return request;
  }

  private static FieldDescriptor namesake(FieldDescriptor field) {
    return Objects.requireNonNull(
        CreatePostRequest.getDescriptor().findFieldByName(field.getName()),
        () -> "CreatePostRequest lacks " + field.getName());
  }
}
