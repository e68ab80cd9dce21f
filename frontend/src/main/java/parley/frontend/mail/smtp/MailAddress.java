package parley.frontend.mail.smtp;

import java.util.Locale;
import java.util.regex.Pattern;

/** Decides which recipient addresses are valid, and which are the same. */
public final class MailAddress {
  /** The longest address in characters (RFC 5321). */
  public static final int LENGTH_MAX = 254;

  /** Omits % and !, with which some relays route a mail to another domain. */
  private static final String ATOM = "[\\w#$&'*+/=?^`{|}~-]+";

  private static final String LABEL = "\\p{Alnum}([\\p{Alnum}-]{0,61}\\p{Alnum})?";
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?=[^@]{1,64}@)%1$s(\\.%1$s)*@(%2$s\\.)+(?=\\p{Alpha}.)%2$s".formatted(ATOM, LABEL));

  private MailAddress() {}

  /** Returns whether the text is exactly one ASCII address, without a name, quotes or spaces. */
  public static boolean isValid(String address) {
    return address.length() <= LENGTH_MAX
        // Some servers decode encoded words (RFC 2047), and would deliver to another address.
        && !address.contains("=?")
        && ADDRESS.matcher(address).matches();
  }

  /** Returns the form in which addresses are compared. Mails go to the address as it was saved. */
  public static String key(String address) {
    return address.strip().toLowerCase(Locale.ROOT);
  }
}
