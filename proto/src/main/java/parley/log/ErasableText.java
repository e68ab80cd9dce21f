package parley.log;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import parley.proto.store.AddPicture;
import parley.proto.store.AddToken;
import parley.proto.store.CreateUser;
import parley.proto.store.Entry;
import parley.proto.store.Picture;
import parley.proto.store.Post;
import parley.proto.store.Put;
import parley.proto.store.Report;
import parley.proto.store.SetJoinReason;
import parley.proto.store.SetPassword;
import parley.proto.store.SetProfile;
import parley.proto.store.SetPush;

/**
 * The place of a text in an encoded batch that can be overwritten there. Such texts are those of
 * posts, edits, messages, push subscriptions, profiles, password hashes, names of devices, reports,
 * reasons to join, and descriptions and previews of pictures.
 *
 * @param tagAt the offset of the last byte of the field's tag
 * @param erasedTag the tag that marks an erased text; the present one if the command has no mark
 * @param at the offset of the text
 */
record ErasableText(int tagAt, byte erasedTag, int at, int length) {

  /** The field of the acting user's name, in all commands with texts. */
  private static final int USER_FIELD_NUMBER = 1;

  /** Finds the texts of the selected commands, erased ones included. */
  static List<ErasableText> find(byte[] bytes, EntryCodec.TextChoice chosen) {
    return find(bytes, ErasableText::textFields, chosen);
  }

  /** Finds the secrets that backups must not have. */
  static List<ErasableText> secrets(byte[] bytes) {
    return find(
        bytes,
        command ->
            command == Entry.SET_PUSH_FIELD_NUMBER
                ? Set.of(SetPush.ACCESS_TOKEN_FIELD_NUMBER)
                : command == Entry.PUT_FIELD_NUMBER
                    ? Set.of(Put.SECRET_VALUE_FIELD_NUMBER)
                    : Set.of(),
        (position, user) -> true);
  }

  /**
   * @param fieldsOf returns the numbers of the wanted fields, by the number of a command
   */
  private static List<ErasableText> find(
      byte[] bytes, IntFunction<Set<Integer>> fieldsOf, EntryCodec.TextChoice chosen) {
    List<ErasableText> texts = new ArrayList<>();
    int[] bounds = EntryBounds.of(bytes);
    try {
      for (int position = 0; position < bounds.length - 1; position++) {
        CodedInputStream in =
            CodedInputStream.newInstance(
                bytes, bounds[position], bounds[position + 1] - bounds[position]);
        in.readTag();
        in.readRawVarint32();
        Set<Integer> fields = enterCommand(in, fieldsOf);
        if (!fields.isEmpty()) {
          find(in, bounds[position], fields, position, chosen, texts);
        }
      }
    } catch (IOException e) {
      throw new MalformedEntries("a batch of " + bytes.length + " bytes cannot be read", e);
    }
    return texts;
  }

  /** Enters the command if it may have texts, and returns the numbers of their fields. */
  private static Set<Integer> enterCommand(CodedInputStream in, IntFunction<Set<Integer>> fieldsOf)
      throws IOException {
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      Set<Integer> fields = fieldsOf.apply(WireFormat.getTagFieldNumber(tag));
      if (!fields.isEmpty()) {
        in.pushLimit(in.readRawVarint32());
        return fields;
      }
      in.skipField(tag);
    }
    return Set.of();
  }

  private static Set<Integer> textFields(int command) {
    return switch (command) {
      // These three have the same numbers for their texts.
      case Entry.POST_FIELD_NUMBER, Entry.EDIT_POST_FIELD_NUMBER, Entry.MESSAGE_FIELD_NUMBER ->
          Set.of(
              Post.TEXT_FIELD_NUMBER,
              Post.REMOVED_TEXT_FIELD_NUMBER,
              Post.MORE_FIELD_NUMBER,
              Post.REMOVED_MORE_FIELD_NUMBER);
      case Entry.CREATE_USER_FIELD_NUMBER ->
          Set.of(
              CreateUser.DISPLAY_NAME_FIELD_NUMBER,
              CreateUser.ABOUT_FIELD_NUMBER,
              CreateUser.PASSWORD_FIELD_NUMBER);
      case Entry.SET_PROFILE_FIELD_NUMBER ->
          Set.of(
              SetProfile.DISPLAY_NAME_FIELD_NUMBER,
              SetProfile.ABOUT_FIELD_NUMBER,
              SetProfile.PICTURE_FIELD_NUMBER);
      case Entry.ADD_PICTURE_FIELD_NUMBER ->
          Set.of(AddPicture.ABOUT_FIELD_NUMBER, AddPicture.REMOVED_ABOUT_FIELD_NUMBER);
      case Entry.SET_PASSWORD_FIELD_NUMBER -> Set.of(SetPassword.PASSWORD_FIELD_NUMBER);
      case Entry.ADD_TOKEN_FIELD_NUMBER -> Set.of(AddToken.DEVICE_FIELD_NUMBER);
      case Entry.REPORT_FIELD_NUMBER -> Set.of(Report.TEXT_FIELD_NUMBER, Report.COPY_FIELD_NUMBER);
      case Entry.SET_PUSH_FIELD_NUMBER ->
          Set.of(SetPush.SUBSCRIPTION_FIELD_NUMBER, SetPush.ACCESS_TOKEN_FIELD_NUMBER);
      case Entry.SET_JOIN_REASON_FIELD_NUMBER -> Set.of(SetJoinReason.TEXT_FIELD_NUMBER);
      case Entry.PUT_FIELD_NUMBER -> Set.of(Put.VALUE_FIELD_NUMBER, Put.SECRET_VALUE_FIELD_NUMBER);
      default -> Set.of();
    };
  }

  private static void find(
      CodedInputStream in,
      int start,
      Set<Integer> fields,
      int position,
      EntryCodec.TextChoice chosen,
      List<ErasableText> texts)
      throws IOException {
    String user = "";
    List<ErasableText> found = new ArrayList<>();
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      int field = WireFormat.getTagFieldNumber(tag);
      if (field == USER_FIELD_NUMBER) {
        user = in.readString();
      } else if (fields.contains(field)) {
        found.add(read(in, start, erasedTag(fields, tag)));
      } else if (isUpload(fields) && field == AddPicture.PICTURE_FIELD_NUMBER) {
        findPreview(in, start, found);
      } else {
        in.skipField(tag);
      }
    }
    if (!found.isEmpty() && chosen.includes(position, user)) {
      texts.addAll(found);
    }
  }

  private static boolean isUpload(Set<Integer> fields) {
    return fields.equals(textFields(Entry.ADD_PICTURE_FIELD_NUMBER));
  }

  private static void findPreview(CodedInputStream in, int start, List<ErasableText> found)
      throws IOException {
    int limit = in.pushLimit(in.readRawVarint32());
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      if (WireFormat.getTagFieldNumber(tag) == Picture.BLURHASH_FIELD_NUMBER) {
        byte lastTagByte = (byte) (tag >>> 7);
        found.add(read(in, start, lastTagByte));
      } else {
        in.skipField(tag);
      }
    }
    in.popLimit(limit);
  }

  /** Reads the text whose tag was just read. */
  private static ErasableText read(CodedInputStream in, int start, byte erasedTag)
      throws IOException {
    int tagAt = start + in.getTotalBytesRead() - 1;
    int length = in.readRawVarint32();
    ErasableText text = new ErasableText(tagAt, erasedTag, start + in.getTotalBytesRead(), length);
    in.skipRawBytes(length);
    return text;
  }

  /**
   * Returns the tag for an erased text. Only posts and pictures need a mark, because nobody may see
   * them any more.
   */
  private static byte erasedTag(Set<Integer> fields, int tag) {
    if (isUpload(fields)) {
      return (byte)
          (AddPicture.REMOVED_ABOUT_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED);
    }
    if (!fields.contains(Post.REMOVED_TEXT_FIELD_NUMBER)) {
      return (byte) tag;
    }
    int removed =
        switch (WireFormat.getTagFieldNumber(tag)) {
          case Post.TEXT_FIELD_NUMBER, Post.REMOVED_TEXT_FIELD_NUMBER ->
              Post.REMOVED_TEXT_FIELD_NUMBER;
          default -> Post.REMOVED_MORE_FIELD_NUMBER;
        };
    return (byte) (removed << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED);
  }

  void erase(byte[] bytes) {
    bytes[tagAt] = erasedTag;
    Arrays.fill(bytes, at, at + length, (byte) 0);
  }
}
