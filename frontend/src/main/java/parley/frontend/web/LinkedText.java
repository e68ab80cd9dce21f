package parley.frontend.web;

import com.google.common.base.CharMatcher;
import com.google.common.escape.Escaper;
import com.google.common.net.PercentEscaper;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.log.TextLinks;

/**
 * Writes links as plain text in which {@link TextLinks} finds the same addresses again. Concatenate
 * the results of {@link #plain} and {@link #link}, and then call {@link #finish}.
 */
final class LinkedText {
  /** Marks both ends of a link until its neighbors are known. No plain text contains it. */
  private static final String EDGE = "\0";

  private static final CharMatcher CONTROLS =
      CharMatcher.javaIsoControl().and(CharMatcher.noneOf("\n\t"));

  private static final String ELLIPSIS = "…";
  private static final int ELLIPSIS_BYTES = 3;

  private static final Pattern ORIGIN = Pattern.compile("(?i)https?://[^/?#]*");
  private static final Escaper PATH = new PercentEscaper("-._~!$&'*+,;=:@/?#%", false);

  private LinkedText() {}

  /** Removes control characters, and replaces unpaired surrogates. */
  static String plain(String text) {
    return new String(
        CONTROLS.removeFrom(text).getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }

  /** Shows an address beside its label. Either may be empty. */
  static String link(String label, String address) {
    if (address.isBlank()) {
      return label;
    }
    String target = encode(address.strip());
    return EDGE
        + (label.isEmpty() || label.equals(address) ? target : label + " (" + target + ")")
        + EDGE;
  }

  /** Percent-encodes an address if it would end early, or take a bracket that follows it. */
  private static String encode(String address) {
    Matcher origin = ORIGIN.matcher(address);
    if (!origin.lookingAt()
        || TextLinks.firstAddress(address + ")]}").equals(Optional.of(address))) {
      return address;
    }
    String rest = PATH.escape(address.substring(origin.end()));
    int last = rest.length() - 1;
    // The question mark of an empty query can be left out, but would join the path if encoded.
    if (last >= 0 && ".!',;:?".indexOf(rest.charAt(last)) >= 0 && rest.indexOf('?') != last) {
      rest = rest.substring(0, last) + "%%%02X".formatted((int) rest.charAt(last));
    }
    return origin.group() + rest;
  }

  /** Returns the final text, cut to so many bytes of UTF-8, but never within an address. */
  static String finish(String marked, int bytesMax) {
    String text = separateLinks(marked).strip();
    if (charsIn(text, bytesMax) == text.length()) {
      return text;
    }
    int end = charsIn(text, Math.max(0, bytesMax - ELLIPSIS_BYTES));
    return text.substring(0, withinAddresses(text).previousClearBit(end)) + ELLIPSIS;
  }

  /** Inserts a space wherever an address would run across a link's edge. */
  private static String separateLinks(String marked) {
    BitSet within = withinAddresses(marked.replace(EDGE, ""));
    StringBuilder text = new StringBuilder();
    int position = 0;
    for (String part : marked.split(EDGE + "+")) {
      text.append(within.get(position) ? " " : "").append(part);
      position += part.length();
    }
    return text.toString();
  }

  /** Returns the positions that lie between two characters of an address. */
  private static BitSet withinAddresses(String text) {
    BitSet within = new BitSet();
    for (TextLinks.Link link : TextLinks.addresses(text)) {
      within.set(link.start() + 1, link.start() + link.text().length());
    }
    return within;
  }

  /** Returns how much of a text fits into so many bytes of UTF-8. */
  private static int charsIn(String text, int bytes) {
    CharBuffer chars = CharBuffer.wrap(text);
    StandardCharsets.UTF_8.newEncoder().encode(chars, ByteBuffer.allocate(bytes), true);
    return chars.position();
  }
}
