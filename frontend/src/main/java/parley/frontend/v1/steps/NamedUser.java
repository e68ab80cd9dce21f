package parley.frontend.v1.steps;

import com.google.common.primitives.Ints;
import java.util.Optional;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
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

  /**
   * Reads a user whom a request names, or else identifies by an id from 1. The name is then one
   * that no user can have.
   */
  public static NamedUser checked(InputRules rules, String field, String name, long id) {
    if (!name.isEmpty() || id == 0) {
      return checked(rules, field, name);
    }
    if (id < 0) {
      throw new InvalidInput(field + "_id", "the %s_id is %d; ids start at 1".formatted(field, id));
    }
    return new NamedUser(field + "_id", "#" + id);
  }

  /** Returns the id, from 0, of a user who is identified by it. */
  public Optional<Integer> id() {
    return isId()
        ? Optional.of(Ints.saturatedCast(Long.parseLong(asWritten()) - 1))
        : Optional.empty();
  }

  /** Returns the name or the id, as the request has it. */
  String asWritten() {
    return isId() ? name.substring(1) : name;
  }

  private boolean isId() {
    return field.endsWith("_id");
  }

  /** Fails if a replica has not found this user. */
  public void requireKnown(boolean isUnknown) {
    if (isUnknown) {
      throw CallError.noUser(this);
    }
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
