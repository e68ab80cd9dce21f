package parley.frontend.v1.factors;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CommandResult;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.proto.records.StoredFactors;
import parley.proto.v1.SecondFactors;

/**
 * A user's second factors as of one read, perhaps with changes that are not saved yet.
 *
 * @param codeSecret see {@link Command.SetSecondFactors}
 */
record Factors(String user, PrivateAccount account, StoredFactors stored, ByteString codeSecret) {
  static Factors of(String user, PrivateAccount account) {
    PrivateAccount.SecondFactors read = account.secondFactors();
    return new Factors(user, account, decode(read.factors()), read.codeSecret());
  }

  /** A value can only be damaged by its erasure. It is outdated then, so saving it fails. */
  private static StoredFactors decode(ByteString value) {
    try {
      return StoredFactors.parseFrom(value);
    } catch (InvalidProtocolBufferException e) {
      return StoredFactors.getDefaultInstance();
    }
  }

  Factors with(UnaryOperator<StoredFactors.Builder> change) {
    return new Factors(user, account, change.apply(stored.toBuilder()).build(), codeSecret);
  }

  Factors withCodeSecret(ByteString secret) {
    return new Factors(user, account, stored, secret);
  }

  /** Returns whether only recovery codes are left, which are no factor by themselves. */
  boolean isEmpty() {
    return codeSecret.isEmpty() && stored.getPasskeysCount() == 0;
  }

  SecondFactors.Authenticator authenticator() {
    if (codeSecret.isEmpty()) {
      return SecondFactors.Authenticator.OFF;
    }
    return Secrets.isIntact(codeSecret)
        ? SecondFactors.Authenticator.ON
        : SecondFactors.Authenticator.LOST_IN_RESTORE;
  }

  /** Finds the position of a passkey by its credential id in base64url. */
  OptionalInt passkey(String id) {
    return IntStream.range(0, stored.getPasskeysCount())
        .filter(at -> WebAuthn.id(stored.getPasskeys(at)).equals(id))
        .findFirst();
  }

  /**
   * Saves the factors, and waits until reads reflect them. Returns the command's index; empty if
   * the account has changed since it was read.
   */
  OptionalLong save(Call call) {
    return save(call, account.secondFactors().operatorOnly());
  }

  OptionalLong save(Call call, boolean operatorOnly) {
    long replaces = account.secondFactors().index();
    Command command =
        isEmpty()
            ? new Command.RemoveSecondFactors(user, replaces)
            : new Command.SetSecondFactors(
                user, stored.toByteString(), codeSecret, operatorOnly, replaces);
    call.services().checkFits("passkey", call.caller(), command);
    // A user who signs in has no token yet, and may be suspended.
    CommandResult result =
        isEmpty() ? call.submit(command) : call.submitAsFrontend(GroupRef.NONE, command);
    call.sync();
    return result.check(
            Outcome.OUT_OF_SEQUENCE,
            Outcome.NOT_FOLLOWING,
            Outcome.ALREADY_LINKED,
            Outcome.INVALID_USER)
        ? OptionalLong.of(result.index())
        : OptionalLong.empty();
  }
}
