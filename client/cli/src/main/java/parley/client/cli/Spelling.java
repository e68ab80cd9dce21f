package parley.client.cli;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.jline.utils.Levenshtein;

/** Finds the name that a person most likely meant, so that messages can propose it. */
final class Spelling {

  /** Allows one mistake for this many letters. */
  private static final int LETTERS_PER_MISTAKE = 3;

  private Spelling() {}

  /** Returns the most similar name, if one is similar enough. Ignores dashes at the beginning. */
  static Optional<String> nearest(String typed, Collection<String> names) {
    String word = letters(typed);
    return names.stream()
        .filter(name -> mistakes(word, name) <= mistakesMax(name))
        .min(Comparator.comparingInt(name -> mistakes(word, name)));
  }

  private static int mistakes(String word, String name) {
    return Levenshtein.distance(word, letters(name));
  }

  private static int mistakesMax(String name) {
    return letters(name).length() / LETTERS_PER_MISTAKE;
  }

  /** Removes dashes, also the long ones that word processors make of two short ones. */
  private static String letters(String name) {
    return name.replaceFirst("^\\p{Pd}+", "").toLowerCase(Locale.ROOT);
  }
}
