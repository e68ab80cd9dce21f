package example;

import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.NameResolver;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import parley.client.Channels;
import parley.client.ClusterProbe;
import parley.client.ClusterStatus;
import parley.client.HealthProbe;
import parley.client.ReplicaStatus;
import parley.client.ServerAddress;
import parley.client.StatusProbe;
import parley.client.Trust;
import parley.client.discovery.ZkNameResolverProvider;
import parley.client.v1.Accounts;
import parley.client.v1.ClientOptions;
import parley.client.v1.ConnectionEvent;
import parley.client.v1.HomeTimeline;
import parley.client.v1.Outbox;
import parley.client.v1.Page;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.PendingPost;
import parley.client.v1.Post;
import parley.client.v1.PostState;
import parley.client.v1.Subscription;
import parley.client.v1.TimelineListener;

/**
 * Somebody's program, written for the first release. It uses all that the library offered then, and
 * must compile and run with every later release: never change it, but to add what is offered since.
 */
public final class LibraryProgram implements TimelineListener {
  private static final Duration SOON = Duration.ofSeconds(60);
  private static final String PASSWORD = "correct horse";

  private final List<String> seen = new ArrayList<>();

  /** Completes when all that it waits for has come. */
  private final CompletableFuture<Void> complete = new CompletableFuture<>();

  private LibraryProgram() {}

  /** Does everything once; throws if something is not as it was. */
  public static void run(String frontends) throws Exception {
    List<ServerAddress> servers = ServerAddress.parseList(frontends, 3055);
    LibraryProgram program = new LibraryProgram();
    program.timelines(frontends);
    program.accounts(frontends);
    program.probes(servers);
    program.values(servers.get(0));
    ManagedChannel channel =
        Channels.open(servers.get(0), Trust.ANYBODY, ForkJoinPool.commonPool());
    channel.shutdownNow();
  }

  private static void require(boolean condition, String what) {
    if (!condition) {
      throw new IllegalStateException("no longer true: " + what);
    }
  }

  @Override
  public void onPost(Post post) {
    seen.add(post.text());
  }

  @Override
  public void onPostRemoved(String author, long index) {
    seen.add(author + " removed a post");
  }

  @Override
  public void onAuthorRemoved(String author) {
    seen.add(author + " is gone");
    complete.complete(null);
  }

  private void timelines(String frontends) throws Exception {
    ClientOptions options =
        ClientOptions.DEFAULT.withCallTimeout(SOON).withOutboxPosts(100).withTrust(Trust.ANYBODY);
    CompletableFuture<ConnectionEvent> connected = new CompletableFuture<>();
    // Others may come before, where a frontend does not answer in time.
    Consumer<ConnectionEvent> listener =
        event -> {
          if (event instanceof ConnectionEvent.Connected) {
            connected.complete(event);
          }
        };
    try (ParleyClient client = ParleyClient.connect(frontends, options)) {
      client.onConnection(listener);
      require(ParleyClient.await(client.createUser("program.a")), "a user is created");
      require(ParleyClient.await(client.createUser("program.b")), "another one, too");
      require(ParleyClient.await(client.userExists("program.a")), "the user exists");
      require(ParleyClient.await(client.follow("program.b", "program.a")), "one follows");
      PageRequest first = PageRequest.first(10);
      Page<String> followees = ParleyClient.await(client.followees("program.b", first));
      require(followees.items().equals(List.of("program.a")), "the followee is listed");
      Page<String> followers = ParleyClient.await(client.followers("program.a", first));
      require(followers.items().equals(List.of("program.b")), "the follower is listed");

      Subscription watch = client.watch("program.b", Optional.empty(), this);
      String start = ParleyClient.await(watch.started());
      long index;
      try (Outbox outbox = client.outbox("program.a")) {
        PendingPost post = outbox.post("one");
        index = ParleyClient.await(post.committed());
        require(post.state().equals(new PostState.Committed(index)), "the post is committed");
        outbox.post("two", Instant.EPOCH);
        ParleyClient.await(outbox.flushed());
        require(outbox.pending() == 0, "nothing is pending");
      }
      lists(client, first);
      require(ParleyClient.await(client.deletePost("program.a", index)), "the post is removed");
      require(ParleyClient.await(client.deleteUser("program.a")), "the user is removed");
      complete.get(SOON.toSeconds(), TimeUnit.SECONDS);
      require(
          seen.equals(List.of("one", "two", "program.a removed a post", "program.a is gone")),
          "all is heard in order, not " + seen);
      require(!watch.cursor().orElseThrow().equals(start), "the cursor moves");
      watch.close();
      ParleyClient.await(watch.ended());
      require(!ParleyClient.await(client.unfollow("program.b", "program.c")), "not reached");
    } catch (ParleyException e) {
      require(e.kind() == ParleyException.Kind.NOT_FOUND, "nobody is called program.c");
    }
    connected.get(SOON.toSeconds(), TimeUnit.SECONDS);
  }

  private static void lists(ParleyClient client, PageRequest first) throws Exception {
    Page<Post> posts = ParleyClient.await(client.posts("program.a", PageRequest.first(1)));
    require(posts.items().get(0).text().equals("two"), "the newest post comes first");
    PageRequest next = first.from(posts.next().orElseThrow());
    Post older = ParleyClient.await(client.posts("program.a", next)).items().get(0);
    require(older.author().equals("program.a") && older.index() > 0, "the older one has a place");
    require(older.time().isPresent(), "the older one has a time");
    HomeTimeline home = ParleyClient.await(client.homeTimeline("program.b", first));
    require(home.posts().size() == 2 && home.next().isEmpty(), "both are in the home timeline");
    require(!home.cursor().isEmpty(), "the home timeline can be watched from there on");
    require(
        !ParleyClient.await(client.publicTimeline(first)).items().isEmpty(), "all posts are there");
    require(
        ParleyClient.await(client.search("two", "program.a", first)).items().size() == 1,
        "one post is found");
    require(!ParleyClient.await(client.users(first)).items().isEmpty(), "users are listed");
    require(client.frontend().isPresent(), "it is known which frontend is used");
  }

  private void accounts(String frontends) throws Exception {
    String token;
    try (ParleyClient client = ParleyClient.connect(frontends)) {
      Accounts accounts = client.accounts();
      require(ParleyClient.await(accounts.create("program.d", PASSWORD)), "an account is made");
      token = ParleyClient.await(accounts.signIn("program.d", PASSWORD, "a program"));
    }
    ClientOptions options = ClientOptions.DEFAULT.withToken(token);
    try (ParleyClient client = ParleyClient.connect(frontends, options)) {
      Accounts accounts = client.accounts();
      Accounts.Account told = ParleyClient.await(accounts.describe("program.d", "D", "a program"));
      require(
          told.equals(
              new Accounts.Account("program.d", "D", "a program", true, Optional.empty(), false)),
          "" + told);
      require(
          ParleyClient.await(accounts.find("program.d")).equals(Optional.of(told)),
          "the account is found");
      ParleyClient.await(accounts.signIn("program.d", PASSWORD, "another one"));
      List<Accounts.SignIn> signIns = ParleyClient.await(accounts.signIns("program.d"));
      Accounts.SignIn other = signIns.get(0);
      require(
          other.device().equals("another one") && !other.current(), "the newest sign-in is first");
      require(other.expires().isAfter(other.created()), "it ends some day");
      ParleyClient.await(accounts.signOut("program.d", other.id()));
      ParleyClient.await(accounts.setPassword("program.d", PASSWORD, PASSWORD + " 2"));
    }
    try (ParleyClient client = ParleyClient.connect(frontends)) {
      token =
          ParleyClient.await(client.accounts().signIn("program.d", PASSWORD + " 2", "a program"));
    }
    try (ParleyClient client =
        ParleyClient.connect(frontends, ClientOptions.DEFAULT.withToken(token))) {
      ParleyClient.await(client.accounts().signOutEverywhere("program.d"));
    }
  }

  private void probes(List<ServerAddress> servers) throws InterruptedException {
    try (ClusterProbe probe = new ClusterProbe(servers, Trust.ANYBODY)) {
      ClusterStatus status =
          first(
              "the primary answers",
              () -> Optional.of(probe.status(SOON)).filter(LibraryProgram::showsPrimary));
      ClusterStatus.Host host = status.primary().orElseThrow();
      require(status.hosts().size() == servers.size() && status.users() > 0, "hosts are shown");
      require(status.posts() >= 0 && status.lag(host).equals(Optional.of(0L)), "numbers are there");
      ClusterStatus.Replica replica = host.replica().orElseThrow();
      require(replica.role().equals("primary") && replica.serving(), "the primary serves");
      require(replica.epoch() > 0 && replica.appliedIndex() > 0, "the primary has applied much");
      require(replica.committedSlot() > 0 && replica.sessions() >= 0, "slots are committed");
      require(replica.dataBytes() > 0 && replica.memoryPercent() >= 0, "its data takes room");
      require(replica.syncMicros() > 0 && !replica.version().isEmpty(), "it says what it is");
      require(host.id() > 0 && host.problem() != null, "what is wrong is told");
      require(host.diskFreeBytes() > 0 && !host.zooKeeper().isEmpty(), "the host has a peer");
      ClusterStatus.Change change = status.lastChange().orElseThrow();
      require(change.time().isAfter(Instant.EPOCH) && !change.text().isEmpty(), "it is told");
      for (ClusterProbe.Write write : probe.write(SOON)) {
        require(write.failure().isEmpty() && write.nanos() > 0, write.frontend() + " commits");
      }
    }
    try (HealthProbe health = new HealthProbe(servers.get(0), Trust.ANYBODY);
        StatusProbe status = new StatusProbe(1, servers)) {
      first("the frontend serves", () -> Optional.of(health.serving(SOON).join()).filter(is -> is));
      ReplicaStatus replica = first("host 1 answers", () -> status.ask(SOON));
      require(replica.host() == 1 && !replica.role().isEmpty(), "host 1 answers");
      require(replica.epoch() > 0 && replica.appliedIndex() > 0, "host 1 has applied much");
      require(replica.posts() >= 0, "host 1 counts posts");
    }
  }

  /** Waits for an answer. A probe shows one moment, and counts a slow process as silent. */
  private static <T> T first(String what, Supplier<Optional<T>> probe) throws InterruptedException {
    long end = System.nanoTime() + SOON.toNanos();
    Optional<T> answer = probe.get();
    while (answer.isEmpty()) {
      require(System.nanoTime() - end < 0, what);
      TimeUnit.MILLISECONDS.sleep(100);
      answer = probe.get();
    }
    return answer.get();
  }

  private static boolean showsPrimary(ClusterStatus status) {
    return status.lastChange().isPresent()
        && status
            .primary()
            .filter(host -> !host.zooKeeper().isEmpty() && status.lag(host).equals(Optional.of(0L)))
            .isPresent();
  }

  /** What programs may make themselves, such as in their tests. */
  private void values(ServerAddress address) throws IOException {
    Runnable atTheEndOfAProgram = Channels::endAll;
    ChannelCredentials credentials = Trust.ofThisMachine().credentials();
    require(atTheEndOfAProgram != null && credentials != null, "there are credentials");
    require(!Trust.ANYBODY.hasTls(), "there is no TLS unless it is asked for");
    ZkNameResolverProvider provider = new ZkNameResolverProvider();
    BiFunction<URI, NameResolver.Args, NameResolver> resolvers = provider::newNameResolver;
    require(resolvers != null && provider.getDefaultScheme().equals("zk"), "zk: is known");

    ClientOptions options = new ClientOptions(SOON, 5, "Bearer x", Trust.ANYBODY, false);
    require(options.callTimeout().equals(SOON) && options.outboxPosts() == 5, "options are kept");
    require(options.authorization().equals("Bearer x"), "the authorization is kept");
    require(options.trust() == Trust.ANYBODY, "the trust is kept");
    require(options.withTls().trust().hasTls(), "TLS can be asked for");
    require(!options.withOperatorKey("key").equals(options), "an operator has a key");
    requireMissing(() -> options.withTls(Path.of("/no such file")));
    requireMissing(() -> Trust.in(Path.of("/no such file")));

    PageRequest request = new PageRequest(5, "token");
    require(request.size() == 5 && request.token().equals("token"), "a page has a size");
    Post post = new Post("a", "b", Optional.of(Instant.EPOCH), 5);
    require(new Page<>(List.of(post), Optional.empty()).items().contains(post), "a page has posts");
    require(new HomeTimeline(List.of(post), Optional.of("n"), "c").next().isPresent(), "a token");
    List<ConnectionEvent> events =
        List.of(
            new ConnectionEvent.Connected(address, Optional.of("host1"), true),
            new ConnectionEvent.Lost(address, "why"),
            new ConnectionEvent.Waiting("why"));
    for (ConnectionEvent event : events) {
      if (event instanceof ConnectionEvent.Connected to) {
        require(to.frontend() == address && to.host().isPresent() && to.again(), "connected");
      } else if (event instanceof ConnectionEvent.Lost lost) {
        require(lost.frontend() == address && lost.why().equals("why"), "lost");
      } else if (event instanceof ConnectionEvent.Waiting waiting) {
        require(waiting.why().equals("why"), "waiting");
      }
    }
    PostState failed = new PostState.Failed(null);
    require(failed instanceof PostState.Failed f && f.why() == null, "a post may fail");
    require(!new PostState.Pending().equals(failed), "a post may be pending");
    require(new PostState.Committed(5).index() == 5, "a post may be committed");
    require(new Accounts.SignIn("i", "d", Instant.MIN, Instant.MAX, true).current(), "signed in");
    Accounts.Account account = new Accounts.Account("n", "d", "a", true, Optional.empty(), false);
    require((account.name() + account.displayName() + account.about()).equals("nda"), "account");
    require(account.hasPassword(), "an account has a password");
    require(new ServerAddress("h", 5).host().equals("h") && address.port() > 0, "an address");
    require(new ReplicaStatus(1, "r", 2, true, 3, 4).serving(), "a replica serves");
    ClusterStatus.Replica replica =
        new ClusterStatus.Replica("r", true, 1, 2, 3, 4, 5, 6, 7, "v", 0, "");
    ClusterStatus.Host host =
        new ClusterStatus.Host(address, 1, "", "leader", 5, Optional.of(replica), Optional.empty());
    ClusterStatus.Change change = new ClusterStatus.Change(Instant.EPOCH, "t");
    require(
        new ClusterStatus(
                List.of(host),
                1,
                2,
                Optional.of(change),
                0,
                List.of(),
                List.of(),
                Optional.empty(),
                "")
            .hosts()
            .contains(host),
        "a status has hosts");
    require(new ClusterProbe.Write(address, 5, "").nanos() == 5, "a write takes time");
    kinds();
  }

  private static void kinds() {
    for (ParleyException.Kind kind : ParleyException.Kind.values()) {
      String known =
          switch (kind) {
            case INVALID, NOT_FOUND, NOT_SIGNED_IN, UNREACHABLE, REFUSED, CLOSED -> kind.name();
            default -> "added since";
          };
      require(!known.isEmpty(), "kinds have names");
    }
  }

  private interface Reading {
    Object read() throws IOException;
  }

  private static void requireMissing(Reading reading) {
    try {
      reading.read();
    } catch (IOException expected) {
      return;
    }
    throw new IllegalStateException("a missing file is no longer told");
  }
}
