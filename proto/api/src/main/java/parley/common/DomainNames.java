package parley.common;

import java.net.IDN;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;

/** Converts international domain names to ASCII only where Java and browsers agree. */
public final class DomainNames {
  private DomainNames() {}

  /**
   * Returns the name in lower case, with international labels in Punycode. It checks no syntax.
   *
   * <p>Java follows IDNA2003 and browsers UTS 46, which map some characters differently: Java turns
   * straße.example into strasse.example, another owner's domain. So this returns empty if Java
   * would map any character, or does not know it. Such a name is accepted in Punycode.
   */
  public static Optional<String> toAscii(String name) {
    String lower = Normalizer.normalize(name.toLowerCase(Locale.ROOT), Normalizer.Form.NFC);
    try {
      return Optional.of(IDN.toASCII(lower))
          .filter(ascii -> IDN.toUnicode(ascii).equals(IDN.toUnicode(lower)))
          .filter(any -> lower.chars().noneMatch(DomainNames::isIgnoredByBrowsers));
    } catch (IllegalArgumentException unknownOrTooLong) {
      return Optional.empty();
    }
  }

  /** Matches the Hangul fillers and the inherent vowels of Khmer, which Java keeps. */
  private static boolean isIgnoredByBrowsers(int character) {
    return "\u115F\u1160\u17B4\u17B5".indexOf(character) >= 0;
  }
}
