package parley.log;

import com.google.protobuf.ByteString;

/**
 * A logo or a notice that a community publishes. Assets belong to no user, and are erased when they
 * are replaced. The log stores the ordinals.
 */
public enum Asset {
  /** A PNG file. */
  LOGO,
  /** UTF-8 text, like the next one. */
  PRIVACY_NOTICE,
  LEGAL_NOTICE;

  /** The longest content. */
  public static final int BYTES_MAX = MarkedField.named("SetAsset", "content").maxLength();

  /** Returns the command that replaces this asset. Empty content removes it. */
  public Command.SetAsset set(ByteString content) {
    return new Command.SetAsset(ordinal(), content);
  }
}
