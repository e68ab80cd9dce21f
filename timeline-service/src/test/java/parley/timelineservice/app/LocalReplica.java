package parley.timelineservice.app;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import parley.common.host.HostHistory;
import parley.common.host.PictureFolder;
import parley.coordinator.supervision.StartFailure;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.DurableState;
import parley.timelineservice.paxos.PaxosConfig;
import parley.timelineservice.paxos.PaxosReplica;
import parley.timelineservice.pictures.PictureKeeper;
import parley.timelineservice.pictures.PictureStore;
import parley.timelineservice.replica.Halt;
import parley.timelineservice.replica.PeerCheck;
import parley.timelineservice.replica.ReplicaLoop;
import parley.timelineservice.replica.ReplicaSettings;
import parley.timelineservice.rpc.Access;
import parley.timelineservice.rpc.ClusterClock;
import parley.timelineservice.rpc.PeerLinks;
import parley.timelineservice.rpc.PeerPictures;
import parley.timelineservice.rpc.RpcServer;
import parley.timelineservice.rpc.RpcSettings;
import parley.timelineservice.rpc.RpcThreads;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.store.ReplicaStorage;

/** A whole timeline service but for ZooKeeper and supervision, in this JVM. */
final class LocalReplica implements AutoCloseable {

  private static final int BATCH_BYTES = 65_536;
  private static final int DEPTH = 4;
  private static final Access EVERYBODY = Access.byAddress(address -> true);

  private final int host;
  private final LocalLatch latch;
  private final CompletableFuture<String> halted = new CompletableFuture<>();
  private final RpcThreads threads = new RpcThreads();
  private final ExecutorService readers = Executors.newFixedThreadPool(2);
  private final ReplicaStorage storage;
  private final HeldDisk disk;
  private final PeerLinks peers;
  private final ReplicaLoop loop;
  private final PictureFolder pictures;
  private final PeerPictures otherPictures;
  private final PictureKeeper keeper;
  private final RpcServer server;

  /**
   * Starts.
   *
   * @param held whether its disk holds all writes from the beginning
   * @param format the newest one of the log that it knows
   * @param clockMs what its clock always shows
   */
  LocalReplica(
      int host,
      Map<Integer, String> addresses,
      Path folder,
      LocalLatch latch,
      SentMessages sent,
      boolean held,
      int format,
      long clockMs)
      throws Exception {
    this.host = host;
    this.latch = latch;
    Random random = new Random();
    storage = ReplicaStorage.open(folder, acknowledged(folder), () -> random.nextLong() | 1);
    disk = new HeldDisk(new TimelineService.StorageDisk(storage), held);
    TreeSet<Integer> hosts = new TreeSet<>(addresses.keySet());
    PaxosReplica core =
        new PaxosReplica(
            new PaxosConfig(host, hosts, new TreeSet<>(), DEPTH, 64, 4, 20, 40, 8, host),
            storage.durableState());
    Map<Integer, String> others = new TreeMap<>(addresses);
    others.remove(host);
    int maxMessageBytes = RpcSettings.maxMessageBytes(BATCH_BYTES, DEPTH);
    Halt halt =
        (why, cause) -> halted.complete(cause == null ? why : why + ": " + cause.getMessage());
    PeerCheck peerCheck =
        new PeerCheck(
            host,
            storage.durableState().incarnation(),
            hosts,
            new TreeSet<>(),
            core.cluster(),
            format,
            storage,
            halt);
    try {
      new DataOwner(host, folder, storage.durableState()).verify(peerCheck);
    } catch (StartFailure e) {
      storage.close();
      readers.shutdown();
      threads.close();
      throw e;
    }
    ClusterClock clock = new ClusterClock(host, hosts, () -> clockMs, () -> 0);
    peers = new PeerLinks(threads, peerCheck, readers, others, maxMessageBytes, clock, EVERYBODY);
    loop =
        new ReplicaLoop(
            new ReplicaSettings(host, hosts, 25, BATCH_BYTES),
            peerCheck,
            core,
            storage.timeline(),
            disk,
            storage.reads()::applied,
            sent.noting(peers::send),
            latch.of(host),
            readers,
            halt);
    latch.joins(host, loop);
    pictures = new PictureFolder(folder.resolveSibling(folder.getFileName() + ".pictures"));
    PictureStore store = new PictureStore(pictures, 1);
    otherPictures = new PeerPictures(threads, others, EVERYBODY);
    keeper =
        new PictureKeeper(
            store,
            storage.reads(),
            storage::removePictures,
            otherPictures,
            () -> !loop.status().isNewcomer(),
            storage.reads().damage()::isFound,
            System::nanoTime);
    storage.onPicturesRemoved(keeper::removed);
    String[] address = addresses.get(host).split(":");
    server =
        RpcServer.start(
            threads,
            new InetSocketAddress(address[0], Integer.parseInt(address[1])),
            new RpcSettings(
                host,
                addresses,
                maxMessageBytes,
                100,
                1 << 20,
                RpcSettings.KEEP_ALIVE_MILLIS,
                folder,
                folder,
                key -> false,
                HostHistory.NONE),
            loop,
            storage.reads(),
            storage::newExport,
            store,
            readers,
            clock,
            EVERYBODY);
    loop.start(threads.io());
    keeper.start();
  }

  /** Host 1 thinks that it is 2100. */
  static long clockMs(int host) {
    return host == 1 ? 4_102_444_800_000L : 1_893_456_000_000L + host;
  }

  /** Where a replica remembers what others told, given its data folder. */
  static Path acknowledged(Path folder) {
    return folder.resolveSibling(folder.getFileName() + ".acknowledged");
  }

  ReplicaLoop loop() {
    return loop;
  }

  /** Of the log, as this replica has last told. */
  int format() {
    return loop.status().logFormat();
  }

  /** Why it halted, once it has: in production its process has ended then. */
  CompletableFuture<String> halted() {
    return halted;
  }

  /** The last slot that its disk held when it started. */
  long lastSlotFound() {
    DurableState found = storage.durableState();
    List<AcceptedBatch> tail = found.tail();
    return tail.isEmpty() ? found.appliedSlot() : tail.get(tail.size() - 1).slot();
  }

  TimelineReads reads() {
    return storage.reads();
  }

  PictureFolder pictures() {
    return pictures;
  }

  HeldDisk disk() {
    return disk;
  }

  /** Of the whole state; to be called when this is closed. */
  long stateHash() {
    return storage.timeline().stateHash();
  }

  @Override
  public void close() {
    disk.release();
    server.close();
    otherPictures.close();
    keeper.close();
    peers.close();
    loop.close();
    storage.close();
    readers.shutdown();
    threads.close();
    latch.gone(host);
  }
}
