package parley.common.host;

import java.text.Normalizer;

/** Finds the user name in what people type to sign in or to look somebody up. */
public final class UserHandle {
  private UserHandle() {}

  /**
   * Returns {@code uma} for {@code @uma}, {@code uma@host} and {@code @uma@host}, also with blanks
   * around them or in full-width letters. No user name contains any of these. The host is not
   * checked, because a cluster does not know all of its names.
   */
  public static String name(String typed) {
    String name = Normalizer.normalize(typed, Normalizer.Form.NFKC).strip();
    int start = name.startsWith("@") ? 1 : 0;
    int host = name.indexOf('@', start);
    return name.substring(start, host < 0 ? name.length() : host).strip();
  }
}
