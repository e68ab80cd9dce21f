package parley.frontend.v1.notifications;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.background.HostSteps;
import parley.frontend.background.PrimaryRole;
import parley.frontend.error.Bugs;
import parley.frontend.replicas.ClusterWatch;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.proto.records.HealthNotice;
import parley.proto.store.RecordsReply;

/**
 * Notifies the administrators of a host's problem that has lasted an hour, again each day, and once
 * when all is well. Every frontend watches, so a failover restarts no count. Only the primary's
 * writes, and it names the record that it replaces, so overlapping terms send one notification.
 * Owned by the loop.
 */
public final class HealthNotifier {
  private static final Logger LOG = LoggerFactory.getLogger(HealthNotifier.class);
  private static final RecordKind KIND = RecordKind.SERVER_HEALTH;
  private static final int LOOK_MS = 60_000;
  private static final int LOOKS_WITH_PROBLEM = 60;

  /** A restarted host needs some minutes to find its problems again. */
  private static final int LOOKS_WITHOUT_PROBLEM = 10;

  private static final long REPEAT_MS = TimeUnit.DAYS.toMillis(1);
  private static final int LINES_MAX = 5;

  private final HostSteps host;
  private final PrimaryRole role;
  private final ClusterWatch watch;
  private final Executor thread;
  private final Map<Integer, Integer> looksByHost = new HashMap<>();
  private int goodLooks;

  /** Whether the records are known to name no problem, so that an idle cluster reads none. */
  private boolean isSettled;

  private boolean isBusy;

  private HealthNotifier(HostSteps host, PrimaryRole role, ClusterWatch watch) {
    this.host = host;
    this.role = role;
    this.watch = watch;
    thread = host.services().platform().newBlockingPool("health", 1, 1);
  }

  /** Starts a notifier. Call it before the loop starts, or on the loop. */
  public static void start(HostSteps host, PrimaryRole role, ClusterWatch watch) {
    HealthNotifier notifier = new HealthNotifier(host, role, watch);
    host.loop().every(LOOK_MS, () -> watch.ask(notifier::look));
  }

  private void look(ClusterWatch.View view) {
    List<String> lasting = new ArrayList<>();
    for (ClusterWatch.Host each : view.hosts()) {
      String problem = each.problem();
      if (each.id() == watch.ownHost()) {
        watch.publish(problem);
      } else if (!each.reply().getFrontendProblem().isEmpty()) {
        problem = each.reply().getFrontendProblem();
      }
      if (problem.isEmpty()) {
        looksByHost.remove(each.id());
      } else if (looksByHost.merge(each.id(), 1, Integer::sum) > LOOKS_WITH_PROBLEM
          && lasting.size() < LINES_MAX) {
        // Mail and push leave the community, so they get no path or address.
        lasting.add("host %d: %.600s".formatted(each.id(), problem.replaceAll("\\S*/\\S*", "…")));
      }
    }
    goodLooks = looksByHost.isEmpty() ? goodLooks + 1 : 0;
    isSettled &= role.isServing() && lasting.isEmpty();
    boolean isDue = !lasting.isEmpty() || goodLooks > LOOKS_WITHOUT_PROBLEM && !isSettled;
    if (isDue && !isBusy && role.isServing()) {
      isBusy = true;
      thread.execute(() -> {
        boolean isDone = tryToNotify(lasting);
        host.loop()
            .execute(() -> {
              isBusy = false;
              isSettled = isDone && lasting.isEmpty();
            });
      });
    }
  }

  private boolean tryToNotify(List<String> problems) {
    try {
      host.sync();
      host.community().reply().getAdministratorsList().forEach(user -> notify(user, problems));
      return true;
    } catch (StatusRuntimeException e) {
      LOG.warn("The administrators can't be notified, which will be retried: {}", e.getMessage());
    } catch (RuntimeException | StackOverflowError e) {
      Bugs.report("Notifying the administrators", e);
    }
    return false;
  }

  private void notify(String user, List<String> problems) {
    Optional<RecordsReply.Record> stored = host.record(user, KIND, 0);
    HealthNotice last = decode(stored.map(RecordsReply.Record::getValue).orElse(ByteString.EMPTY));
    long nowMs = host.nowMs();
    if (last.getProblemsCount() == 0
        ? !problems.isEmpty()
        : problems.isEmpty() || Math.abs(nowMs - last.getTimeMs()) >= REPEAT_MS) {
      ByteString value =
          HealthNotice.newBuilder()
              .setTimeMs(nowMs)
              .addAllProblems(problems)
              .build()
              .toByteString();
      // The user may have been suspended or deleted meanwhile.
      host.submit(KIND.put(user, 0, value, stored.map(RecordsReply.Record::getIndex).orElse(0L)))
          .check(Outcome.OUT_OF_SEQUENCE, Outcome.INVALID_USER, Outcome.NOT_PROVEN);
    }
  }

  static HealthNotice decode(ByteString value) {
    try {
      return HealthNotice.parseFrom(value);
    } catch (InvalidProtocolBufferException erased) {
      return HealthNotice.getDefaultInstance();
    }
  }
}
