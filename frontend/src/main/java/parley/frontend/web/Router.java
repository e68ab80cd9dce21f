package parley.frontend.web;

import com.google.common.base.Ascii;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import parley.proto.v1.ErrorReason;

/**
 * Finds the handler for a request. A route looks like {@code GET /v1/users/{name}}. The first one
 * that matches answers. Add all routes before the first client connects.
 */
public final class Router {
  private final List<Route> routes = new ArrayList<>();

  /**
   * The {@link #signature} of each route, so that a request passes hundreds without loading them.
   */
  private int[] signatures = {};

  private final List<Route> live = new ArrayList<>();
  private final Set<String> needProof = new HashSet<>();
  private final Map<String, Handler> areas = new LinkedHashMap<>();
  private final Map<Pattern, String> rewrites = new LinkedHashMap<>();
  private final Handler otherwise;

  /** Answers requests on the connection's thread, so it must not wait. */
  public interface Handler {
    /**
     * Answers a request. An exception with a gRPC status is an error for the client. Any other is a
     * fault of this program.
     */
    CompletionStage<Response> answer(Request request);
  }

  /**
   * @param otherwise answers if no route matches
   */
  Router(Handler otherwise) {
    this.otherwise = otherwise;
  }

  /**
   * A route.
   *
   * @param braces where the variable of each part of the path begins; -1 for none
   * @param streamed bodies are streamed if their content type begins with this; null for none
   */
  private record Route(
      String name, String method, String[] path, int[] braces, String streamed, Handler handler) {
    Route(String method, String[] path, String streamed, Handler handler) {
      this(
          method + " " + String.join("/", path),
          method,
          path,
          Arrays.stream(path).mapToInt(part -> part.indexOf('{')).toArray(),
          streamed,
          handler);
    }

    boolean fits(String[] asked) {
      boolean fits = asked.length == path.length;
      // Routes differ most at their ends.
      for (int i = path.length - 1; fits && i >= 0; i--) {
        int brace = braces[i];
        fits =
            brace < 0
                ? path[i].equals(asked[i])
                : asked[i].length() > brace && asked[i].regionMatches(0, path[i], 0, brace);
      }
      return fits;
    }

    /** Returns the parts of a path that the names in braces stand for. */
    Map<String, String> parts(String[] asked) {
      Map<String, String> parts = new HashMap<>();
      for (int i = 0; i < path.length; i++) {
        int brace = braces[i];
        if (brace >= 0) {
          parts.put(
              path[i].substring(brace + 1, path[i].length() - 1),
              decode(asked[i].substring(brace)));
        }
      }
      return parts;
    }

    private static String decode(String part) {
      try {
        // In a path, a plus is no space.
        return QueryStringDecoder.decodeComponent(part.replace("+", "%2B"));
      } catch (IllegalArgumentException e) {
        throw Request.invalid("the path is not escaped as URLs are: " + e.getMessage());
      }
    }
  }

  /**
   * Adds a route.
   *
   * @param route a method and a path; {@link Request#part} returns the parts in braces
   */
  public Router add(String route, Handler handler) {
    return addStreamed(route, null, handler);
  }

  /** Adds the route of a live stream, whose requests wait in the {@link StreamQueue}. */
  public Router addLive(String route, Handler handler) {
    add(route, handler);
    live.add(routes.get(routes.size() - 1));
    return this;
  }

  /**
   * Adds a route whose handler reads the body while it arrives. Such a body may be long or endless.
   *
   * @param type the beginning of the content types of such bodies; others are read first
   */
  public Router addStreamed(String route, String type, Handler handler) {
    String[] words = route.split(" ");
    String[] path = words[1].split("/", -1);
    routes.add(new Route(words[0], path, type, handler));
    signatures = Arrays.copyOf(signatures, routes.size());
    signatures[routes.size() - 1] = signature(path, path[path.length - 1].contains("{"));
    return this;
  }

  /** Tells browsers not to send another site's request for a route, unless it has credentials. */
  void needsProof(String route) {
    needProof.add(route);
  }

  /** Hashes the length of a path, and its last part unless that is a variable. */
  private static int signature(String[] path, boolean endsInVariable) {
    return path.length + (endsInVariable ? 0 : path[path.length - 1].hashCode());
  }

  /** Returns the routes of all methods for a path, in the order in which they were added. */
  private List<Route> matching(String[] path) {
    int literal = signature(path, false);
    int variable = signature(path, true);
    List<Route> matching = new ArrayList<>();
    for (int i = 0; i < signatures.length; i++) {
      if ((signatures[i] == literal || signatures[i] == variable) && routes.get(i).fits(path)) {
        matching.add(routes.get(i));
      }
    }
    return matching;
  }

  /**
   * Adds a second handler to a route of the page. It answers programs, which accept JSON and no
   * HTML.
   *
   * @param route as it was added before
   */
  public Router addForJson(String route, Handler handler) {
    Route page =
        routes.stream().filter(each -> each.name().equals(route)).findFirst().orElseThrow();
    Handler either =
        request -> {
          String accepted = request.header("accept").orElse("");
          boolean isProgram = accepted.contains("json") && !accepted.contains("text/html");
          return (isProgram ? handler : page.handler).answer(request);
        };
    routes.set(routes.indexOf(page), new Route(page.method, page.path, page.streamed, either));
    return this;
  }

  /**
   * Adds a handler for all requests below a path that no route answers. There, a slash at the end
   * of a path means nothing.
   *
   * @param path ends with a slash
   */
  public Router addArea(String path, Handler handler) {
    areas.put(path, handler);
    return this;
  }

  /**
   * Routes the paths that match a pattern as another path.
   *
   * @param replacement may refer to the pattern's groups, such as {@code $1}
   */
  void addRewrite(Pattern pattern, String replacement) {
    rewrites.put(pattern, replacement);
  }

  /** Returns all routes, each as it was added. */
  List<String> routes() {
    return routes.stream().map(Route::name).distinct().toList();
  }

  /** Returns whether the body of such a request is read while it arrives. */
  boolean isStreamed(String method, String path, String type) {
    if (method.equals("GET") || method.equals("OPTIONS")) {
      return false;
    }
    for (Route route : matching(split(path))) {
      if (route.method.equals(method)) {
        return route.streamed != null
            && type.regionMatches(true, 0, route.streamed, 0, route.streamed.length());
      }
    }
    return false;
  }

  boolean isLive(String method, String path) {
    if (method.equals("GET")) {
      String[] parts = split(path);
      for (Route route : live) {
        if (route.fits(parts)) {
          return true;
        }
      }
    }
    return false;
  }

  CompletionStage<Response> answer(Request request) {
    String[] path = split(request.path());
    TreeSet<String> others = new TreeSet<>();
    List<Route> matching = matching(path);
    for (Route route : matching) {
      if (route.method.equals(request.method())) {
        request.timer().setMethod(route.name);
        return route.handler.answer(request.withParts(route.parts(path)));
      }
      others.add(route.method);
    }
    if (request.method().equals("OPTIONS")) {
      return CompletableFuture.completedStage(permit(request, matching, others));
    }
    Optional<Handler> area = area(request.path());
    return others.isEmpty() || area.isPresent()
        ? area.orElse(otherwise).answer(request)
        : CompletableFuture.completedStage(refuse(request, String.join(", ", others)));
  }

  private Optional<Handler> area(String path) {
    return areas.entrySet().stream()
        .filter(area -> path.startsWith(area.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private String[] split(String sent) {
    String path = sent;
    for (Map.Entry<Pattern, String> rewrite : rewrites.entrySet()) {
      path = rewrite.getKey().matcher(path).replaceFirst(rewrite.getValue());
    }
    boolean isOpen = path.endsWith("/") && area(path).isPresent();
    return path.substring(0, path.length() - (isOpen ? 1 : 0)).split("/", -1);
  }

  /**
   * Lets scripts of other pages send any request, even one that will fail. Otherwise a browser
   * hides the reason from them. The exception is a request that {@link #needsProof}. The call
   * checks again, because a page can pass here with any authorization.
   *
   * @param methods the methods of the path; empty if they are unknown
   */
  private Response permit(Request request, List<Route> matching, Set<String> methods) {
    Optional<String> headers = request.header("access-control-request-headers");
    boolean hasCredentials =
        request.authorization().isPresent()
            || headers.filter(all -> Ascii.toLowerCase(all).contains("authorization")).isPresent();
    List<String> allowed = new ArrayList<>(List.of("GET", "POST", "PUT", "PATCH", "DELETE"));
    if (request.isForeign() && !hasCredentials) {
      matching.stream()
          .filter(route -> needProof.contains(route.name()))
          .forEach(route -> allowed.remove(route.method));
    }
    Response permission =
        new Response(204, Map.of(), new byte[0], null)
            .with("access-control-allow-methods", String.join(", ", allowed))
            .with("access-control-allow-headers", headers.orElse("authorization"))
            .with("access-control-max-age", "86400");
    return methods.isEmpty() ? permission : permission.with("allow", String.join(", ", methods));
  }

  /** Creates the error for a method that the path does not have. It names the others. */
  static Response refuse(Request request, String others) {
    return Errors.answer(
            ErrorReason.METHOD_NOT_ALLOWED,
            "%s is not possible at %s; there is %s"
                .formatted(request.method(), request.path(), others))
        .withStatus(405)
        .with("allow", others);
  }
}
