package parley.frontend.oidc;

import com.nimbusds.oauth2.sdk.http.HTTPRequestSender;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.OidcSettings;
import parley.frontend.background.HostSteps;
import parley.frontend.background.PrimaryRole;
import parley.frontend.call.FrontendServices;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.web.BlockingHandlers;
import parley.frontend.web.Router;
import parley.frontend.web.WebSettings;

/**
 * Creates the parts of single sign-on and connects them. Exists only if a provider is configured.
 */
public final class SingleSignOn implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SingleSignOn.class);
  private static final int PROBE_MS = 60_000;

  private final FrontendLoop loop;
  private final HTTPRequestSender sender;
  private final Provider provider;
  private final Executor probes;
  private final HostSteps host;
  private final RefreshTokens refreshTokens;
  private final Entitlements entitlements;
  private final AccountCheck check;
  private final LeaverChecks leavers;

  /**
   * @param sender must limit the duration and size of each response, and follow no redirect
   */
  public SingleSignOn(
      FrontendLoop loop,
      FrontendServices services,
      PrimaryRole role,
      OidcSettings settings,
      HTTPRequestSender sender) {
    this.loop = loop;
    this.sender = sender;
    provider = new Provider(settings, sender, loop::nanoTime, services.time()::nowMs);
    probes = services.platform().newBlockingPool("oidc-probe", 1, 1);
    host = new HostSteps(loop, services);
    refreshTokens = new RefreshTokens(host, settings, provider.problems());
    entitlements = new Entitlements(host, settings, provider.problems());
    check = new AccountCheck(host, provider, refreshTokens, entitlements);
    leavers = new LeaverChecks(host, role, check, settings);
  }

  /** Adds the routes below {@code /oidc}. */
  public void addTo(Router router, WebSettings web) {
    // These pools are separate, so that a slow provider delays no other request.
    BlockingHandlers signIns =
        new BlockingHandlers(host.services().platform(), "oidc-sign-in", 16, 1_000);
    var parts = new SignInFlow.Parts(provider, refreshTokens, entitlements, check, host, web);
    Function<SignInFlow.Step, Router.Handler> handler =
        step ->
            request ->
                signIns.run(request, waiter -> new SignInFlow(parts, request, waiter).run(step));
    router.add("GET /oidc/start", handler.apply(SignInFlow::start));
    router.add("GET /oidc/callback", handler.apply(SignInFlow::callback));
    router.add("GET /oidc/sign-out", handler.apply(SignInFlow::signOut));
    router.add("POST /oidc/finish", handler.apply(SignInFlow::finish));
    BlockingHandlers logouts =
        new BlockingHandlers(host.services().platform(), "oidc-logout", 16, 1_000);
    LogoutEndpoint logout = new LogoutEndpoint(host, provider);
    router.add(
        "POST /oidc/logout", request -> logouts.run(request, waiter -> logout.answer(request)));
  }

  /** Starts the timers. Call it before the loop starts. */
  public void start() {
    probeAfter(0);
    leavers.start();
  }

  /** Returns one line for {@code parley status}; empty if nothing is wrong. Call it on the loop. */
  public String problem() {
    return Stream.of(provider.problem(), leavers.problem(), entitlements.problem())
        .filter(line -> !line.isEmpty())
        .collect(Collectors.joining("; "));
  }

  /** Closes the connections to the provider, if the sender has any. */
  @Override
  public void close() {
    if (sender instanceof AutoCloseable connections) {
      try {
        connections.close();
      } catch (Exception e) {
        LOG.warn("The connections to the sign-on provider can't be closed", e);
      }
    }
  }

  private void probeAfter(int delayMs) {
    loop.after(delayMs, () -> probes.execute(this::probe));
  }

  private void probe() {
    try {
      provider.probe();
      entitlements.probe();
    } catch (ProviderException | StatusRuntimeException e) {
      LOG.debug("The provider's probe has failed: {}", e.getMessage());
    } finally {
      loop.execute(() -> probeAfter(PROBE_MS));
    }
  }
}
