package parley.frontend.v1.steps;

import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import parley.common.host.KeyMode;
import parley.frontend.call.CommandResult;
import parley.frontend.call.CommandWriter;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.frontend.call.Refusals;
import parley.frontend.call.Steps;
import parley.frontend.call.UnaryCall;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.error.Requester;
import parley.frontend.loop.Coroutine;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.frontend.timing.CallTimer;
import parley.log.Command;
import parley.log.TokenScope;
import parley.proto.v1.ErrorReason;

/**
 * The blocking steps of a unary handler. Only that handler may call them.
 *
 * <p>The handler is a {@link Coroutine} of the loop. So it may use the loop's state, and nothing
 * changes between two steps. It must not compute for long, or block in any other way. If the call
 * ends while a step waits, the step throws {@link CancellationException}.
 */
public final class Call implements PendingCall, Steps {
  private final FrontendServices services;
  private final UnaryCall<?, ?> unary;
  private final Coroutine coroutine;
  private boolean isStarted;
  private boolean isUnwinding;
  private int conflicts;
  private boolean needsProof;

  /** The first user whom the request names. By convention, that is the one who acts. */
  private Optional<NamedUser> firstNamed = Optional.empty();

  /** A user as whom the caller may act only because the user has no password. */
  private Optional<NamedUser> borrowed = Optional.empty();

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
    step.accept(value -> {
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

  /** Fails unless the log has a format whose rule differs, although the command is the same. */
  public void requireFormat(int format) {
    sync();
    if (!services.writer().hasFormat(format)) {
      throw ApiError.of(CommandWriter.UPGRADE_PENDING);
    }
  }

  /** Fails unless a mail server is configured. */
  public void requireMail() {
    if (!services.thisHost().mail()) {
      throw new ApiError(
          ErrorReason.MAIL_DISABLED,
          "this server sends no email: ask an operator to set mail.server");
    }
  }

  /** Fails unless the community has calendar addresses. Call {@link #sync} first. */
  public void requireCalendars() {
    if (services.settings().calendarsOff()) {
      throw new ApiError(
          ErrorReason.CALENDARS_OFF,
          "calendar addresses are off: ask an administrator to turn them on");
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
    NamedUser user = NamedUser.checked(rules(), field, name);
    firstNamed = Optional.of(firstNamed.orElse(user));
    return user;
  }

  /** Returns the user's account. Fails unless the caller may act as this user. */
  public PrivateAccount actAs(NamedUser user) {
    return beginActingAs(user).get();
  }

  /** Does the same without waiting: see {@link #begin}. */
  public Supplier<PrivateAccount> beginActingAs(NamedUser user) {
    if (!caller().mayActAs(user.name())) {
      borrowed = Optional.of(user);
    }
    return begin(then -> ReadBarrier.whenAdmitted(this, user, then));
  }

  /** Lets only this host's machine write for a user without a password: see {@link Rpc}. */
  void requireProof() {
    needsProof = true;
  }

  /**
   * Checks each write instead of the request, because only the write shows whether the caller acts
   * as a user, or as an administrator or a manager.
   */
  private void checkProof(Write write) {
    if (!needsProof || services.access().ownNamesOnly()) {
      return;
    }
    Optional<NamedUser> unproven =
        borrowed.or(() -> services.writer().unprovenUser(write.by(caller())).map(this::named));
    if (unproven.isPresent() && !unary.isFromOwnMachine()) {
      sync();
      actAs(unproven.get()); // An unknown user and one with a password have errors of their own.
      throw new ApiError(
          ErrorReason.PROOF_REQUIRED,
          "this can't be undone, and '{name}' has no password: use an operator's key, or call a"
              + " host from its own machine, without a proxy or another site's page",
          unproven.get().name());
    }
  }

  private NamedUser named(String user) {
    return firstNamed.filter(it -> it.name().equals(user)).orElse(new NamedUser("user", user));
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

  /** Also bounds every handler that reads again and retries after a conflict. */
  @Override
  public List<CommandResult> submitAll(Write write) {
    if (write.commands().isEmpty()) {
      return List.of();
    }
    checkProof(write);
    if (conflicts == CallError.CONFLICTS_MAX) {
      throw CallError.tooManyConflicts();
    }
    for (Command command : write.commands()) {
      if (services.thisHost().keyMode() == KeyMode.PUBLIC && PublicHosts.refuse(command)) {
        throw PublicHosts.REFUSAL;
      }
      if (!services.writer().isKnown(command)) {
        sync(); // The format may have risen a moment ago.
      }
    }
    List<CommandResult> results =
        await(then -> unary.submit(write, CommandResult.collect(write.commands().size(), then)));
    conflicts += results.stream().anyMatch(CommandResult::isConflict) ? 1 : 0;
    return results;
  }

  /**
   * Fails if a write that is sent later, or by another sender, would be too large for the caller.
   */
  public void checkSize(Write write) {
    services.writer().check(write.by(caller()));
  }

  /** Returns the newest index that this frontend has applied. */
  public long asOf() {
    return services.timeline().appliedIndex();
  }

  /** Returns the cluster's identity, for page tokens. */
  public long cluster() {
    return services.timeline().cluster();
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
  public CallTimer timer() {
    return unary.timer();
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

  /** Fails unless the token has a scope, for a need that the request alone does not show. */
  public void requireScope(TokenScope scope) {
    if (!caller().rights().allows(scope)) {
      throw ApiError.of(Refusals.missingScope(scope));
    }
  }
}
