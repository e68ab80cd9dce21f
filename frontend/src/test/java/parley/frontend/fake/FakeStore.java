package parley.frontend.fake;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import com.google.protobuf.ByteString;
import io.grpc.ForwardingServerCall;
import io.grpc.ForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import parley.common.host.PictureFolder;
import parley.common.host.RestoreReceipt;
import parley.frontend.call.AccessToken;
import parley.frontend.pictures.PictureFile;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Picture;
import parley.log.Poll;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.log.TokenRights;
import parley.proto.store.Applied;
import parley.proto.store.BackupHeader;
import parley.proto.store.BackupStatus;
import parley.proto.store.BatchRequest;
import parley.proto.store.Claim;
import parley.proto.store.Claimed;
import parley.proto.store.CommunityRequest;
import parley.proto.store.FollowRequest;
import parley.proto.store.FrontendHello;
import parley.proto.store.FrontendMessage;
import parley.proto.store.GetPictureRequest;
import parley.proto.store.HistoryReply;
import parley.proto.store.HistoryRequest;
import parley.proto.store.HostEvent;
import parley.proto.store.IsHeld;
import parley.proto.store.LookupRequest;
import parley.proto.store.PicturePiece;
import parley.proto.store.PrimaryMessage;
import parley.proto.store.PutPictureReply;
import parley.proto.store.ReadConfirmed;
import parley.proto.store.Registered;
import parley.proto.store.Released;
import parley.proto.store.StatusReply;
import parley.proto.store.StatusRequest;
import parley.proto.store.StatusUpdate;
import parley.proto.store.StoreGrpc;
import parley.proto.store.Submit;
import parley.proto.store.Submitted;
import parley.proto.store.WatchRequest;
import parley.timelineservice.query.MemoryTimeline;
import parley.timelineservice.query.RestoreQuery;
import parley.timelineservice.rpc.DirectQueries;
import parley.timelineservice.state.Result;
import parley.timelineservice.state.Script;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.store.StoredCopy;

/**
 * Three timeline services that share one log in memory, and whose failures a test directs: changes
 * of primary, lost replies, void commands, hosts that fall silent.
 *
 * <p>It knows no rule of the timeline. The real state machine applies the commands, and the real
 * service answers each call that is not among {@link #PLAYED}.
 */
public final class FakeStore implements AutoCloseable {
  /** The password of all users that {@link #signUp} creates. */
  public static final String PASSWORD = "a good password";

  /** The password's hash at the lowest cost, because tests sign in often. */
  private static final String PASSWORD_HASH =
      "$2a$04$CqvKlU.y1JUqSwMJQZnE6ueBbEkR0DQOXwWq0blv4oLPsGXEfT.HS";

  /** The calls that depend on roles or files, and so are played here. */
  private static final Set<String> PLAYED =
      Set.of("Connect", "Follow", "Watch", "Status", "PutPicture", "GetPicture");

  /** In the year 9999, the last one that JSON can show. */
  private static final long TOKENS_END_MS = 253_400_000_000_000L;

  private static final int RUN_BYTES = 16 << 10;

  /** The producer of {@link #commitDeed}, and its host, which no cluster has. */
  private static final long OPERATORS_PRODUCER = 78;

  private static final int OPERATORS_HOST = 98;

  private final MemoryTimeline timeline = new MemoryTimeline();
  private final StateMachine state = timeline.state();
  private final Map<Integer, Host> hosts = new LinkedHashMap<>();
  private final Set<FrontendStream> streams = new LinkedHashSet<>();
  private final SetMultimap<String, FrontendStream> holders = LinkedHashMultimap.create();
  private final TestNetwork network;
  private final ArrayDeque<Runnable> held = new ArrayDeque<>();
  private final Multiset<String> calls = HashMultiset.create();
  private long epoch = 1;
  private int primary = 1;
  private int candidate;
  private boolean candidateRefuses;
  private boolean holding;
  private boolean holdingCommits;
  private long identity;
  private int repliesToLose;
  private int submitsToVoid;
  private int refusing;
  private int historyCut = Integer.MAX_VALUE;

  private final Set<String> untold = new HashSet<>();
  private boolean withholdsSettings;
  private boolean full;

  private volatile Optional<UnaryOperator<Object>> alterReply = Optional.empty();
  private final SetMultimap<Integer, Long> damaged = LinkedHashMultimap.create();
  private final List<Integer> damagedReads = new ArrayList<>();
  private Duration searchTime = Duration.ZERO;
  private Supplier<Duration> questionTime = () -> Duration.ZERO;
  private final Map<String, Runnable> beforeNext = new HashMap<>();

  private final Set<Integer> ofLastRelease = new HashSet<>();
  private Optional<StoredCopy> disk = Optional.empty();
  private int roundTrips;
  private long timeMs;
  private int format = EntryCodec.FORMAT;
  private boolean ignoresPreconditions;
  private int statusFormatMax = Integer.MAX_VALUE;

  /** Starts all hosts; host 1 is primary. The store closes the network when it closes. */
  FakeStore(TestNetwork network) {
    this.network = network;
    for (int host = 1; host <= 3; host++) {
      hosts.put(host, new Host(host));
    }
    network.keepPumping(this::pump);
  }

  public Map<Integer, InetSocketAddress> addresses() {
    Map<Integer, InetSocketAddress> addresses = new HashMap<>();
    hosts.forEach((id, host) -> addresses.put(id, host.address));
    return addresses;
  }

  /** From now on the hosts read from real storage in this folder. The caller closes it last. */
  public synchronized StoredCopy useDisk(Path folder) {
    StoredCopy copy = new StoredCopy(folder, timeline);
    copy.catchUp();
    disk = Optional.of(copy);
    hosts.values().forEach(host -> host.readFrom(copy.reads()));
    return copy;
  }

  /** Makes another host primary. All streams end, and outstanding messages get no answer. */
  public synchronized void changePrimary(int host) {
    epoch++;
    primary = host;
    closeStreams();
  }

  /**
   * The primary's process ends, and a candidate leads the others into a new epoch. They name the
   * dead one until the candidate wins, which it does when the next stream is opened; that stream is
   * refused, or hears nothing.
   */
  public void killPrimary(int newCandidate, boolean refuses) {
    int killed;
    synchronized (this) {
      killed = primary;
      epoch++;
      candidate = newCandidate;
      candidateRefuses = refuses;
      closeStreams();
    }
    stop(killed);
  }

  /** The host is candidate in a higher epoch, though the primary lives and serves; streams end. */
  public synchronized void misleadByCandidate(int host) {
    hosts.get(host).misleads = true;
    closeStreams();
  }

  private void win() {
    primary = candidate;
    candidate = 0;
    pump();
  }

  /** No host is primary any more. */
  public synchronized void dethrone() {
    primary = 0;
    closeStreams();
  }

  /** Lets commits, reads and presence wait from now on. */
  public synchronized void hold() {
    holding = true;
  }

  /** Lets only commits wait from now on. */
  public synchronized void holdCommits() {
    holdingCommits = true;
  }

  /** Handles all waiting messages now, and new ones at once. */
  public synchronized void release() {
    holding = false;
    holdingCommits = false;
    while (!held.isEmpty()) {
      held.poll().run();
    }
  }

  /** How many messages of frontends wait. */
  public synchronized int waiting() {
    return held.size();
  }

  /** The next so many answers to commands are lost, each with its stream. */
  public synchronized void loseReplies(int count) {
    repliesToLose = count;
  }

  /** The next so many submits are void, as after a change of primary in the pipeline. */
  public synchronized void voidSubmits(int count) {
    submitsToVoid = count;
  }

  /** Each round has another fault: a new primary, void submits, lost replies, or no primary. */
  public synchronized void fail(int round) {
    switch (round % 4) {
      case 0 -> changePrimary(1 + round % 3);
      case 1 -> voidSubmits(2);
      case 2 -> loseReplies(2);
      default -> {
        dethrone();
        changePrimary(1 + round % 3);
      }
    }
  }

  /** The host's process ends. */
  public void stop(int host) {
    hosts.get(host).server.shutdownNow();
  }

  /** The streams that are open now bring nothing any more, and do not end. */
  public synchronized void silenceStreams() {
    streams.forEach(stream -> stream.isSilent = true);
  }

  /**
   * Lets this host refuse streams, and ends those through it. Its status goes on. With 0, all hosts
   * accept streams again.
   */
  public synchronized void refuseStreamsAt(int host) {
    refusing = host;
    if (host != 0) {
      closeStreams();
    }
  }

  /** How many streams of frontends are open through the host; through all hosts for 0. */
  public synchronized int streamsThrough(int host) {
    return (int) streams.stream().filter(stream -> host == 0 || stream.host == host).count();
  }

  /** These replicas send no commands any more; their status says that all is well. */
  public synchronized void stopTails(int... ids) {
    for (int host : ids) {
      hosts.get(host).isStuck = true;
    }
  }

  /** All replicas send their commands again. */
  public synchronized void resumeTails() {
    hosts.values().forEach(host -> host.isStuck = false);
  }

  /** How many frontends tail the host's replica. */
  public synchronized int tailsOf(int host) {
    return (int) hosts.get(host).tails.stream().filter(tail -> !tail.out.isCancelled()).count();
  }

  /** The host's replica applies nothing more, and says that it has long heard of no primary. */
  public synchronized void cutOff(int host) {
    hosts.get(host).cutOffAt = index();
  }

  /** It does again. */
  public synchronized void heal(int host) {
    hosts.get(host).cutOffAt = Long.MAX_VALUE;
  }

  /** A frontend of the same host registers in the place of the present one. */
  public synchronized void replaceFrontend(int host, long producer) {
    register(producer, host, register(producer, host, 0));
  }

  /** Returns the host's current producer after the attempt. */
  private long register(long producer, int host, long replaces) {
    Result result = timeline.apply(Script.register(producer, host, replaces)).results().get(0);
    return ((Result.Registered) result).current();
  }

  /** The last index of the timeline. */
  public synchronized long index() {
    return state.appliedIndex();
  }

  /** The command at this index, even if it was removed since. */
  public synchronized Command command(long index) {
    return timeline.command(index);
  }

  public synchronized boolean isHeld(String name) {
    return holders.containsKey(name);
  }

  /** Returns whether a stream that goes through this host holds the name. */
  public synchronized boolean isHeldThrough(int host, String name) {
    return holders.get(name).stream().anyMatch(stream -> stream.host == host);
  }

  /** How often frontends have called a method of the store, such as {@code History}. */
  public synchronized int calls(String method) {
    return calls.count(method);
  }

  /** All texts posted by a user, in the order of the timeline. */
  public synchronized List<String> posts(String author) {
    return LongStream.rangeClosed(1, index())
        .mapToObj(timeline::command)
        .filter(command -> command instanceof Command.Post post && post.author().equals(author))
        .map(post -> ((Command.Post) post).text())
        .toList();
  }

  /** As if so many others had posted since that no writer is remembered. */
  public synchronized void forgetWriters() {
    timeline.forgetWriters();
  }

  /** From now on no more than so many posts fit into one reply. */
  public synchronized void cutHistory(int posts) {
    historyCut = posts;
  }

  /** From now on no reply has looked at more entries than this. */
  public synchronized void lookAtMost(int entries) {
    timeline.lookAtMost(entries);
  }

  /** From now on exactly these replicas report their status as the previous release does. */
  public synchronized void useLastRelease(Integer... some) {
    ofLastRelease.clear();
    ofLastRelease.addAll(List.of(some));
    pump();
  }

  /** How many calls have carried queries, a batch counting once. */
  public synchronized int roundTrips() {
    return roundTrips;
  }

  /** From now on frontends get altered replies to their queries. */
  public void alterReplies(UnaryOperator<Object> alter) {
    alterReply = Optional.of(alter);
  }

  /** From now on these hosts answer a lookup of this index, or a tail across it, with DATA_LOSS. */
  public synchronized void damage(long index, int... ids) {
    for (int host : ids) {
      damaged.put(host, index);
    }
  }

  /** Returns the host of each such answer. */
  public synchronized List<Integer> damagedReads() {
    return List.copyOf(damagedReads);
  }

  /** From now on each answer to a search for words takes this much simulated time. */
  public synchronized void delaySearches(Duration time) {
    searchTime = time;
  }

  /** From now on each question takes some simulated time on its way to a replica. */
  public synchronized void delayQuestions(Supplier<Duration> time) {
    questionTime = time;
  }

  /** Lets something happen just before a replica answers the next call of a method. */
  public synchronized void beforeNext(String method, Runnable event) {
    beforeNext.put(method, event);
  }

  /** From now on no replica tells this reader's home timeline. */
  public synchronized void withholdHistoryOf(String reader) {
    untold.add(reader);
  }

  /** Sets whether replicas fail to answer questions for the settings of the community. */
  public synchronized void withholdSettings(boolean withholds) {
    withholdsSettings = withholds;
  }

  /** From now on the replicas have no room for further users and follows. */
  public synchronized void fill() {
    full = true;
  }

  /**
   * The cluster's time, in ms since 1970, stands here from now on. It is 0 before, and then nothing
   * has a time.
   */
  public synchronized void setTime(long ms) {
    timeMs = ms;
    pump();
  }

  public synchronized long timeMs() {
    return timeMs;
  }

  /**
   * Frontends that start from now on find the same log with another identity, as after a restore.
   */
  public synchronized void restore() {
    identity++;
  }

  /** Gives hosts the receipt of a restore. */
  public synchronized void leaveReceipt(long backup, long momentMs, int... ids) {
    BackupHeader header =
        BackupHeader.newBuilder()
            .setId(backup)
            .setCluster(identity - 1)
            .setTimeMs(momentMs)
            .build();
    for (int id : ids) {
      hosts.get(id).receipt = Optional.of(new RestoreReceipt(header));
    }
  }

  public synchronized void setBackups(int host, BackupStatus backups) {
    hosts.get(host).backups = Optional.of(backups);
  }

  /** Adds an event to the history that a host's timeline service tells. */
  public synchronized void remember(int host, HostEvent.Kind kind, String id, long timeMs) {
    hosts
        .get(host)
        .history
        .add(HostEvent.newBuilder().setKind(kind).setId(id).setText(id).setTimeMs(timeMs).build());
  }

  /** Sets the warning of a host's timeline service; empty ends it. */
  public synchronized void warn(int host, String line) {
    hosts.get(host).warnings = line.isEmpty() ? List.of() : List.of(line);
  }

  public synchronized boolean hasPush(String user) {
    return state.community().phones().has(user);
  }

  public synchronized long identity() {
    return identity;
  }

  /** Returns the values of an owner's records, ordered by key. */
  public synchronized List<ByteString> records(String owner, RecordKind kind) {
    return state.community().records().of(owner, kind.number()).stream()
        .map(stored -> stored.put().content())
        .toList();
  }

  /** Lets status updates report no newer format, as if later updates were delayed. */
  public synchronized void limitFormatInStatus(int max) {
    statusFormatMax = max;
  }

  /** Applies all later writes unconditionally, so that a test can show that it notices a race. */
  public synchronized void ignorePreconditions() {
    ignoresPreconditions = true;
  }

  private static Entry withoutPreconditions(Entry entry) {
    Command command =
        entry.command() instanceof Command.SetProfile set
            ? new Command.SetProfile(set.name(), set.profile())
            : entry.command();
    return new Entry(
        entry.producerId(),
        entry.sequence(),
        entry.authenticated(),
        entry.deed(),
        entry.group(),
        command);
  }

  /** Not all hosts know more than this format of the log; until this is called they know all. */
  public synchronized void setFormat(int newFormat) {
    format = newFormat;
    pump();
  }

  /** From now on the host takes no files of pictures, and says why. */
  public synchronized void refusePictures(int host, String why) {
    hosts.get(host).refusesPictures = why;
  }

  /** The host has this file of a picture. */
  public synchronized void putPictureFile(int host, byte[] file) {
    hosts.get(host).pictures.put(PictureFolder.nameOf(file), ByteString.copyFrom(file));
  }

  /** Removes a file from all hosts, although the log names it. */
  public synchronized void losePictureFile(String name) {
    hosts.values().forEach(host -> host.pictures.remove(name));
  }

  /** The file of a picture, as the host has got it; null for none. */
  public synchronized ByteString pictureFile(int host, String name) {
    return hosts.get(host).pictures.get(name);
  }

  /** Commits a command of its user, as if another frontend had sent it, and returns its index. */
  public synchronized long commit(Command command) {
    raiseFormat();
    return done(command, timeline.commit(command).results().get(0));
  }

  /** Writes the hosts' format into the log, as late as possible: a test may still lower it. */
  private void raiseFormat() {
    if (state.format() < format) {
      timeline.apply(List.of(new Entry(0, 0, new Command.RaiseFormat(format))));
    }
  }

  private long done(Command command, Result result) {
    Outcome outcome = ((Result.Executed) result).outcome();
    if (outcome != Outcome.DONE) {
      throw new AssertionError(command + ": " + outcome);
    }
    return index();
  }

  /**
   * Commits a deed of an operator, and returns its index.
   *
   * @param rule the number of the rule that is the reason; 0 for none
   */
  public synchronized long commitDeed(Command command, int rule) {
    return commitIn(GroupRef.NONE, new Deed(Deed.host(1), rule, timeMs), command);
  }

  /** Creates a closed group. */
  public synchronized GroupRef createGroup(String name, String manager, String... members) {
    commitIn(
        GroupRef.NONE, Deed.NONE, new Command.CreateGroup(manager, name, "", "", true, timeMs));
    GroupRef group = state.community().groups().find(name).orElseThrow().ref();
    for (String member : members) {
      commitIn(group, Deed.NONE, new Command.SetMembership(manager, member, GroupRole.MEMBER));
    }
    return group;
  }

  /** Commits a command in a group, and returns its index. */
  public synchronized long commitIn(GroupRef group, Deed deed, Command command) {
    if (!state.knows(OPERATORS_PRODUCER)) {
      register(OPERATORS_PRODUCER, OPERATORS_HOST, 0);
    }
    raiseFormat();
    long sequence = state.nextSequence(OPERATORS_PRODUCER);
    Entry entry = new Entry(OPERATORS_PRODUCER, sequence, true, deed, group, command);
    return done(command, timeline.apply(List.of(entry)).results().get(0));
  }

  /** Commits a sheet's post to a group as hosts did before there were waiting lists. */
  public long commitOlderSheet(GroupRef group, Command template) {
    Command.Post post = (Command.Post) template;
    More more = More.decode(post.more());
    Poll poll = more.poll().orElseThrow().with(sheet -> sheet.clearWaitingList().clearReminds());
    Command.Post bare =
        new Command.Post(
            post.author(),
            post.text(),
            0,
            0,
            false,
            Command.PostKey.NONE,
            post.timeMs(),
            ByteString.EMPTY,
            0,
            0);
    return commitIn(group, Deed.NONE, bare.with(more.withPoll(poll)));
  }

  /** Returns who has sent the command at this index for somebody else. */
  public synchronized Deed deed(long index) {
    return timeline.entry(index).deed();
  }

  /** Replaces the settings of the community, and returns the index. */
  public synchronized long setCommunity(CommunitySettings settings) {
    long replaces = state.community().settings().current().index();
    return commitDeed(new Command.SetCommunity(settings, replaces), 0);
  }

  /** Sets the two switches of a community without texts, and returns the index. */
  public long setCommunity(boolean isClosed, CommunitySettings.Joiners joiners) {
    return setCommunity(CommunitySettings.OPEN.with(isClosed, joiners));
  }

  /** Gives a user a standing, and returns the index. */
  public long setStanding(String user, Standing standing) {
    return commitDeed(new Command.SetStanding(user, standing), 0);
  }

  /**
   * Does what {@link #signUp} does for a user who then waits. Administrators must approve people.
   */
  public synchronized String signUpWaiting(String name) {
    if (!state.knows(OPERATORS_PRODUCER)) {
      throw new AssertionError("set the community first");
    }
    Command create = new Command.CreateUser(name, Command.Profile.EMPTY, PASSWORD_HASH, timeMs);
    Entry entry = new Entry(OPERATORS_PRODUCER, state.nextSequence(OPERATORS_PRODUCER), create);
    done(create, timeline.apply(List.of(entry)).results().get(0));
    return signIn(name);
  }

  public void createUsers(String... names) {
    for (String name : names) {
      commit(new Command.CreateUser(name));
    }
  }

  /** Creates a user with the {@link #PASSWORD}, and returns a token. */
  public synchronized String signUp(String name) {
    commit(new Command.CreateUser(name, Command.Profile.EMPTY, PASSWORD_HASH, timeMs));
    return signIn(name);
  }

  /** Gives a user a further token, and returns it. */
  public synchronized String signIn(String name) {
    return signIn(name, "");
  }

  /** Does the same for a token with these scopes. */
  public synchronized String signIn(String name, String scope) {
    AccessToken token = AccessToken.draw(name);
    commit(
        new Command.AddToken(
            name,
            new Command.Token(
                token.digest(),
                "",
                timeMs,
                TOKENS_END_MS,
                ByteString.EMPTY,
                false,
                TokenRights.parse(scope))));
    return token.text();
  }

  public void follow(String follower, String followee) {
    commit(new Command.Follow(follower, followee));
  }

  public long post(String author, String text) {
    return commit(new Command.Post(author, text, 0, 0, false));
  }

  /**
   * Commits a post with the parts that conversations need, and returns its index.
   *
   * @param answered the index of the post that this one answers; 0 for none
   * @param mentions the users whom the text mentions
   */
  public synchronized long reply(String author, String text, long answered, String... mentions) {
    return commit(
        new Command.Post(author, text, 0, 0, false)
            .with(new More(answered, authorOf(answered), List.of(mentions), "")));
  }

  /** Commits the beginning of a reaction, and returns its index. */
  public synchronized long react(String user, Command.React.Kind kind, long post) {
    return commit(new Command.React(user, authorOf(post), post, kind, 0, index() + 1, timeMs));
  }

  /** Commits the end of the reaction that began at this index. */
  public synchronized void endReaction(long index) {
    Command.React begun = (Command.React) timeline.command(index);
    commit(
        new Command.React(
            begun.name(), begun.author(), begun.index(), begun.kind(), index, 0, timeMs));
  }

  /** Commits an upload, and returns its index, by which clients know the picture. */
  public synchronized long addPicture(String user, String about) {
    byte[] file = new byte[32];
    file[7] = (byte) (index() + 1);
    Picture picture = new Picture(0, ByteString.copyFrom(file), 640, 480, about, 1_000);
    return commit(new Command.AddPicture(user, picture, 0, false, timeMs));
  }

  /** Stores a PDF at all hosts, commits its upload, and returns it as a post would list it. */
  public synchronized Picture addDocument(String user, String name) {
    byte[] file = PictureFile.ofDocument("%PDF-".getBytes(StandardCharsets.US_ASCII));
    hosts.keySet().forEach(host -> putPictureFile(host, file));
    Picture upload =
        Picture.ofDocument(ByteString.fromHex(PictureFolder.nameOf(file)), "PDF", file.length);
    return upload
        .withAbout(name)
        .withUpload(commit(new Command.AddPicture(user, upload, 0, false, timeMs)));
  }

  private String authorOf(long post) {
    return post == 0 ? "" : timeline.command(post).users().get(0);
  }

  @Override
  public void close() {
    hosts.values().forEach(host -> host.server.shutdownNow());
    network.close();
  }

  /** Lets a stream ignore messages after its client has cancelled it. */
  private static <T> ServerCallStreamObserver<T> lenient(StreamObserver<T> out) {
    ServerCallStreamObserver<T> lenient = (ServerCallStreamObserver<T>) out;
    lenient.setOnCancelHandler(() -> {});
    return lenient;
  }

  private void closeStreams() {
    List.copyOf(streams).forEach(FrontendStream::end);
    held.clear();
  }

  private synchronized void pump() {
    disk.ifPresent(StoredCopy::catchUp);
    hosts.values().forEach(Host::pump);
    long now = network.nanoTime();
    for (FrontendStream stream : streams) {
      if (now - stream.statusNanos > TimeUnit.MILLISECONDS.toNanos(100)) {
        stream.statusNanos = now;
        stream.send(PrimaryMessage.newBuilder().setStatus(hosts.get(primary).status()));
      }
    }
  }

  /** One timeline service. */
  private final class Host extends StoreGrpc.StoreImplBase {
    final int id;
    TimelineReads reads;
    ServerServiceDefinition queries;

    final Server server;
    final InetSocketAddress address;
    final List<Tail> tails = new ArrayList<>();
    final Map<String, ByteString> pictures = new HashMap<>();
    private final List<ServerCallStreamObserver<StatusUpdate>> watches = new ArrayList<>();
    private Optional<RestoreReceipt> receipt = Optional.empty();
    private Optional<BackupStatus> backups = Optional.empty();
    private final List<HostEvent> history = new ArrayList<>();
    private List<String> warnings = List.of();
    private String frontendProblem = "";
    private StatusUpdate last;
    private long lastNanos;
    long cutOffAt = Long.MAX_VALUE;
    boolean isStuck;
    boolean misleads;
    String refusesPictures = "";

    Host(int id) {
      this.id = id;
      readFrom(timeline.reads(this::applied));
      try {
        TestNetwork.Store started = network.startStore(service());
        server = started.server();
        address = started.address();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    void readFrom(TimelineReads source) {
      reads = source;
      queries = DirectQueries.of(id, source).bindService();
    }

    private ServerServiceDefinition service() {
      ServerServiceDefinition.Builder service =
          ServerServiceDefinition.builder(StoreGrpc.getServiceDescriptor());
      ServerServiceDefinition played = bindService();
      for (ServerMethodDefinition<?, ?> method : queries.getMethods()) {
        if (PLAYED.contains(method.getMethodDescriptor().getBareMethodName())) {
          service.addMethod(played.getMethod(method.getMethodDescriptor().getFullMethodName()));
        } else {
          service.addMethod(directed(id, method));
        }
      }
      return service.build();
    }

    long applied() {
      return Math.min(state.appliedIndex(), cutOffAt);
    }

    StatusUpdate status() {
      boolean isCutOff = cutOffAt != Long.MAX_VALUE;
      return StatusUpdate.newBuilder()
          .setHost(id)
          .setKnownFormat(ofLastRelease.contains(id) ? 0 : EntryCodec.FORMAT)
          .setEpoch(misleads ? epoch + 1 : epoch)
          .setPrimaryHost(primary)
          .setServing(candidate == 0 && primary == id)
          .setAppliedIndex(applied())
          .setPrimarySilentMs(isCutOff ? Integer.MAX_VALUE : 0)
          .setFull(full)
          .setTimeMs(timeMs)
          .setFormat(Math.min(format, statusFormatMax))
          .setCluster(identity)
          .build();
    }

    void pump() {
      StatusUpdate now = status();
      long nanos = network.nanoTime();
      if (!now.equals(last) || nanos - lastNanos > TimeUnit.MILLISECONDS.toNanos(100)) {
        last = now;
        lastNanos = nanos;
        watches.removeIf(ServerCallStreamObserver::isCancelled);
        watches.forEach(watch -> watch.onNext(now));
      }
      tails.removeIf(tail -> tail.out.isCancelled());
      if (!isStuck) {
        tails.removeIf(tail -> !tail.pump(reads, damaged.get(id)));
      }
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusReply> out) {
      synchronized (FakeStore.this) {
        calls.add("Status");
        StatusReply.Builder reply = StatusReply.newBuilder();
        RestoreQuery.of(state.community().settings().lastRestore(), receipt, identity)
            .ifPresent(reply::setRestore);
        backups.ifPresent(reply::setBackups);
        reply.addAllHistory(request.hasHistoryNowMs() ? history : List.of());
        frontendProblem =
            request.hasFrontendProblem() ? request.getFrontendProblem() : frontendProblem;
        reply.addAllWarnings(warnings).setFrontendProblem(frontendProblem);
        out.onNext(
            reply
                .setStatus(status())
                .setRole(status().getServing() ? "primary" : "standby")
                .setUsers(2)
                .setPosts(5)
                .setMemoryPercent(7)
                .setPicturesToCopy(12)
                .setSearchLag(34)
                .setSearchNotice("the search index is being rebuilt")
                .build());
        out.onCompleted();
      }
    }

    @Override
    public void watch(WatchRequest request, StreamObserver<StatusUpdate> out) {
      synchronized (FakeStore.this) {
        out.onNext(status());
        watches.add(lenient(out));
      }
    }

    @Override
    public void follow(FollowRequest request, StreamObserver<Applied> out) {
      synchronized (FakeStore.this) {
        calls.add("Follow");
        tails.add(new Tail(request.getFromIndex(), lenient(out)));
      }
    }

    @Override
    public StreamObserver<PicturePiece> putPicture(StreamObserver<PutPictureReply> out) {
      return new StreamObserver<>() {
        private PicturePiece file = PicturePiece.getDefaultInstance();

        @Override
        public void onNext(PicturePiece piece) {
          ByteString bytes = file.getBytes().concat(piece.getBytes());
          file = file.toBuilder().mergeFrom(piece).setBytes(bytes).build();
        }

        @Override
        public void onError(Throwable error) {
          // The frontend has gone.
        }

        @Override
        public void onCompleted() {
          synchronized (FakeStore.this) {
            if (refusesPictures.isEmpty()) {
              pictures.put(Picture.name(file.getFile()), file.getBytes());
              out.onNext(PutPictureReply.getDefaultInstance());
              out.onCompleted();
            } else {
              out.onError(
                  Status.RESOURCE_EXHAUSTED.withDescription(refusesPictures).asRuntimeException());
            }
          }
        }
      };
    }

    @Override
    public void getPicture(GetPictureRequest request, StreamObserver<PicturePiece> out) {
      synchronized (FakeStore.this) {
        ByteString file = pictures.get(Picture.name(request.getFile()));
        if (file == null) {
          out.onError(Status.NOT_FOUND.asRuntimeException());
          return;
        }
        int step = Math.min((file.size() + 1) / 2, 128 << 10);
        for (int at = 0; at < file.size(); at += step) {
          out.onNext(
              PicturePiece.newBuilder()
                  .setBytes(file.substring(at, Math.min(at + step, file.size())))
                  .build());
        }
        out.onCompleted();
      }
    }

    @Override
    public StreamObserver<FrontendMessage> connect(StreamObserver<PrimaryMessage> out) {
      synchronized (FakeStore.this) {
        calls.add("Connect");
        FrontendStream stream = new FrontendStream(id, lenient(out));
        if (candidate != 0) {
          if (candidateRefuses) {
            stream.end();
          }
          win();
        } else if (primary == 0 || refusing == id) {
          stream.end();
        } else {
          streams.add(stream);
        }
        return stream;
      }
    }
  }

  private boolean hasFaultsOfSingleRequests() {
    return !untold.isEmpty()
        || alterReply.isPresent()
        || !damaged.isEmpty()
        || historyCut < Integer.MAX_VALUE
        || withholdsSettings;
  }

  @SuppressWarnings("unchecked") // A method's name determines its types.
  private <Q, A> ServerMethodDefinition<Q, A> directed(
      int host, ServerMethodDefinition<Q, A> method) {
    String name = method.getMethodDescriptor().getFullMethodName();
    return method.withServerCallHandler((call, headers) -> {
      var real = (ServerMethodDefinition<Q, A>) hosts.get(host).queries.getMethod(name);
      return new Question<>(host, call).passTo(real.getServerCallHandler(), headers);
    });
  }

  /** One call of the real service. It runs under the store's lock, with the faults of the test. */
  private final class Question<Q, A> extends ForwardingServerCall.SimpleForwardingServerCall<Q, A> {
    private final int host;
    private Q request;

    Question(int host, ServerCall<Q, A> call) {
      super(call);
      this.host = host;
    }

    ServerCall.Listener<Q> passTo(ServerCallHandler<Q, A> real, Metadata headers) {
      return new ForwardingServerCallListener.SimpleForwardingServerCallListener<>(
          real.startCall(this, headers)) {
        @Override
        public void onMessage(Q message) {
          request = message;
          super.onMessage(request);
        }

        @Override
        public void onHalfClose() {
          synchronized (FakeStore.this) {
            String method = getMethodDescriptor().getBareMethodName();
            boolean isBatch = request instanceof BatchRequest;
            if (isBatch && hasFaultsOfSingleRequests()) {
              // The frontend then sends the first request alone.
              sendHeaders(new Metadata());
              sendMessage(getMethodDescriptor().parseResponse(InputStream.nullInputStream()));
              Question.this.close(Status.OK, new Metadata());
              return;
            }
            roundTrips++;
            for (String part :
                isBatch
                    ? Lists.transform(
                        ((BatchRequest) request).getPartsList(), BatchRequest.Part::getMethod)
                    : List.of(method)) {
              calls.add(part);
              Optional.ofNullable(beforeNext.remove(part)).ifPresent(Runnable::run);
            }
            Duration delay =
                request instanceof HistoryRequest search && !search.getWords().isEmpty()
                    ? searchTime
                    : questionTime.get();
            if (request instanceof HistoryRequest history && untold.contains(history.getReader())
                || request instanceof CommunityRequest && withholdsSettings) {
              Question.this.close(Status.FAILED_PRECONDITION, new Metadata());
            } else if (request instanceof LookupRequest lookup
                && lookup.getIndexesList().stream().anyMatch(damaged.get(host)::contains)) {
              damagedReads.add(host);
              Question.this.close(Status.DATA_LOSS, new Metadata());
            } else if (!delay.isZero()) {
              var _ =
                  Simulation.platform()
                      .timers()
                      .schedule(super::onHalfClose, delay.toNanos(), TimeUnit.NANOSECONDS);
            } else {
              super.onHalfClose();
            }
          }
        }
      };
    }

    @Override
    @SuppressWarnings("unchecked") // An altered reply keeps its type.
    public void sendMessage(A reply) {
      super.sendMessage((A) alterReply.orElse(UnaryOperator.identity()).apply(altered(reply)));
    }

    private Object altered(A reply) {
      if (request instanceof HistoryRequest asked
          && reply instanceof HistoryReply whole
          && whole.getDetailedPostsCount() > historyCut) {
        int from = asked.getOldest() ? 0 : whole.getDetailedPostsCount() - historyCut;
        return whole.toBuilder()
            .clearDetailedPosts()
            .addAllDetailedPosts(whole.getDetailedPostsList().subList(from, from + historyCut))
            .setCut(true)
            .build();
      }
      return reply;
    }
  }

  /** One Follow stream, paced by flow control. */
  private static final class Tail {
    final ServerCallStreamObserver<Applied> out;
    private long next;

    Tail(long next, ServerCallStreamObserver<Applied> out) {
      this.next = next;
      this.out = out;
    }

    /** Returns whether the stream is still open. */
    boolean pump(TimelineReads reads, Set<Long> damaged) {
      while (next <= reads.appliedIndex() && out.isReady()) {
        TimelineReads.Run run = reads.run(next, RUN_BYTES);
        if (damaged.stream().anyMatch(index -> index >= next && index < next + run.count())) {
          out.onError(Status.DATA_LOSS.asRuntimeException());
          return false;
        }
        out.onNext(
            Applied.newBuilder()
                .setFirstIndex(next)
                .setCount(run.count())
                .setEntries(ByteString.copyFrom(run.entries()))
                .addAllUsers(run.users())
                .build());
        next += run.count();
      }
      return true;
    }
  }

  /** One Connect stream. All under the store's lock. */
  private final class FrontendStream implements StreamObserver<FrontendMessage> {
    private final int host;
    private final StreamObserver<PrimaryMessage> out;

    /** By the ids of the questions to this frontend whether it holds a name. */
    private final Map<Long, Claim> asked = new HashMap<>();

    private final Map<Long, FrontendStream> askedBy = new HashMap<>();
    private boolean hasEnded;
    private boolean isComplete;
    boolean isSilent;
    long statusNanos;

    FrontendStream(int host, StreamObserver<PrimaryMessage> out) {
      this.host = host;
      this.out = out;
    }

    void send(PrimaryMessage.Builder message) {
      if (!hasEnded && !isSilent) {
        out.onNext(message.build());
      }
    }

    void end() {
      if (!hasEnded) {
        leave();
        out.onError(Status.UNAVAILABLE.withDescription("not the primary").asRuntimeException());
      }
    }

    @Override
    public void onNext(FrontendMessage message) {
      synchronized (FakeStore.this) {
        if (message.hasHello()) {
          onHello(message.getHello());
        } else if (!isComplete) {
          throw new AssertionError("before the Hello: " + message);
        } else if (message.hasHeld()) {
          onHeld(message.getHeld().getId(), message.getHeld().getHeld());
        } else if (holding || holdingCommits && message.hasSubmit()) {
          held.add(() -> onMessage(message));
        } else {
          onMessage(message);
        }
      }
    }

    @Override
    public void onError(Throwable error) {
      synchronized (FakeStore.this) {
        leave();
      }
    }

    @Override
    public void onCompleted() {
      onError(null);
    }

    private void leave() {
      hasEnded = true;
      streams.remove(this);
      holders.values().removeIf(stream -> stream == this);
      List.copyOf(askedBy.keySet()).forEach(id -> onHeld(id, false));
    }

    private void onHello(FrontendHello hello) {
      // A stream that its frontend has given up may come after its successor. Both hold the names.
      if (!hasEnded) {
        hello.getNamesList().forEach(name -> holders.put(name, this));
      }
      isComplete = hello.getComplete();
      if (isComplete && hello.getRegister()) {
        long current = register(hello.getProducerId(), hello.getHost(), hello.getReplaces());
        Registered.Builder answer = Registered.newBuilder().setProducerId(current);
        for (long named : List.of(hello.getReplaces(), hello.getPredecessor())) {
          state.lastOfFenced(named).ifPresent(last -> answer.putLastSequences(named, last));
        }
        send(PrimaryMessage.newBuilder().setRegistered(answer));
      }
    }

    private void onMessage(FrontendMessage message) {
      if (hasEnded) {
        return;
      }
      PrimaryMessage.Builder answer = PrimaryMessage.newBuilder();
      switch (message.getKindCase()) {
        case SUBMIT -> onSubmit(message.getSubmit());
        case CONFIRM_READ ->
            send(
                answer.setReadConfirmed(
                    ReadConfirmed.newBuilder()
                        .setId(message.getConfirmRead().getId())
                        .setFormat(format)
                        .setIndex(index())));
        case CLAIM -> onClaim(message.getClaim());
        case RELEASE -> {
          holders.remove(message.getRelease().getName(), this);
          send(answer.setReleased(Released.newBuilder().setId(message.getRelease().getId())));
        }
        default -> throw new AssertionError("unexpected: " + message);
      }
    }

    private void onSubmit(Submit submit) {
      calls.add("Submit");
      Submitted.Builder answer =
          Submitted.newBuilder().setFirstSequence(submit.getFirstSequence()).setTimeMs(timeMs);
      long producer = submit.getProducerId();
      if (!state.knows(producer)) {
        answer.setProducerFenced(true);
      } else if (submitsToVoid > 0 || submit.getFirstSequence() > state.nextSequence(producer)) {
        submitsToVoid = Math.max(0, submitsToVoid - 1);
        answer.setResendFromSequence(state.nextSequence(producer));
      } else {
        byte[] entries = submit.getEntries().toByteArray();
        EntryCodec.check(entries, producer, submit.getFirstSequence(), submit.getCount());
        EntryCodec.writeTimes(entries, timeMs);
        raiseFormat();
        List<Entry> decoded = EntryCodec.decode(entries);
        if (ignoresPreconditions) {
          decoded = decoded.stream().map(FakeStore::withoutPreconditions).toList();
        }
        List<Result> results = timeline.apply(decoded).results();
        disk.ifPresent(StoredCopy::catchUp);
        for (Result result : results) {
          Result.Executed executed =
              result instanceof Result.Duplicate again
                  ? new Result.Executed(again.outcome(), 0)
                  : (Result.Executed) result;
          if (!answer.getOutcomesValueList().contains(Outcome.DONE.number())) {
            answer.setFirstIndex(executed.index());
          }
          answer.addOutcomesValue(executed.outcome().number());
        }
      }
      if (repliesToLose > 0) {
        repliesToLose--;
        end();
      } else {
        send(PrimaryMessage.newBuilder().setSubmitted(answer));
      }
    }

    private void onClaim(Claim claim) {
      FrontendStream holder = holders.get(claim.getName()).stream().findFirst().orElse(null);
      if (claim.getJoin() || holder == null) {
        holders.put(claim.getName(), this);
        answer(claim, true);
      } else {
        long id = holder.asked.size() + 1L;
        holder.asked.put(id, claim);
        holder.askedBy.put(id, this);
        holder.send(
            PrimaryMessage.newBuilder()
                .setIsHeld(IsHeld.newBuilder().setId(id).setName(claim.getName())));
      }
    }

    private void onHeld(long id, boolean isHeld) {
      Claim claim = asked.get(id);
      FrontendStream claimant = askedBy.remove(id);
      if (claimant == null || claimant.hasEnded) {
        return;
      }
      if (isHeld) {
        claimant.answer(claim, false);
      } else {
        holders.remove(claim.getName(), this);
        claimant.onClaim(claim);
      }
    }

    private void answer(Claim claim, boolean isGranted) {
      send(
          PrimaryMessage.newBuilder()
              .setClaimed(Claimed.newBuilder().setId(claim.getId()).setGranted(isGranted)));
    }
  }
}
