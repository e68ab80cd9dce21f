package parley.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.Optional;
import parley.proto.records.StoredPost;

/** Decodes the records of scheduled posts, which keep files alive and can be notifications. */
public final class ScheduledPosts {
  private ScheduledPosts() {}

  /** Returns whether a command stores or deletes a scheduled post. */
  public static boolean isWrite(Command command) {
    return command instanceof Command.RecordWrite write
        && write.kind() == RecordKind.SCHEDULED_POST.number();
  }

  /** Returns the scheduled post that a command stores, unless it is erased. */
  public static Optional<StoredPost> in(Command command) {
    return command instanceof Command.Put put && isWrite(put)
        ? decode(put.value())
        : Optional.empty();
  }

  /**
   * Returns whether a command records that a post could not be published. It notifies the author.
   */
  public static boolean isFailure(Command command) {
    return in(command).filter(post -> post.getFailure() != 0).isPresent();
  }

  /** Starts a value for a group, for followers, or with {@link GroupRef#NONE} for everybody. */
  public static StoredPost.Builder to(GroupRef group) {
    return StoredPost.newBuilder().setGroup(group.message());
  }

  public static GroupRef groupOf(StoredPost post) {
    return GroupRef.of(post.getGroup());
  }

  /** Decodes a record's value, unless it is erased. */
  public static Optional<StoredPost> decode(ByteString value) {
    try {
      return value.isEmpty() ? Optional.empty() : Optional.of(StoredPost.parseFrom(value));
    } catch (InvalidProtocolBufferException erased) {
      return Optional.empty();
    }
  }
}
