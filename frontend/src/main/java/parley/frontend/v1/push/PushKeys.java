package parley.frontend.v1.push;

import com.google.common.base.Suppliers;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.Principal;
import parley.frontend.call.UnaryCall;
import parley.frontend.push.ClusterPushKey;
import parley.frontend.push.PushSettings;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.OutcomeListener;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.log.EntryCodec;

/**
 * Shows the public key of the cluster, and makes it when somebody first asks for it. So a cluster
 * that nobody asks writes nothing. Owned by the loop.
 */
public final class PushKeys {
  private final FrontendServices services;
  private final ReadBarrier readings;
  private final PushSettings settings;

  /** All calls propose the same key, because drawing one costs the loop milliseconds. */
  private final Supplier<Command.SetPushKey> proposal = Suppliers.memoize(ClusterPushKey::draw);

  public PushKeys(FrontendServices services, ReadBarrier readings, PushSettings settings) {
    this.services = services;
    this.readings = readings;
    this.settings = settings;
  }

  /** Returns the key in base64url; empty while phones cannot ring. */
  public String shown(CommunityView view) {
    return view.pushKey().filter(key -> settings.isOn()).map(ClusterPushKey::publicText).orElse("");
  }

  /** Returns whether the cluster could have a key, and has none. */
  public boolean isMissing(CommunityView view) {
    return settings.isOn() && services.knows(EntryCodec.TALK_FORMAT) && view.pushKey().isEmpty();
  }

  /** Continues when the log has a key, which another frontend may have made. */
  public void make(UnaryCall<?, ?> call, Runnable then) {
    OutcomeListener listener =
        (done, outcome, index) -> {
          switch (outcome) {
            case DONE, ALREADY_POSTED -> then.run();
            default -> CallError.unexpected(outcome).end(call);
          }
        };
    services.submit(call, Principal.OPERATOR, List.of(proposal.get()), listener);
  }

  /** Continues with the key, once this frontend is up to date and all hosts know push. */
  void read(UnaryCall<?, ?> call, Consumer<String> then) {
    Consumer<CommunityView> found =
        view -> {
          if (isMissing(view)) {
            make(call, () -> read(call, then));
          } else {
            then.accept(shown(view));
          }
        };
    readings.whenCurrent(
        call,
        EntryCodec.TALK_FORMAT,
        () ->
            services
                .replicas()
                .as(call.reader())
                .community(
                    ByteString.EMPTY, services.timeline().appliedIndex(), call.callback(found)));
  }
}
