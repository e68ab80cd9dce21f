package parley.log;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Set;
import parley.proto.store.AddPicture;
import parley.proto.store.AddToken;
import parley.proto.store.CreateUser;
import parley.proto.store.EditPost;
import parley.proto.store.Entry;
import parley.proto.store.Follow;
import parley.proto.store.LeaveTalk;
import parley.proto.store.Post;
import parley.proto.store.React;
import parley.proto.store.Report;
import parley.proto.store.SetPassword;
import parley.proto.store.SetPush;
import parley.proto.store.TalkMessage;
import parley.proto.store.UseLink;

/**
 * Writes the cluster's time into encoded commands and deeds. The sender has reserved a field of
 * fixed size for it, so nothing is encoded again.
 */
final class CommandTimes {

  /** The commands with a time. Its field has the same number in each of them. */
  private static final Set<Integer> TIMED =
      Set.of(
          Entry.POST_FIELD_NUMBER,
          Entry.CREATE_USER_FIELD_NUMBER,
          Entry.ADD_TOKEN_FIELD_NUMBER,
          Entry.FOLLOW_FIELD_NUMBER,
          Entry.REACT_FIELD_NUMBER,
          Entry.ADD_PICTURE_FIELD_NUMBER,
          Entry.SET_PASSWORD_FIELD_NUMBER,
          Entry.REPORT_FIELD_NUMBER,
          Entry.EDIT_POST_FIELD_NUMBER,
          Entry.MESSAGE_FIELD_NUMBER,
          Entry.LEAVE_TALK_FIELD_NUMBER,
          Entry.SET_PUSH_FIELD_NUMBER,
          Entry.USE_LINK_FIELD_NUMBER);

  private static final int TIME_TAG = Post.TIME_MS_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_FIXED64;
  private static final int DEED_TIME_TAG =
      Entry.TIME_MS_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_FIXED64;

  static {
    List<Integer> others =
        List.of(
            CreateUser.TIME_MS_FIELD_NUMBER,
            AddToken.TIME_MS_FIELD_NUMBER,
            Follow.TIME_MS_FIELD_NUMBER,
            React.TIME_MS_FIELD_NUMBER,
            AddPicture.TIME_MS_FIELD_NUMBER,
            SetPassword.TIME_MS_FIELD_NUMBER,
            Report.TIME_MS_FIELD_NUMBER,
            EditPost.TIME_MS_FIELD_NUMBER,
            TalkMessage.TIME_MS_FIELD_NUMBER,
            LeaveTalk.TIME_MS_FIELD_NUMBER,
            SetPush.TIME_MS_FIELD_NUMBER,
            UseLink.TIME_MS_FIELD_NUMBER);
    if (others.stream().anyMatch(number -> number != Post.TIME_MS_FIELD_NUMBER)) {
      throw new AssertionError("time_ms has different numbers in log.proto");
    }
  }

  private CommandTimes() {}

  static void write(byte[] bytes, long timeMs) {
    int[] bounds = EntryBounds.of(bytes);
    try {
      for (int i = 0; i < bounds.length - 1; i++) {
        CodedInputStream in =
            CodedInputStream.newInstance(bytes, bounds[i], bounds[i + 1] - bounds[i]);
        in.readTag();
        in.readRawVarint32();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
          if (TIMED.contains(WireFormat.getTagFieldNumber(tag))) {
            int limit = in.pushLimit(in.readRawVarint32());
            write(in, bytes, bounds[i], timeMs);
            in.popLimit(limit);
          } else {
            if (tag == DEED_TIME_TAG) {
              put(bytes, bounds[i] + in.getTotalBytesRead(), timeMs);
            }
            in.skipField(tag);
          }
        }
      }
    } catch (IOException e) {
      throw new MalformedEntries("a batch of " + bytes.length + " bytes cannot be read", e);
    }
  }

  private static void write(CodedInputStream in, byte[] bytes, int start, long timeMs)
      throws IOException {
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      if (tag == TIME_TAG) {
        put(bytes, start + in.getTotalBytesRead(), timeMs);
      }
      in.skipField(tag);
    }
  }

  private static void put(byte[] bytes, int at, long timeMs) {
    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putLong(at, timeMs);
  }
}
