package parley.frontend.call;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.util.function.UnaryOperator;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Reader;
import parley.log.Entry;
import parley.log.Standing;
import parley.log.TokenRights;
import parley.proto.v1.ErrorReason;

/** The authenticated identity behind a call. */
public sealed interface Principal {
  /** A caller that has shown no identity. */
  Principal ANYBODY = new Anybody("");

  /** A caller with the host's operator key, which may do everything in any name. */
  Principal OPERATOR = new Operator();

  /**
   * Returns a caller that can send an entry again with the same proof. It is fit only for writes,
   * because only the log checks whether that proof still holds.
   */
  static Principal behind(Entry entry) {
    long token = entry.precondition().token();
    if (token == 0) {
      return entry.authenticated() ? OPERATOR : ANYBODY;
    }
    return new SignedIn(
        entry.sender(),
        ByteString.EMPTY,
        new TokenLease(token, Long.MAX_VALUE),
        TokenRights.WHOLE,
        Standing.MEMBER,
        false,
        SecondFactorStatus.EXEMPT);
  }

  /** Returns whether the caller has authenticated as this user, or may do all that the user may. */
  boolean mayActAs(String user);

  /**
   * Returns whether the caller has shown a token of this very user. Only this opens the user's
   * talks. An operator's key does not, although it may act in any name.
   */
  boolean proves(String user);

  /** Returns the limits of the caller's token. Callers without a token have no such limits. */
  TokenRights rights();

  /** Returns whether the caller may read in a closed community. */
  boolean isMember();

  /** Returns whether the caller has the rights of an administrator or an operator. */
  boolean administers();

  /**
   * Does the same, but also counts an administrator's scoped token. That may do only what apps
   * offer: announce, delete posts, and show reports in notifications.
   */
  boolean moderates();

  /**
   * Returns whether the caller must add a second factor. Until then, it has no administrator's
   * rights, and the {@link Gate} refuses its calls for members.
   */
  boolean needsSecondFactor();

  /** Returns whether the caller has shown a user's token, and has asked for groups. */
  boolean readsGroups();

  /** Returns the same caller after asking for groups, which changes only a signed-in user. */
  Principal withGroups();

  /**
   * Returns who reads posts and users with this identity.
   *
   * @param onRefused see {@link Reader}
   */
  Reader reader(Runnable onRefused);

  /** Returns the error for an action in the name of a user that was not allowed. */
  Status refusal(String user);

  /** A caller without a user's token. Defaults in Principal could deadlock its initialization. */
  sealed interface WithoutToken extends Principal {
    @Override
    default TokenRights rights() {
      return TokenRights.WHOLE;
    }

    @Override
    default boolean moderates() {
      return administers();
    }

    @Override
    default boolean proves(String user) {
      return false;
    }

    @Override
    default boolean needsSecondFactor() {
      return false;
    }

    @Override
    default boolean readsGroups() {
      return false;
    }

    @Override
    default Principal withGroups() {
      return this;
    }
  }

  /**
   * A caller that has shown no valid identity.
   *
   * @param why what is wrong with the identity that it has shown; empty if it has shown none
   */
  record Anybody(String why) implements WithoutToken {
    @Override
    public boolean mayActAs(String user) {
      return false;
    }

    @Override
    public boolean isMember() {
      return false;
    }

    @Override
    public boolean administers() {
      return false;
    }

    @Override
    public Reader reader(Runnable onRefused) {
      return Reader.of("", onRefused);
    }

    @Override
    public Status refusal(String user) {
      return Refusals.stranger(why, "sign in as '{name}' to do this", user);
    }
  }

  /** An operator of this host. */
  record Operator() implements WithoutToken {
    @Override
    public boolean mayActAs(String user) {
      return true;
    }

    @Override
    public boolean isMember() {
      return true;
    }

    @Override
    public boolean administers() {
      return true;
    }

    @Override
    public Reader reader(Runnable onRefused) {
      return Reader.HOST;
    }

    @Override
    public Status refusal(String user) {
      return Refusals.nobodyActsAs(user);
    }
  }

  /**
   * A user who is signed in.
   *
   * @param token the digest of the token
   * @param standing never that of a suspended user, who has no tokens
   */
  record SignedIn(
      String name,
      ByteString token,
      TokenLease lease,
      TokenRights rights,
      Standing standing,
      boolean readsGroups,
      SecondFactorStatus secondFactor)
      implements Principal {
    /**
     * Creates a user for a frontend's own work, which needs no second factor, and never expires.
     */
    public SignedIn(String name, ByteString token, Standing standing) {
      this(
          name,
          token,
          TokenLease.NONE,
          TokenRights.WHOLE,
          standing,
          false,
          SecondFactorStatus.EXEMPT);
    }

    /** Returns whether a user whom the {@link Gate} has admitted is staff or an administrator. */
    public boolean isOfficial() {
      return secondFactor.isStaff() || moderates();
    }

    /** Returns whether an entry has its authority from this very token. */
    public boolean hasSent(Entry entry) {
      return entry.precondition().token() == lease.index;
    }

    SignedIn with(Standing other) {
      return new SignedIn(name, token, lease, rights, other, readsGroups, secondFactor);
    }

    SignedIn with(UnaryOperator<SecondFactorStatus> change) {
      return new SignedIn(
          name, token, lease, rights, standing, readsGroups, change.apply(secondFactor));
    }

    @Override
    public SignedIn withGroups() {
      return new SignedIn(name, token, lease, rights, standing, true, secondFactor);
    }

    @Override
    public boolean mayActAs(String user) {
      return name.equals(user);
    }

    @Override
    public boolean proves(String user) {
      return name.equals(user);
    }

    @Override
    public boolean isMember() {
      return standing.isMember();
    }

    @Override
    public boolean administers() {
      return moderates() && rights.isWhole();
    }

    @Override
    public boolean moderates() {
      return standing == Standing.ADMINISTRATOR && !needsSecondFactor();
    }

    @Override
    public boolean needsSecondFactor() {
      return secondFactor.blocks(standing);
    }

    @Override
    public Reader reader(Runnable onRefused) {
      Reader reader = Reader.of(name, onRefused).limitedTo(rights);
      return readsGroups ? reader.withGroups() : reader;
    }

    @Override
    public Status refusal(String user) {
      if (name.equals(user)) {
        return isMember() ? new Anybody(Refusals.TOKEN_ENDED).refusal(user) : Refusals.WAITING;
      }
      return new ApiError(
              ErrorReason.WRONG_USER,
              "you are signed in as '{caller}'; sign in as '{name}' to do this",
              name,
              user)
          .status();
    }
  }
}
