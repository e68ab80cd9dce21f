package parley.frontend.v1.push;

import com.google.common.base.Suppliers;
import com.google.protobuf.ByteString;
import java.util.function.Supplier;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.push.ClusterPushKey;
import parley.frontend.push.PushSettings;
import parley.frontend.replicas.CommunityView;
import parley.frontend.v1.steps.Call;
import parley.log.Command;

/**
 * Shows the public key of the cluster, and makes it when somebody first asks for it. So a cluster
 * that nobody asks writes nothing. Owned by the loop.
 */
public final class PushKeys {
  private final PushSettings settings;

  /** All calls propose the same key, because drawing one costs the loop milliseconds. */
  private final Supplier<Command.SetPushKey> proposal = Suppliers.memoize(ClusterPushKey::draw);

  public PushKeys(PushSettings settings) {
    this.settings = settings;
  }

  /** Returns the key in base64url; empty while phones cannot ring. */
  public String shown(CommunityView view) {
    return view.pushKey().filter(key -> settings.isOn()).map(ClusterPushKey::publicText).orElse("");
  }

  /**
   * Creates the key if the cluster could have one and has none. Returns whether the view is
   * outdated now.
   */
  public boolean maybeCreate(Call call, CommunityView view) {
    boolean isMissing = settings.isOn() && view.pushKey().isEmpty();
    if (isMissing) {
      call.submit(Write.of(proposal.get()).by(Principal.OPERATOR)).check();
    }
    return isMissing;
  }

  /** Replaces the key if it is this one. Returns the key in force afterwards. */
  String renew(Call call, ByteString replaces) {
    call.submit(Write.of(ClusterPushKey.draw(replaces)).by(Principal.OPERATOR)).check();
    return current(call);
  }

  /** Returns the key, once this frontend is up to date. */
  String current(Call call) {
    call.sync();
    CommunityView view = call.community();
    return maybeCreate(call, view) ? current(call) : shown(view);
  }
}
