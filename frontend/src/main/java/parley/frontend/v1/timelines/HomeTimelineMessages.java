package parley.frontend.v1.timelines;

import com.google.common.primitives.Bytes;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import parley.frontend.delivery.Destinations;
import parley.frontend.delivery.TimelineEvent;
import parley.frontend.notifications.NotificationKind;
import parley.frontend.notifications.NotificationKind.Subject;
import parley.frontend.replicas.EventDecoder;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.v1.notifications.UnreadCount;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.talks.TalkMapping;
import parley.log.Command;
import parley.proto.v1.Post;
import parley.proto.v1.TalkMessage;
import parley.proto.v1.WatchHomeTimelineResponse;
import parley.proto.v1.WatchHomeTimelineResponse.Removal;

/** Encodes WatchHomeTimelineResponse around the bytes that all followers share. It has no state. */
public final class HomeTimelineMessages implements EventDecoder.WatchEncoder {
  private static final byte[] NOT_BOOSTED = {};
  private static final Set<Subject> IN_UPCOMING =
      Set.of(Subject.POLL, Subject.SERIES, Subject.DATES, Subject.MEMBER);

  /** Encodes a cursor behind this index. */
  static byte[] cursor(long cluster, long index) {
    return WatchHomeTimelineResponse.newBuilder()
        .setCursor(ResumeToken.CURSOR.of(cluster, index))
        .build()
        .toByteArray();
  }

  /** Encodes a first message that also names its index. */
  static byte[] start(long cluster, long index) {
    return notice(
        cluster,
        WatchHomeTimelineResponse.newBuilder().setStartIndex(index).build().toByteArray(),
        index);
  }

  @Override
  public byte[] removal(String author, long index) {
    return WatchHomeTimelineResponse.newBuilder()
        .setRemoved(place(author, index))
        .build()
        .toByteArray();
  }

  @Override
  public byte[] edit(Command.EditPost edit) {
    Removal post = place(edit.author(), edit.index());
    WatchHomeTimelineResponse.Builder notice = WatchHomeTimelineResponse.newBuilder();
    return (edit.isAmendment() ? notice.setAmended(post) : notice.setEdited(post))
        .build()
        .toByteArray();
  }

  private static Removal place(String author, long index) {
    return Removal.newBuilder().setAuthor(author).setIndex(index).build();
  }

  @Override
  public byte[] message(long index, Command.InTalk command) {
    return WatchHomeTimelineResponse.newBuilder()
        .setMessage(TalkMapping.encode(index, command, other -> true))
        .build()
        .toByteArray();
  }

  /**
   * Adds a cursor to a notice. Joining two encoded messages merges them.
   *
   * @param notice see {@link #removal} and {@link #edit}
   * @param index the index of the removal or the edit itself
   */
  static byte[] notice(long cluster, byte[] notice, long index) {
    return Bytes.concat(notice, cursor(cluster, index));
  }

  /** Adds the post as one reader sees it to the {@link #notice} of its edit. */
  static byte[] editWith(byte[] notice, Post post, boolean followsAuthor) {
    return Bytes.concat(
        notice,
        WatchHomeTimelineResponse.newBuilder()
            .setEditedPost(post)
            .setFollowsAuthor(followsAuthor)
            .build()
            .toByteArray());
  }

  /** Adds a cursor and the people whom one reader sees to a {@link #message}. */
  static byte[] messageWith(long cluster, byte[] message, long index, List<String> people) {
    WatchHomeTimelineResponse own =
        WatchHomeTimelineResponse.newBuilder()
            .setMessage(TalkMessage.newBuilder().addAllPeople(people))
            .setCursor(ResumeToken.CURSOR.of(cluster, index))
            .build();
    return Bytes.concat(message, own.toByteArray());
  }

  /** Adds the destinations of a post or a boost to its message. */
  static byte[] addressed(byte[] message, Destinations to) {
    if (to.home() && to.lists().isEmpty()) {
      return message;
    }
    WatchHomeTimelineResponse.Builder own =
        WatchHomeTimelineResponse.newBuilder().setOnlyInLists(!to.home());
    to.lists().forEach(key -> own.addLists(Long.toString(key)));
    return Bytes.concat(message, own.build().toByteArray());
  }

  static byte[] inbox(UnreadCount.Unread unread, int unreadTalks) {
    return WatchHomeTimelineResponse.newBuilder()
        .setInbox(
            WatchHomeTimelineResponse.Inbox.newBuilder()
                .setUnread(unread.count())
                .setRepeatedJoins(unread.repeatedJoins())
                .setUnreadTalks(unreadTalks)
                .setNewestIndex(unread.newestIndex())
                .setUpcomingIndex(upcomingIndex(unread))
                .setReadIndex(unread.readIndex()))
        .build()
        .toByteArray();
  }

  private static long upcomingIndex(UnreadCount.Unread unread) {
    // These subjects do not depend on who is notified.
    return unread.postings().stream()
        .filter(one -> IN_UPCOMING.contains(NotificationKind.of(one, "").subject()))
        .mapToLong(Posting::index)
        .findFirst()
        .orElse(0);
  }

  static byte[] groupsChanged(long cluster, long index) {
    return WatchHomeTimelineResponse.newBuilder()
        .setGroupsChanged(true)
        .setCursor(ResumeToken.CURSOR.of(cluster, index))
        .build()
        .toByteArray();
  }

  /** Has a cursor, so a client that does not know the field takes it for a bare one. */
  static byte[] poll(long cluster, WatchHomeTimelineResponse.WatchedPoll poll, long index) {
    return notice(
        cluster,
        WatchHomeTimelineResponse.newBuilder().setWatchedPoll(poll).build().toByteArray(),
        index);
  }

  static byte[] announcement(long index) {
    return WatchHomeTimelineResponse.newBuilder().setAnnouncementIndex(index).build().toByteArray();
  }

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
    byte[] shared =
        post.encoded(
            TimelineEvent.Posted.Encoding.V1,
            (stored, group) ->
                PostMapping.encode(new LoggedPost(index, stored, group)).toByteArray());
    int postSize = shared.length + boost.length;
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
      out.writeRawBytes(shared);
      out.writeRawBytes(boost);
      out.writeString(WatchHomeTimelineResponse.CURSOR_FIELD_NUMBER, cursor);
    } catch (IOException e) {
      throw new IllegalStateException("writing to memory failed", e);
    }
    out.checkNoSpaceLeft();
    return encoded;
  }
}
