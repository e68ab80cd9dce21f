package parley.timelineservice.rpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.FileVisitor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.FileProblem;
import parley.common.host.BackupControl;
import parley.common.host.BackupLag;
import parley.common.host.BackupState;
import parley.common.host.HostSettings;
import parley.common.host.PerHost;
import parley.common.host.RestoreReceipt;
import parley.proto.store.Applied;
import parley.proto.store.CopyLogRequest;
import parley.proto.store.FollowRequest;
import parley.proto.store.FrontendMessage;
import parley.proto.store.GetPictureRequest;
import parley.proto.store.LogSlots;
import parley.proto.store.PicturePiece;
import parley.proto.store.PrimaryMessage;
import parley.proto.store.PutPictureReply;
import parley.proto.store.StatusReply;
import parley.proto.store.StatusRequest;
import parley.proto.store.StatusUpdate;
import parley.proto.store.StoreGrpc;
import parley.proto.store.WatchRequest;
import parley.timelineservice.pictures.PictureStore;
import parley.timelineservice.query.RestoreQuery;
import parley.timelineservice.replica.Replica;
import parley.timelineservice.replica.ReplicaMetrics;
import parley.timelineservice.state.reads.IdleSlots;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * Answers the calls of frontends and people. Handlers run on the network's threads and never block.
 * Work that may touch the disk runs on the reader threads. Work for the replica is queued for its
 * loop.
 */
final class StoreService extends QueryService implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(StoreService.class);

  /** The version that the build has written into the jar. */
  private static final String VERSION = StoreService.class.getPackage().getImplementationVersion();

  private static final long FRONTEND_SILENT_NANOS = TimeUnit.MINUTES.toNanos(3);

  private final RpcThreads threads;
  private final RpcSettings settings;
  private final Replica replica;
  private final TimelineReads reads;
  private final PictureStore pictures;
  private final Executor readers;
  private final ClusterClock clock;
  private final Access access;
  private final StatusPublisher publisher;
  private final EncodedRunCache runs;

  private final PictureTransfers transfers;
  private final LargeMessageCheck largeMessages;
  private final PerHost<String, PeerChannel> relays;
  private volatile String frontendProblem = "";
  private volatile long frontendNanos = System.nanoTime();

  StoreService(
      RpcThreads threads,
      RpcSettings settings,
      Replica replica,
      TimelineReads reads,
      PictureStore pictures,
      Executor readers,
      ClusterClock clock,
      Access access) {
    super(settings.host(), reads, readers);
    this.threads = threads;
    this.settings = settings;
    this.replica = replica;
    this.reads = reads;
    this.pictures = pictures;
    this.readers = readers;
    this.clock = clock;
    this.access = access;
    this.publisher =
        new StatusPublisher(
            replica,
            settings.addresses(),
            () -> memoryPercent() >= 100,
            clock,
            threads.timer(),
            settings.heartbeatMillis());
    this.runs = new EncodedRunCache(reads);

    this.transfers = new PictureTransfers(settings.host(), pictures);
    this.largeMessages = new LargeMessageCheck(threads, settings, access);
    this.relays =
        new PerHost<>(
            settings.addresses(),
            (host, address) ->
                new PeerChannel(threads, address, settings.maxMessageBytes(), access),
            PeerChannel::close);
  }

  @Override
  public StreamObserver<FrontendMessage> connect(StreamObserver<PrimaryMessage> responses) {
    ServerCallStreamObserver<PrimaryMessage> frontend =
        (ServerCallStreamObserver<PrimaryMessage>) responses;
    parley.timelineservice.replica.ReplicaStatus now = replica.status();
    if (now.serving()) {
      LocalFrontendStream stream =
          new LocalFrontendStream(
              replica,
              publisher,
              threads.timer(),
              settings.addresses().keySet(),
              clock,
              reads::format,
              frontend);
      stream.open();
      return stream;
    }
    if (Forwarded.isMarked()) {
      return refuse(frontend, RpcErrors.secondHop(settings.host()));
    }
    int primaryHost = now.primaryHost();
    relays.update();
    PeerChannel primary = relays.byHost().get(primaryHost);
    if (primaryHost == settings.host() || primary == null) {
      return refuse(frontend, RpcErrors.noPrimary(settings.host()));
    }
    return new Relay(primaryHost, publisher, frontend)
        .open(Forwarded.mark(StoreGrpc.newStub(primary.channel()), settings.host()));
  }

  private static StreamObserver<FrontendMessage> refuse(
      StreamObserver<PrimaryMessage> frontend, RuntimeException why) {
    frontend.onError(why);
    return new IgnoredStream<>();
  }

  @Override
  public void follow(FollowRequest request, StreamObserver<Applied> responses) {
    if (request.getFromIndex() < 1) {
      responses.onError(
          RpcErrors.invalid("from_index is " + request.getFromIndex() + "; indexes begin at 1"));
      return;
    }
    ServerCallStreamObserver<Applied> receiver = (ServerCallStreamObserver<Applied>) responses;
    PacedStream<Applied> stream =
        new PacedStream<>(
            receiver,
            new TimelineSource(reads, runs, request.getFromIndex(), request.getFormat()),
            readers);
    Runnable onChange = stream::onAppended;
    Runnable leave = () -> publisher.removeChangeListener(onChange);
    receiver.setOnReadyHandler(stream::wake);
    receiver.setOnCancelHandler(leave);
    receiver.setOnCloseHandler(leave);
    publisher.addChangeListener(onChange);
    stream.wake();
  }

  @Override
  public void watch(WatchRequest request, StreamObserver<StatusUpdate> responses) {
    new WatchStream(publisher, threads.timer(), (ServerCallStreamObserver<StatusUpdate>) responses)
        .open();
  }

  @Override
  public void copyLog(CopyLogRequest request, StreamObserver<LogSlots> responses) {
    if (request.getFromSlot() < 1) {
      responses.onError(
          RpcErrors.invalid("from_slot is " + request.getFromSlot() + "; slots begin at 1"));
      return;
    }
    ServerCallStreamObserver<LogSlots> receiver = (ServerCallStreamObserver<LogSlots>) responses;
    // A resumed copy must not chase the primary, which a standby may never quite reach.
    long acknowledged = request.getFromSlot() == 1 ? replica.metrics().primarysCommittedSlot() : 0;
    LogSource source =
        new LogSource(
            reads,
            request.getFromSlot(),
            Math.max(acknowledged, replica.status().appliedSlot()),
            replica.metrics()::copiedFromSlot,
            () -> requireOperator(request.getOperatorKey()));
    PacedStream<LogSlots> stream = new PacedStream<>(receiver, source, readers);
    receiver.setOnReadyHandler(stream::wake);
    receiver.setOnCancelHandler(() -> {});
    stream.wake();
  }

  private void requireOperator(String key) {
    if (!settings.operatorKey().test(key)) {
      throw RpcErrors.notOperator(settings.host());
    }
  }

  @Override
  public StreamObserver<PicturePiece> putPicture(StreamObserver<PutPictureReply> responses) {
    return transfers.put((ServerCallStreamObserver<PutPictureReply>) responses);
  }

  @Override
  public void getPicture(GetPictureRequest request, StreamObserver<PicturePiece> responses) {
    transfers.get(request, (ServerCallStreamObserver<PicturePiece>) responses);
  }

  /** Returns how many percent of the memory for users and follows are taken. */
  private int memoryPercent() {
    return (int) (100 * reads.community().bytes() / settings.graphBytesMax());
  }

  @Override
  public void status(StatusRequest request, StreamObserver<StatusReply> responses) {
    answer(request, responses, this::status);
  }

  private StatusReply status(StatusRequest request) {
    parley.timelineservice.replica.ReplicaStatus now = replica.status();
    ReplicaMetrics metrics = replica.metrics();
    TimelineReads.SearchStatus search = reads.searchStatus();
    StatusReply.Builder status = StatusReply.newBuilder();
    if (metrics.lead() != null) {
      long ledNanos = System.nanoTime() - metrics.lead().nanos();
      status
          .setLedBecause(metrics.lead().because())
          .setLedForMs(TimeUnit.NANOSECONDS.toMillis(ledNanos));
    }
    status.addAllWarnings(replica.peerCheck().formats().delays(now.logFormat(), now.serving()));
    if (now.serving()) {
      reads.community().retention().problem().ifPresent(status::addWarnings);
    }

    if (request.hasFrontendProblem()) {
      frontendProblem = request.getFrontendProblem();
      frontendNanos = System.nanoTime();
    }
    status.setFrontendProblem(
        System.nanoTime() - frontendNanos < FRONTEND_SILENT_NANOS
            ? frontendProblem
            : "its frontend does not run, or hangs");
    addLostFiles(status);
    access.unfinishedKeyChange().get().ifPresent(status::addWarnings);
    // The core takes a host with another key for a lost one, and would suggest the wrong remedy.
    String obstacle =
        access.keyMismatch().get().orElse(replica.peerCheck().obstacle(now.obstacle()));
    // First, so that the backups' lag covers at least the index that the reply names.
    status.setStatus(publisher.present());
    addBackups(status);
    addRestore(status);
    addHostSettings(status);
    if (request.hasHistoryNowMs()) {
      status.addAllHistory(
          settings.history().read(request.getHistoryNowMs()).toCompletableFuture().join());
    }
    if (request.getWithMetrics()) {
      status.setMetrics(metrics.text());
    }
    return status
        .setRole(now.role())
        .setPromised(now.promised())
        .setUsers(reads.community().users().present())
        .setPosts(reads.community().posts().count())
        .setMemoryPercent(memoryPercent())
        .setSessions(replica.onlineNames())
        .setIncarnation(now.incarnation())
        .addAllVoters(replica.peerCheck().introduction().voters())
        .addAllObjections(replica.peerCheck().objections().values())
        .setVersion(VERSION == null ? "(not packaged)" : VERSION)
        .setDataBytes(dataBytes())
        .setDiskFreeBytes(settings.timeline().toFile().getUsableSpace())
        .setSyncUs((int) TimeUnit.NANOSECONDS.toMicros(metrics.syncNanos()))
        .addAllObjections(obstacle.isEmpty() ? List.of() : List.of(obstacle))
        .addAllObjections(metrics.diskProblem(System.nanoTime()).stream().toList())
        .addAllObjections(largeMessages.problem().stream().toList())
        .addAllObjections(pictures.problem().stream().toList())
        .setPictures(pictures.usage().files())
        .setPictureBytes(pictures.usage().bytes())
        .setPicturesToCopy(pictures.toCopy())
        .setSearchLag(search.lag())
        .setSearchNotice(search.notice())
        .build();
  }

  private void addLostFiles(StatusReply.Builder status) {
    long lost = pictures.lost();
    status.setPicturesLost(lost);
    if (lost > 0) {
      status.addWarnings(
          "no host has %d %s of pictures and documents: copy a backup's pictures folder into this host's"
              .formatted(lost, lost == 1 ? "file" : "files"));
    }
  }

  private void addBackups(StatusReply.Builder status) {
    long nowMs = publisher.localMs();
    try {
      BackupState.read(settings.data())
          .ifPresent(state -> {
            state.problem(nowMs).ifPresent(status::addWarnings);
            status
                .getBackupsBuilder()
                .setDays(state.days())
                .setExists(state.completeMs() != 0)
                .setAgeSeconds(state.age(nowMs).toSeconds())
                .setOverdue(state.isOverdue(nowMs))
                .setHasCommand(state.hasCommand());
          });
      if (status.hasBackups()) {
        BackupLag.read(settings.data())
            .addTo(
                status,
                nowMs,
                new BackupControl(settings.data()),
                settings.addresses().size() == 1,
                this::hasAllChanges);
      }
    } catch (IOException e) {
      status.addWarnings("the age of the last backup is unknown: " + FileProblem.words(e));
    }
  }

  /** A damaged batch has a warning of its own, and must not cost the operator the status. */
  private boolean hasAllChanges(long savedSlot) {
    try {
      return new IdleSlots(reads).hasAllChanges(savedSlot);
    } catch (RuntimeException e) {
      log.debug("The log after slot {} cannot be read, so it counts as not copied", savedSlot, e);
      return false;
    }
  }

  private void addRestore(StatusReply.Builder status) {
    Optional<RestoreReceipt> receipt = Optional.empty();
    try {
      receipt = RestoreReceipt.read(settings.timeline());
    } catch (IOException e) {
      status.addWarnings(
          "cannot read timeline/restored, which names the last restore: " + FileProblem.words(e));
    }
    RestoreQuery.of(
            reads.community().settings().lastRestore(), receipt, publisher.present().getCluster())
        .ifPresent(status::setRestore);
  }

  private void addHostSettings(StatusReply.Builder status) {
    try {
      HostSettings known = HostSettings.read(settings.data());
      status
          .putAllHostSettings(known.byHost().getOrDefault(settings.host(), Map.of()))
          .setBackupEra(known.backupEra());
      if (known.haveBackupsEnded(replica.peerCheck().introduction().voters())) {
        status
            .setBackupsEnded(true)
            .addWarnings(
                "daily backups have ended: set backup.folder on a voter, or run parley backup"
                    + " --confirm-off");
      }
    } catch (IOException e) {
      status.addWarnings("the other hosts' backups are unknown: " + FileProblem.words(e));
    }
  }

  /**
   * Returns the size of the host's data, with linked folders. Files that disappear meanwhile count
   * as nothing. Pictures are counted elsewhere, since there may be very many, and their disk may
   * hang.
   */
  private long dataBytes() {
    AtomicLong bytes = new AtomicLong(pictures.usage().bytes());
    FileVisitor<Path> sum =
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            bytes.addAndGet(attributes.size());
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) {
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path folder, IOException e) {
            return FileVisitResult.CONTINUE;
          }
        };
    try {
      for (String name :
          Objects.requireNonNullElse(settings.data().toFile().list(), new String[0])) {
        Path part = settings.data().resolve(name);
        if (!part.equals(pictures.path())) {
          Files.walkFileTree(part, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, sum);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the visitor lets nothing fail", e);
    }
    return bytes.get();
  }

  /** Ends the status updates and the connections to other replicas. */
  @Override
  public void close() {
    publisher.close();
    largeMessages.close();
    transfers.close();
    relays.close();
  }

  /** Drops what a frontend still sends on a stream that was refused. */
  private static final class IgnoredStream<T> implements StreamObserver<T> {

    @Override
    public void onNext(T message) {}

    @Override
    public void onError(Throwable brokenStream) {}

    @Override
    public void onCompleted() {}
  }
}
