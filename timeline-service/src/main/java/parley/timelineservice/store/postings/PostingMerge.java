package parley.timelineservice.store.postings;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import parley.log.PostingKind;
import parley.timelineservice.state.core.Removals;

/**
 * Reads neighbouring parts as one, for a new file. Leaves removed commands out of lists that could
 * reveal something of their texts. Does the same with texts that edits have replaced.
 */
final class PostingMerge implements PostingPart.Cursor {

  /**
   * The lists from which removed commands are left out. Otherwise somebody with access to the disk
   * could guess which tags a removed post had, and whom it mentioned. All other lists stay whole.
   * Their lengths count, and the posts of a removed user must still be found to be erased.
   */
  private static final Set<PostingKind> FORGETFUL =
      EnumSet.of(
          PostingKind.REPLIES,
          PostingKind.NOTICES,
          PostingKind.REPLY_NOTICES,
          PostingKind.QUOTES,
          PostingKind.GROUP_QUOTES,
          PostingKind.QUOTE_NOTICES,
          PostingKind.OTHER_NOTICES,
          PostingKind.TAG,
          PostingKind.GROUP_TAG,
          PostingKind.MEDIA,
          PostingKind.GROUP_MEDIA,
          PostingKind.EDITS);

  /** The cursors that have postings left, in the order of the timeline. */
  private final List<PostingPart.Cursor> cursors = new ArrayList<>();

  private final Removals removals;
  private final long firstIndex;
  private final BitSet removed;
  private final BitSet replaced;
  private PostingPart.Cursor current;
  private long key;
  private boolean isByRemovedUser;
  private boolean isForgetful;

  PostingMerge(List<? extends PostingPart> parts, Removals removals, ReplacedTexts edited) {
    this.removals = removals;
    firstIndex = parts.get(0).firstIndex();
    long lastIndex = parts.get(parts.size() - 1).lastIndex();
    removed = removals.texts(firstIndex, lastIndex);
    replaced = edited.between(firstIndex, lastIndex);
    for (PostingPart part : parts) {
      PostingPart.Cursor cursor = part.cursor();
      if (cursor.next()) {
        cursors.add(cursor);
      }
    }
  }

  @Override
  public boolean next() {
    do {
      if (current != null && !current.next()) {
        cursors.remove(current);
        current = null;
      }
      if (current == null || current.key() != key) {
        if (cursors.isEmpty()) {
          return false;
        }
        beginList();
      }
    } while (isForgotten());
    return true;
  }

  private void beginList() {
    current = cursors.get(0);
    for (PostingPart.Cursor cursor : cursors) {
      current = cursor.key() < current.key() ? cursor : current;
    }
    key = current.key();
    PostingKind kind = PostingKind.of(key);
    isByRemovedUser =
        (kind == PostingKind.POSTS || kind == PostingKind.EDITED) && removals.hasUser((int) key);
    isForgetful = FORGETFUL.contains(kind);
  }

  /**
   * Returns whether to leave out the present posting. The posts and edits of removed users come
   * first, and so they are known when their other postings follow.
   */
  private boolean isForgotten() {
    int position = (int) (current.index() - firstIndex);
    if (isByRemovedUser) {
      removed.set(position);
    }
    // An edit does not change which post is answered or quoted.
    return isForgetful
        && (removed.get(position) || replaced.get(position) && !PostingKind.hasResponses(key));
  }

  @Override
  public long key() {
    return key;
  }

  @Override
  public long index() {
    return current.index();
  }
}
