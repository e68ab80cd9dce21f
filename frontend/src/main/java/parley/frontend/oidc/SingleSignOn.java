package parley.frontend.oidc;

import com.nimbusds.oauth2.sdk.http.HTTPRequestSender;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.OidcSettings;
import parley.frontend.call.FrontendServices;
import parley.frontend.loop.FrontendLoop;

/**
 * Creates the parts of single sign-on and connects them. Exists only if a provider is configured.
 */
public final class SingleSignOn {
  private static final Logger LOG = LoggerFactory.getLogger(SingleSignOn.class);
  private static final int PROBE_MS = 60_000;

  private final FrontendLoop loop;
  private final Provider provider;
  private final Executor probes;

  /**
   * @param sender must limit the duration and size of each response, and follow no redirect
   */
  public SingleSignOn(
      FrontendLoop loop,
      FrontendServices services,
      OidcSettings settings,
      HTTPRequestSender sender) {
    this.loop = loop;
    provider = new Provider(settings, sender, loop::nanoTime, services.time()::nowMs);
    probes = services.platform().newBlockingPool("oidc-probe", 1, 1);
  }

  /** Starts the timers. Call it before the loop starts. */
  public void start() {
    probeAfter(0);
  }

  /** Returns one line for {@code parley status}; empty if nothing is wrong. */
  public String problem() {
    return provider.problem();
  }

  private void probeAfter(int delayMs) {
    loop.after(delayMs, () -> probes.execute(this::probe));
  }

  private void probe() {
    try {
      provider.probe();
    } catch (ProviderException e) {
      LOG.debug("The provider's probe has failed: {}", e.getMessage());
    } finally {
      loop.execute(() -> probeAfter(PROBE_MS));
    }
  }
}
