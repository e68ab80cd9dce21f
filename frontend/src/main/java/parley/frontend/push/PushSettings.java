package parley.frontend.push;

import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operator's decisions about push.
 *
 * @param isOn whether phones may subscribe and ring
 * @param local see {@link Endpoint#parse}
 * @param contact the {@link PushContact} that the settings give, if any
 */
public record PushSettings(boolean isOn, Set<String> local, Optional<String> contact) {
  private static final Logger LOG = LoggerFactory.getLogger(PushSettings.class);

  /**
   * Takes the contact from {@code push.contact}, {@code https.name} or {@code web.address}, in this
   * order.
   */
  public static PushSettings of(
      boolean isOn, Set<String> local, String pushContact, String httpsName, String webAddress) {
    Optional<String> named = PushContact.of(pushContact);
    if (named.isEmpty() && !pushContact.isEmpty()) {
      LOG.warn(
          "push.contact={} is ignored: give an e-mail address or a URL with a public domain name",
          pushContact);
    }
    return new PushSettings(
        isOn,
        local,
        named
            .or(() -> PushContact.of("https://" + httpsName))
            .or(() -> PushContact.of(webAddress)));
  }

  /**
   * Chooses the contact for one notification. Returns empty if no candidate is public. RFC 8292
   * allows a request without a contact.
   *
   * @param communityContact the community's contact text, which may contain an e-mail address
   * @param origin the address at which the phone knows the cluster
   */
  public Optional<String> contact(String communityContact, String origin) {
    return contact
        .or(() -> PushContact.ofEMailIn(communityContact))
        .or(() -> PushContact.of(origin));
  }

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
