package parley.frontend.v1.steps;

import java.util.function.Consumer;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.replicas.ReplicaCallback;
import parley.proto.v1.ErrorReason;

/**
 * A user whom a request names. Each error about this user then names the field, too.
 *
 * @param field the field's path in the request, such as {@code opening.author}
 */
public record NamedUser(String field, String name) {
  /** For requests that name no user, so that no error can mention one. */
  public static final NamedUser NOBODY = new NamedUser("", "");

  /**
   * Reads a name from a request.
   *
   * @throws InvalidInput if no user can have the name
   */
  public static NamedUser checked(InputRules rules, String field, String name) {
    rules.checkAsked(field, name);
    return new NamedUser(field, name);
  }

  /** Creates a callback for a replica's answer. It ends the call if this user does not exist. */
  public <T> ReplicaCallback<T> callback(PendingCall call, Consumer<T> then) {
    return new ReplicaCallback<>(call::isPending, then, () -> call.fail(CallError.noUser(this)));
  }

  /**
   * Refuses a request that names this user twice.
   *
   * @param verb what users can't do to themselves
   */
  public void checkDiffers(NamedUser other, String verb) {
    if (name.equals(other.name)) {
      throw new InvalidInput(
          other.field,
          ErrorReason.SELF_NOT_ALLOWED,
          "{} and {} are both '{name}'; users can't {} themselves",
          field,
          other.field,
          name,
          verb);
    }
  }
}
