package parley.frontend.call;

import io.grpc.Status;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import parley.frontend.delivery.AccessListener;
import parley.frontend.delivery.AppliedTimeline;
import parley.frontend.error.Requester;
import parley.frontend.timing.Wait;
import parley.log.Standing;
import parley.log.TokenDigest;
import parley.log.TokenRights;
import parley.log.TokenScope;

/**
 * Lets each call of each interface through to its method, or refuses it. It remembers the calls
 * that it has let in, and ends them when their callers are out. Owned by the loop.
 *
 * <p>Example: Carol is suspended at index 900 ({@code AccessEndsTest}).
 *
 * <ol>
 *   <li>The state machine takes her tokens away. From 900 on, no command of hers takes effect.
 *   <li>This frontend applies index 900, perhaps much later. The gate ends her streams and waiting
 *       calls before index 901 is applied. So she gets no post behind 900.
 *   <li>Until then, a replica may be ahead of this frontend, and would show newer names. But each
 *       question names its caller, so the replica refuses.
 * </ol>
 *
 * <p>Signing out, deleting a user and closing the community work the same way. So does the
 * requirement of a second factor, except that only frontends enforce it ({@code
 * StaffSecondFactorTest}).
 */
public final class Gate implements AccessListener {
  private final AppliedTimeline timeline;
  private final AccessControl access;

  /** The calls that are in, by the user who has signed in. The empty name has all others. */
  private final Map<String, Set<Pass>> passes = new HashMap<>();

  /** The calls that have come before the gate {@link #isReady}, each with its next step. */
  private final Map<Entrant, Runnable> early = new LinkedHashMap<>();

  /** The place of a call that was let in. */
  final class Pass {
    private final String user;
    private final Audience audience;
    private final Entrant call;
    private Principal principal;

    /** See {@link PendingCall#isConfirmed}. */
    final boolean isConfirmed;

    private Pass(Principal principal, Audience audience, Entrant call, boolean isConfirmed) {
      this.isConfirmed = isConfirmed;
      this.user = principal instanceof Principal.SignedIn caller ? caller.name() : "";
      this.principal = principal;
      this.audience = audience;
      this.call = call;
    }

    /** Returns the caller, with its rights as of the newest applied index. */
    Principal principal() {
      return principal;
    }

    /** Gives the place back, because the call has ended. */
    void leave() {
      passes.computeIfPresent(user, (u, all) -> all.remove(this) && all.isEmpty() ? null : all);
    }

    /**
     * Ends the call. Calls that people without a standing may make go on, because they show
     * nothing. So a user who deletes the account learns that it is done.
     */
    private void end(Status why) {
      if (needsMember(audience)) {
        call.onShutOut(why);
      }
    }

    private void shutOut() {
      principal = new Principal.Anybody(Refusals.TOKEN_ENDED);
      end(refusal(principal, audience).orElse(principal.refusal(user)));
    }

    private void update(UnaryOperator<Principal.SignedIn> change) {
      if (principal instanceof Principal.SignedIn caller) {
        principal = change.apply(caller);
      }
      refusal(principal, audience).ifPresent(this::end);
    }
  }

  /** A call at the gate. It is pending while it waits there. */
  interface Entrant extends Requester {

    /** The call is let in. It must {@linkplain Pass#leave leave} when it ends. */
    void onAdmitted(Pass pass);

    /** The call is not let in. */
    void onRefused(Principal principal, Status why);

    /** The call was let in, and its caller has lost that right. */
    void onShutOut(Status why);

    /** See {@link StreamHandler#hasEntered}. */
    boolean hasEntered();
  }

  /** Creates the gate, which follows the changes on this timeline. */
  public Gate(AppliedTimeline timeline, AccessControl access) {
    this.timeline = timeline;
    this.access = access;
    timeline.onAccess(this);
    timeline.whenApplied(0, this::admitEarly);
  }

  /** Drops early calls that have ended. Call it regularly. */
  public void dropUnwanted() {
    early.keySet().removeIf(call -> !call.isPending());
  }

  private void admitEarly() {
    early.forEach((call, admit) -> {
      if (call.isPending()) {
        call.guard(admit);
      }
    });
    early.clear();
  }

  /** Returns whether this frontend knows who may read. Until then, calls wait at the gate. */
  boolean isReady() {
    return timeline.isStarted();
  }

  /**
   * Lets a call in, or refuses it. A refusal includes everything that was committed before the
   * call. So a user who was approved a moment ago gets in at every frontend.
   *
   * <p>Programs that watch the cluster do not wait until the gate {@link #isReady}.
   *
   * @param request null for a stream
   */
  void admit(Credentials credentials, Door door, Object request, Entrant call) {
    if (!isReady() && door.turn() != Turn.BESIDE_OTHERS) {
      early.put(
          call, call.timer().during(Wait.PRIMARY, () -> admit(credentials, door, request, call)));
      return;
    }
    Audience audience = door.audience().apply(request);
    List<TokenScope> scopes = door.scopes().apply(request);
    Function<Principal, Optional<Status>> check =
        found -> missingScope(found, scopes, credentials).or(() -> refusal(found, audience));
    AccessControl.Identified decide =
        (found, isConfirmed) ->
            check
                .apply(found)
                .ifPresentOrElse(
                    why -> call.onRefused(found, why), () -> enter(found, audience, call, true));
    access.identify(
        credentials,
        call,
        (found, isConfirmed) -> {
          if (check.apply(found).isEmpty()) {
            enter(found, audience, call, isConfirmed);
          } else {
            access.whenCurrent(call, () -> access.identify(credentials, call, decide));
          }
        });
  }

  /** A token's scopes never change, so a call that is in needs no further check. */
  private static Optional<Status> missingScope(
      Principal principal, List<TokenScope> ofCall, Credentials credentials) {
    TokenRights rights = principal.rights();
    if (rights.isWhole()) {
      return Optional.empty();
    }
    credentials.route().ifPresent(route -> route.setRights(rights));
    return credentials.route().map(route -> route.inPlaceOf(ofCall)).orElse(ofCall).stream()
        .filter(scope -> !rights.allows(scope))
        .findFirst()
        .map(Refusals::missingScope);
  }

  private void enter(Principal principal, Audience audience, Entrant call, boolean isConfirmed) {
    Pass pass = new Pass(principal, audience, call, isConfirmed);
    passes.computeIfAbsent(pass.user, user -> new LinkedHashSet<>()).add(pass);
    call.onAdmitted(pass);
  }

  private static boolean needsMember(Audience audience) {
    return audience == Audience.MEMBERS || audience == Audience.ADMINISTRATORS;
  }

  private Optional<Status> refusal(Principal principal, Audience audience) {
    if (principal.needsSecondFactor() && needsMember(audience)) {
      return Optional.of(Refusals.SECOND_FACTOR_SETUP);
    }
    boolean isIn =
        switch (audience) {
          case ANYBODY -> true;
          case SIGNED_IN -> access.mayRead(principal) || principal instanceof Principal.SignedIn;
          case MEMBERS, ADMINISTRATORS -> access.mayRead(principal);
        };
    if (!isIn) {
      return Optional.of(Refusals.notMember(principal));
    } else if (audience != Audience.ADMINISTRATORS) {
      return Optional.empty();
    }
    return principal.moderates()
        ? Optional.empty()
        : Optional.of(Refusals.notAdministrator(principal));
  }

  @Override
  public void onAccountChanged(String user, boolean hasNewPassword) {}

  /** So a call that began after a sign-out is out before its read barrier lets it continue. */
  @Override
  public void onTokensRevoked(String user, Predicate<TokenDigest> revoked) {
    for (Pass pass : passesOf(user)) {
      if (!pass.call.hasEntered()
          && pass.principal instanceof Principal.SignedIn caller
          && revoked.test(new TokenDigest(caller.token()))) {
        pass.shutOut();
      }
    }
  }

  @Override
  public void onStandingChanged(String user, Standing standing) {
    if (standing == Standing.SUSPENDED) {
      passesOf(user).forEach(Pass::shutOut);
      return;
    }
    passesOf(user).forEach(pass -> pass.update(caller -> caller.with(standing)));
  }

  @Override
  public void onStaffChanged(String user, boolean isStaff) {
    update(passesOf(user), status -> status.withStaff(isStaff));
  }

  @Override
  public void onSecondFactorsChanged(String user, boolean hasAny) {
    update(passesOf(user), status -> status.withFactor(hasAny));
  }

  @Override
  public void onUserRemoved(String user) {
    passesOf(user).forEach(Pass::shutOut);
  }

  @Override
  public void onSettingsChanged() {
    update(
        passes.values().stream().flatMap(Set::stream).toList(),
        status -> status.withRequired(access.staffNeedSecondFactor()));
  }

  private static void update(List<Pass> some, UnaryOperator<SecondFactorStatus> change) {
    some.forEach(pass -> pass.update(caller -> caller.with(change)));
  }

  private List<Pass> passesOf(String user) {
    return List.copyOf(passes.getOrDefault(user, Set.of()));
  }
}
