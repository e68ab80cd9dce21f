package parley.frontend.replicas;

import io.grpc.Status;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.StatusWords;
import parley.frontend.delivery.AppliedRun;
import parley.frontend.delivery.AppliedTimeline;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.loop.FrontendLoop;
import parley.log.RecordKind;
import parley.proto.store.CommunityReply;
import parley.proto.store.CommunityRequest;
import parley.proto.store.StoreGrpc;

/**
 * Keeps this frontend's timeline up to date by tailing a replica. It starts at the newest index
 * when the frontend starts, and leaves no gaps. Before that, it asks for the settings of the
 * community. So no frontend serves without knowing who may read.
 *
 * <p>It prefers this host's own replica. It goes to another replica if the present one
 *
 * <ul>
 *   <li>has died;
 *   <li>has lost touch with the primary;
 *   <li>is 20,000 commands behind another one;
 *   <li>has sent nothing for 2 s, although others have more.
 * </ul>
 *
 * <p>It requests a few runs at a time. Further runs wait at the replica until the loop has time.
 * Owned by the loop.
 */
public final class TimelineTail {
  private static final Logger LOG = LoggerFactory.getLogger(TimelineTail.class);
  private static final int TICK_MS = 200;
  private static final long AT_ONCE_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(TICK_MS);
  private static final int SETTINGS_DEADLINE_MS = 2_000;
  private static final int CREDITS = 4;
  private static final int CLEARLY_AHEAD = 20_000;
  private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long HOME_AFTER_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final FrontendLoop loop;
  private final Replicas replicas;
  private final EventDecoder decoder;
  private final AppliedTimeline timeline;
  private TailStream stream;
  private long progressNanos;
  private long switchedNanos;
  private int avoid;

  /** Whether a question for the settings is under way. */
  private boolean asking;

  /** Creates a tail that feeds this timeline. */
  public TimelineTail(
      FrontendLoop loop, Replicas replicas, EventDecoder decoder, AppliedTimeline timeline) {
    this.loop = loop;
    this.replicas = replicas;
    this.decoder = decoder;
    this.timeline = timeline;
    // The first record of a kind can arrive before a replica reports the new format.
    timeline.onNotices(
        new NoticeListener() {
          @Override
          public void onRecordChanged(String owner, RecordKind kind, long key) {
            replicas.onLogFormat(kind.format());
          }
        });
  }

  /** Starts as soon as a replica is up to date. */
  public void start() {
    loop.every(TICK_MS, this::tick);
  }

  /** Returns the host whose replica should have applied all that this frontend has. */
  int host() {
    return stream == null ? replicas.ownHost() : stream.host();
  }

  private void tick() {
    if (!timeline.isStarted()) {
      best().ifPresent(this::maybeBegin);
    } else if (stream == null) {
      best().ifPresent(this::follow);
    } else {
      maybeLeave();
    }
  }

  /**
   * Learns the settings from a replica, and begins at its index if it is up to date. Older settings
   * serve calls that need no primary, such as GetCluster.
   */
  private void maybeBegin(int host) {
    long index = replicas.appliedIndex(host);
    Runnable then = replicas.isFresh(host) ? () -> begin(host, index) : () -> {};
    if (asking) {
      return;
    }
    asking = true;
    StoreGrpc.newStub(replicas.channel(host))
        .withDeadlineAfter(SETTINGS_DEADLINE_MS, TimeUnit.MILLISECONDS)
        .community(
            CommunityRequest.newBuilder().setAppliedIndex(index).build(),
            new LoopCall<CommunityRequest, CommunityReply>(loop, LoopCall.AUTOMATIC) {
              @Override
              void onMessage(CommunityReply reply) {
                CommunityView told = new CommunityView(reply);
                timeline.learn(told.settings(), told.settingsIndex());
                then.run();
              }

              @Override
              void onEnd(Status status) {
                asking = false;
                avoid = status.isOk() ? avoid : host;
              }
            });
  }

  private void begin(int host, long index) {
    timeline.start(replicas.cluster(host), index);
    follow(host);
  }

  private void follow(int host) {
    LOG.info(
        "Reading the timeline of host {} from index {} on.", host, timeline.appliedIndex() + 1);
    progressNanos = loop.nanoTime();
    switchedNanos = progressNanos;
    stream =
        new TailStream(
            loop,
            host,
            timeline.appliedIndex() + 1,
            CREDITS,
            decoder,
            this::onRun,
            why -> onBroken(host, StatusWords.of(why)));
    stream.open(replicas);
  }

  private void onRun(AppliedRun run) {
    progressNanos = loop.nanoTime();
    avoid = 0;
    timeline.apply(run);
    stream.request(1);
  }

  private void onBroken(int host, String why) {
    LOG.info("No longer reading the timeline of host {}: {}.", host, why);
    stream = null;
    avoid = host;
    // Switch at once, because posts are late until then. But wait for the next tick if this stream
    // broke at once, too.
    if (loop.nanoTime() - switchedNanos > AT_ONCE_AFTER_NANOS) {
      best().stream().filter(other -> other != host).forEach(this::follow);
    }
  }

  private void maybeLeave() {
    int host = stream.host();
    OptionalInt best = best();
    if (best.isEmpty() || best.getAsInt() == host) {
      leaveIfStalled(host);
      return;
    }
    int other = best.getAsInt();
    if (replicas.isFresh(other) && !replicas.isFresh(host)) {
      leave(other, "it has heard nothing of the primary");
    } else if (!replicas.isAlive(host)) {
      leave(other, "it is silent");
    } else if (isClearlyAhead(other, host)) {
      leave(other, "host " + other + " is ahead of it");
    } else if (other == replicas.ownHost()
        && loop.nanoTime() - switchedNanos > HOME_AFTER_NANOS
        && replicas.appliedIndex(other) >= replicas.appliedIndex(host)) {
      leave(other, "this host's own replica is up to date again");
    } else {
      leaveIfStalled(host);
    }
  }

  /** Leaves the replica if another one has applied more, and no run has arrived for a while. */
  private void leaveIfStalled(int host) {
    long newest = 0;
    for (int each : replicas.hosts()) {
      if (replicas.isAlive(each)) {
        newest = Math.max(newest, replicas.appliedIndex(each));
      }
    }
    if (newest <= timeline.appliedIndex()) {
      progressNanos = loop.nanoTime();
    } else if (loop.nanoTime() - progressNanos > STALL_NANOS) {
      stream.cancel("stalled");
      onBroken(
          host,
          "index %d has been applied elsewhere, and nothing beyond %d comes"
              .formatted(newest, timeline.appliedIndex()));
    }
  }

  private void leave(int other, String why) {
    int host = stream.host();
    stream.cancel(why);
    LOG.info("No longer reading the timeline of host {}: {}.", host, why);
    follow(other);
  }

  private boolean isClearlyAhead(int one, int other) {
    return replicas.appliedIndex(one) > replicas.appliedIndex(other) + CLEARLY_AHEAD;
  }

  /**
   * Returns the best replica to tail. It has not just failed, hears the primary, and is not far
   * behind. Among equals, this host's own comes first.
   */
  private OptionalInt best() {
    int best = 0;
    for (int host : replicas.hosts()) {
      if (replicas.isAlive(host) && (best == 0 || isBetter(host, best))) {
        best = host;
      }
    }
    return best == 0 ? OptionalInt.empty() : OptionalInt.of(best);
  }

  private boolean isBetter(int host, int than) {
    if ((host == avoid) != (than == avoid)) {
      return than == avoid;
    }
    if (replicas.isFresh(host) != replicas.isFresh(than)) {
      return replicas.isFresh(host);
    }
    return isClearlyAhead(host, than);
  }
}
