package parley.frontend.app;

import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.common.config.OidcSettings;
import parley.common.config.Settings;
import parley.frontend.background.HostSteps;
import parley.frontend.background.PrimaryRole;
import parley.frontend.call.FrontendServices;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.mail.MailSender;
import parley.frontend.oidc.SingleSignOn;
import parley.frontend.outbound.Network;
import parley.frontend.preview.FetchRule;
import parley.frontend.preview.PageSource;
import parley.frontend.push.PushSettings;
import parley.frontend.replicas.Replicas;
import parley.frontend.v1.push.PushSender;

/** The parts of a frontend that call servers outside the cluster. */
record Integrations(
    PushSettings pushSettings,
    PushSender push,
    MailSender mail,
    Optional<SingleSignOn> signOn,
    Optional<PageSource> pages) {

  static Integrations create(
      Environment environment,
      Settings settings,
      FrontendLoop loop,
      FrontendServices services,
      Replicas replicas,
      Collection<InetSocketAddress> hosts) {
    PrimaryRole role = new PrimaryRole(loop, services.timeline(), replicas);
    PushSettings push =
        PushSettings.of(
            settings.push(),
            settings.pushLocal(),
            settings.pushContact(),
            settings.httpsName(),
            settings.webAddress());
    return new Integrations(
        push,
        new PushSender(loop, services, role, push, environment.push().apply(push)),
        new MailSender(new HostSteps(loop, services), role, settings.mail(), environment.mail()),
        Optional.of(settings.oidc())
            .filter(OidcSettings::isOn)
            .map(
                oidc -> new SingleSignOn(loop, services, role, oidc, environment.provider().get())),
        settings.linkPreviews()
            ? Optional.of(
                environment
                    .pages()
                    .apply(fetchRule(settings, hosts), settings.linkPreviewsContact()))
            : Optional.empty());
  }

  private static FetchRule fetchRule(Settings settings, Collection<InetSocketAddress> hosts) {
    return new FetchRule(
        Network.SYSTEM,
        settings.linkPreviewsLocal(),
        () ->
            Stream.concat(
                    hosts.stream().map(InetSocketAddress::getHostString),
                    Stream.of(settings.service().address()))
                .flatMap(address ->
                    Stream.of(
                        "https://" + address,
                        settings.page(address).orElse(""),
                        settings.webAddress())));
  }

  /** Returns one line for {@code parley status}; empty if nothing is wrong. Call it on the loop. */
  String problem() {
    return Stream.of(push.problem(), signOn.map(SingleSignOn::problem).orElse(""), mail.problem())
        .filter(line -> !line.isEmpty())
        .collect(Collectors.joining("; "));
  }

  /** Ends their connections. Call it after the loop has ended. */
  void close() {
    push.close();
    mail.close();
    signOn.ifPresent(SingleSignOn::close);
    pages.ifPresent(PageSource::close);
  }
}
