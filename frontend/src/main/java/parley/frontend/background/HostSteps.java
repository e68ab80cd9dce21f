package parley.frontend.background;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import parley.frontend.call.FrontendServices;
import parley.frontend.error.ApiError;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.PublicProfile;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ReaderQuestions;
import parley.frontend.replicas.RecordPage;
import parley.frontend.replicas.ReplicaCallback;
import parley.frontend.replicas.ReplicaReader;
import parley.frontend.replicas.UserPage;
import parley.frontend.replicas.UserRecord;
import parley.log.Command;
import parley.log.Deed;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.Identity;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.proto.v1.ErrorReason;

/**
 * Reads and writes the log with the rights of a host, for work that has no calling user.
 *
 * <p>Each step runs on the loop while its caller blocks, so call it on a {@linkplain
 * parley.frontend.loop.Platform#newBlockingPool blocking pool}. After 20 s without an answer it
 * throws {@link io.grpc.StatusRuntimeException}; commands may still take effect. Reads are as of
 * the newest applied index: call {@link #sync} first.
 */
public record HostSteps(FrontendLoop loop, FrontendServices services) {
  private static final int TIMEOUT_MS = 20_000;
  private static final int PROFILES_AT_ONCE = 1_000;

  /** Waits until this frontend has applied everything that was committed before. */
  public void sync() {
    await(done -> services.access().whenCurrent(() -> !done.isDone(), () -> done.complete(true)));
  }

  /** Reads state that the loop owns. */
  public <T> T onLoop(Supplier<T> read) {
    return await(result -> result.complete(read.get()));
  }

  public long nowMs() {
    return services.time().nowMs();
  }

  /** Returns {@link PrivateAccount#NOBODYS} for an unknown user. */
  public PrivateAccount account(String user) {
    return ask(PrivateAccount.NOBODYS, then -> services.replicas().account(user, asOf(), then));
  }

  public Optional<String> linkedUser(Identity identity) {
    return Optional.ofNullable(
        this.<String>ask(null, then -> services.replicas().linkedUser(identity, asOf(), then)));
  }

  /** Returns the linked accounts with a token of this session. */
  public List<String> signedOnUsers(ByteString session) {
    return allNames(
        (from, then) ->
            asHost().signedOnUsers(session, asOf(), from, ReplicaReader.NAMES_MAX, then));
  }

  /** Passes on each linked account that has a token, and holds only one page of them in memory. */
  public void forEachSignedOnUser(Consumer<String> action) {
    forEachName(
        (from, then) ->
            asHost().signedOnUsers(ByteString.EMPTY, asOf(), from, ReplicaReader.NAMES_MAX, then),
        action);
  }

  public List<String> staff() {
    return knows(EntryCodec.STAFF_FORMAT)
        ? allNames((from, then) -> asHost().staff("", "", asOf(), from, PROFILES_AT_ONCE, then))
        : List.of();
  }

  private List<String> allNames(BiConsumer<Long, ReplicaCallback<UserPage>> readPage) {
    List<String> users = new ArrayList<>();
    forEachName(readPage, users::add);
    return users;
  }

  private void forEachName(
      BiConsumer<Long, ReplicaCallback<UserPage>> readPage, Consumer<String> action) {
    UserPage page = UserPage.NONE;
    do {
      long from = page.next();
      page = ask(UserPage.NONE, then -> readPage.accept(from, then));
      page.names().forEach(action);
    } while (page.more());
  }

  /** Reads a post with its newest text, unless it is deleted, or for a group or for followers. */
  public Optional<Command.Post> publicPost(long index) {
    Lookup.Found found =
        await(
            result ->
                asHost()
                    .lookup(
                        new Lookup(asOf()).command(index),
                        new ReplicaCallback<>(() -> !result.isDone(), result::complete)));
    return found.commands().get(index) instanceof Command.Post post && found.group(index).isNone()
        ? Optional.of(post)
        : Optional.empty();
  }

  public List<UserRecord> records(String user, RecordKind kind) {
    return ask(List.of(), then -> asHost().records(user, List.of(kind), List.of(), asOf(), then));
  }

  public Optional<UserRecord> record(String user, RecordKind kind, long key) {
    List<UserRecord> found =
        ask(List.of(), then -> asHost().records(user, List.of(kind), List.of(key), asOf(), then));
    return found.stream().findFirst();
  }

  /** Returns the users who have any record of a kind. The kind needs log format 16 or later. */
  public List<String> recordOwners(RecordKind kind) {
    return ask(List.of(), then -> asHost().recordOwners(kind, asOf(), then));
  }

  /** See {@link ReaderQuestions#recordPage}. */
  public RecordPage recordPage(RecordKind kind, long key, String afterOwner) {
    return await(
        result ->
            asHost()
                .recordPage(
                    kind,
                    key,
                    afterOwner,
                    asOf(),
                    new ReplicaCallback<>(() -> !result.isDone(), result::complete)));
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
    services
        .access()
        .whenCurrent(
            () -> true,
            () ->
                asHost()
                    .records(
                        user,
                        List.of(kind),
                        List.of(),
                        asOf(),
                        new ReplicaCallback<>(
                            () -> true,
                            found -> found.stream().findAny().ifPresent(any -> action.run()),
                            () -> {})));
  }

  public void pause(int ms) {
    await(done -> loop.after(ms, () -> done.complete(true)));
  }

  public boolean knows(int format) {
    return onLoop(() -> services.knows(format));
  }

  /** Finds the user with a name, in any case. */
  public Optional<PublicProfile> named(String name) {
    List<PublicProfile> found = ask(List.of(), then -> asHost().named(List.of(name), asOf(), then));
    return found.stream().findFirst();
  }

  public CommunityView community() {
    return community(ByteString.EMPTY);
  }

  /** Also finds the link with this digest. */
  public CommunityView community(ByteString link) {
    return await(
        result ->
            asHost()
                .community(
                    link, asOf(), new ReplicaCallback<>(() -> !result.isDone(), result::complete)));
  }

  /** See {@link ReaderQuestions#workingInvitations}. */
  public CommunityView withInvitations(String name) {
    return await(
        result ->
            asHost()
                .workingInvitations(
                    name, asOf(), new ReplicaCallback<>(() -> !result.isDone(), result::complete)));
  }

  /** Returns the invitation at an index with its single links; none if it does not exist. */
  public List<CommunityView.Invitation> invitation(long index) {
    CommunityView view =
        await(
            result ->
                asHost()
                    .invitations(
                        index,
                        asOf(),
                        new ReplicaCallback<>(() -> !result.isDone(), result::complete)));
    return view.invitations();
  }

  /** Finds those of at most 1,000 groups that exist. */
  public List<GroupView> groups(List<String> names) {
    return await(result -> asHost().groups(asOf()).find(names, List.of(), items(result)));
  }

  /** Does the same with a user's roles. Finds none if the user may not read. */
  public List<GroupView> groupsAs(String user, List<String> names) {
    return await(
        result ->
            services
                .replicas()
                .as(Reader.of(user, () -> result.complete(List.of())))
                .groups(asOf())
                .find(names, List.of(), items(result)));
  }

  public Optional<GroupView.Member> member(GroupRef group, String user) {
    List<GroupView.Member> found =
        await(result -> asHost().groups(asOf()).findMembers(group, List.of(user), items(result)));
    return found.stream().findFirst();
  }

  /** Lists at most 1,000 members, from 0 or from where the previous page has ended. */
  public GroupView.Page<GroupView.Member> members(GroupRef group, long from, int limit) {
    return await(
        result ->
            asHost()
                .groups(asOf())
                .listMembers(
                    group,
                    false,
                    from,
                    limit,
                    new ReplicaCallback<>(() -> !result.isDone(), result::complete)));
  }

  /** Returns whether a command is within {@code batch.bytes.max}. */
  public boolean fits(Command command) {
    return onLoop(() -> services.producer().excessBytes(Deed.NONE, GroupRef.NONE, command) == 0);
  }

  public Outcome submit(Command command) {
    return submit(GroupRef.NONE, command);
  }

  public Outcome submit(GroupRef group, Command command) {
    return await(result -> send(Deed.SIGN_ON, group, command, result));
  }

  /** Sends a command that the audit log attributes to {@code by}, instead of single sign-on. */
  public Outcome submitAs(String by, Command command) {
    return await(result -> send(by, GroupRef.NONE, command, result));
  }

  /** Waits for the outcome without a timeout. */
  public Outcome submitUntilAnswered(Command command) {
    CompletableFuture<Outcome> result = new CompletableFuture<>();
    loop.execute(() -> send(Deed.SIGN_ON, GroupRef.NONE, command, result));
    return services.platform().await(result);
  }

  /** Ends those of a user's tokens that still exist, with their streams and push subscriptions. */
  public void removeTokens(String user, Stream<Command.Token> tokens) {
    tokens.forEach(token -> submit(new Command.RemoveToken(user, token.digest())));
  }

  private void send(String by, GroupRef group, Command command, CompletableFuture<Outcome> result) {
    services
        .hostCommands(by, group, (sent, outcome, index) -> result.complete(outcome))
        .add(command);
  }

  private ReaderQuestions asHost() {
    return services.replicas().as(Reader.HOST);
  }

  private long asOf() {
    return services.timeline().appliedIndex();
  }

  private static <T> ReplicaCallback<GroupView.Page<T>> items(CompletableFuture<List<T>> result) {
    return new ReplicaCallback<>(() -> !result.isDone(), page -> result.complete(page.items()));
  }

  private <T> T ask(T forUnknownUser, Consumer<ReplicaCallback<T>> question) {
    return await(
        result ->
            question.accept(
                new ReplicaCallback<>(
                    () -> !result.isDone(),
                    result::complete,
                    () -> result.complete(forUnknownUser))));
  }

  /** Starts any step on the loop, and waits until it completes its future. */
  public <T> T await(Consumer<CompletableFuture<T>> step) {
    CompletableFuture<T> result = new CompletableFuture<>();
    // Timers can't be cancelled, and this one must not keep the answer in memory.
    AtomicReference<Future<T>> pending = new AtomicReference<>(result);
    loop.execute(
        () -> {
          loop.after(
              TIMEOUT_MS,
              () -> Optional.ofNullable(pending.get()).ifPresent(late -> late.cancel(false)));
          step.accept(result);
        });
    try {
      return services.platform().await(result);
    } catch (CancellationException timeout) {
      throw new ApiError(
              ErrorReason.HOSTS_UNAVAILABLE, "no primary has answered in time; try again")
          .toGrpc();
    } finally {
      pending.set(null);
    }
  }
}
