package parley.frontend.app;

import com.nimbusds.oauth2.sdk.http.HTTPRequestSender;
import java.util.function.Function;
import java.util.function.Supplier;
import parley.frontend.loop.Platform;
import parley.frontend.push.PushSettings;
import parley.frontend.push.PushTransport;
import parley.frontend.replicas.ReplicaChannels;

/**
 * A frontend's access to time, threads and other processes.
 *
 * @param replicas the channels to the timeline services; the frontend closes them
 * @param otherFrontends channels to the other hosts' frontends
 * @param push creates the transport to push services; the frontend closes it
 * @param provider creates the transport to the OpenID provider, if one is configured; the frontend
 *     closes it if it is {@link AutoCloseable}
 */
public record Environment(
    Platform platform,
    ReplicaChannels replicas,
    ReplicaChannels otherFrontends,
    Function<PushSettings, PushTransport> push,
    Supplier<HTTPRequestSender> provider) {}
