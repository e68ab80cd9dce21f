package parley.frontend.mastodon.request;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import parley.frontend.error.AppErrors;
import parley.frontend.web.Response;
import parley.log.TokenRights;
import parley.log.TokenScope;
import parley.proto.v1.ErrorReason;

/** Names the scope of each route, and keeps posts out of the answers to tokens that only write. */
final class RouteScopes {
  /**
   * The scope for GET, the scope for other methods, and the paths, which are relative to {@code
   * /api/v1/} or {@code /api/v2/}. The first match counts. Without one, a route needs ACCOUNT.
   */
  private static final String TABLE =
      """
      ANY                ANY                 instance(/.*)?|apps(/.*)?|custom_emojis|emails/.*|streaming/health
      READ_ACCOUNTS      ANY                 accounts
      PROFILE            ACCOUNT             accounts/verify_credentials
      READ_STATUSES      ACCOUNT             accounts/ID/statuses|timelines/.*|streaming(/.*)?|trends(/.*)?
      READ_FOLLOWS       WRITE_FOLLOWS       accounts/ID/((un)?follow|remove_from_followers)|follow_requests(/.*)?
      READ_FOLLOWS       WRITE_FOLLOWS       accounts/(relationships|familiar_followers)|followed_tags|tags/.*
      READ_BLOCKS        WRITE_BLOCKS        accounts/ID/(un)?block|(domain_)?blocks
      READ_MUTES         WRITE_MUTES         (accounts|statuses)/ID/(un)?mute|mutes
      READ_LISTS         WRITE_LISTS         accounts/ID/lists|lists(/.*)?
      READ_FAVOURITES    WRITE_FAVOURITES    statuses/ID/(un)?favourite|favourites
      READ_BOOKMARKS     WRITE_BOOKMARKS     statuses/ID/(un)?bookmark|bookmarks
      READ_ACCOUNTS      WRITE_ACCOUNTS      statuses/ID/((un)?pin|favourited_by|reblogged_by)|(accounts|profile)/.*
      READ_ACCOUNTS      WRITE_ACCOUNTS      preferences|directory|suggestions|endorsements|featured_tags(/.*)?
      READ_STATUSES      WRITE_STATUSES      (statuses|scheduled_statuses|polls)(/.*)?|markers
      READ_STATUSES      WRITE_ACCOUNTS      announcements(/.*)?
      READ_STATUSES      WRITE_CONVERSATIONS conversations(/.*)?
      READ_FILTERS       WRITE_FILTERS       filters(/.*)?
      READ_NOTIFICATIONS WRITE_NOTIFICATIONS notifications(/.*)?
      WRITE_MEDIA        WRITE_MEDIA         media(/.*)?
      PUSH               PUSH                push/subscription
      ACCOUNT            WRITE_REPORTS       reports
      READ_SEARCH        ACCOUNT             search
      READ_ACCOUNTS      ACCOUNT             /.well-known/webfinger
      ANY                ANY                 /(.well-known|nodeinfo|oauth|invite)/.*
      """;

  private record Row(TokenScope read, TokenScope write, Pattern paths) {
    static Row of(String line) {
      String[] cells = line.split(" +", 3);
      return new Row(
          TokenScope.valueOf(cells[0]), TokenScope.valueOf(cells[1]), Pattern.compile(cells[2]));
    }
  }

  private static final List<Row> ROWS = TABLE.lines().map(Row::of).toList();

  private static final Pattern WRITES_WITH_POSTS =
      Pattern.compile("(?!GET)\\w+ /api/v1/(statuses|scheduled_statuses|polls|conversations).*");

  /** The texts that apps need to parse an answer, and that nobody has written. */
  private static final Pattern KEPT = Pattern.compile("(.*_)?(id|at)|visibility|state");

  /** Apps ask for no scope for these reads, because Mastodon demands none. */
  private static final Pattern FOR_VISITORS =
      Pattern.compile(
          "GET (/api/v1/(trends.*|tags/.*|directory|announcements)|/.well-known/webfinger)");

  private RouteScopes() {}

  /** Gives a token without the scope of a public route a visitor's answer, if there is one. */
  static Routes.Handler orAsVisitor(String route, Routes.Handler handler) {
    if (!FOR_VISITORS.matcher(route).matches()) {
      return handler;
    }
    return request -> {
      try {
        return handler.answer(request);
      } catch (StatusRuntimeException refusal) {
        if (AppErrors.reason(refusal) != ErrorReason.SCOPE_MISSING) {
          throw refusal;
        }
        try {
          return handler.answer(request.with(""));
        } catch (StatusRuntimeException e) {
          // After a 401, an app would discard its valid token.
          throw e.getStatus().getCode() == Status.Code.UNAUTHENTICATED ? refusal : e;
        }
      }
    };
  }

  static TokenScope of(String route) {
    String path = route.replaceFirst("^\\w+ (/api/v[12]/)?", "").replace("{id}", "ID");
    return ROWS.stream()
        .filter(row -> row.paths.matcher(path).matches())
        .findFirst()
        .map(row -> route.startsWith("GET ") ? row.read : row.write)
        .orElse(TokenScope.ACCOUNT);
  }

  /**
   * Empties the posts in the answer to a write, unless the token may read them. Ids are
   * consecutive, so it could otherwise read every post by taking back a boost that never was.
   */
  static Response redact(String route, TokenRights rights, Response answer) {
    if (rights.allows(TokenScope.READ_STATUSES) || !WRITES_WITH_POSTS.matcher(route).matches()) {
      return answer;
    }
    JsonObject json =
        JsonParser.parseString(new String(answer.body(), StandardCharsets.UTF_8)).getAsJsonObject();
    // A new status shows what the app itself has sent, except in these fields.
    List<String> hidden =
        route.equals("POST /api/v1/statuses")
            ? List.of("quote", "filtered", "unexpected_accounts")
            : List.copyOf(json.keySet());
    hidden.forEach(name -> json.asMap().computeIfPresent(name, RouteScopes::empty));
    return Response.json(json).withStatus(answer.status());
  }

  private static JsonElement empty(String name, JsonElement value) {
    if (value instanceof JsonObject object) {
      object.asMap().replaceAll(RouteScopes::empty);
    } else if (value.isJsonArray()) {
      return new JsonArray();
    } else if (value instanceof JsonPrimitive plain
        && !plain.isBoolean()
        && !KEPT.matcher(name).matches()) {
      return plain.isNumber() ? new JsonPrimitive(0) : new JsonPrimitive("");
    }
    return value;
  }
}
