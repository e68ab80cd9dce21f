package parley.frontend.oidc;

import com.google.common.collect.Streams;
import io.grpc.StatusRuntimeException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.OidcSettings;
import parley.frontend.background.HostSteps;
import parley.frontend.background.PrimaryRole;
import parley.frontend.delivery.AccessListener;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.error.Bugs;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.Queries;
import parley.log.Deed;
import parley.log.RecordKind;
import parley.log.Standing;

/**
 * Checks each linked account once per {@code oidc.check.seconds}, while this host is the primary.
 * Owned by the loop.
 *
 * <p>The interval has up to 60 phases, and an account's name selects one. Phases follow cluster
 * time, so a new primary continues the schedule without stored state. It skips only the checks that
 * the old one had not finished. The signed-in accounts are listed once per interval, into a {@link
 * CheckPlan}.
 */
final class LeaverChecks implements PrimaryRole.Work, NoticeListener, AccessListener {
  private static final Logger LOG = LoggerFactory.getLogger(LeaverChecks.class);
  private static final int PHASES_MAX = 60;
  private static final int CHECKS_AT_ONCE = 8;

  private final HostSteps host;
  private final PrimaryRole role;
  private final AccountCheck check;
  private final long intervalMs;
  private final int phases;
  private final int accountsMax;
  private final CheckQueue queue;
  private final Executor threads;

  /** The newest phase whose accounts some primary has queued, counted from 1970; 0 if unknown. */
  private long queuedPhase;

  private boolean isListing;

  /** A background thread reads it while {@link #isListing}, so it must not change then. */
  private Optional<CheckPlan> plan = Optional.empty();

  /** The accounts whose tokens have changed since the last listing began. */
  private final Set<String> changed = new HashSet<>();

  private record Listing(CheckPlan plan, List<String> due) {}

  LeaverChecks(HostSteps host, PrimaryRole role, AccountCheck check, OidcSettings settings) {
    this.host = host;
    this.role = role;
    this.check = check;
    intervalMs = TimeUnit.SECONDS.toMillis(settings.checkSeconds());
    phases = Math.min(PHASES_MAX, settings.checkSeconds());
    accountsMax = CheckPlan.accountsMax(settings.checkSeconds(), settings.refreshRotates());
    queue = new CheckQueue(intervalMs);
    threads =
        host.services()
            .platform()
            .newBlockingPool("oidc-check", CHECKS_AT_ONCE + 1, CHECKS_AT_ONCE + 1);
  }

  void start() {
    host.services().timeline().onNotices(this);
    host.services().timeline().onAccess(this);
    role.run(this);
  }

  /** Returns a line for the status, or nothing. */
  String problem() {

    String failure = queue.problem(host.nowMs(), check.provider().problem());
    int intervals = plan.map(CheckPlan::intervals).orElse(1);
    if (!failure.isEmpty() || intervals == 1) {
      return failure;
    }
    return "leavers are checked only every %d minutes, because more than %d accounts are signed in; use back-channel logout, or change oidc.check.seconds or oidc.refresh.rotates"
        .formatted(
            Math.max(1, TimeUnit.MILLISECONDS.toMinutes(intervalMs * intervals)), accountsMax);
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
    plan = Optional.empty();
    changed.clear();
  }

  private long phase() {
    return host.nowMs() * phases / intervalMs;
  }

  private void maybeList(long phase) {
    if (isListing || phase <= queuedPhase) {
      return;
    }
    isListing = true;
    long first = Math.max(queuedPhase, phase - phases) + 1;
    Optional<CheckPlan> current = plan.filter(known -> known.covers(first, phase));
    current.ifPresent(known -> changed.forEach(known::add));
    changed.clear();
    inBackground(
        () -> list(current, first, phase),
        listing -> {
          isListing = false;
          queuedPhase = phase;
          plan = Optional.of(listing.plan());
          listing.due().forEach(user -> queue.add(user, host.nowMs()));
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
  private Listing list(Optional<CheckPlan> current, long first, long last) {
    host.sync();
    CheckPlan signedIn = current.orElseGet(() -> readPlan(first));
    CommunityView community = host.ask(Queries.workingInvitations(""));
    Stream<String> withLinks =
        community.reply().getInvitationsList().stream()
            .flatMap(link -> Stream.of(link.getFor(), link.getBy()))
            .filter(user -> !user.isEmpty() && !Deed.isHost(user));
    Stream<String> privileged =
        Streams.concat(
                withLinks,
                host.staff().stream(),
                community.reply().getAdministratorsList().stream())
            .filter(user -> first + CheckPlan.offset(user, first, phases) <= last);
    return new Listing(
        signedIn, Stream.concat(signedIn.accounts(first, last), privileged).toList());
  }

  private CheckPlan readPlan(long firstPhase) {
    CheckPlan read = new CheckPlan(firstPhase, phases, accountsMax);
    host.forEachSignedOnUser(read::addListed);
    return read;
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
    threads.execute(() -> {
      try {
        T result = work.call();
        host.loop().execute(() -> onResult.accept(result));
      } catch (ProviderException | StatusRuntimeException e) {
        host.loop().execute(() -> onFailure.accept(e.getMessage()));
      } catch (Exception | StackOverflowError e) {
        Bugs.report("A check for leavers", e);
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
  public void onAccountChanged(String user, boolean hasNewPassword) {
    if (plan.isPresent() || isListing) {
      changed.add(user);
    }
  }

  @Override
  public void onStandingChanged(String user, Standing standing) {
    onAccountChanged(user, false);
  }
}
