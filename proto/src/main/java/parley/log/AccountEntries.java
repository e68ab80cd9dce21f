package parley.log;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import parley.proto.store.CreateUser;
import parley.proto.store.Entry.CommandCase;
import parley.proto.store.SetPassword;

/**
 * Inspects the encoded entries of an account, so that a replica's start need not decode millions.
 * Stateless and thread-safe.
 */
public final class AccountEntries {
  private AccountEntries() {}

  /**
   * Returns whether one of the entries has an {@link Identity}.
   *
   * @param position of that entry, from 0; negative for none
   * @throws MalformedEntries if any entry cannot be a part of an account
   */
  public static boolean hasIdentity(byte[] entries, int position) {
    CodedInputStream in = CodedInputStream.newInstance(entries);
    boolean found = false;
    try {
      for (int i = 0; in.readTag() != 0; i++) {
        int outer = in.pushLimit(in.readRawVarint32());
        found |= hasIdentity(in) && i == position;
        leave(in, outer);
      }
    } catch (IOException e) {
      throw new MalformedEntries("an account's entries cannot be read: " + e.getMessage(), e);
    }
    return found;
  }

  private static boolean hasIdentity(CodedInputStream entry) throws IOException {
    CommandCase type = skipToCommand(entry);
    return switch (type) {
      case CREATE_USER -> hasField(entry, CreateUser.IDENTITY_FIELD_NUMBER);
      case SET_PASSWORD -> hasField(entry, SetPassword.IDENTITY_FIELD_NUMBER);
      case SET_PROFILE, ADD_TOKEN, RENEW_TOKEN -> false;
      default -> throw new MalformedEntries("an account refers to a command of type " + type);
    };
  }

  private static CommandCase skipToCommand(CodedInputStream entry) throws IOException {
    while (true) {
      int tag = entry.readTag();
      CommandCase type = CommandCase.forNumber(WireFormat.getTagFieldNumber(tag));
      if (type != null) {
        return type;
      }
      entry.skipField(tag);
    }
  }

  private static boolean hasField(CodedInputStream message, int number) throws IOException {
    int outer = message.pushLimit(message.readRawVarint32());
    int tag = message.readTag();
    while (tag != 0 && WireFormat.getTagFieldNumber(tag) != number) {
      message.skipField(tag);
      tag = message.readTag();
    }
    leave(message, outer);
    return tag != 0;
  }

  private static void leave(CodedInputStream message, int outerLimit) throws IOException {
    message.skipRawBytes(message.getBytesUntilLimit());
    message.popLimit(outerLimit);
  }
}
