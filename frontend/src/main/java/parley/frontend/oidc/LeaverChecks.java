package parley.frontend.oidc;

import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.background.HostSteps;
import parley.frontend.background.PrimaryRole;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.replicas.CommunityView;
import parley.log.Deed;
import parley.log.EntryCodec;
import parley.log.RecordKind;

/**
 * Checks each linked account once per {@code oidc.check.seconds}, while this host is the primary.
 * Owned by the loop.
 *
 * <p>The interval has up to 60 phases, and an account's name selects one. Phases follow cluster
 * time, so a new primary continues the schedule without stored state. It skips only the checks that
 * the old one had not finished.
 */
final class LeaverChecks implements PrimaryRole.Work, NoticeListener {
  private static final Logger LOG = LoggerFactory.getLogger(LeaverChecks.class);
  private static final int PHASES_MAX = 60;
  private static final int CHECKS_AT_ONCE = 8;

  private final HostSteps host;
  private final PrimaryRole role;
  private final AccountCheck check;
  private final long intervalMs;
  private final int phases;
  private final CheckQueue queue;
  private final Executor threads;

  /** The newest phase whose accounts some primary has queued, counted from 1970; 0 if unknown. */
  private long queuedPhase;

  private boolean isListing;

  LeaverChecks(HostSteps host, PrimaryRole role, AccountCheck check, int intervalSeconds) {
    this.host = host;
    this.role = role;
    this.check = check;
    intervalMs = TimeUnit.SECONDS.toMillis(intervalSeconds);
    phases = Math.min(PHASES_MAX, intervalSeconds);
    queue = new CheckQueue(intervalMs);
    threads =
        host.services()
            .platform()
            .newBlockingPool("oidc-check", CHECKS_AT_ONCE + 1, CHECKS_AT_ONCE + 1);
  }

  void start() {
    host.services().timeline().onNotices(this);
    role.run(EntryCodec.SIGN_ON_FORMAT, this);
  }

  /** Returns a line for the status, or nothing. */
  String problem() {

    return queue.problem(host.nowMs(), check.provider().problem());
  }

  @Override
  public void tick() {
    long phase = phase();
    // Late reports move cluster time back a little. A larger step means that the clock was set.
    if (queuedPhase == 0 || phase < queuedPhase - 1) {
      queuedPhase = phase;
    }
    if (role.isServing()) {
      maybeList(phase);
      queue.advance(host.nowMs());
      startChecks();
    }
  }

  @Override
  public void standBy() {
    queuedPhase = phase();
    queue.clear();
  }

  private long phase() {
    return host.nowMs() * phases / intervalMs;
  }

  private void maybeList(long phase) {
    long count = phase - queuedPhase;
    if (isListing || count <= 0) {
      return;
    }
    isListing = true;
    inBackground(
        () -> accountsOf(phase, count),
        users -> {
          isListing = false;
          queuedPhase = phase;
          users.forEach(user -> queue.add(user, host.nowMs()));
        },
        cause -> {
          isListing = false;
          LOG.warn("The accounts that use single sign-on can't be listed: {}", cause);
        });
  }

  /**
   * Lists the accounts of some phases that have a token or a link, or are staff or administrators.
   * Blocks.
   */
  private List<String> accountsOf(long lastPhase, long count) {
    host.sync();
    CommunityView community = host.community();
    Stream<String> withLinks =
        community.invitations().stream()
            .flatMap(link -> Stream.of(link.forUser(), link.by()))
            .filter(user -> !user.isEmpty() && !Deed.isHost(user));
    return Streams.concat(
            host.signedOnUsers(ByteString.EMPTY).stream(),
            withLinks,
            host.staff().stream(),
            community.administrators().stream())
        .filter(user -> Math.floorMod(lastPhase - user.hashCode(), phases) < count)
        .toList();
  }

  private void startChecks() {
    while (role.isServing() && queue.running() < CHECKS_AT_ONCE) {
      Optional<String> next = queue.take();
      if (next.isEmpty()) {
        return;
      }
      String user = next.get();
      inBackground(
          () -> check.run(user, role::isServing),
          againMs -> queue.onChecked(user, againMs, host.nowMs()),
          cause -> onFailed(user, cause));
    }
  }

  private void onFailed(String user, String cause) {
    if (!queue.hasFailures()) {
      LOG.warn("Single sign-on can't check '{}', and will retry: {}", user, cause);
    }
    queue.onFailed(user, cause, host.nowMs());
  }

  /** Runs blocking work, and passes its result or the cause of its failure to the loop. */
  private <T> void inBackground(
      Callable<T> work, Consumer<T> onResult, Consumer<String> onFailure) {
    threads.execute(
        () -> {
          try {
            T result = work.call();
            host.loop().execute(() -> onResult.accept(result));
          } catch (ProviderException | StatusRuntimeException e) {
            host.loop().execute(() -> onFailure.accept(e.getMessage()));
          } catch (Exception | StackOverflowError e) {
            LOG.error("A check for leavers has failed", e);
            host.loop().execute(() -> onFailure.accept("see this host's frontend log"));
          }
          host.loop().execute(this::startChecks);
        });
  }

  @Override
  public void onRecordChanged(String owner, RecordKind kind, long key) {
    if (kind == RecordKind.SIGN_ON_CHECK) {
      queue.addFirst(owner);
      startChecks();
    } else if (kind == RecordKind.AWAITED_CHECK && role.isServing()) {
      // The record's deletion arrives here too.
      host.ifHasRecord(
          owner,
          kind,
          () -> {
            queue.addFirst(owner);
            startChecks();
          });
    }
  }

  @Override
  public void onRemoved(String author, long post) {}
}
