package parley.common.config;

import java.io.IOException;
import java.io.StringReader;
import java.io.UnsupportedEncodingException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import parley.common.terminal.Utf8Input;

/**
 * Reads a configuration file in the syntax of Java properties. Unlike {@link Properties}, it
 * refuses a key that is there twice, because one of the two lines would have no effect.
 */
final class KeyValueFile {
  private final Path path;
  private final SortedMap<String, String> values;

  private KeyValueFile(Path path, SortedMap<String, String> values) {
    this.path = path;
    this.values = Collections.unmodifiableSortedMap(values);
  }

  static KeyValueFile empty(Path path) {
    return new KeyValueFile(path, new TreeMap<>());
  }

  static KeyValueFile read(Path path) throws ConfigException {
    UniqueKeys properties = new UniqueKeys();
    try {
      String text = Utf8Input.text(path);
      long readable = text.lines().takeWhile(Utf8Input::isText).count();
      if (!Utf8Input.isText(text)) {
        throw new ConfigException(
            "%s: line %d is not text in UTF-8; save the file as UTF-8."
                .formatted(path, readable + 1));
      }
      // Lines from a web page may have non-breaking spaces, which would become part of a key.
      properties.load(new StringReader(text.replace('\u00A0', ' ')));
    } catch (UnsupportedEncodingException e) {
      throw new ConfigException(path + ": " + e.getMessage() + ".");
    } catch (IOException e) {
      throw new ConfigException(
          path + ": cannot be read (" + e.getMessage() + "); check the file and its permissions.");
    } catch (IllegalArgumentException e) {
      throw new ConfigException(
          path + ": " + e.getMessage() + "; write a backslash as two backslashes.");
    }
    if (properties.doubled != null) {
      throw new ConfigException(
          path + ": " + properties.doubled + " is given more than once; keep one of the lines.");
    }
    SortedMap<String, String> values = new TreeMap<>();
    for (String key : properties.stringPropertyNames()) {
      values.put(key, properties.getProperty(key).strip());
    }
    return new KeyValueFile(path, values);
  }

  KeyValueFile without(Pattern keys) {
    SortedMap<String, String> others = new TreeMap<>(values);
    others.keySet().removeIf(keys.asMatchPredicate());
    return new KeyValueFile(path, others);
  }

  Path path() {
    return path;
  }

  Map<String, String> values() {
    return values;
  }

  /** Returns the whole number at a key, or the default if the key is missing. */
  long number(String key, long absent, long min, long max) throws ConfigException {
    String text = values.get(key);
    if (text == null) {
      return absent;
    }
    try {
      long value = Long.parseLong(text);
      if (value >= min && value <= max) {
        return value;
      }
    } catch (NumberFormatException e) {
      throw wrong(key, "is not a whole number; give one from " + min + " to " + max + ".");
    }
    throw wrong(key, "is out of range; give a whole number from " + min + " to " + max + ".");
  }

  /**
   * Creates the error for the value at a key. The value of a secret is left out.
   *
   * @param rest completes the sentence that begins with the key and the value
   */
  ConfigException wrong(String key, String rest) {
    String value = values.get(key);
    String comment = value.contains("#") ? " A comment needs a line of its own." : "";
    String shown = key.endsWith(".secret") || key.contains("pass") ? "(left out)" : value;
    return new ConfigException(path + ": " + key + "=" + shown + " " + rest + comment);
  }

  private static final class UniqueKeys extends Properties {
    private transient Object doubled;

    @Override
    public synchronized Object put(Object key, Object value) {
      Object before = super.put(key, value);
      if (before != null && doubled == null) {
        doubled = key;
      }
      return before;
    }
  }
}
