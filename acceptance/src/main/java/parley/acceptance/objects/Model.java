package parley.acceptance.objects;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An object with the requests that create, change and read it. {@code models.txt} explains the
 * rows.
 */
public record Model(String name, List<Row> rows) {
  private static final Pattern ROW =
      Pattern.compile(
          "(?<kind>\\w+)(?: (?<values>\\S+))?? +(?<caller>ann|bob|op|-) +(?<method>[A-Z]+)"
              + " (?<path>\\S+)(?: (?<body>(?!->).+?))?(?: -> (?<result>\\S+))?");

  enum Kind {
    ONCE,
    FRESH,
    SET,
    STEP,
    GET,
    REVOKE
  }

  /**
   * One request. Missing parts are empty.
   *
   * @param values the alternatives that it can write
   * @param result the path in the response that it reads, after {@code NAME=} unless it is a GET
   *     row
   */
  record Row(
      Kind kind,
      String field,
      List<String> values,
      String caller,
      String method,
      String path,
      String body,
      String result) {
    @Override
    public String toString() {
      return (method + " " + path + " " + body).strip();
    }
  }

  /** Reads all models. */
  public static List<Model> all() {
    List<Model> models = new ArrayList<>();
    String field = "";
    for (String line : lines()) {
      String[] words = line.split(" +", 2);
      switch (words[0]) {
        case "model" -> models.add(new Model(words[1], new ArrayList<>()));
        case "field" -> field = words[1];
        default -> models.get(models.size() - 1).rows.add(row(line, field));
      }
    }
    return models;
  }

  private static List<String> lines() {
    try {
      return Resources.readLines(
              Resources.getResource(Model.class, "models.txt"), StandardCharsets.UTF_8)
          .stream()
          .map(String::strip)
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Row row(String line, String field) {
    Matcher parts = ROW.matcher(line);
    if (!parts.matches()) {
      throw new IllegalStateException(
          "models.txt has a row that its heading does not explain: " + line);
    }
    return new Row(
        Kind.valueOf(parts.group("kind").toUpperCase(Locale.ROOT)),
        field,
        List.of(part(parts, "values").split("\\|", -1)),
        parts.group("caller"),
        parts.group("method"),
        parts.group("path"),
        part(parts, "body"),
        part(parts, "result"));
  }

  private static String part(Matcher parts, String name) {
    return Objects.requireNonNullElse(parts.group(name), "");
  }

  List<Row> rows(Kind kind) {
    return rows.stream().filter(row -> row.kind == kind).toList();
  }
}
