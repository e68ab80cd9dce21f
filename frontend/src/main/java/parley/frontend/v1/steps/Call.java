package parley.frontend.v1.steps;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import parley.frontend.call.Destination;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.frontend.call.UnaryCall;
import parley.frontend.error.ApiError;
import parley.frontend.loop.Coroutine;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.OutcomeListener;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.PublicProfile;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ReaderQuestions;
import parley.frontend.replicas.ReplicaCallback;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.RecordKind;
import parley.proto.v1.ErrorReason;

/**
 * The blocking steps of a unary handler. Only that handler may call them.
 *
 * <p>The handler is a {@link Coroutine} of the loop. So it may use the loop's state, and nothing
 * changes between two steps. It must not compute for long, or block in any other way. If the call
 * ends while a step waits, the step throws {@link CancellationException}.
 *
 * <p>Reads are as of the newest index that this frontend has applied. Call {@link #sync} before the
 * first one.
 */
public final class Call implements PendingCall {
  /** This many reports of any length fit into one answer of a replica. */
  private static final int REPORTS_AT_ONCE = 100;

  private final FrontendServices services;
  private final ReadBarrier barrier;
  private final UnaryCall<?, ?> unary;
  private final Coroutine coroutine;
  private boolean isStarted;
  private boolean isAborted;
  private int conflicts;

  Call(FrontendServices services, UnaryCall<?, ?> unary, Consumer<Call> handler) {
    this.services = services;
    this.barrier = new ReadBarrier(services);
    this.unary = unary;
    this.coroutine = new Coroutine(self -> run(handler));
  }

  void start() {
    if (isPending()) {
      isStarted = true;
      coroutine.resume();
    }
  }

  void abort() {
    isAborted = true;
    if (isStarted) {
      coroutine.resume();
    }
  }

  private void run(Consumer<Call> handler) {
    try {
      handler.accept(this);
    } catch (ApiError e) {
      fail(e);
    } catch (CancellationException e) {
      if (isPending()) {
        throw e;
      }
    }
  }

  /** Starts a step that takes a callback, and returns its result. */
  public <T> T await(Consumer<Consumer<T>> step) {
    List<T> result = new ArrayList<>(1);
    step.accept(
        value -> {
          result.add(value);
          coroutine.resume();
        });
    coroutine.pauseUntil(() -> !result.isEmpty() || !isPending());
    if (!isPending()) {
      throw new CancellationException();
    }
    return result.get(0);
  }

  private void awaitDone(Consumer<Runnable> step) {
    await(then -> step.accept(() -> then.accept(true)));
  }

  /** Waits until this frontend has applied everything that was committed before. */
  public void sync() {
    awaitDone(then -> barrier.whenCurrent(this, then));
  }

  /**
   * Waits until this frontend has applied the index in a page token: see {@link
   * ReadBarrier#whenReached}.
   */
  public void syncTo(long cluster, long index) {
    awaitDone(then -> barrier.whenReached(this, "page_token", cluster, index, then));
  }

  /**
   * Fails unless all hosts know a log format that only some requests need. Otherwise use {@link
   * Rpc#since}.
   */
  public void requireFormat(int format) {
    awaitDone(then -> barrier.whenKnown(this, format, then));
  }

  /** Fails unless a mail server is configured. */
  public void requireMail() {
    if (!services.thisHost().mail()) {
      throw new ApiError(
          ErrorReason.MAIL_DISABLED,
          "this server sends no email: ask an operator to set mail.server");
    }
  }

  /** Fails if the hosts have no memory for more of something, such as "push subscriptions". */
  public void requireRoom(String what) {
    if (services.full().getAsBoolean()) {
      throw new ApiError(
          ErrorReason.MEMORY_FULL, "the hosts' memory is full: you can post, but not add " + what);
    }
  }

  /** Fails unless the request's field {@code rule} is 0 or a rule of the community. */
  public void requireRule(int rule) {
    if (rule != 0) {
      sync();
      requireFormat(EntryCodec.COMMUNITY_FORMAT);
      if (services.settings().rule(rule).isEmpty()) {
        throw new InvalidInput(
            "rule",
            ErrorReason.UNKNOWN_RULE,
            "the community has no rule {rule}; use 0 to name none",
            rule);
      }
    }
  }

  /** Fails unless the user exists now, whether or not the caller may know this. */
  public void requireExisting(NamedUser user) {
    awaitDone(then -> barrier.whenExisting(this, user, then));
  }

  /** Validates a user name in a field of the request. */
  public NamedUser user(String field, String name) {
    return NamedUser.checked(rules(), field, name);
  }

  /** Returns the user's account. Fails unless the caller may act as this user. */
  public PrivateAccount actAs(NamedUser user) {
    return await(then -> barrier.whenAdmitted(this, user, then));
  }

  /** Fails like {@link #actAs}, but asks no replica about the owner of a known token. */
  public void requireActingAs(NamedUser user) {
    if (services.access().provenId(caller(), user.name()).isEmpty()) {
      actAs(user);
    }
  }

  /** Fails without a token of this very user. The error names the action, such as "vote". */
  public void requireOwnToken(NamedUser user, String action) {
    if (!caller().proves(user.name())) {
      throw actAs(user).isProtected()
          ? new ApiError(
              ErrorReason.WRONG_USER,
              "an operator's key can't {}: sign in as '{name}'",
              action,
              user.name())
          : new ApiError(
              ErrorReason.ACCOUNT_NEEDS_PASSWORD,
              "'{name}' needs a password to {}: ask an operator to set one",
              user.name(),
              action);
    }
  }

  /** Reads an account without any check of the caller. */
  public Optional<PrivateAccount> account(String name) {
    return await(
        then ->
            services
                .access()
                .read(
                    name,
                    this::isPending,
                    found -> then.accept(Optional.of(found)),
                    () -> then.accept(Optional.empty())));
  }

  /** Returns a replica's answer to any question. */
  public <T> T ask(Reader reader, BiConsumer<ReaderQuestions, ReplicaCallback<T>> question) {
    return ask(reader, NamedUser.NOBODY, question);
  }

  /** Does the same for a question that fails if its user does not exist. */
  public <T> T ask(
      Reader reader, NamedUser user, BiConsumer<ReaderQuestions, ReplicaCallback<T>> question) {
    return await(
        then -> question.accept(services.replicas().as(reader), user.callback(this, then)));
  }

  /** Queries the posting index. */
  public Lookup.Found lookUp(Reader reader, Lookup lookup) {
    return ask(reader, (replica, then) -> replica.lookup(lookup, then));
  }

  /** Creates a lookup for the newest entries of a list. */
  public Lookup newest(long list, int limit) {
    return new Lookup(asOf()).list(list).part(0, asOf(), false, limit);
  }

  /** Reads the commands at these indexes, except removed ones and those hidden from the reader. */
  public Map<Long, Command> commands(Reader reader, List<Long> indexes) {
    Lookup lookup = new Lookup(asOf());
    indexes.forEach(lookup::command);
    return lookUp(reader, lookup).commands();
  }

  /** Reads those users who exist for the reader, with their relations to the viewer, if any. */
  public List<PublicProfile> profiles(
      Reader reader, List<String> names, List<Integer> ids, String viewer) {
    return names.isEmpty() && ids.isEmpty()
        ? List.of()
        : ask(reader, (replica, then) -> replica.profiles(names, ids, viewer, asOf(), then));
  }

  /** Does the same for one user. */
  public Optional<PublicProfile> profile(Reader reader, String name, String viewer) {
    return profiles(reader, List.of(name), List.of(), viewer).stream().findFirst();
  }

  /** Reads those groups that exist, by names in any case and by ids. */
  public List<GroupView> groups(Reader reader, List<String> names, List<Integer> ids) {
    GroupView.Page<GroupView> found =
        ask(reader, (replica, then) -> replica.groups(asOf()).find(names, ids, then));
    return found.items();
  }

  /** Returns whether an open report that the caller may read has a copy of this post or message. */
  public boolean isReported(long index) {
    List<Long> page = openReports(asOf(), REPORTS_AT_ONCE);
    while (!page.isEmpty() && page.get(0) > index) {
      if (commands(reader(), page).values().stream()
          .anyMatch(it -> it instanceof Command.Report report && report.posts().contains(index))) {
        return true;
      }
      page = openReports(page.get(page.size() - 1) - 1, REPORTS_AT_ONCE);
    }
    return false;
  }

  /**
   * Returns the indexes of the open reports up to an index that the caller may read, newest first.
   */
  public List<Long> openReports(long upToIndex, int limit) {
    CommunityView view =
        ask(reader(), (replica, then) -> replica.reports(upToIndex, limit, asOf(), then));
    // A replica of release 1.0 or older ignores both bounds.
    return view.reports().stream().filter(at -> at <= upToIndex).limit(limit).toList();
  }

  /** Reads as much of the community as the caller may know. */
  public CommunityView community() {
    return ask(reader(), (replica, then) -> replica.community(ByteString.EMPTY, asOf(), then));
  }

  /** Sends a command in the caller's name, and waits for its outcome. */
  public CommandResult submit(Command command) {
    return submitAs(caller(), command);
  }

  /** Does the same, and names the rule that is an administrator's reason; 0 for none. */
  public CommandResult submit(Command command, int rule) {
    return submitAll(List.of(command), rule).get(0);
  }

  /**
   * Sends a command whose size no setting bounds. If it is too large, the error names this field.
   */
  public CommandResult submitIfFits(String field, Command command) {
    services.checkFits(field, caller(), command);
    return submit(command);
  }

  /** Sends a command with the authority of another principal. */
  public CommandResult submitAs(Principal principal, Command command) {
    return outcomes(1, listener -> services.submit(unary, principal, List.of(command), listener))
        .get(0);
  }

  /** Does the same for a command that may act in a group. */
  public CommandResult submitAs(Principal principal, Destination to, Command command) {
    return outcomes(
            1,
            listener ->
                FrontendServices.submit(
                    unary, services.commands(principal, "", to, listener), List.of(command)))
        .get(0);
  }

  /** Sends a command with an operator's rights. The audit log attributes it to {@code by}. */
  public CommandResult submitAsHost(String by, Command command) {
    return outcomes(
            1,
            listener ->
                FrontendServices.submit(
                    unary, services.hostCommands(by, GroupRef.NONE, listener), List.of(command)))
        .get(0);
  }

  /** Sends a command that needs no sender's rights. The handler has checked those of the caller. */
  public CommandResult submitAsFrontend(GroupRef group, Command command) {
    return outcomes(
            1,
            listener ->
                FrontendServices.submit(
                    unary, services.backgroundCommands(group, listener), List.of(command)))
        .get(0);
  }

  /** Sends commands in order, and waits for all outcomes. */
  public List<CommandResult> submitAll(List<? extends Command> commands, int rule) {
    return submitAll(Destination.COMMUNITY, commands, rule);
  }

  /** Sends a command that may act in a group. If it is too large, the error names this field. */
  public CommandResult submitTo(Destination to, String field, Command command) {
    services.checkFits(field, caller(), to, command);
    return submitAll(to, List.of(command), 0).get(0);
  }

  /** Sends commands that may act in a group, in order. */
  public List<CommandResult> submitAll(Destination to, List<? extends Command> commands, int rule) {
    return commands.isEmpty()
        ? List.of()
        : outcomes(
            commands.size(), listener -> services.submit(unary, rule, to, commands, listener));
  }

  /** Bounds every handler that reads again and retries after another call has written first. */
  List<CommandResult> outcomes(int count, Consumer<OutcomeListener> send) {
    if (conflicts == CallError.CONFLICTS_MAX) {
      throw CallError.tooManyConflicts();
    }
    List<CommandResult> results = awaitOutcomes(count, send);
    conflicts += results.stream().anyMatch(CommandResult::isConflict) ? 1 : 0;
    return results;
  }

  private List<CommandResult> awaitOutcomes(int count, Consumer<OutcomeListener> send) {
    List<CommandResult> all = new ArrayList<>();
    return await(
        then ->
            send.accept(
                (command, outcome, index) -> {
                  Optional<RecordKind> missing =
                      RecordKind.missingFor(command, services.logFormat().getAsInt());
                  if (missing.isPresent()) {
                    unary.fail(FrontendServices.notYet(missing.get().format()));
                    return;
                  }
                  all.add(new CommandResult(caller(), command, outcome, index));
                  if (all.size() == count) {
                    then.accept(all);
                  }
                }));
  }

  /** Returns the newest index that this frontend has applied. */
  public long asOf() {
    return services.timeline().appliedIndex();
  }

  /** Returns the cluster's identity, for page tokens. */
  public long cluster() {
    return services.timeline().cluster();
  }

  /** Returns whether all hosts know this log format. */
  public boolean knows(int format) {
    return services.knows(format);
  }

  public InputRules rules() {
    return services.rules();
  }

  public FrontendServices services() {
    return services;
  }

  /** Returns the underlying call, which knows the client's address and token. */
  public UnaryCall<?, ?> unary() {
    return unary;
  }

  @Override
  public boolean isPending() {
    return !isAborted && unary.isPending();
  }

  @Override
  public Principal caller() {
    return unary.caller();
  }

  @Override
  public void fail(Status status) {
    unary.fail(status);
  }
}
