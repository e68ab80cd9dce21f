package parley.frontend.replicas;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import java.util.List;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.proto.store.HistoryReply;
import parley.proto.store.IndexedPost;

/** A decoded post with its place in the log. */
public record LoggedPost(long index, Command.Post post, GroupRef group) {
  /** Decodes a replica's post, without its counts. For a boost, the index is that of the post. */
  public static LoggedPost of(IndexedPost found) {
    return new LoggedPost(
        found.hasBoost() ? found.getBoost().getIndex() : found.getIndex(),
        EntryCodec.post(found.getPost()),
        GroupRef.of(found.getGroup()));
  }

  /** Decodes the posts of an answer without details, oldest first. */
  public static List<LoggedPost> all(HistoryReply reply) {
    return reply.getPostsList().stream().map(LoggedPost::of).toList();
  }

  /** Parses a post or a profile of a page, which replicas send as bytes. */
  public static <T> T parse(Parser<T> parser, ByteString bytes) {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a replica has sent a page that cannot be decoded", e);
    }
  }
}
