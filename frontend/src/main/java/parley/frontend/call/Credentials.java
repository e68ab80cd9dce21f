package parley.frontend.call;

import com.google.common.base.Splitter;
import io.grpc.Attributes;
import io.grpc.Metadata;
import java.util.Optional;

/**
 * The headers that decide what a call may see.
 *
 * @param authorization the header of this name; null if there is none
 * @param asksForGroups whether {@code parley-features} lists {@code groups}
 * @param route empty unless the call is a step of an HTTP route
 * @param isForwarded see {@link OwnMachine#isForwarded}
 */
record Credentials(
    String authorization, boolean asksForGroups, Optional<RouteScope> route, boolean isForwarded) {
  private static final Metadata.Key<String> FEATURES =
      Metadata.Key.of("parley-features", Metadata.ASCII_STRING_MARSHALLER);
  private static final Splitter COMMAS = Splitter.on(',').trimResults();

  /** Ignores unknown features, which newer clients may send. */
  static Credentials of(Metadata headers, Attributes transport) {
    Iterable<String> features = headers.getAll(FEATURES);
    return new Credentials(
        headers.get(AccessControl.AUTHORIZATION),
        features != null && COMMAS.splitToList(String.join(",", features)).contains("groups"),
        Optional.ofNullable(transport.get(RouteScope.KEY)),
        OwnMachine.isForwarded(headers));
  }

  Credentials withGroups() {
    return new Credentials(authorization, true, route, isForwarded);
  }
}
