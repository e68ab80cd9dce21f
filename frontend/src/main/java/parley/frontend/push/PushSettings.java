package parley.frontend.push;

import java.util.Optional;
import java.util.Set;

/**
 * The operator's decisions about push.
 *
 * @param isOn whether phones may subscribe and ring
 * @param local see {@link Endpoint#parse}
 */
public record PushSettings(boolean isOn, Set<String> local) {
  /** Returns the endpoint with this text, if Parley may call it. */
  public Optional<Endpoint> endpoint(String text) {
    return Endpoint.parse(text, local);
  }

  /** Returns whether {@code push.local} names this {@link Endpoint#service}. */
  public boolean isLocal(String service) {
    return local.stream()
        .flatMap(origin -> endpoint(origin).stream())
        .anyMatch(own -> own.service().equals(service));
  }
}
