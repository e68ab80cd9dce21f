package parley.log;

import com.google.protobuf.ByteString;
import parley.log.PostCommands.RemovePost;

/** The commands that store and drop records of any kind. See {@link Command}. */
public interface RecordCommands {
  /**
   * Changes the record with an owner, a kind and a key. {@link RecordKind} creates these commands.
   */
  sealed interface RecordWrite extends Command {
    /** As {@link #replaces}: the record must not exist. */
    long NEW = 0;

    /** As {@link #replaces}: the write is unconditional. */
    long ANY = -1;

    /** Returns the acting user, who owns the record unless the entry has a group. */
    String owner();

    /** Returns the name of the record's owner, given the group of the entry. */
    default String ownerIn(GroupRef group) {
      return group.isNone() ? owner() : group.name();
    }

    /** Returns the number of a {@link RecordKind}, which may be one of a later release. */
    int kind();

    long key();

    /**
     * Returns the index of the record that the sender has read, or {@link #NEW}, or {@link #ANY}.
     * If the record has changed since, the outcome is {@link Outcome#OUT_OF_SEQUENCE}: read it
     * again and retry.
     */
    long replaces();
  }

  /** Stores a record. */
  record Put(
      String owner,
      int kind,
      long key,
      ByteString value,
      ByteString secretValue,
      int limit,
      long replaces)
      implements RecordWrite {
    /** Returns the length of the value, which erasing does not change. */
    public int bytes() {
      return value.size() + secretValue.size();
    }

    /** Returns the value, secret or not; empty if it was erased. */
    public ByteString content() {
      return EntryCodec.unlessErased(value.concat(secretValue));
    }
  }

  /**
   * Deletes a record.
   *
   * @param keepsPictures for a scheduled post: as in {@link RemovePost}
   */
  record Drop(String owner, int kind, long key, long replaces, boolean keepsPictures)
      implements RecordWrite {}
}
