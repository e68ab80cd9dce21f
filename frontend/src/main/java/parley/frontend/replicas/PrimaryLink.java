package parley.frontend.replicas;

import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.Backoff;
import parley.common.StatusWords;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.presence.LocalPresence;
import parley.frontend.presence.PresenceStream;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.proto.store.Claim;
import parley.proto.store.ConfirmRead;
import parley.proto.store.FrontendHello;
import parley.proto.store.FrontendMessage;
import parley.proto.store.Held;
import parley.proto.store.PrimaryMessage;
import parley.proto.store.ReadConfirmed;
import parley.proto.store.Registered;
import parley.proto.store.Release;
import parley.proto.store.StoreGrpc;
import parley.proto.store.Submit;
import parley.proto.store.Submitted;

/**
 * Keeps one stream to the current primary. It registers this frontend once through the log (R11).
 * It opens another stream when this one breaks or falls silent, or when a newer primary appears.
 *
 * <p>The stream goes to the primary's own address. While that cannot be reached, it goes through
 * another replica.
 *
 * <p>{@link CommandProducer}, {@link ReadIndex} and {@link LocalPresence} use the stream once this
 * frontend is registered. They repeat on the next stream everything that was not answered on this
 * one. Owned by the loop.
 */
public final class PrimaryLink {
  private static final Logger LOG = LoggerFactory.getLogger(PrimaryLink.class);
  private static final int TICK_MS = 200;
  private static final int FIRST_PAUSE_MS = 50;
  private static final int LONGEST_PAUSE_MS = 200;

  /** After this time, a stream through another replica is replaced by a direct one, if possible. */
  private static final long DETOUR_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final int NAMES_PER_HELLO = 1_000;

  private final FrontendLoop loop;
  private final Replicas replicas;
  private final long producerId;
  private final long silentNanos;
  private final CommandProducer producer;
  private final PostJournal journal;
  private final ReadIndex reads;
  private final LocalPresence presence;
  private final Consumer<String> onFenced;

  /** The producer id that this one wants to replace, as the primary last named it; 0 if none. */
  private long replaces;

  private boolean registered;
  private ConnectStream connectStream;
  private final Backoff backoff;
  private int failures;
  private long nextAttemptNanos;

  /** The primary of the last attempt; null before the first one. */
  private Replicas.Primary tried;

  private long closedNanos;

  // For absentNanos: the past absences, the last word of a serving primary, and a break since then.
  private long pastAbsencesNanos;
  private long servedNanos;
  private boolean isInterrupted = true;

  /**
   * @param producerId drawn at random when this process started; never 0
   * @param silentMs a stream without a message for this time is broken
   * @param onFenced takes the reason, in one line for people, if a newer process of this host has
   *     replaced this one. This process must then end
   */
  public PrimaryLink(
      FrontendLoop loop,
      Replicas replicas,
      long producerId,
      int silentMs,
      CommandProducer producer,
      PostJournal journal,
      ReadIndex reads,
      LocalPresence presence,
      Consumer<String> onFenced) {
    this.loop = loop;
    this.backoff = new Backoff(FIRST_PAUSE_MS, LONGEST_PAUSE_MS, loop.random());
    this.replicas = replicas;
    this.producerId = producerId;
    this.silentNanos = TimeUnit.MILLISECONDS.toNanos(silentMs);
    this.producer = producer;
    this.journal = journal;
    this.reads = reads;
    this.presence = presence;
    this.onFenced = onFenced;
  }

  /** Begins to look for the primary. */
  public void start() {
    nextAttemptNanos = loop.nanoTime();
    closedNanos = loop.responsiveNanos();
    servedNanos = closedNanos;
    replicas.onStatus(this::onStatus);
    loop.every(TICK_MS, this::tick);
  }

  /** Returns whether commands reach a primary now. */
  public boolean isOpen() {
    return connectStream != null && connectStream.inUse && connectStream.heard;
  }

  /** Returns how long the stream has been broken, or 0 if it is open. */
  public long brokenMs() {
    return isOpen() ? 0 : TimeUnit.NANOSECONDS.toMillis(loop.responsiveNanos() - closedNanos);
  }

  /**
   * Returns the sum of the times without a primary that answers. A silence counts as a whole once a
   * heartbeat is clearly overdue.
   */
  public long absentNanos() {
    return absentNanos(loop.responsiveNanos());
  }

  private long absentNanos(long now) {
    long silence = now - servedNanos;
    return pastAbsencesNanos + (isInterrupted || silence > silentNanos / 2 ? silence : 0);
  }

  /**
   * Tries again at once if the last attempt was for another primary. A candidate announces its new
   * epoch with the old primary's address. Example: in epoch 7 the frontend tries host 1, which is
   * dead. Then host 2 serves, also in epoch 7. So compare the host as well as the epoch.
   */
  private void onStatus() {
    Optional<Replicas.Primary> newest = replicas.primary();
    if (newest.isEmpty() || newest.get().equals(tried)) {
      return;
    }
    if (connectStream == null) {
      openNow();
    } else if (isBehind(newest.get())) {
      breakStream("host " + newest.get().host() + " is primary in epoch " + newest.get().epoch());
      openNow();
    }
  }

  /**
   * Returns whether the stream leads to an older primary, or is unanswered and meant for another
   * one.
   */
  private boolean isBehind(Replicas.Primary newest) {
    return connectStream.heard
        ? newest.serving() && newest.epoch() > connectStream.epoch
        : mayTakeStream(newest) && newest.host() != tried.host();
  }

  private void tick() {
    if (connectStream == null) {
      maybeOpen();
    } else if (loop.responsiveNanos() - connectStream.heardNanos > silentNanos) {
      breakStream("it is silent");
    } else if (loop.nanoTime() - connectStream.openedNanos > DETOUR_NANOS && isDetour()) {
      breakStream("the primary can be reached without host " + connectStream.host);
      openNow();
    }
  }

  /**
   * Returns whether the stream goes through another replica although the primary itself can be
   * heard.
   */
  private boolean isDetour() {
    return replicas
        .primary()
        .filter(primary -> primary.serving() && primary.host() != connectStream.host)
        .isPresent();
  }

  private void openNow() {
    nextAttemptNanos = loop.nanoTime();
    failures = 0;
    maybeOpen();
  }

  private void maybeOpen() {
    if (connectStream != null || loop.nanoTime() - nextAttemptNanos < 0) {
      return;
    }
    replicas
        .primary()
        .filter(this::mayTakeStream)
        .ifPresent(primary -> {
          List<Integer> routes = routesTo(primary.host());
          tried = primary;
          connectStream = new ConnectStream(routes.get(failures % routes.size()), primary.epoch());
          connectStream.open();
        });
  }

  /**
   * Returns whether the primary may accept a stream. A replica that answers, but does not say that
   * it serves, would refuse one. A silent one may serve all the same.
   */
  private boolean mayTakeStream(Replicas.Primary primary) {
    return primary.serving() || !replicas.isAlive(primary.host());
  }

  /**
   * Returns the hosts to try in turn. The primary is first, unless only other hosts can be heard.
   */
  private List<Integer> routesTo(int primary) {
    List<Integer> routes = new ArrayList<>();
    List<Integer> last = new ArrayList<>();
    (replicas.isAlive(primary) ? routes : last).add(primary);
    for (int host : replicas.hosts()) {
      if (host != primary) {
        (replicas.isAlive(host) ? routes : last).add(host);
      }
    }
    routes.addAll(last);
    return routes;
  }

  private void breakStream(String why) {
    connectStream.cancel(why);
    onBroken(why);
  }

  private void onBroken(String why) {
    if (isOpen()) {
      LOG.info(
          "The connection to the primary of epoch {} has ended: {}.", connectStream.epoch, why);
      closedNanos = loop.responsiveNanos();
    } else {
      LOG.debug("no connection to the primary through host {}: {}", connectStream.host, why);
    }
    if (connectStream.inUse) {
      producer.onPrimaryLost();
      reads.onPrimaryLost();
      presence.onPrimaryLost();
    }
    connectStream = null;
    isInterrupted = true;
    failures++;
    long pauseMs = backoff.afterMs(failures);
    nextAttemptNanos = loop.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pauseMs);
    loop.after(pauseMs, this::maybeOpen);
  }

  private void onRegistered(Registered message) {
    if (registered && message.getProducerId() == producerId) {
      return;
    }
    if (message.getProducerId() == producerId) {
      registered = true;
      journal.takeOver(replaces, message.getLastSequencesMap());
      connectStream.use();
    } else if (registered || message.getProducerId() == replaces) {
      // The log did not let this producer replace the current one. So this one was itself replaced
      // earlier.
      tellFenced();
    } else {
      replaces = message.getProducerId();
      connectStream.hello();
    }
  }

  private void tellFenced() {
    onFenced.accept(
        "Another frontend process has taken this one's place (producer %016x): ending."
            .formatted(producerId));
  }

  /** One stream of the RPC Connect. */
  private final class ConnectStream extends LoopCall<FrontendMessage, PrimaryMessage>
      implements SubmitStream, ReadIndex.ReadIndexStream, PresenceStream {
    final int host;

    /**
     * The highest epoch told on this stream. Before the first one, the epoch for which it was
     * opened.
     */
    long epoch;

    private boolean epochTold;

    final long openedNanos = loop.nanoTime();
    long heardNanos = loop.responsiveNanos();

    /** Whether the primary has answered. */
    boolean heard;

    /**
     * Whether this frontend is registered, and sends commands, reads and presence on this stream.
     */
    boolean inUse;

    ConnectStream(int host, long epoch) {
      super(loop, AUTOMATIC);
      this.host = host;
      this.epoch = epoch;
    }

    void open() {
      StoreGrpc.newStub(replicas.channel(host)).connect(this);
      hello();
      if (registered) {
        use();
      }
    }

    void hello() {
      List<String> names = presence.heldNames();
      int from = 0;
      do {
        int to = Math.min(names.size(), from + NAMES_PER_HELLO);
        send(
            FrontendMessage.newBuilder()
                .setHello(
                    FrontendHello.newBuilder()
                        .setHost(replicas.ownHost())
                        .setProducerId(producerId)
                        .addAllNames(names.subList(from, to))
                        .setComplete(to == names.size())
                        .setFormat(EntryCodec.FORMAT)
                        .setRegister(!registered)
                        .setReplaces(replaces)
                        .setPredecessor(journal.predecessor()))
                .build());
        from = to;
      } while (from < names.size());
    }

    void use() {
      inUse = true;
      presence.onPrimaryConnected(this);
      reads.onPrimaryConnected(this);
      producer.onPrimaryConnected(this);
    }

    @Override
    void onMessage(PrimaryMessage message) {
      heardNanos = loop.responsiveNanos();
      failures = 0;
      // A standby sends its status, too, before it ends the stream.
      boolean serves = !message.hasStatus() || message.getStatus().getServing();
      if (serves && inUse) {
        pastAbsencesNanos = absentNanos(heardNanos);
        servedNanos = heardNanos;
        isInterrupted = false;
      }
      switch (message.getKindCase()) {
        case STATUS -> onStatus(message.getStatus().getEpoch());
        case REGISTERED -> onRegistered(message.getRegistered());
        case SUBMITTED -> onSubmitted(message.getSubmitted());
        case READ_CONFIRMED -> onReadConfirmed(message.getReadConfirmed());
        case CLAIMED ->
            presence.onClaimed(message.getClaimed().getId(), message.getClaimed().getGranted());
        case RELEASED -> presence.onReleased(message.getReleased().getId());
        case IS_HELD -> {
          boolean held = presence.isHeld(message.getIsHeld().getName());
          send(
              FrontendMessage.newBuilder()
                  .setHeld(Held.newBuilder().setId(message.getIsHeld().getId()).setHeld(held))
                  .build());
        }
        case KIND_NOT_SET -> LOG.debug("a message of an unknown kind from the primary is ignored");
      }
      if (!heard && inUse && connectStream == this && serves) {
        heard = true;
        LOG.info("Connected to the primary of epoch {} through host {}.", epoch, host);
      }
    }

    private void onStatus(long told) {
      epoch = epochTold ? Math.max(epoch, told) : told;
      epochTold = true;
    }

    private void onReadConfirmed(ReadConfirmed message) {
      replicas.onLogFormat(message.getFormat());
      reads.onConfirmed(message.getId(), message.getIndex());
    }

    private void onSubmitted(Submitted message) {
      if (message.getProducerFenced()) {
        tellFenced();
        return;
      }
      Optional<String> complaint =
          message.getResendFromSequence() == 0
              ? onResults(message)
              : producer.onResend(message.getFirstSequence(), message.getResendFromSequence());
      complaint.ifPresent(why -> {
        LOG.warn("The primary of epoch {} sent an answer that cannot be: {}.", epoch, why);
        breakStream(why);
      });
    }

    private Optional<String> onResults(Submitted message) {
      List<Outcome> outcomes;
      try {
        outcomes = message.getOutcomesValueList().stream().map(Outcome::of).toList();
      } catch (IllegalArgumentException e) {
        return Optional.of(e.getMessage());
      }
      return producer.onResults(
          message.getFirstSequence(), outcomes, message.getFirstIndex(), message.getTimeMs());
    }

    @Override
    void onEnd(Status status) {
      onBroken(StatusWords.of(status));
    }

    @Override
    public void submit(Submission submission) {
      send(
          FrontendMessage.newBuilder()
              .setSubmit(
                  Submit.newBuilder()
                      .setProducerId(producerId)
                      .setFirstSequence(submission.firstSequence())
                      .setCount(submission.count())
                      .setEntries(submission.entries()))
              .build());
    }

    @Override
    public void confirmRead(long id) {
      send(FrontendMessage.newBuilder().setConfirmRead(ConfirmRead.newBuilder().setId(id)).build());
    }

    @Override
    public void claim(long id, String name, boolean join) {
      send(
          FrontendMessage.newBuilder()
              .setClaim(Claim.newBuilder().setId(id).setName(name).setJoin(join))
              .build());
    }

    @Override
    public void release(long id, String name) {
      send(
          FrontendMessage.newBuilder()
              .setRelease(Release.newBuilder().setId(id).setName(name))
              .build());
    }
  }
}
