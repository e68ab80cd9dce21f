package parley.frontend.app;

import com.google.common.collect.Maps;
import com.nimbusds.oauth2.sdk.http.HTTPRequestSender;
import io.netty.channel.EventLoopGroup;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import parley.common.config.MailSettings;
import parley.frontend.loop.Platform;
import parley.frontend.loop.SystemPlatform;
import parley.frontend.mail.smtp.MailTransport;
import parley.frontend.mail.smtp.SmtpClient;
import parley.frontend.outbound.Network;
import parley.frontend.outbound.NimbusSender;
import parley.frontend.preview.FetchRule;
import parley.frontend.preview.PageFetcher;
import parley.frontend.preview.PageSource;
import parley.frontend.push.PushClient;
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
 * @param mail creates the transport to the mail server; the frontend closes it
 * @param pages creates the source of link previews with the operator's contact, if they are on; the
 *     frontend closes it
 */
public record Environment(
    Platform platform,
    ReplicaChannels replicas,
    ReplicaChannels otherFrontends,
    Function<PushSettings, PushTransport> push,
    Supplier<HTTPRequestSender> provider,
    Function<MailSettings, MailTransport> mail,
    BiFunction<FetchRule, String, PageSource> pages) {
  /**
   * Uses real time, threads and sockets.
   *
   * @param port of all frontends. If the kernel chooses it (0), the others cannot be reached
   */
  static Environment ofThisMachine(
      int host, Map<Integer, InetSocketAddress> stores, int port, Tls tls) {
    EventLoopGroup thread = ReplicaChannels.newThread();
    Map<Integer, InetSocketAddress> frontends =
        Maps.transformValues(
            Maps.filterKeys(stores, id -> id != host && port != 0),
            store -> InetSocketAddress.createUnresolved(store.getHostString(), port));
    return new Environment(
        new SystemPlatform(thread),
        new ReplicaChannels(thread, stores, tls.stores(), tls.hostName()),
        new ReplicaChannels(thread, frontends, Tls.NONE.stores(), Tls.NONE.hostName()),
        PushClient::new,
        () -> new NimbusSender(Network.SYSTEM),
        SmtpClient::new,
        PageFetcher::new);
  }

  void close() {
    replicas.close();
    otherFrontends.close();
    if (platform instanceof SystemPlatform system
        && system.loopThread() instanceof EventLoopGroup thread) {
      thread.shutdownGracefully();
    }
  }
}
