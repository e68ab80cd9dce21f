package parley.frontend.app;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.FileProblem;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.Host;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;
import parley.common.config.ProcessKind;
import parley.common.config.Settings;
import parley.common.host.DiskReserve;
import parley.common.host.PictureFolder;
import parley.common.tls.HostAddresses;
import parley.common.tls.HostCertificate;
import parley.coordinator.address.ServiceAddress;
import parley.coordinator.supervision.DeathListener;
import parley.coordinator.supervision.HostProcess;
import parley.coordinator.supervision.StartFailure;
import parley.coordinator.supervision.TenthProcess;
import parley.coordinator.tls.HostCredentials;
import parley.coordinator.zookeeper.ServiceEntry;
import parley.coordinator.zookeeper.ServiceRegistry;
import parley.coordinator.zookeeper.SessionFile;
import parley.coordinator.zookeeper.WriteProof;
import parley.coordinator.zookeeper.ZooKeeperClient;
import parley.coordinator.zookeeper.ZooKeeperLock;
import parley.frontend.clips.ClipConverter;
import parley.frontend.clips.FfmpegConverter;
import parley.frontend.https.CertificateRenewal;
import parley.frontend.https.Challenges;
import parley.frontend.https.Port80;
import parley.frontend.https.PublicCertificate;

/** The main class of the frontend process: {@code --conf DIR --host N --data DIR}. */
public final class FrontendMain {
  private static final Logger LOG = LoggerFactory.getLogger(FrontendMain.class);

  /** Keeps a reference, because the JVM forgets the level of a logger that nothing refers to. */
  private static final java.util.logging.Logger GRPC_LOG =
      java.util.logging.Logger.getLogger("io.grpc");

  /** Stays below the 10 s for which the stop script waits. */
  private static final int DRAIN_S = 7;

  private FrontendMain() {}

  /** Runs until the process is killed. */
  public static void main(String[] arguments) {
    HostProcess.run(ProcessKind.FRONTEND, arguments, FrontendMain::start);
  }

  private static void start(HostProcess process) throws Exception {
    // At lower levels, gRPC logs each client that disconnects during a write.
    GRPC_LOG.setLevel(Level.SEVERE);
    process.supervise(DeathListener.NONE);
    ClusterConfig config = process.config();
    Settings settings = config.settings();
    Host host = config.host(process.arguments().hostId());
    Map<Integer, InetSocketAddress> stores = addresses(config, settings.timelinePort());
    Optional<PublicCertificate> certificate = certificate(config, process.folder());
    Optional<Challenges> challenges =
        settings.hasHttps()
            ? Optional.of(challenges(config, host, process.folder()))
            : Optional.empty();
    Tls tls = tls(process, host, certificate, challenges);
    WriteProof proof = WriteProof.of(process.credentials());
    TenthProcess tenth = new TenthProcess(process.arguments(), new ZooKeeperLock(config, proof));
    Frontend frontend = start(process, host, stores, settings, tls, converter(process, tenth));
    if (settings.asksAuthority()) {
      // Without port 80 the authority would refuse, and then answer nothing more for a while.
      tls.ports()
          .orElseThrow()
          .httpOpened()
          .thenCompose(port -> frontend.serviceSockets().reachable())
          .thenRun(() ->
              CertificateRenewal.start(
                  certificate.orElseThrow(),
                  settings,
                  challenges.orElseThrow(),
                  frontend::clusterMs))
          .exceptionally(e -> {
            process.halt("Certificates cannot be renewed", e);
            return null;
          });
    } else {
      certificate.ifPresent(PublicCertificate::watch);
    }
    process.probedBy(frontend::turn);
    new CrowdMarker(process.folder().crowd()).start(frontend::hasManyStreams);
    ZooKeeperClient zooKeeper = register(process, host, settings, proof);
    Optional<ServiceAddress> address =
        ServiceAddress.start(process, host, zooKeeper, frontend.serviceSockets());
    process.beforeStop(() -> {
      if (settings.service().hasAddress()) {
        frontend.ports().prepareHandover();
      }
      address.ifPresent(ServiceAddress::close);
      drain(frontend);
      tenth.close();
      zooKeeper.close();
    });
  }

  /** Commits the clients' commands that only this process holds, so that none has to wait. */
  private static void drain(Frontend frontend) {
    try {
      frontend.drain().get(DRAIN_S, TimeUnit.SECONDS);
      LOG.info("All connections have ended, and everything that came over them is committed.");
    } catch (TimeoutException e) {
      LOG.warn(
          "There was no primary for {} s. Uncommitted hw2 posts wait for this frontend's next"
              + " start. Other clients have no answer, and may retry.",
          DRAIN_S);
    } catch (InterruptedException | ExecutionException e) {
      LOG.error("The last commands of clients may not be committed", e);
    }
  }

  /**
   * Registers this frontend in ZooKeeper, so that clients find it. It serves without ZooKeeper,
   * too.
   */
  private static ZooKeeperClient register(
      HostProcess process, Host host, Settings settings, WriteProof proof) {
    ZooKeeperClient zooKeeper =
        new ZooKeeperClient(
            process.config(),
            SessionFile.of(process.folder(), ProcessKind.FRONTEND),
            proof,
            why -> process.halt(why, null));
    new ServiceRegistry(zooKeeper)
        .register(
            new ServiceEntry(
                ProcessKind.FRONTEND, host, settings.frontendPort(), settings.webPort()));
    zooKeeper.start();
    return zooKeeper;
  }

  private static Frontend start(
      HostProcess process,
      Host host,
      Map<Integer, InetSocketAddress> stores,
      Settings settings,
      Tls tls,
      ClipConverter converter)
      throws StartFailure {
    if (!settings.webProxies().isEmpty()
        && settings.webAddress().isEmpty()
        && settings.httpsName().isEmpty()) {
      LOG.warn(
          "web.proxies is set, but web.address is not. Links from 'parley invite' have this host's"
              + " own address until you set it in parley.conf.");
    }
    InetSocketAddress listen = new InetSocketAddress(host.address(), settings.frontendPort());
    InetSocketAddress forHttp = new InetSocketAddress(host.address(), settings.webPort());
    try {
      return new Frontend(
          host.id(),
          stores,
          process.config().voters(),
          listen,
          forHttp,
          settings,
          new HostFiles(
              new PictureFolder(process.folder().pictures()),
              process.folder().uploads(),
              converter,
              HostFiles.mapJournal(process.folder().postJournal())),
          operatorKey(process.folder(), host.at(settings.frontendPort())),
          tls,
          new HostView(
              process.folder(),
              process.history(),
              new InetSocketAddress(host.address(), process.config().zooKeeperClientPort()),
              HostView.PATIENCE),
          new ProcessListener(process));
    } catch (IOException e) {
      throw new StartFailure(
          StartFailure.FAILED,
          "cannot listen on %s; end what uses it, or change its port in parley.conf."
              .formatted(e.getMessage()));
    }
  }

  private static ClipConverter converter(HostProcess process, TenthProcess tenth) {
    return FfmpegConverter.start(
        process.config().settings().clips(),
        new DiskReserve(process.config().settings().diskReserveBytes()),
        process.script("sandbox.sh"),
        System.getenv().getOrDefault("PATH", "/usr/bin"),
        process.folder().uploads(),
        tenth);
  }

  private static Tls tls(
      HostProcess process,
      Host host,
      Optional<PublicCertificate> certificate,
      Optional<Challenges> challenges)
      throws ConfigException {
    Settings settings = process.config().settings();
    Optional<HttpsPorts> ports =
        challenges.map(known ->
            new HttpsPorts(
                settings.httpsSocket(host, settings.httpsPort()),
                settings.httpsSocket(host, Settings.HTTP_PORT),
                new Port80(known, settings::httpsAddress)));
    HostAddresses hosts = new HostAddresses(process.config());
    return new Tls(
        process.credentials().map(HostCredentials::forChannels).orElse(Tls.NONE.stores()),
        process.credentials().isPresent() ? HostCertificate.name() : Tls.NONE.hostName(),
        certificate,
        ports,
        process.keyMode(),
        (client, port) -> hosts.admitClient(settings, client, port));
  }

  private static Optional<PublicCertificate> certificate(ClusterConfig config, HostFolder folder)
      throws ConfigException {
    Settings settings = config.settings();
    if (!settings.hasTls()) {
      return Optional.empty();
    }
    Path own = folder.certificate(settings.httpsName());
    PublicCertificate certificate =
        settings.asksAuthority()
            ? PublicCertificate.requested(own)
            : new PublicCertificate(
                config.folder().resolve(settings.tlsCertificate()),
                config.folder().resolve(settings.tlsKey()));
    if (settings.hasHttps()) {
      certificate.renew(); // The first certificate can only be fetched after port 80 is open.
      return Optional.of(certificate);
    }
    try {
      certificate.takeIfNew();
      return Optional.of(certificate);
    } catch (IOException e) {
      throw new ConfigException(
          "%s: tls.certificate and tls.key cannot be used: %s"
              .formatted(config.folder().resolve("parley.conf"), FileProblem.words(e)));
    }
  }

  private static Challenges challenges(ClusterConfig config, Host own, HostFolder folder) {
    return new Challenges(
        folder.https(),
        Maps.filterKeys(addresses(config, Settings.HTTP_PORT), id -> id != own.id()).values());
  }

  /** Returns a view that follows zoo.cfg. */
  private static Map<Integer, InetSocketAddress> addresses(ClusterConfig config, int port) {
    return Maps.transformValues(
        config.liveHosts(), host -> InetSocketAddress.createUnresolved(host.address(), port));
  }

  /** Returns an empty key if the disk is full, because users can be served without one. */
  private static String operatorKey(HostFolder folder, String address) {
    try {
      return OperatorKey.renew(folder, address).key();
    } catch (IOException e) {
      LOG.warn("There is no operator's key until this frontend is restarted: {}", e.toString());
      return "";
    }
  }

  private record ProcessListener(HostProcess process) implements Frontend.Listener {
    @Override
    public void onServing() {
      process.serving();
    }

    @Override
    public void onWaiting(String forWhat) {
      process.waiting(forWhat);
    }

    @Override
    public void onFenced(String why) {
      process.halt(why, null);
    }

    @Override
    public void onBroken(Throwable why) {
      process.halt("The frontend's loop has ended by an error", why);
    }
  }
}
