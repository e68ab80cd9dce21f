package parley.frontend.v1.steps;

import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import parley.frontend.call.Destination;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.frontend.call.Steps;
import parley.frontend.call.UnaryCall;
import parley.frontend.error.ApiError;
import parley.frontend.error.Requester;
import parley.frontend.loop.Coroutine;
import parley.frontend.replicas.CommandLane;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.OutcomeListener;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.Precondition;
import parley.log.RecordKind;
import parley.proto.store.CommunityRequest;
import parley.proto.v1.ErrorReason;

/**
 * The blocking steps of a unary handler. Only that handler may call them.
 *
 * <p>The handler is a {@link Coroutine} of the loop. So it may use the loop's state, and nothing
 * changes between two steps. It must not compute for long, or block in any other way. If the call
 * ends while a step waits, the step throws {@link CancellationException}.
 */
public final class Call implements PendingCall, Steps {
  /** This many reports of any length fit into one answer of a replica. */
  private static final int REPORTS_AT_ONCE = 100;

  private final FrontendServices services;
  private final UnaryCall<?, ?> unary;
  private final Coroutine coroutine;
  private boolean isStarted;
  private boolean isUnwinding;
  private int conflicts;

  /** The result for which the handler has last waited. */
  private Object awaited;

  Call(UnaryCall<?, ?> unary, Consumer<Call> handler) {
    this.services = unary.services();
    this.unary = unary;
    this.coroutine = new Coroutine(self -> guard(() -> run(handler)));
  }

  void start() {
    if (isPending()) {
      isStarted = true;
      coroutine.resume();
    }
  }

  void unwind() {
    isUnwinding = true;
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
    return begin(step).get();
  }

  /**
   * Starts a step that takes a callback, and returns a supplier that waits for its result. Small
   * questions that begin before the next wait share one call to the replica.
   */
  public <T> Supplier<T> begin(Consumer<Consumer<T>> step) {
    List<T> result = new ArrayList<>(1);
    step.accept(
        value -> {
          result.add(value);
          if (awaited == result) {
            coroutine.resume();
          }
        });
    return () -> {
      awaited = result;
      coroutine.pauseUntil(() -> !result.isEmpty() || !isPending());
      if (!isPending()) {
        throw new CancellationException();
      }
      return result.get(0);
    };
  }

  /** Does the same for a query. */
  public <T> Supplier<T> begin(Reader reader, Query<T> query) {
    return begin(then -> ask(reader, query, then));
  }

  @Override
  public <T> T step(BiConsumer<Requester, Consumer<T>> start) {
    return await(then -> start.accept(this, then));
  }

  @Override
  public Reader reader() {
    return PendingCall.super.reader();
  }

  @Override
  public boolean isConfirmed() {
    return unary.isConfirmed();
  }

  private void awaitDone(Consumer<Runnable> step) {
    await(then -> step.accept(() -> then.accept(true)));
  }

  /**
   * Waits until this frontend has applied the index in a page token: see {@link
   * ReadBarrier#whenReached}.
   */
  public void syncTo(long cluster, long index) {
    awaitDone(then -> ReadBarrier.whenReached(this, "page_token", cluster, index, then));
  }

  /**
   * Fails unless all hosts know a log format that only some requests need. Otherwise use {@link
   * Rpc#since}.
   */
  public void requireFormat(int format) {
    awaitDone(then -> ReadBarrier.whenKnown(this, format, then));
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
    awaitDone(then -> ReadBarrier.whenExisting(this, user, then));
  }

  /** Validates a user name in a field of the request. */
  public NamedUser user(String field, String name) {
    return NamedUser.checked(rules(), field, name);
  }

  /** Returns the user's account. Fails unless the caller may act as this user. */
  public PrivateAccount actAs(NamedUser user) {
    return beginActingAs(user).get();
  }

  /** Does the same without waiting: see {@link #begin}. */
  public Supplier<PrivateAccount> beginActingAs(NamedUser user) {
    return begin(then -> ReadBarrier.whenAdmitted(this, user, then));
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

  /** Creates a lookup for the newest entries of a list. */
  public Lookup newest(long list, int limit) {
    return new Lookup().list(list).part(0, asOf(), false, limit);
  }

  /** Reads the commands at these indexes, except removed ones and those hidden from the reader. */
  public Map<Long, Command> commands(Reader reader, List<Long> indexes) {
    return ask(reader, Lookup.of(indexes)).commands();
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
    CommunityRequest.Builder which =
        CommunityRequest.newBuilder().setReportsUpTo(upToIndex).setReportsLimit(limit);
    // Replicas take 0 for the newest index.
    return upToIndex == 0 ? List.of() : ask(Queries.community(which)).reply().getReportsList();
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
    return submitAs(principal, Destination.COMMUNITY, command);
  }

  /** Does the same for a command that may act in a group. */
  public CommandResult submitAs(Principal principal, Destination to, Command command) {
    return send(listener -> services.commands(principal, "", to, listener), command);
  }

  /** Sends a command with an operator's rights. The audit log attributes it to {@code by}. */
  public CommandResult submitAsHost(String by, Command command) {
    return send(listener -> services.hostCommands(by, GroupRef.NONE, listener), command);
  }

  /** Sends a command that needs no sender's rights. The handler has checked those of the caller. */
  public CommandResult submitAsFrontend(GroupRef group, Command command) {
    return send(listener -> services.backgroundCommands(group, listener), command);
  }

  private CommandResult send(Function<OutcomeListener, CommandLane> lane, Command command) {
    return outcomes(1, listener -> unary.submit(lane.apply(listener), List.of(command))).get(0);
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
            commands.size(),
            listener ->
                unary.submit(
                    services.commands(caller(), "", to, rule, Precondition.ANY_DEFAULTS, listener),
                    commands));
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

  @Override
  public FrontendServices services() {
    return services;
  }

  /** Returns the underlying call, which knows the client's address and token. */
  public UnaryCall<?, ?> unary() {
    return unary;
  }

  @Override
  public boolean isPending() {
    return !isUnwinding && unary.isPending();
  }

  @Override
  public Principal caller() {
    return unary.caller();
  }

  @Override
  public void abort(Status why) {
    unary.abort(why);
  }

  @Override
  public void fail(Status status) {
    unary.fail(status);
  }
}
