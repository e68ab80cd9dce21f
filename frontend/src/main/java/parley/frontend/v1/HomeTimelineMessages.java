package parley.frontend.v1;

import com.google.common.primitives.Bytes;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Timestamp;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import parley.frontend.delivery.TimelineEvent;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.ResumeToken;
import parley.log.Command;
import parley.proto.v1.Post;
import parley.proto.v1.WatchHomeTimelineResponse;

/**
 * Encodes WatchHomeTimelineResponse. It reuses the bytes that are encoded once for all followers:
 * an hw2.Message, whose fields are the first ones of Post.
 */
public final class HomeTimelineMessages {
  private static final byte[] NOT_BOOSTED = {};

  private HomeTimelineMessages() {}

  /** Encodes a cursor behind this index. */
  static byte[] cursor(long cluster, long index) {
    return WatchHomeTimelineResponse.newBuilder()
        .setCursor(ResumeToken.CURSOR.of(cluster, index))
        .build()
        .toByteArray();
  }

  /** Encodes the removal of a post, without the index of the removal itself. */
  public static byte[] removal(String author, long index) {
    return WatchHomeTimelineResponse.newBuilder()
        .setRemoved(
            WatchHomeTimelineResponse.Removal.newBuilder().setAuthor(author).setIndex(index))
        .build()
        .toByteArray();
  }

  /**
   * Adds a cursor to a removal. Joining two encoded messages merges them.
   *
   * @param notice see {@link #removal}
   * @param index the index of the removal
   */
  static byte[] removal(long cluster, byte[] notice, long index) {
    return Bytes.concat(notice, cursor(cluster, index));
  }

  static byte[] inbox(UnreadCount.Unread unread) {
    return WatchHomeTimelineResponse.newBuilder()
        .setInbox(
            WatchHomeTimelineResponse.Inbox.newBuilder()
                .setUnread(unread.count())
                .setNewestIndex(unread.newestIndex())
                .setReadIndex(unread.readIndex()))
        .build()
        .toByteArray();
  }

  /** Encodes the fields that follow a post's hw2.Message; empty for most posts. */
  public static byte[] more(Command.Post post) {
    return PostMapping.more(post).toByteArray();
  }

  /**
   * @param post has an encoded hw2.Message, and the further fields from {@link #more}
   */
  static byte[] post(long cluster, long index, TimelineEvent.Posted post) {
    return post(ResumeToken.CURSOR.of(cluster, index), index, post, NOT_BOOSTED);
  }

  /**
   * @param index the index of the boost
   */
  static byte[] boost(
      long cluster, long index, TimelineEvent.Boosted boost, TimelineEvent.Posted post) {
    return post(
        ResumeToken.CURSOR.of(cluster, index),
        boost.post(),
        post,
        Post.newBuilder()
            .setBoost(PostMapping.boost(boost.name(), index, boost.timeMs()))
            .build()
            .toByteArray());
  }

  /**
   * @param boost the encoded field of this name, or {@link #NOT_BOOSTED}
   */
  private static byte[] post(String cursor, long index, TimelineEvent.Posted post, byte[] boost) {
    Timestamp time = PostMapping.time(post.timeMs());
    int timeSize =
        post.timeMs() == 0
            ? 0
            : CodedOutputStream.computeMessageSize(Post.CREATE_TIME_FIELD_NUMBER, time);
    int postSize =
        post.message().length
            + CodedOutputStream.computeInt64Size(Post.INDEX_FIELD_NUMBER, index)
            + timeSize
            + post.more().message().length
            + boost.length;
    int size =
        CodedOutputStream.computeTagSize(WatchHomeTimelineResponse.POST_FIELD_NUMBER)
            + CodedOutputStream.computeUInt32SizeNoTag(postSize)
            + postSize
            + CodedOutputStream.computeStringSize(
                WatchHomeTimelineResponse.CURSOR_FIELD_NUMBER, cursor);
    byte[] encoded = new byte[size];
    CodedOutputStream out = CodedOutputStream.newInstance(encoded);
    try {
      out.writeTag(
          WatchHomeTimelineResponse.POST_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
      out.writeUInt32NoTag(postSize);
      out.writeRawBytes(post.message());
      out.writeInt64(Post.INDEX_FIELD_NUMBER, index);
      if (post.timeMs() != 0) {
        out.writeMessage(Post.CREATE_TIME_FIELD_NUMBER, time);
      }
      out.writeRawBytes(post.more().message());
      out.writeRawBytes(boost);
      out.writeString(WatchHomeTimelineResponse.CURSOR_FIELD_NUMBER, cursor);
    } catch (IOException e) {
      throw new IllegalStateException("writing to memory failed", e);
    }
    out.checkNoSpaceLeft();
    return encoded;
  }
}
