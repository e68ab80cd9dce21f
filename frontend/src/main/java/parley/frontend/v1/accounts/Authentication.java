package parley.frontend.v1.accounts;

import java.util.function.Consumer;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.factors.SecondFactorCheck;
import parley.frontend.v1.steps.Call;
import parley.proto.v1.SignInRequest;

/**
 * Checks all that a caller without a token must show to count as a user: the password and any
 * second factor, or a passkey alone. Only blocking handlers call it.
 */
record Authentication(Passwords passwords) {
  /**
   * Returns the proven user, or throws an {@link ApiError}.
   *
   * @param admit throws for an account that can't do what the caller wants. After a password, it
   *     runs first, so that no recovery code is used up in vain
   */
  SecondFactorCheck.Proven verify(
      Call call, SignInRequest request, Consumer<PrivateAccount> admit) {
    SecondFactorCheck.checkSizes(request.getCode(), request.getTicket(), request.getPasskey());
    SecondFactorCheck factors = new SecondFactorCheck(passwords);
    if (request.getPassword().isEmpty()
        && request.getTicket().isEmpty()
        && !request.getPasskey().isEmpty()) {
      call.sync();
      SecondFactorCheck.Proven proven =
          factors.passkeyAlone(call, request.getName(), request.getPasskey());
      admit.accept(proven.account());
      return proven;
    }
    String name = call.user("name", request.getName()).name();
    String password = request.getPassword();
    boolean hasTicket = !request.getTicket().isEmpty();
    if (hasTicket) {
      call.sync();
      password = SecondFactorCheck.passwordIn(call, name, request.getTicket());
    }
    Passwords.checkGiven("password", password);
    PrivateAccount account =
        passwords
            .verify(call, name, password)
            .orElseThrow(() -> hasTicket ? SecondFactorCheck.EXPIRED : SignInMethods.WRONG);
    admit.accept(account);
    return factors.afterPassword(
        call, account, request.toBuilder().setPassword(Passwords.shorten(password)).build());
  }
}
