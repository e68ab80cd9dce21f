package parley.log;

import com.google.protobuf.Descriptors.FieldDescriptor;
import parley.proto.store.CreateUser;

/** The texts of a {@link Command.CreateUser} that one later command replaces. */
public enum SignUpPart {
  PROFILE,
  PASSWORD;

  boolean has(MarkedField field) {
    FieldDescriptor descriptor = field.descriptor();
    return field.isErasable()
        && descriptor.getContainingType().equals(CreateUser.getDescriptor())
        && this
            == (descriptor.getNumber() == CreateUser.PASSWORD_FIELD_NUMBER ? PASSWORD : PROFILE);
  }
}
