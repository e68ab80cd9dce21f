package parley.frontend.replicas;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The posts that a replica has found for a {@link PostQuery}, oldest first.
 *
 * @param complete false if further posts were found, but did not fit into one answer
 * @param goOnAt where the next query continues, with {@link PostQuery#from}; 0 if the replica has
 *     looked at everything
 * @param isProtected whether the author or reader has a password or uses single sign-on
 * @param details empty if none were asked for, or the replica has not added them
 */
public record FoundPosts(
    List<IndexedPost> posts,
    boolean complete,
    long goOnAt,
    boolean isProtected,
    Optional<Details> details) {
  /**
   * A whole page. Its parts stay encoded, so that the caller can cache what it makes of them.
   *
   * @param posts in place of those of {@link FoundPosts}, with their counts
   * @param profiles of the users whom the posts name; empty if not asked for, or if they are too
   *     many
   * @param readIndex how far the viewer has read the home timeline
   * @param polls by post. They are separate, because they change with each vote
   */
  public record Details(
      List<ByteString> posts,
      List<ByteString> profiles,
      long readIndex,
      Map<Long, PollResults> polls) {
    /** Decodes one of the posts. */
    public static IndexedPost post(ByteString bytes) {
      return ReaderQuestions.post(parse(parley.proto.store.IndexedPost.parser(), bytes));
    }

    /** Decodes one of the profiles. */
    public static PublicProfile profile(ByteString bytes) {
      return ReaderQuestions.profile(parse(parley.proto.store.Profile.parser(), bytes));
    }

    private static <T> T parse(Parser<T> parser, ByteString bytes) {
      try {
        return parser.parseFrom(bytes);
      } catch (InvalidProtocolBufferException e) {
        throw new IllegalStateException("a replica has sent a page that cannot be decoded", e);
      }
    }
  }
}
