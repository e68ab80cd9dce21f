package parley.frontend.web;

import java.util.List;

/** Gives the tests of other packages the routes that apps use. */
public final class MastodonRoutes {
  private MastodonRoutes() {}

  /** Returns each method and path template, in the order in which the router tries them. */
  public static List<String> all() {
    return GateTest.routes().stream()
        .filter(route -> route.matches("\\w+ /(api|oauth|nodeinfo|invite|\\.well-known)/.+"))
        .toList();
  }
}
