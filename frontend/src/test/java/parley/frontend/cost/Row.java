package parley.frontend.cost;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import parley.proto.v1.ParleyGrpc;

/**
 * A line of {@code requests.txt} or {@code prices.txt}, whose headers explain the format.
 *
 * @param method of {@code parley.v1} or of HTTP
 */
record Row(
    String place, String caller, String method, String request, Map<Option, String> options) {
  enum Option {
    SHOWS,
    KEEP,
    STATUS,
    UPLOAD,
    LIVE,
    CALLS,
    GROWS,
    NAME,
    DAILY,
    OPENS,
    TASK
  }

  static List<Row> readAll() throws IOException {
    return read("requests.txt");
  }

  static List<Row> read(String file) throws IOException {
    List<String> lines = Resources.readLines(Resources.getResource(Row.class, file), UTF_8);
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      if (!lines.get(i).isBlank() && !lines.get(i).startsWith("#")) {
        rows.add(parse(file + ":" + (i + 1), lines.get(i)));
      }
    }
    return rows;
  }

  private static Row parse(String place, String text) {
    List<String> cells = List.of(text.split(" \\| "));
    Map<Option, String> options = new EnumMap<>(Option.class);
    for (String cell : cells.subList(1, cells.size())) {
      String[] words = (cell + " ").split(" ", 2);
      options.put(Option.valueOf(words[0].toUpperCase(Locale.ROOT)), words[1].strip());
    }
    String[] words = (cells.get(0) + " ").split(" ", 3);
    return new Row(place, words[0], words[1], words[2].strip(), options);
  }

  Optional<String> option(Option option) {
    return Optional.ofNullable(options.get(option));
  }

  /** Returns the budget of calls to replicas, of which a batch is one. */
  int callsMax() {
    return option(Option.CALLS).map(Integer::parseInt).orElse(1);
  }

  /** Returns whether the request changes nothing, and so can be repeated. */
  boolean isRead() {
    return method.matches("GET|(Get|BatchGet|List|Search).*") && option(Option.LIVE).isEmpty()
        || option(Option.OPENS).isPresent();
  }

  boolean isHttp() {
    return request.startsWith("/");
  }

  /** Returns whether the row calls this method of {@code parley.v1}, or fits this HTTP route. */
  boolean reaches(String endpoint) {
    return isHttp()
        ? (method + " " + request.split("[? ]")[0])
            .matches(endpoint.replaceAll("\\{\\w+}", "[^/]+"))
        : method.equals(endpoint);
  }

  /** Returns the method of {@code parley.v1} that the row calls. */
  MethodDescriptor<?, ?> call() {
    return ParleyGrpc.getServiceDescriptor().getMethods().stream()
        .filter(each -> reaches(each.getBareMethodName()))
        .findFirst()
        .orElseThrow(() -> new AssertionError(this + ": parley.v1 has no such call"));
  }

  @Override
  public String toString() {
    return "%s: %s %s %s".formatted(place, caller, method, request);
  }
}
