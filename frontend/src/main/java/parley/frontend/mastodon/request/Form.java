package parley.frontend.mastodon.request;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.frontend.error.AppErrors;
import parley.frontend.web.Request;

/**
 * The fields of a request. Apps send the same request as a query, as a form or in JSON. They leave
 * a field out, or send it empty or as null. The methods of this class treat all of these alike.
 * Only {@link #field} tells an empty text, which erases the old one, from none.
 */
public record Form(Request http) {
  private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
  private static final Pattern ID = Pattern.compile("[1-9]\\d{0,17}");

  /** The name of a field of an object in a list. */
  private static final Pattern IN_LIST =
      Pattern.compile("(?<list>.+)\\[(?<position>\\d*)]\\[(?<field>\\w+)]");

  /** The texts that mean false in Mastodon, in small letters. Any other text means true. */
  private static final Set<String> FALSE = Set.of("0", "f", "false", "off");

  /**
   * Returns a text that the app has sent; empty if it has sent none, or null.
   *
   * @throws io.grpc.StatusRuntimeException if the field has a NUL, which no app can show
   */
  public Optional<String> field(String name) {
    return http.value(name).map(value -> AppErrors.requireNoNul(name, value));
  }

  public String value(String name) {
    return field(name).orElse("");
  }

  /** Returns all values of a list, without empty ones. Some programs end its name with brackets. */
  public List<String> all(String name) {
    return Stream.of(name, name + "[]")
        .flatMap(each -> http.values(each).stream())
        .filter(each -> !each.isBlank())
        .toList();
  }

  /** Returns whether the app has sent a list, even an empty one. */
  public boolean hasList(String name) {
    return Stream.of(name, name + "[]").anyMatch(http.values()::containsKey);
  }

  /**
   * Returns the fields of each object in a list. A form may leave out the positions, as in {@code
   * list[][id]}. Each object must then have all fields, because only their order tells them apart.
   */
  public Collection<Map<String, String>> objects(String name) {
    Map<String, Map<String, String>> objects = new LinkedHashMap<>();
    Set<Integer> counts = new HashSet<>();
    for (String each : http.values().keySet()) {
      Matcher part = IN_LIST.matcher(each);
      if (part.matches() && part.group("list").equals(name)) {
        List<String> values = http.values(each);
        counts.add(values.size());
        for (int i = 0; i < values.size(); i++) {
          objects
              .computeIfAbsent(part.group("position") + "/" + i, first -> new HashMap<>())
              .put(part.group("field"), AppErrors.requireNoNul(each, values.get(i)));
        }
      }
    }
    if (counts.size() > 1) {
      throw AppErrors.impossible("send the same fields for each of the " + name);
    }
    return objects.values();
  }

  /**
   * Does the same for objects whose fields may differ. In a body without positions, a repeated
   * field begins the next object, as in Mastodon.
   */
  public Collection<Map<String, String>> unevenObjects(String name) {
    Deque<Map<String, String>> objects = new ArrayDeque<>();
    for (Map.Entry<String, String> each : http.bodyFields()) {
      Matcher part = IN_LIST.matcher(each.getKey());
      if (each.getKey().startsWith(name + "[]") && part.matches()) {
        if (objects.isEmpty() || objects.getLast().containsKey(part.group("field"))) {
          objects.add(new HashMap<>());
        }
        objects.getLast().put(part.group("field"), each.getValue());
      }
    }
    return objects.isEmpty() ? objects(name) : objects;
  }

  /** Returns whether the app has sent a field, even empty or as null. */
  public boolean names(String name) {
    return field(name).isPresent()
        || (http.header("content-type").orElse("").startsWith("application/json")
            && http.json().has(name));
  }

  /** Returns whether the app has sent anything in a field, which may be a list or an object. */
  public boolean has(String name) {
    return http.values().entrySet().stream()
        .filter(each -> each.getKey().equals(name) || each.getKey().startsWith(name + "["))
        .flatMap(each -> each.getValue().stream())
        .anyMatch(value -> !value.isBlank());
  }

  /**
   * Returns a whole number.
   *
   * @param otherwise the answer if the field is absent or empty
   */
  public long number(String name, long otherwise) {
    String value = value(name).strip();
    if (value.isEmpty()) {
      return otherwise;
    }
    if (!NUMBER.matcher(value).matches()) {
      throw AppErrors.impossible("%s must be a number, not %s".formatted(name, value));
    }
    return Long.parseLong(value);
  }

  /** Does the same for a number that may be negative. */
  public long signedNumber(String name, long otherwise) {
    String value = value(name).strip();
    return value.startsWith("-") && NUMBER.matcher(value.substring(1)).matches()
        ? Long.parseLong(value)
        : number(name, otherwise);
  }

  /** Returns whether the app wants something that is off by default. */
  public boolean flag(String name) {
    return flag(name, false);
  }

  /**
   * Returns whether the app wants something.
   *
   * @param otherwise the answer if the field is absent or empty
   */
  public boolean flag(String name, boolean otherwise) {
    return isTrue(value(name), otherwise);
  }

  public static boolean isTrue(String sent, boolean otherwise) {
    String value = sent.strip().toLowerCase(Locale.ROOT);
    return value.isEmpty() ? otherwise : !FALSE.contains(value);
  }

  /** Returns the ids in a list, without those that nothing can have. */
  public List<Long> ids(String name) {
    return all(name).stream().filter(id -> ID.matcher(id).matches()).map(Long::valueOf).toList();
  }

  /** Reads an id. For any other text, the error says that nothing has this id. */
  public static long id(String id) {
    if (!ID.matcher(id).matches()) {
      throw AppErrors.notFound("nothing has the id " + id);
    }
    return Long.parseLong(id);
  }
}
