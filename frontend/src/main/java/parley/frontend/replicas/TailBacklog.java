package parley.frontend.replicas;

import io.grpc.Status;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.delivery.AppliedRun;
import parley.frontend.delivery.Backlog;
import parley.frontend.loop.FrontendLoop;

/**
 * Reads older parts of the timeline for subscriptions that are far behind, from any living replica.
 * Owned by the loop.
 */
public final class TailBacklog implements Backlog {
  private static final Logger LOG = LoggerFactory.getLogger(TailBacklog.class);
  private static final int RETRY_MS = 200;

  private final FrontendLoop loop;
  private final Replicas replicas;
  private final EventDecoder decoder;

  /** Creates a backlog that reads from these replicas. */
  public TailBacklog(FrontendLoop loop, Replicas replicas, EventDecoder decoder) {
    this.loop = loop;
    this.replicas = replicas;
    this.decoder = decoder;
  }

  @Override
  public Reader open(long fromIndex, Consumer<AppliedRun> onRun, Runnable onDataLoss) {
    return new LogReader(fromIndex, onRun, onDataLoss);
  }

  private final class LogReader implements Reader {
    private final Consumer<AppliedRun> onRun;
    private final Runnable onDataLoss;

    /** The hosts that cannot read the run at {@link #nextIndex}. */
    private final Set<Integer> damagedHosts = new HashSet<>();

    private TailStream stream;
    private long nextIndex;
    private boolean wanted;
    private boolean closed;
    private int attempt;

    LogReader(long fromIndex, Consumer<AppliedRun> onRun, Runnable onDataLoss) {
      this.nextIndex = fromIndex;
      this.onRun = onRun;
      this.onDataLoss = onDataLoss;
    }

    @Override
    public void next() {
      wanted = true;
      if (stream == null) {
        open();
      } else {
        stream.request(1);
      }
    }

    @Override
    public void close() {
      closed = true;
      if (stream != null) {
        stream.cancel("the subscription has caught up or gone");
      }
    }

    private void open() {
      // This host's own replica comes first, then the others in turn.
      List<Integer> alive = replicas.hosts().stream().filter(replicas::isAlive).toList();
      List<Integer> intact = alive.stream().filter(host -> !damagedHosts.contains(host)).toList();
      if (intact.isEmpty() && !alive.isEmpty()) {
        wanted = false;
        onDataLoss.run();
        return;
      }
      int host = intact.isEmpty() ? replicas.ownHost() : intact.get(attempt % intact.size());
      stream = new TailStream(loop, host, nextIndex, 1, decoder, this::onRun, this::onBroken);
      stream.open(replicas);
    }

    private void onRun(AppliedRun run) {
      wanted = false;
      damagedHosts.clear();
      nextIndex += run.events().size();
      onRun.accept(run);
    }

    private void onBroken(Status why) {
      LOG.debug("reading the log from index {} on failed: {}", nextIndex, why);
      if (why.getCode() == Status.Code.DATA_LOSS) {
        damagedHosts.add(stream.host());
      }
      stream = null;
      attempt++;
      loop.after(
          RETRY_MS,
          () -> {
            if (!closed && wanted && stream == null) {
              open();
            }
          });
    }
  }
}
