package parley.frontend.call;

import io.grpc.Attributes;
import java.util.List;
import parley.log.TokenRights;
import parley.log.TokenScope;

/**
 * The scope of one HTTP request that makes several calls, as Mastodon's routes do. The {@link Gate}
 * demands it in place of each call's own, so that a route for posting can look up the parent post.
 *
 * <p>It travels as a transport attribute of in-process calls, which no client can set.
 */
public final class RouteScope {
  public static final Attributes.Key<RouteScope> KEY = Attributes.Key.create("route-scope");

  private final TokenScope needed;
  private volatile TokenRights rights = TokenRights.WHOLE;

  public RouteScope(TokenScope needed) {
    this.needed = needed;
  }

  /** Returns the token's rights, which are known after the first call. Any thread may ask. */
  public TokenRights rights() {
    return rights;
  }

  /** Takes only limited rights, so a token that ends during the request keeps its limits. */
  void setRights(TokenRights limited) {
    rights = limited;
  }

  /** No route opens a call that needs the whole account, unless it names a scope for routes. */
  List<TokenScope> inPlaceOf(List<TokenScope> ofCall) {
    return ofCall.contains(TokenScope.ACCOUNT)
        ? List.of(needed, ofCall.get(ofCall.size() - 1))
        : List.of(needed);
  }
}
