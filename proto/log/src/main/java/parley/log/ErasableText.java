package parley.log;

import com.google.protobuf.WireFormat;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import parley.proto.store.Mark;

/** The place of a text in an encoded batch, as {@link MarkedField.Visitor} describes it. */
record ErasableText(MarkedField field, int tagEnd, int from, int to) {
  private static final int ACTING_USER_FIELD = 1;

  /**
   * Returns a copy of a batch with zeros in some fields of the chosen commands; the given array if
   * there are none.
   */
  static byte[] erase(byte[] batch, Predicate<MarkedField> which, EntryCodec.TextChoice chosen) {
    byte[] erased = batch;
    int[] bounds = EntryBounds.of(batch);
    for (int position = 0; position < bounds.length - 1; position++) {
      List<ErasableText> texts = new ArrayList<>();
      String[] user = {""};
      MarkedField.walk(
          batch,
          bounds[position],
          bounds[position + 1],
          (field, tagEnd, from, to) -> {
            if (which.test(field)) {
              texts.add(new ErasableText(field, tagEnd, from, to));
            } else if (field.holds() == Mark.Content.USER
                && field.descriptor().getNumber() == ACTING_USER_FIELD) {
              user[0] = new String(batch, from, to - from, StandardCharsets.UTF_8);
            }
          });
      if (!texts.isEmpty() && chosen.includes(position, user[0])) {
        erased = erased == batch ? batch.clone() : erased;
        for (ErasableText text : texts) {
          text.overwrite(erased);
        }
      }
    }
    return erased;
  }

  /** See {@link EntryCodec#erasedFields}. */
  static List<String> erasedFields(byte[] batch, int entryFrom, int entryTo) {
    List<ErasableText> texts = new ArrayList<>();
    MarkedField.walk(
        batch,
        entryFrom,
        entryTo,
        (field, tagEnd, from, to) -> {
          if (field.holds() == Mark.Content.ERASABLE
              && (from < to || field.descriptor().hasPresence())) {
            texts.add(new ErasableText(field, tagEnd, from, to));
          }
        });
    if (texts.isEmpty()) {
      return List.of();
    }
    for (ErasableText text : texts) {
      if (!text.isErased(batch)) {
        return List.of();
      }
    }
    return texts.stream().map(text -> text.field.descriptor().getName()).toList();
  }

  private boolean isErased(byte[] batch) {
    for (int at = from; at < to; at++) {
      if (batch[at] != 0) {
        return false;
      }
    }
    return field.erasedAs() == 0;
  }

  private void overwrite(byte[] batch) {
    if (field.erasedAs() != 0) {
      batch[tagEnd - 1] = (byte) (field.erasedAs() << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED);
    }
    Arrays.fill(batch, from, to, (byte) 0);
  }
}
