package parley.frontend.background;

import com.google.common.base.Throwables;
import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.call.CommandResult;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.Steps;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.error.Requester;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.RecordKind;
import parley.proto.store.CommunityReply;
import parley.proto.store.Profile;
import parley.proto.store.RecordsReply;
import parley.proto.store.UsersReply;
import parley.proto.store.UsersRequest;
import parley.proto.v1.ErrorReason;

/**
 * Reads and writes the log with the rights of a host, for work that has no calling user.
 *
 * <p>Each step runs on the loop while its caller blocks, so call it on a {@linkplain
 * parley.frontend.loop.Platform#newBlockingPool blocking pool}. If the step fails, or after 20 s
 * without an answer, it throws {@link io.grpc.StatusRuntimeException}; commands may still take
 * effect.
 */
public record HostSteps(FrontendLoop loop, FrontendServices services, boolean hasTimeout)
    implements Steps {
  private static final Logger LOG = LoggerFactory.getLogger(HostSteps.class);
  private static final int TIMEOUT_MS = 20_000;

  public HostSteps(FrontendLoop loop, FrontendServices services) {
    this(loop, services, true);
  }

  /** Returns steps that wait until they are answered. */
  public HostSteps withoutTimeout() {
    return new HostSteps(loop, services, false);
  }

  /** Reads state that the loop owns. */
  public <T> T onLoop(Supplier<T> read) {
    return await(result -> result.complete(read.get()));
  }

  public long nowMs() {
    return services.time().nowMs();
  }

  @Override
  public Reader reader() {
    return Reader.HOST;
  }

  @Override
  public <T> T step(BiConsumer<Requester, Consumer<T>> start) {
    return await(result -> start.accept(Requester.of(result), result::complete));
  }

  /** Returns {@link PrivateAccount#NOBODYS} for an unknown user. */
  public PrivateAccount accountOrBlank(String user) {
    return account(user).orElse(PrivateAccount.NOBODYS);
  }

  /** Returns the linked accounts with a token of this session. */
  public List<String> signedOnUsers(ByteString session) {
    List<String> users = new ArrayList<>();
    forEachName(UsersRequest.newBuilder().setSignedOn(true).setSession(session), users::add);
    return users;
  }

  /** Passes on each linked account that has a token, and holds only one page of them in memory. */
  public void forEachSignedOnUser(Consumer<String> action) {
    forEachName(UsersRequest.newBuilder().setSignedOn(true), action);
  }

  public List<String> staff() {
    List<String> users = new ArrayList<>();
    forEachName(UsersRequest.newBuilder().setStaff(true), users::add);
    return users;
  }

  private void forEachName(UsersRequest.Builder which, Consumer<String> action) {
    UsersReply page = UsersReply.getDefaultInstance();
    do {
      page = ask(Queries.users(which.setFrom(page.getNext()).setLimit(Queries.NAMES_MAX)));
      page.getNamesList().forEach(action);
    } while (page.getMore());
  }

  /** Reads a post with its newest text, unless it is deleted, or for a group or for followers. */
  public Optional<Command.Post> publicPost(long index) {
    return ask(Lookup.post(index)).filter(found -> found.group().isNone()).map(LoggedPost::post);
  }

  /** Returns the cluster's identity, which a restore changes. */
  public long cluster() {
    return onLoop(services.timeline()::cluster);
  }

  /**
   * Runs an action on the loop if a user has a record of a kind. Call it on the loop; it does not
   * block.
   */
  public void ifHasRecord(String user, RecordKind kind, Runnable action) {
    Query<List<RecordsReply.Record>> records = Queries.records(user, List.of(kind), List.of());
    Consumer<List<RecordsReply.Record>> ifAny =
        found -> found.stream().findAny().ifPresent(any -> action.run());
    Requester job =
        Requester.of(
            () -> true, why -> LOG.debug("The records of '{}' can't be read: {}", user, why));
    services.reads().whenCurrent(job, () -> services.ask(reader(), records, job, ifAny));
  }

  public void pause(int ms) {
    await(done -> loop.after(ms, () -> done.complete(true)));
  }

  /** Finds the user with a name, in any case. */
  public Optional<Profile> named(String name) {
    return ask(Queries.named(List.of(name))).stream().findFirst();
  }

  /** Returns the invitation at an index with its single links; none if it does not exist. */
  public List<CommunityReply.Invitation> invitation(long index) {
    return ask(Queries.invitations(index));
  }

  /**
   * Finds those of some groups that exist, with a user's roles. Finds none if the user may not
   * read.
   */
  public List<GroupView> groupsAs(String user, List<String> names) {
    return step((requester, then) ->
        services.ask(
            Reader.of(user, () -> then.accept(List.of())),
            Queries.groups(names, List.of()),
            requester,
            then));
  }

  /** Returns whether commands are together within {@code batch.bytes.max}. */
  public boolean fits(GroupRef group, Command... commands) {
    return onLoop(
        () -> services.writer().producer().excessBytes(Deed.NONE, group, List.of(commands)) == 0);
  }

  /** Unless the write names its sender, the audit log attributes it to single sign-on. */
  @Override
  public List<CommandResult> submitAll(Write write) {
    Write own = write.byHost(Deed.SIGN_ON);
    int count = own.commands().size();
    return step(
        (job, then) -> services.writer().send(own, job, CommandResult.collect(count, then)));
  }

  /** Ends those of a user's tokens that still exist, with their streams and push subscriptions. */
  public void removeTokens(String user, Stream<Command.Token> tokens) {
    tokens.forEach(token -> submit(new Command.RemoveToken(user, token.digest())));
  }

  private <T> T join(CompletableFuture<T> result) {
    try {
      return services.platform().await(result);
    } catch (CompletionException e) {
      Throwables.throwIfUnchecked(e.getCause());
      throw e;
    }
  }

  /** Starts any step on the loop, and waits until it completes its future. */
  public <T> T await(Consumer<CompletableFuture<T>> step) {
    CompletableFuture<T> result = new CompletableFuture<>();
    // Timers can't be cancelled, and this one must not keep the answer in memory.
    AtomicReference<Future<T>> pending = new AtomicReference<>(hasTimeout ? result : null);
    loop.execute(() -> {
      loop.after(
          TIMEOUT_MS,
          () -> Optional.ofNullable(pending.get()).ifPresent(late -> late.cancel(false)));
      Requester.of(result).guard(() -> step.accept(result));
    });
    try {
      return join(result);
    } catch (CancellationException timeout) {
      throw new ApiError(
              ErrorReason.HOSTS_UNAVAILABLE, "no primary has answered in time; try again")
          .toGrpc();
    } finally {
      pending.set(null);
    }
  }
}
