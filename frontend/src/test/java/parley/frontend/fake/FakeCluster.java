package parley.frontend.fake;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.ServerInterceptor;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import parley.common.config.Settings;
import parley.common.host.KeyMode;
import parley.common.host.PictureFolder;
import parley.frontend.app.Frontend;
import parley.frontend.app.HostFiles;
import parley.frontend.call.AccessControl;
import parley.frontend.clips.ClipConverter;
import parley.frontend.preview.PageSource;

/**
 * A fake store with real frontends, and clients of theirs. All of it ends with the test, which
 * fails if a frontend had to end before, or has survived a bug.
 *
 * <p>It runs in the {@link Simulation}. {@link Loopback#cluster} creates one on sockets.
 */
public final class FakeCluster implements AutoCloseable {

  /** The key with which all frontends know an operator. */
  public static final String OPERATOR_KEY = "for-tests";

  /** The authorization of an operator. */
  public static final String OPERATOR = "Operator " + OPERATOR_KEY;

  private static final int CALLS_MEANWHILE = 100;
  private static final int JOURNAL_BYTES = 512 << 10;

  private final Settings settings;
  private final FakeStore store;
  private final TestNetwork network;
  private final FakeConverter converter;

  /** Holds the hosts' originals of clips. */
  private final Path uploads = createUploads();

  private final Map<Integer, Frontend> frontends = new ConcurrentHashMap<>();
  private final Map<Integer, ByteBuffer> journals = new ConcurrentHashMap<>();
  private final List<Runnable> connections = new ArrayList<>();
  private final List<String> ends = new CopyOnWriteArrayList<>();

  public FakeCluster() {
    this(new MemoryNetwork(), Map.of());
  }

  FakeCluster(TestNetwork network, Map<String, Object> settings) {
    this.network = network;
    this.settings = settings(settings);
    this.store = new FakeStore(network);
    this.converter = new FakeConverter(network::await);
  }

  /** With {@link #settings}. */
  public static FakeCluster with(String setting, Object value) {
    return with(Map.of(setting, value));
  }

  /** Does the same for several settings. */
  public static FakeCluster with(Map<String, Object> settings) {
    return new FakeCluster(new MemoryNetwork(), settings);
  }

  /** With an interceptor around the gRPC calls of clients. */
  public static FakeCluster intercepted(ServerInterceptor interceptor) {
    MemoryNetwork network = new MemoryNetwork();
    network.intercept(interceptor);
    return new FakeCluster(network, Map.of());
  }

  /** With hosts that have no cluster key. */
  public static FakeCluster withoutKey(KeyMode mode) {
    MemoryNetwork network = new MemoryNetwork();
    network.useKeyMode(mode);
    return new FakeCluster(network, Map.of());
  }

  /** With link previews from this source. */
  public static FakeCluster withPreviews(PageSource pages, Map<String, Object> settings) {
    MemoryNetwork network = new MemoryNetwork();
    network.usePages(pages);
    Map<String, Object> all = new HashMap<>(Map.of("linkPreviews", true));
    all.putAll(settings);
    return new FakeCluster(network, all);
  }

  /** The default settings but for one, by the name of its component. */
  public static Settings settings(String setting, Object value) {
    return settings(Map.of(setting, value));
  }

  /**
   * The default settings but for some, by the names of their components. Push is off, so that no
   * test calls a push service by mistake: see {@link FakePushService#cluster}. The disk's reserve
   * is small, so that no test depends on this machine's free space.
   */
  public static Settings settings(Map<String, Object> own) {
    Map<String, Object> changed = new HashMap<>(Map.of("push", false, "picturesDiskFreeMb", 1));
    changed.putAll(own);
    RecordComponent[] components = Settings.class.getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    Settings defaults = Settings.defaults();
    Object[] values = new Object[components.length];
    try {
      for (int i = 0; i < components.length; i++) {
        types[i] = components[i].getType();
        values[i] =
            changed.getOrDefault(
                components[i].getName(), components[i].getAccessor().invoke(defaults));
      }
      return Settings.class.getDeclaredConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(changed.toString(), e);
    }
  }

  public FakeStore store() {
    return store;
  }

  public FakeConverter converter() {
    return converter;
  }

  /** Returns the files that all hosts keep on their disks for clips that are not converted yet. */
  public List<Path> spooled() throws IOException {
    try (Stream<Path> files = Files.walk(uploads)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  /** Returns a host's file of uncommitted hw2 posts, which outlasts its frontends. */
  public ByteBuffer journal(int host) {
    return journals.computeIfAbsent(host, id -> ByteBuffer.allocate(JOURNAL_BYTES));
  }

  /** Why frontends had to end, as far as they had to. A test that expects it clears the list. */
  public List<String> ends() {
    return ends;
  }

  /** A new client of a host's frontend, which is started if need be. */
  public TestClient client(int host) {
    TestClient client = new TestClient(network.connect(living(host)));
    connections.add(client::close);
    return client;
  }

  /** Connects a client of hw2 that sends a token, as no existing one does. */
  public TestClient client(int host, String authorization) {
    TestClient client = new TestClient(network.connect(living(host), sending(authorization)));
    connections.add(client::close);
    return client;
  }

  /** Connects a client of parley.v1. */
  public ParleyClient parleyClient(int host) {
    return connect(host);
  }

  /**
   * Connects a client that authenticates itself.
   *
   * @param authorization such as {@code Bearer TOKEN}
   */
  public ParleyClient parleyClient(int host, String authorization) {
    return connect(host, sending(authorization));
  }

  /** Does the same for a client that asks for groups. */
  public ParleyClient groupClient(int host, String authorization) {
    Metadata headers = new Metadata();
    headers.put(AccessControl.AUTHORIZATION, authorization);
    headers.put(
        Metadata.Key.of("parley-features", Metadata.ASCII_STRING_MARSHALLER), "later, groups");
    return connect(host, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private static ClientInterceptor sending(String authorization) {
    Metadata headers = new Metadata();
    headers.put(AccessControl.AUTHORIZATION, authorization);
    return MetadataUtils.newAttachHeadersInterceptor(headers);
  }

  /** Connects an operator. */
  public ParleyClient operator(int host) {
    return parleyClient(host, OPERATOR);
  }

  private ParleyClient connect(int host, ClientInterceptor... interceptors) {
    ParleyClient client = new ParleyClient(network.connect(living(host), interceptors));
    connections.add(client::close);
    return client;
  }

  /**
   * Sends on a stream until flow control stops it, or so many times. Returns how often. A stream
   * counts as stopped when a host's frontend has answered many other calls meanwhile, and nothing
   * was committed. No time counts, since the machine may be busy.
   */
  public int flood(int host, ClientStream<?, ?> stream, int most, IntConsumer send) {
    ParleyClient other = parleyClient(host);
    int sent = 0;
    long index = 0;
    for (int calls = 0; calls < CALLS_MEANWHILE && sent < most; calls++) {
      for (; stream.isReady() && sent < most; calls = 0) {
        send.accept(++sent);
      }
      other.awaitTaken();
      if (store.index() > index) {
        index = store.index();
        calls = 0;
      }
    }
    return sent;
  }

  /** An HTTP client of a host. */
  public Browser browser(int host) {
    return network.browser(living(host));
  }

  public Frontend frontend(int host) {
    return frontends.computeIfAbsent(host, this::start);
  }

  /** Ends a host's frontend. The next use of this host starts a new one. */
  public void stop(int host) {
    network.stop(frontends.remove(host));
  }

  /** Else every call to a frontend that has ended would wait for its deadline. */
  private Frontend living(int host) {
    checkThatAllLive();
    return frontend(host);
  }

  private void checkThatAllLive() {
    if (!ends.isEmpty()) {
      throw new AssertionError("a frontend has ended: " + ends);
    }
  }

  private Frontend start(int host) {
    try {
      HostFiles files =
          new HostFiles(
              new PictureFolder(Path.of("none")),
              uploads.resolve("" + host),
              converter,
              journal(host));
      return network.startFrontend(host, store.addresses(), settings, files, new Ends(ends));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    connections.forEach(Runnable::run);
    frontends.values().forEach(network::stop);
    store.close();
    deleteUploads();
    checkThatAllLive();
    BugCheck.expect(0);
  }

  private static Path createUploads() {
    try {
      return Files.createTempDirectory("parley-uploads");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void deleteUploads() {
    try {
      if (Files.exists(uploads)) {
        MoreFiles.deleteRecursively(uploads, RecursiveDeleteOption.ALLOW_INSECURE);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The files of a host that has no converter. */
  public static HostFiles filesWithoutClips(Path pictures) {
    return new HostFiles(
        new PictureFolder(pictures),
        pictures.resolve("uploads"),
        ClipConverter.off("this test has no converter"),
        ByteBuffer.allocate(JOURNAL_BYTES));
  }
}
