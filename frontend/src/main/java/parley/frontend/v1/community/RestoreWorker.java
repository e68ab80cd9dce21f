package parley.frontend.v1.community;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.background.HostSteps;
import parley.frontend.background.PrimaryRole;
import parley.frontend.call.Write;
import parley.frontend.delivery.AccessListener;
import parley.frontend.error.Bugs;
import parley.frontend.replicas.ClusterWatch;
import parley.frontend.replicas.Queries;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Outcome;
import parley.proto.store.RestoreStatus;
import parley.proto.store.StatusReply;
import parley.proto.store.UsersReply;
import parley.proto.store.UsersRequest;

/**
 * Writes a restore to the audit log, and signs everybody out when an administrator asks for it. It
 * runs on the primary's frontend. The log rejects a second note and has the progress, so terms may
 * overlap. A failover may sign one page of users out twice. Owned by the loop.
 */
public final class RestoreWorker implements PrimaryRole.Work, AccessListener {
  private static final Logger LOG = LoggerFactory.getLogger(RestoreWorker.class);
  private static final int RETRY_MS = 5_000;

  /** The most users whom one tick signs out. */
  static final int PAGE_USERS = 500;

  private final HostSteps host;
  private final ClusterWatch watch;
  private final Executor thread;
  private Optional<Command.NoteRestore> unlogged = Optional.empty();
  private boolean mustAsk;
  private boolean awaitsRetry;
  private boolean maySignOut;
  private boolean isBusy;

  private RestoreWorker(HostSteps host, ClusterWatch watch) {
    this.host = host;
    this.watch = watch;
    thread = host.services().platform().newBlockingPool("restore", 1, 1);
  }

  /** Starts a worker. Call it before the loop starts, or on the loop. */
  public static void start(HostSteps host, PrimaryRole role, ClusterWatch watch) {
    RestoreWorker worker = new RestoreWorker(host, watch);
    host.services().timeline().onAccess(worker);
    role.run(worker);
  }

  @Override
  public void beginTerm() {
    mustAsk = true;
  }

  @Override
  public void onSignOutAdvanced() {
    maySignOut = true;
  }

  @Override
  public void tick() {
    if (isBusy) {
      return;
    }
    if (mustAsk) {
      mustAsk = false;
      // A host that has copied its data from the others has no receipt.
      watch.askEach(reply -> reply.ifPresentOrElse(this::onStatus, this::askLater));
    } else if (unlogged.isPresent()) {
      Write note = Write.of(unlogged.get()).byHost(Deed.host(watch.ownHost()));
      unlogged = Optional.empty();
      run(() -> host.submit(note).check());
    } else if (maySignOut) {
      maySignOut = false;
      run(this::signOutPage);
    }
  }

  private void onStatus(StatusReply reply) {
    if (reply.hasRestore()
        && reply.getStatus().getCluster() == host.services().timeline().cluster()) {
      RestoreStatus restore = reply.getRestore();
      maySignOut |= isSigningOut(restore);
      if (restore.getIndex() == 0) {
        unlogged =
            Optional.of(
                new Command.NoteRestore(
                    restore.getNote().getBackup(), restore.getNote().getMomentMs()));
      }
    }
  }

  /** Returns whether the sign-out after a restore has begun, and has not finished. */
  public static boolean isSigningOut(RestoreStatus restore) {
    return restore.hasSignOut() && !restore.getSignOut().getFinished();
  }

  private void askLater() {
    if (!awaitsRetry) {
      awaitsRetry = true;
      host.loop()
          .after(
              RETRY_MS,
              () -> {
                awaitsRetry = false;
                mustAsk = true;
              });
    }
  }

  private void run(Runnable step) {
    isBusy = true;
    thread.execute(() -> {
      try {
        step.run();
      } catch (StatusRuntimeException e) {
        LOG.warn("The work after a restore can't use the log, and will retry: {}", e.getMessage());
        host.loop().execute(this::askLater);
      } catch (RuntimeException | StackOverflowError e) {
        Bugs.report("The work after a restore", e);
        host.loop().execute(this::askLater);
      }
      host.loop().execute(() -> isBusy = false);
    });
  }

  /** Also ends tokens that are newer than the restore, because a revived one can create others. */
  private void signOutPage() {
    host.sync();
    RestoreStatus restore = host.ask(Queries.lastRestore());
    if (!isSigningOut(restore)) {
      return;
    }
    UsersReply page =
        host.ask(
            Queries.users(
                UsersRequest.newBuilder()
                    .setWithTokens(true)
                    .setFrom(restore.getSignOut().getNextUser())
                    .setLimit(PAGE_USERS)));
    List<Command.RemoveToken> removals =
        page.getNamesList().stream()
            .map(user -> new Command.RemoveToken(user, ByteString.EMPTY))
            .toList();
    // A user who was deleted or suspended meanwhile has no tokens.
    host.submitAll(Write.of(removals))
        .forEach(result -> result.check(Outcome.INVALID_USER, Outcome.NOT_PROVEN));
    Command step =
        new Command.SignOutEverybody(restore.getSignOutIndex(), page.getNext(), !page.getMore());
    host.submit(Write.of(step).byFrontend()).checkOrConflict();
  }
}
