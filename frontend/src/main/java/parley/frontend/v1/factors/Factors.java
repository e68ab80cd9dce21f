package parley.frontend.v1.factors;

import com.google.protobuf.ByteString;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Write;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.steps.Call;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.StoredValues;
import parley.proto.records.FactorUsage;
import parley.proto.records.StoredFactors;
import parley.proto.store.SetSecondFactors;
import parley.proto.v1.SecondFactors;

/**
 * A user's second factors as of one read, perhaps with changes that are not saved yet.
 *
 * @param codeSecret see {@link Command.SetSecondFactors}
 */
record Factors(
    String user,
    PrivateAccount account,
    StoredFactors stored,
    FactorUsage usage,
    ByteString codeSecret) {
  /** Factors that were replaced while a backup ran are zeros in it. None of them works then. */
  static Factors of(String user, PrivateAccount account) {
    SetSecondFactors read = account.reply().getSecondFactors();
    return new Factors(
        user,
        account,
        StoredValues.decode(StoredFactors.parser(), read.getFactors()),
        StoredValues.decode(FactorUsage.parser(), read.getUsage()),
        read.getCodeSecret());
  }

  Factors with(UnaryOperator<StoredFactors.Builder> change) {
    return new Factors(user, account, change.apply(stored.toBuilder()).build(), usage, codeSecret);
  }

  Factors withUsage(UnaryOperator<FactorUsage.Builder> change) {
    return new Factors(user, account, stored, change.apply(usage.toBuilder()).build(), codeSecret);
  }

  Factors withCodeSecret(ByteString secret) {
    return new Factors(user, account, stored, usage, secret);
  }

  int recoveryCodesLeft() {
    return isEmpty()
        ? 0
        : Math.max(0, stored.getRecoveryCodesCount() - usage.getUsedRecoveryCodesCount());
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
    SetSecondFactors read = account.reply().getSecondFactors();
    if (isEmpty()) {
      return saved(
          call,
          call.submit(
              new Command.RemoveSecondFactors(user, account.reply().getSecondFactorsIndex())));
    }
    Command set = command(read.getOperatorOnly());
    call.checkSize(Write.of(set).sizedBy("passkey"));
    return saved(call, call.submit(Write.of(set).byFrontend()));
  }

  /** Does the same for the usage alone. It needs no token, and works during a suspension. */
  OptionalLong saveUsage(Call call) {
    Command use =
        new Command.UseSecondFactors(
            user, usage.toByteString(), account.reply().getSecondFactorsIndex());
    return saved(call, call.submit(Write.of(use).byFrontend()));
  }

  /** Does the same, and keeps administrators from removing the factors. */
  OptionalLong saveForOperatorOnly(Call call) {
    return saved(call, call.submit(Write.of(command(true)).byFrontend()));
  }

  private Command command(boolean operatorOnly) {
    return new Command.SetSecondFactors(
        user,
        stored.toByteString(),
        codeSecret,
        operatorOnly,
        account.reply().getSecondFactorsIndex(),
        usage.toByteString());
  }

  private static OptionalLong saved(Call call, CommandResult result) {
    call.sync();
    return result.checkOrConflict(Outcome.ALREADY_LINKED, Outcome.INVALID_USER)
        ? OptionalLong.of(result.index())
        : OptionalLong.empty();
  }
}
