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
   * Returns whether the entry between two {@link EntryCodec#bounds} has an {@link Identity}.
   *
   * @throws MalformedEntries if it cannot be a part of an account
   */
  public static boolean hasIdentity(byte[] batch, int from, int to) {
    CodedInputStream in = CodedInputStream.newInstance(batch, from, to - from);
    try {
      in.readTag();
      in.readRawVarint32();
      return hasIdentity(in);
    } catch (IOException e) {
      throw new MalformedEntries("an account's entry cannot be read: " + e.getMessage(), e);
    }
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
    message.pushLimit(message.readRawVarint32());
    int tag = message.readTag();
    while (tag != 0 && WireFormat.getTagFieldNumber(tag) != number) {
      message.skipField(tag);
      tag = message.readTag();
    }
    return tag != 0;
  }
}
