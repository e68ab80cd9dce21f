package parley.frontend.delivery;

import parley.log.GroupRef;
import parley.log.RecordKind;

/**
 * Learns for whom something may be new, after the change is applied. A listener reads the news from
 * a replica, which knows about mutes, blocks and seats. Called on the loop.
 */
public interface NoticeListener {

  /** This user has new notifications, has lost some, or has read some. */
  default void onNoticed(String user) {}

  /**
   * A post was removed or edited, or a report was closed. Notifications about it may have ended.
   *
   * @param post the index of the post or report; 0 if the author was removed with everything
   */
  default void onRemoved(String author, long post) {}

  /**
   * In a talk of this user, somebody has written, deleted a message or left. That may be the user.
   * Or the user has marked a talk as read. Mutes and blocks come to {@link #onNoticed}.
   */
  default void onTalkChanged(String user) {}

  /**
   * The user with this id has posted in public, or the group with this id has a new post. Called
   * for every post, so it must be cheap.
   */
  default void onPosted(int source) {}

  /** The post at this index has a poll that ends at this cluster time. */
  default void onPollStarted(long index, long endsMs) {}

  /** The public post at this index was written or edited, and needs a preview of this link. */
  default void onLinkPosted(long index, String author, String link) {}

  /** This user has marked a talk or an announcement as read. {@link #onNoticed} follows. */
  default void onMarkedRead(String user) {}

  /**
   * The entry at this index is an announcement or its correction, and so is new for everybody, or
   * for the members of its group.
   */
  default void onAnnounced(long index, GroupRef group) {}

  /**
   * This user has another role in a group. Notifications from it, and about the user's request to
   * join, may have ended.
   */
  default void onRoleChanged(String user) {}

  /** The deletion of this group is now pending, or undone. Its notifications end or return. */
  default void onGroupHidden(GroupRef group) {}

  /**
   * A token of this user has a new push subscription, or has lost its one. A subscription also ends
   * with its token, see {@link AccessListener}.
   */
  default void onPushChanged(String user) {}

  /**
   * A record was stored, replaced or dropped. The records of a removed user end without this call.
   */
  default void onRecordChanged(String owner, RecordKind kind, long key) {}

  /** A sign-up sheet has got an answer, or with {@code hasWork} a step that others may follow. */
  default void onSheetUsed(long post, boolean hasWork) {}
}
