package parley.timelineservice.app;

import com.google.common.base.Stopwatch;
import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.Host;
import parley.common.config.OperatorKey;
import parley.common.config.ProcessKind;
import parley.common.config.Settings;
import parley.common.config.SetupHost;
import parley.common.host.FormatLimit;
import parley.common.host.PictureFolder;
import parley.common.host.UpgradeBackup;
import parley.common.tls.HostAddresses;
import parley.common.tls.HostCertificate;
import parley.coordinator.supervision.HostProcess;
import parley.coordinator.supervision.PublicData;
import parley.coordinator.supervision.StartFailure;
import parley.coordinator.zookeeper.ServiceEntry;
import parley.coordinator.zookeeper.ServiceRegistry;
import parley.coordinator.zookeeper.SessionFile;
import parley.coordinator.zookeeper.WriteProof;
import parley.coordinator.zookeeper.ZooKeeperClient;
import parley.timelineservice.backup.ContinuousBackups;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.DurableState;
import parley.timelineservice.paxos.PaxosConfig;
import parley.timelineservice.paxos.PaxosReplica;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.pictures.PictureKeeper;
import parley.timelineservice.pictures.PictureStore;
import parley.timelineservice.replica.Disk;
import parley.timelineservice.replica.FormatAgreement;
import parley.timelineservice.replica.FormatAgreement.Backup;
import parley.timelineservice.replica.Halt;
import parley.timelineservice.replica.Identity;
import parley.timelineservice.replica.PeerCheck;
import parley.timelineservice.replica.ReplicaLoop;
import parley.timelineservice.replica.ReplicaSettings;
import parley.timelineservice.replica.ReplicaStatus;
import parley.timelineservice.rpc.Access;
import parley.timelineservice.rpc.ClusterClock;
import parley.timelineservice.rpc.HostLists;
import parley.timelineservice.rpc.PeerLinks;
import parley.timelineservice.rpc.PeerPictures;
import parley.timelineservice.rpc.PeerVotes;
import parley.timelineservice.rpc.RpcServer;
import parley.timelineservice.rpc.RpcSettings;
import parley.timelineservice.rpc.RpcThreads;
import parley.timelineservice.rpc.StateDownload;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.PeerCheckStorage.LogFingerprint;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.search.Machine;

/** Puts the parts of a timeline service together: storage, core, loop, network and latch. */
final class TimelineService {

  private static final Logger log = LoggerFactory.getLogger(TimelineService.class);

  /** Ticks per heartbeat. The core measures time more finely than it sends messages. */
  private static final int HEARTBEAT_TICKS = 2;

  /** How many slots a replica may lack and still lead. It copies so many in one chunk or two. */
  private static final long CLOSE_SLOTS = 64;

  /** The share of the heap for users and follows. The replica's other work needs the rest. */
  private static final double GRAPH_SHARE = 0.6;

  /**
   * How many status updates in a row may be late before a frontend takes this replica for silent.
   */
  private static final int STATUS_UPDATES_IN_SILENCE = 3;

  /** How long a start waits for the second peer. While that one is down, members wait as long. */
  private static final long LATE_ANSWER_MS = 1_000;

  private static final long MB = 1_000_000;

  private static final int READER_THREADS = 3;
  private static final int READS_WAITING = 1_024;

  private TimelineService() {}

  /** Lets the loop write to the storage, which must not know the loop's package. */
  record StorageDisk(ReplicaStorage storage) implements Disk {

    @Override
    public void write(List<Write> writes, List<AppliedSlot> applied) {
      storage.write(writes, applied);
    }

    @Override
    public void onFailure(Consumer<Throwable> listener) {
      storage.onFailure(listener);
    }

    @Override
    public List<AcceptedBatch> committed(long fromSlot, int maxBytes) {
      return storage.committed(fromSlot, maxBytes);
    }
  }

  /** Starts everything. Returns when calls are served. */
  static void start(HostProcess process) throws ConfigException, IOException, StartFailure {
    StartPhases phases = new StartPhases();
    phases.begin("setup");
    ClusterConfig config = process.config();
    Settings settings = config.settings();
    Host self = config.host(process.arguments().hostId());
    SecureRandom random = new SecureRandom();

    // A supervisor restarts this process without the checks of the start script.
    SetupHost.requireData(config, process.folder());
    Access access = access(process);
    BooleanSupplier othersVote = othersVote(process, access);
    new RescuedCopy(process.folder()).admit(othersVote);
    StorageRepair repair = storageRepair(process, access, othersVote, random);
    ReplicaStorage storage = openStorage(repair, process, phases);
    phases.begin("network");
    process.loading("network");
    FileWatch files =
        new FileWatch(
            process.folder(),
            storage,
            Optional.of(othersVote).filter(any -> !config.voters().equals(Set.of(self.id()))),
            (why, cause) -> halt(process, why, cause));
    Halt halt = repair.notingDamage(files);
    long incarnation = storage.durableState().incarnation();
    FoundingGuard founding = new FoundingGuard(config, self.id(), process.folder());
    DurableState admitted = founding.admit(storage.durableState());
    Community community = storage.timeline().community();
    founding.onSettings(community.settings().values());
    PublicData.admit(process.folder(), process.keyMode(), community.needsClusterKey());
    PaxosReplica core =
        new PaxosReplica(paxosConfig(config, self.id(), random.nextLong()), admitted);

    RpcThreads rpcThreads = new RpcThreads();
    Map<Integer, String> addresses = addresses(config);
    Map<Integer, String> peerAddresses = Maps.filterKeys(addresses, host -> host != self.id());
    int maxMessageBytes =
        RpcSettings.maxMessageBytes(settings.batchBytesMax(), settings.pipelineDepth());
    ThreadPoolExecutor readers = readers();
    PeerCheck peerCheck =
        new PeerCheck(
            self.id(),
            incarnation,
            config.voters(),
            Maps.filterValues(config.liveHosts(), Host::observes).keySet(),
            core.cluster(),
            FormatLimit.of(config),
            storage,
            halt);
    new DataOwner(self.id(), process.folder().timeline(), admitted).verify(peerCheck);
    Supplier<Stopwatch> sinceFirstAnswer = Suppliers.memoize(Stopwatch::createStarted);
    peerCheck.awaitAllAnswersUntil(
        () -> sinceFirstAnswer.get().elapsed(TimeUnit.MILLISECONDS) >= LATE_ANSWER_MS);
    holdFormatForBackup(process, storage.timeline(), peerCheck.formats());
    ClusterClock clock =
        new ClusterClock(self.id(), config.voters(), System::currentTimeMillis, System::nanoTime);

    PeerLinks peers =
        new PeerLinks(
            rpcThreads, peerCheck, readers, peerAddresses, maxMessageBytes, clock, access);

    PictureStore pictures =
        new PictureStore(
            new PictureFolder(process.folder().pictures()), MB * settings.picturesDiskFreeMb());

    ZooKeeperClient zooKeeper =
        new ZooKeeperClient(
            config,
            SessionFile.of(process.folder(), ProcessKind.TIMELINE_SERVICE),
            WriteProof.of(process.credentials()),
            why -> halt.halt(why, null));
    ZooKeeperLatch election = new ZooKeeperLatch(zooKeeper, self.id(), addresses.get(self.id()));
    ReplicaLoop loop =
        new ReplicaLoop(
            new ReplicaSettings(
                self.id(),
                config.liveHosts().keySet(),
                settings.heartbeatMs() / HEARTBEAT_TICKS,
                settings.batchBytesMax()),
            peerCheck,
            core,
            storage.timeline(),
            new StorageDisk(storage),
            (slot, batch) -> {
              storage.reads().applied(slot, batch);
              founding.onSettings(community.settings().values());
            },
            peers::send,
            election,
            readers,
            halt);
    election.tell(loop);
    HostSettingsWatch hostSettings = new HostSettingsWatch(config, self, process.folder().path());
    RpcServer.start(
        rpcThreads,
        new InetSocketAddress(self.address(), settings.timelinePort()),
        new RpcSettings(
            self.id(),
            addresses,
            maxMessageBytes,
            settings.primarySilentMs() / STATUS_UPDATES_IN_SILENCE,
            (long) (GRAPH_SHARE * Runtime.getRuntime().maxMemory()),
            RpcSettings.KEEP_ALIVE_MILLIS,
            process.folder().path(),
            process.folder().timeline(),
            key -> OperatorKey.isThatOf(process.folder(), key),
            process.history()),
        loop,
        storage.reads(),
        storage::newExport,
        pictures,
        readers,
        clock,
        access);
    loop.start(rpcThreads.io());
    phases.begin("peers");
    phases.logWhenVoting(loop::status, storage.reads().community()::buildIndexes);
    storage.reads().indexIn(process.folder().search(), Machine.LOCAL).start();
    keepPictures(
        pictures, storage, new PeerPictures(rpcThreads, peerAddresses, access), loop::status);
    new BackgroundCheck(storage::newCheck, repair, () -> loop.status().isNewcomer(), files).start();
    files.start(loop::suspend);
    process.probedBy(files.probe(loop::turn));
    new ServiceRegistry(zooKeeper)
        .register(new ServiceEntry(ProcessKind.TIMELINE_SERVICE, self, settings.timelinePort(), 0));
    zooKeeper.start();
    // Without messages from this host, and without its session, the others elect a primary at once.
    process.beforeStop(() -> {
      loop.close();
      files.beforeStop(loop::suspend);
      zooKeeper.close();
    });
    HostLists others = new HostLists(rpcThreads, access);
    new HostListCheck(config, self, process.folder(), others, peerCheck::isUnknownTo)
        .start(loop::status, halt);
    hostSettings.start(others::report);
    process.serving();
    JoinWatch.start(loop, process);
    ContinuousBackups.start(process, loop, storage.reads(), clock);
    log.info(
        "Host {} serves as incarnation {}: promised {}, committed slot {}, applied index {}",
        self.id(),
        Long.toHexString(incarnation),
        core.promised(),
        loop.status().committedSlot(),
        loop.status().appliedIndex());
  }

  /** Keeps the log's format until the {@link UpgradeBackup} is made, if this host makes backups. */
  private static void holdFormatForBackup(
      HostProcess process, StateMachine timeline, FormatAgreement formats) throws IOException {
    Settings settings = process.config().settings();
    UpgradeBackup backup = new UpgradeBackup(process.folder().path());
    boolean isNew = timeline.format() == 0 && timeline.appliedIndex() == 0;
    boolean canRise = !isNew && timeline.format() < FormatLimit.of(process.config());
    boolean votes = process.config().voters().contains(process.arguments().hostId());
    if (!canRise || !votes || !settings.backup().isOn()) {
      backup.release();
      return;
    }
    backup.request();
    formats.awaitBackup(timeline.format());
    ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(
            new ThreadFactoryBuilder().setNameFormat("upgrade").setDaemon(true).build());
    timer.scheduleWithFixedDelay(
        () -> {
          if (!backup.isRequested()) {
            formats.onBackupMade();
            timer.shutdown();
          }
        },
        1,
        1,
        TimeUnit.SECONDS);
  }

  private static void keepPictures(
      PictureStore pictures,
      ReplicaStorage storage,
      PeerPictures others,
      Supplier<ReplicaStatus> status) {
    PictureKeeper keeper =
        new PictureKeeper(
            pictures,
            storage.reads(),
            storage::removePictures,
            others,
            () -> !status.get().isNewcomer(),
            storage.reads().damage()::isFound,
            System::nanoTime);
    storage.onPicturesRemoved(keeper::removed);
    keeper.start();
  }

  private static Access access(HostProcess process) throws ConfigException {
    ClusterConfig config = process.config();
    HostAddresses hosts = new HostAddresses(config);
    int port = config.settings().timelinePort();
    Predicate<InetAddress> admits = address -> hosts.admit(address, port);
    return process
        .credentials()
        .map(own ->
            new Access(
                admits,
                own.forServer(),
                own.forChannels(),
                HostCertificate.name(),
                own::mismatch,
                own::unfinishedChange))
        .orElseGet(() -> Access.byAddress(admits));
  }

  /** Returns whether the cluster can give this host its data and its vote back. It may block. */
  private static BooleanSupplier othersVote(HostProcess process, Access access) {
    int self = process.arguments().hostId();
    Set<Integer> voters = process.config().voters();
    Collection<String> others =
        Maps.filterKeys(addresses(process.config()), host -> host != self && voters.contains(host))
            .values();
    return () -> others.size() > voters.size() / 2 && PeerVotes.allVote(others, access);
  }

  private static StorageRepair storageRepair(
      HostProcess process, Access access, BooleanSupplier othersVote, SecureRandom random) {
    int self = process.arguments().hostId();
    LongSupplier incarnations = () -> random.nextLong() | 1;
    return new StorageRepair(
        process.folder(),
        process.config().voters().equals(Set.of(self)) ? OptionalInt.of(self) : OptionalInt.empty(),
        othersVote,
        incarnations,
        stateCopy(process, access, incarnations)::fill);
  }

  private static StateCopy stateCopy(
      HostProcess process, Access access, LongSupplier incarnations) {
    int self = process.arguments().hostId();
    ClusterConfig config = process.config();
    Settings settings = config.settings();
    var offer = new FormatAgreement.Offer(FormatLimit.of(config), Backup.NONE);
    return new StateCopy(
        config.voters().stream().filter(host -> host != self).toList(),
        (host, incarnation, fromPrimary) ->
            new StateDownload(
                addresses(config).get(host),
                access,
                RpcSettings.maxMessageBytes(settings.batchBytesMax(), settings.pipelineDepth()),
                new Identity(
                    self, incarnation, config.voters(), 0, offer, new LogFingerprint(0, 0, 0)),
                StateCopy.COMMANDS_MIN,
                fromPrimary),
        incarnations,
        process::joining);
  }

  private static ReplicaStorage openStorage(
      StorageRepair repair, HostProcess process, StartPhases phases)
      throws StartFailure, IOException {
    try {
      return repair.open(phase -> {
        phases.begin(phase);
        process.loading(phase);
      });
    } catch (StorageFailure e) {
      log.debug("The data folder cannot be used", e);
      throw new StartFailure(StartFailure.FAILED, e.getMessage());
    }
  }

  private static PaxosConfig paxosConfig(ClusterConfig config, int self, long seed) {
    Settings settings = config.settings();
    int tickMs = settings.heartbeatMs() / HEARTBEAT_TICKS;
    int silentTicks = Math.max(HEARTBEAT_TICKS + 1, settings.primarySilentMs() / tickMs);
    return new PaxosConfig(
        self,
        config.voters(),
        config.observers(),
        settings.pipelineDepth(),
        CLOSE_SLOTS,
        HEARTBEAT_TICKS,
        silentTicks,
        2 * silentTicks,
        2 * HEARTBEAT_TICKS,
        seed);
  }

  private static Map<Integer, String> addresses(ClusterConfig config) {
    return Maps.transformValues(
        config.liveHosts(), host -> host.at(config.settings().timelinePort()));
  }

  private static ThreadPoolExecutor readers() {
    ThreadPoolExecutor readers =
        new ThreadPoolExecutor(
            READER_THREADS,
            READER_THREADS,
            30,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(READS_WAITING),
            task -> {
              Thread thread = new Thread(task, "reader");
              thread.setDaemon(true);
              return thread;
            });
    readers.allowCoreThreadTimeOut(true);
    return readers;
  }

  private static void halt(HostProcess process, String why, Throwable cause) {
    if (cause instanceof StorageFailure) {
      process.halt(why + ": " + cause.getMessage(), null);
    } else {
      process.halt(why, cause);
    }
  }
}
