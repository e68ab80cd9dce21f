package parley.frontend.v1.writing;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import java.util.List;
import java.util.Optional;
import parley.frontend.call.InvalidInput;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.RequestIds;
import parley.log.Command;
import parley.log.ContentId;
import parley.log.More;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.CreatePostRequest.ShownPicture;
import parley.proto.v1.NewDocument;
import parley.proto.v1.NewPoll;
import parley.proto.v1.SendMessageRequest;
import parley.proto.v1.StreamPostsRequest.NewPost;
import parley.proto.v1.UpdatePostRequest;

/**
 * The content of a post, an edit or a message, from any request. {@link PostPipeline} validates and
 * completes it. Immutable.
 *
 * @param path the path of the request's fields in errors, such as "post."
 * @param more the additions to the text, at first only the request's plain fields
 * @param request tells which plain fields the author has set, so that no default overrides them
 */
public record Draft(
    String path,
    String author,
    String text,
    More more,
    Message request,
    Attachments attachments,
    Audience audience,
    Origin origin) {
  /** What the request adds to the text, before it is looked up. */
  record Attachments(
      List<ShownPicture> pictures, List<NewDocument> documents, Optional<NewPoll> poll) {
    boolean isEmpty() {
      return pictures.isEmpty() && documents.isEmpty() && poll.isEmpty();
    }
  }

  /** The readers that the request names. The group is empty for none. */
  record Audience(String group, boolean followersOnly, boolean announce) {
    static final Audience NONE = new Audience("", false, false);

    boolean isPublic() {
      return group.isEmpty() && !followersOnly;
    }
  }

  /** What identifies a draft across retries, and the time of its author's clock. */
  record Origin(Optional<String> requestId, Command.PostKey key, Optional<Timestamp> time) {
    /** Each request_id stands for a writer that writes only once. */
    static Origin of(String namespace, String requestId, Optional<Timestamp> time) {
      var key = new Command.PostKey(RequestIds.writer(namespace + requestId), 1);
      return new Origin(Optional.of(requestId), key, time);
    }
  }

  /** Parses a post for a group, for followers, or with neither for everybody. */
  public static Draft of(CreatePostRequest post, String group, boolean followersOnly) {
    return new Draft(
        "",
        post.getAuthor(),
        post.getText(),
        More.NONE.withPlainFieldsOf(post),
        post,
        new Attachments(
            post.getPicturesList(), post.getDocumentsList(), when(post.hasPoll(), post.getPoll())),
        new Audience(group, followersOnly, post.getAnnounce()),
        Origin.of("", post.getRequestId(), when(post.hasAuthorTime(), post.getAuthorTime())));
  }

  /** Parses a post of a stream. */
  public static Draft of(NewPost post, String author, long writer) {
    if (post.getPoll().hasSheet()) {
      throw new InvalidInput(
          "post.poll.sheet", "a stream can't post a sign-up sheet: use CreatePost");
    }
    var key = new Command.PostKey(writer, post.getSequence());
    return new Draft(
        "post.",
        author,
        post.getText(),
        More.NONE.withPlainFieldsOf(post),
        post,
        new Attachments(List.of(), List.of(), when(post.hasPoll(), post.getPoll())),
        Audience.NONE,
        new Origin(Optional.empty(), key, when(post.hasAuthorTime(), post.getAuthorTime())));
  }

  /** Parses an edit, which has no key. */
  public static Draft of(UpdatePostRequest edit) {
    return new Draft(
        "",
        edit.getAuthor(),
        edit.getText(),
        More.NONE.withPlainFieldsOf(edit),
        edit,
        new Attachments(edit.getPicturesList(), List.of(), Optional.empty()),
        Audience.NONE,
        new Origin(Optional.empty(), Command.PostKey.NONE, Optional.empty()));
  }

  /** Parses a message. Its key differs from that of a post with the same request_id. */
  public static Draft of(SendMessageRequest message) {
    return new Draft(
        "",
        message.getAuthor(),
        message.getText(),
        More.NONE.withPlainFieldsOf(message),
        message,
        new Attachments(message.getPicturesList(), message.getDocumentsList(), Optional.empty()),
        Audience.NONE,
        Origin.of("\0message\0", message.getRequestId(), Optional.empty()));
  }

  private static <T> Optional<T> when(boolean isSet, T value) {
    return isSet ? Optional.of(value) : Optional.empty();
  }

  public NamedUser user() {
    return new NamedUser("author", author);
  }

  public Command.PostKey key() {
    return origin.key;
  }

  /** Returns whether equal drafts share this one's writer: see {@link ContentKeys}. */
  public boolean hasContentKey() {
    return origin.requestId.filter(ContentId::isOne).isPresent();
  }

  Draft with(Command.PostKey key) {
    Optional<String> id = origin.requestId.filter(any -> key.writer() == origin.key.writer());
    Origin other = new Origin(id, key, origin.time);
    return new Draft(path, author, text, more, request, attachments, audience, other);
  }

  Draft with(More other) {
    return new Draft(path, author, text, other, request, attachments, audience, origin);
  }

  /**
   * Returns the post without its additions. It has the valid time that is nearest to the author's.
   */
  Command.Post barePost() {
    Timestamp time = origin.time.orElse(Timestamp.getDefaultInstance());
    return new Command.Post(
        author, text, time.getSeconds(), time.getNanos(), origin.time.isPresent(), key());
  }
}
