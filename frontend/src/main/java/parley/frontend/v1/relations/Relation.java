package parley.frontend.v1.relations;

import java.util.Optional;
import parley.frontend.call.CommandResult;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.log.Command;
import parley.log.Outcome;
import parley.proto.store.Profile;

/** A follow, mute or block between two users. For a blocked user, the other one does not exist. */
record Relation(Call call, NamedUser user, NamedUser other) {
  /** Refuses a relation of a user with the same user: see {@link NamedUser#checkDiffers}. */
  static Relation of(Call call, NamedUser user, String verb, NamedUser other) {
    user.checkDiffers(other, verb);
    return new Relation(call, user, other);
  }

  /** Begins the relation. Returns false if it was so before. */
  boolean begin(Command command) {
    return submit(command).check();
  }

  /** Ends the relation or a request for it. Returns false if there was none. */
  boolean end(Command command) {
    boolean changed = submit(command).check();
    if (!changed) {
      requireOther();
    }
    return changed;
  }

  /** Submits a command, and fails if one of the users does not exist or is blocked. */
  CommandResult submit(Command command) {
    CommandResult sent = call.submit(command);
    if (sent.is(Outcome.INVALID_USER)) {
      call.requireExisting(user);
      // Only a user who blocks learns of the block.
      throw findOther().filter(Profile::getBlockedByViewer).isPresent()
          ? CallError.blocked(other)
          : CallError.noUser(other);
    }
    return sent;
  }

  /** Fails unless the other user exists for this one. The log's outcomes ignore most blocks. */
  Profile requireOther() {
    call.sync();
    Optional<Profile> found = findOther();
    if (found.isEmpty()) {
      call.actAs(user);
      throw CallError.noUser(other);
    }
    return found.get();
  }

  /** Reads the other user as this one sees them. */
  Optional<Profile> findOther() {
    return call.profile(call.readerAs(user.name()), other.name(), user.name());
  }
}
