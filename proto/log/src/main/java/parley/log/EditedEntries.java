package parley.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Map;
import parley.proto.store.EditPost;
import parley.proto.store.Entries;
import parley.proto.store.Post;

/**
 * Puts the texts of edits into an encoded batch. It works on messages, because a decoded {@link
 * Command.RemovedPost} has lost the times that its bytes still have.
 */
final class EditedEntries {

  private EditedEntries() {}

  static byte[] with(byte[] bytes, Map<Integer, Command.EditPost> edits) {
    int[] bounds = EntryBounds.of(bytes);
    ByteArrayOutputStream edited = new ByteArrayOutputStream(bytes.length);
    int from = 0;
    for (int position : edits.keySet().stream().sorted().toList()) {
      edited.write(bytes, from, bounds[position] - from);
      from = bounds[position + 1];
      edited.writeBytes(
          with(Arrays.copyOfRange(bytes, bounds[position], from), edits.get(position)));
    }
    edited.write(bytes, from, bytes.length - from);
    return edited.toByteArray();
  }

  private static byte[] with(byte[] oneEntry, Command.EditPost edit) {
    Entries.Builder batch;
    try {
      batch = Entries.newBuilder().mergeFrom(oneEntry);
    } catch (InvalidProtocolBufferException e) {
      throw new MalformedEntries("an entry of " + oneEntry.length + " bytes cannot be read", e);
    }
    parley.proto.store.Entry.Builder entry = batch.getEntriesBuilder(0);
    if (entry.hasPost()) {
      Post.Builder post = entry.getPostBuilder().clearRemovedText().clearRemovedMore().clearMore();
      if (edit.removed()) {
        post.clearText().setRemovedText(ByteString.EMPTY);
      } else {
        post.setText(edit.text()).setEditedMs(edit.editedMs());
      }
      if (!edit.more().isEmpty()) {
        post.setMore(edit.more());
      }
    } else if (entry.hasEditPost()) {
      EditPost.Builder older = entry.getEditPostBuilder().clearRemovedText().clearRemovedMore();
      if (edit.removed()) {
        older.clearText().clearMore().setRemovedText(ByteString.EMPTY);
      } else if (older.hasKeptEditedMs()) {
        older.setText(edit.text()).setMore(edit.more()).setKeptEditedMs(edit.editedMs());
      } else {
        older.setText(edit.text()).setMore(edit.more()).setTimeMs(edit.editedMs());
      }
    }
    return batch.build().toByteArray();
  }
}
