package parley.frontend.call;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import parley.frontend.replicas.Reader;

/** The authenticated identity behind a call. */
public sealed interface Principal {
  /** A caller that has shown no identity. */
  Principal ANYBODY = new Anybody("");

  /** A caller with the host's operator key, which may do everything in any name. */
  Principal OPERATOR = new Operator();

  /** Returns whether the caller has authenticated as this user, or may do all that the user may. */
  boolean mayActAs(String user);

  /** Returns who reads posts and users with this identity. */
  Reader reader();

  /** Returns the error for an action in the name of a user who has a password. */
  Status refusal(String user);

  /**
   * A caller that has shown no valid identity.
   *
   * @param why what is wrong with the identity that it has shown; empty if it has shown none
   */
  record Anybody(String why) implements Principal {
    @Override
    public boolean mayActAs(String user) {
      return false;
    }

    @Override
    public Reader reader() {
      return Reader.STRANGER;
    }

    @Override
    public Status refusal(String user) {
      return Status.UNAUTHENTICATED.withDescription(
          (why.isEmpty() ? "" : why + "; ")
              + "sign in as %s to do this".formatted(InputRules.shown(user)));
    }
  }

  /** An operator of this host. */
  record Operator() implements Principal {
    @Override
    public boolean mayActAs(String user) {
      return true;
    }

    @Override
    public Reader reader() {
      return Reader.HOST;
    }

    @Override
    public Status refusal(String user) {
      throw new IllegalStateException("an operator may do everything");
    }
  }

  /**
   * A user who is signed in.
   *
   * @param token the digest of the token
   * @param expiresMs when the token ends, in cluster time
   */
  record SignedIn(String name, ByteString token, long expiresMs) implements Principal {
    @Override
    public boolean mayActAs(String user) {
      return name.equals(user);
    }

    @Override
    public Reader reader() {
      return Reader.of(name);
    }

    @Override
    public Status refusal(String user) {
      return Status.PERMISSION_DENIED.withDescription(
          "you are signed in as %s; sign in as %s to do this"
              .formatted(InputRules.shown(name), InputRules.shown(user)));
    }
  }
}
