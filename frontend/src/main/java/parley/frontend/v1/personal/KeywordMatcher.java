package parley.frontend.v1.personal;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.lang.Character.UnicodeScript;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.Long2LongHashMap;
import parley.log.TextFolding;
import parley.log.TextLinks;
import parley.proto.v1.Filter;

/**
 * Finds many keywords in one pass over a text (Aho-Corasick). The time is linear in the text,
 * whichever keywords a user chooses, so it may run on the loop. A keyword with accents needs the
 * same accents; one without matches any. Immutable.
 */
final class KeywordMatcher {
  private static final int ROOT = 0;

  /**
   * Stands at both ends of each word, so that a whole word is a plain substring. Folded texts have
   * no tab.
   */
  private static final char BOUNDARY = '\t';

  /** Precedes each hashtag, so that a keyword for one does not match a URL's fragment. */
  private static final char TAG_START = '\uFFFF';

  /** Spaces do not delimit words in these scripts. Korean attaches its particles. */
  private static final Set<UnicodeScript> UNSPACED =
      EnumSet.of(
          UnicodeScript.HAN,
          UnicodeScript.HIRAGANA,
          UnicodeScript.KATAKANA,
          UnicodeScript.HANGUL,
          UnicodeScript.THAI,
          UnicodeScript.LAO,
          UnicodeScript.KHMER,
          UnicodeScript.MYANMAR);

  /** The trie of all keywords. Each state stands for a prefix. */
  private final Long2LongHashMap edges = new Long2LongHashMap(-1);

  /** For each state, that of its longest proper suffix. */
  private final IntArrayList suffixes = new IntArrayList();

  private final BitSet finalStates = new BitSet();
  private final ListMultimap<Integer, Filter.Keyword> byState = ArrayListMultimap.create();

  KeywordMatcher(List<Filter.Keyword> keywords) {
    List<String> patterns = keywords.stream().map(KeywordMatcher::pattern).toList();
    int longest = patterns.stream().mapToInt(String::length).max().orElse(0);
    int[] states = new int[patterns.size()];
    suffixes.addInt(ROOT);
    // The trie grows level by level, because a state needs the states of all shorter prefixes.
    for (int depth = 0; depth < longest; depth++) {
      for (int i = 0; i < states.length; i++) {
        if (depth < patterns.get(i).length()) {
          states[i] = grow(states[i], patterns.get(i).charAt(depth));
        }
      }
    }
    for (int i = 0; i < states.length; i++) {
      finalStates.set(states[i]);
      byState.put(states[i], keywords.get(i));
    }
  }

  /** Returns the keywords that occur in any of the texts. */
  List<Filter.Keyword> find(List<String> texts) {
    List<Filter.Keyword> found = new ArrayList<>();
    BitSet seen = new BitSet();
    for (String folded : spellings(texts)) {
      String marked = withBoundaries(folded);
      for (int i = 0, state = ROOT; i < marked.length(); i++) {
        state = next(state, marked.charAt(i));
        for (int end = state; end != ROOT && !seen.get(end); end = suffixes.getInt(end)) {
          seen.set(end);
          if (finalStates.get(end)) {
            found.addAll(byState.get(end));
          }
        }
      }
    }
    return found;
  }

  /** Estimates the memory of this object. */
  int bytes() {
    return 64 * suffixes.size();
  }

  private int grow(int state, char c) {
    if (!edges.containsKey(edge(state, c))) {
      suffixes.addInt(state == ROOT ? ROOT : next(suffixes.getInt(state), c));
      edges.put(edge(state, c), suffixes.size() - 1L);
    }
    return (int) edges.get(edge(state, c));
  }

  private int next(int from, char c) {
    for (int state = from; ; state = suffixes.getInt(state)) {
      long next = edges.get(edge(state, c));
      if (next >= 0 || state == ROOT) {
        return (int) Math.max(ROOT, next);
      }
    }
  }

  private static long edge(int state, char c) {
    return ((long) state << Character.SIZE) | c;
  }

  private static String pattern(Filter.Keyword keyword) {
    String marked =
        withBoundaries(TextFolding.foldForFilter(withTagStarts(keyword.getText()), true));
    return keyword.getWholeWord() ? marked : marked.strip();
  }

  /** Folds each text with and without its accents. */
  private static Set<String> spellings(List<String> texts) {
    Set<String> spellings = new LinkedHashSet<>();
    for (String text : texts) {
      String marked = withTagStarts(text);
      spellings.add(TextFolding.foldForFilter(marked, false));
      spellings.add(TextFolding.foldForFilter(marked, true));
    }
    return spellings;
  }

  private static String withTagStarts(String text) {
    if (text.indexOf('#') < 0 && text.indexOf('＃') < 0) {
      return text;
    }
    StringBuilder marked = new StringBuilder();
    int copied = 0;
    for (TextLinks.Link link : TextLinks.in(text, name -> Optional.empty())) {
      if (link.isTag()) {
        marked.append(text, copied, link.start()).append(TAG_START);
        copied = link.start();
      }
    }
    return marked.append(text, copied, text.length()).toString();
  }

  private static String withBoundaries(String spelling) {
    String folded = spelling.strip();
    StringBuilder marked = new StringBuilder();
    boolean inWord = false;
    for (int i = 0; i < folded.length(); i = folded.offsetByCodePoints(i, 1)) {
      int c = folded.codePointAt(i);
      if (isInWord(c) != inWord) {
        inWord = !inWord;
        marked.append(BOUNDARY);
      }
      marked.appendCodePoint(c);
    }
    return (inWord ? marked.append(BOUNDARY) : marked).toString();
  }

  private static boolean isInWord(int c) {
    return c < 0x80
        ? Character.isLetterOrDigit(c) || c == '_'
        : Character.isUnicodeIdentifierPart(c) && !UNSPACED.contains(UnicodeScript.of(c));
  }
}
