package parley.timelineservice.rpc;

import io.grpc.BindableService;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import parley.common.host.HostHistory;
import parley.common.host.PictureFolder;
import parley.proto.store.StoreGrpc;
import parley.timelineservice.pictures.PictureStore;
import parley.timelineservice.query.MemoryTimeline;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.testing.Patience;

/**
 * A host's endpoints with fakes behind them, and channels to any endpoints. A test changes what it
 * needs before the host serves; closing ends everything.
 */
public final class FakeHost implements AutoCloseable {

  static final Access EVERYBODY = Access.byAddress(from -> true);

  /** The first moment of 2030, as each clock shows it with its host's number behind. */
  static final long CLOCK_MS = 1_893_456_000_000L;

  private static final int MAX_MESSAGE = 4 << 20;

  final FakeReplica replica;
  private final TimelineReads reads;
  final RpcThreads threads = new RpcThreads();
  final Map<Integer, String> addresses = new TreeMap<>();
  int keepAliveMillis = RpcSettings.KEEP_ALIVE_MILLIS;
  ClusterClock clock;
  PictureStore pictures;
  Access access = EVERYBODY;
  private final Path data;
  private final ExecutorService twoReaders = Executors.newFixedThreadPool(2);
  Executor readers = twoReaders;
  private final List<Runnable> open = new ArrayList<>();

  FakeHost(int host, Path data) {
    this(host, data, new MemoryTimeline().reads());
  }

  /**
   * @param data the host's folder; only pictures are written there
   */
  public FakeHost(int host, Path data, TimelineReads reads) {
    this.reads = reads;
    this.data = data;
    replica = new FakeReplica(host);
    clock = clock(host);
    pictures = new PictureStore(new PictureFolder(data.resolve("pictures")), 1);
  }

  /** One of hosts 1 and 2. */
  static ClusterClock clock(int host) {
    return new ClusterClock(host, Set.of(1, 2), () -> CLOCK_MS + host, () -> 0);
  }

  private RpcSettings settings() {
    return new RpcSettings(
        replica.status().host(),
        addresses,
        MAX_MESSAGE,
        200,
        1 << 20,
        keepAliveMillis,
        data,
        data.resolve("timeline"),
        "operator"::equals,
        HostHistory.NONE);
  }

  /** Returns the real service for a server of the caller. It answers on the thread that asks. */
  public BindableService store() {
    StoreService store =
        new StoreService(
            threads, settings(), replica, reads, pictures, Runnable::run, clock, access);
    open.add(store::close);
    return store;
  }

  /** Begins to listen; port 0 is any. Returns where. */
  String serve(String address, int port) throws IOException {
    RpcServer server =
        RpcServer.start(
            threads,
            new InetSocketAddress(address, port),
            settings(),
            replica,
            reads,
            () -> {
              throw new UnsupportedOperationException("a fake host has no files");
            },
            pictures,
            readers,
            clock,
            access);
    open.add(server::close);
    return address + ":" + server.port();
  }

  /** The endpoints that were opened last go away. */
  void stopServing() {
    open.remove(open.size() - 1).run();
  }

  StoreGrpc.StoreStub connect(String address) {
    return connect(address, EVERYBODY);
  }

  StoreGrpc.StoreStub connect(String address, Access as) {
    PeerChannel channel = new PeerChannel(threads, address, MAX_MESSAGE, as);
    open.add(channel::close);
    return StoreGrpc.newStub(channel.channel())
        .withDeadlineAfter(Patience.LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  static StoreGrpc.StoreBlockingStub blocking(StoreGrpc.StoreStub stub) {
    return StoreGrpc.newBlockingStub(stub.getChannel()).withDeadlineAfter(Patience.LIMIT);
  }

  @Override
  public void close() {
    for (int i = open.size() - 1; i >= 0; i--) {
      open.get(i).run();
    }
    threads.close();
    twoReaders.shutdown();
  }
}
