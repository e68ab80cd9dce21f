package parley.frontend.call;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import parley.log.TokenScope;

/**
 * How the calls of one method get in, as {@link ServiceBuilder} was told.
 *
 * @param audience returns the audience for a request; takes null for a stream
 * @param scopes returns all scopes that a token needs for a request; takes null for a stream
 * @param impliesGroups whether a call sees groups without asking for them
 * @param hasSignIn whether the method's clients can sign in
 */
record Door(
    Turn turn,
    Function<Object, Audience> audience,
    Function<Object, List<TokenScope>> scopes,
    boolean impliesGroups,
    boolean hasSignIn) {

  /** Returns a refusal as the method's clients know it. */
  Status worded(Status refusal) {
    return hasSignIn || refusal.getCode() != Status.Code.UNAUTHENTICATED
        ? refusal
        : Status.PERMISSION_DENIED.withDescription(refusal.getDescription());
  }

  /** Reads a call's headers. The clients of {@code hw2} cannot ask for groups. */
  Credentials credentials(Metadata headers, Attributes transport) {
    Credentials sent = Credentials.of(headers, transport);
    if (impliesGroups) {
      return sent.withGroups();
    }
    return hasSignIn
        ? sent
        : new Credentials(sent.authorization(), false, Optional.empty(), sent.isForwarded());
  }
}
