package parley.frontend.call;

import parley.frontend.replicas.PrivateAccount;
import parley.log.CommunitySettings;
import parley.log.Standing;

/**
 * The facts that decide, with the standing, whether a user must add a second factor. A {@link
 * Principal} carries them, so the decision needs no question to a replica.
 *
 * @param isRequired whether the community requires one of administrators and staff
 * @param hasFactor whether the user has one, or uses single sign-on
 */
public record SecondFactorStatus(boolean isRequired, boolean isStaff, boolean hasFactor) {
  /** For a principal that the gate has not admitted, so that the requirement does not apply. */
  static final SecondFactorStatus EXEMPT = new SecondFactorStatus(false, false, false);

  static SecondFactorStatus of(PrivateAccount account, boolean isRequired) {
    return new SecondFactorStatus(
        isRequired, account.reply().getStaff(), account.hasSecondFactor() || account.isLinked());
  }

  /** Returns whether the owner of an account must add a second factor. */
  public static boolean blocks(PrivateAccount account, CommunitySettings settings) {
    return of(account, settings.staffNeedSecondFactor()).blocks(account.standing());
  }

  boolean blocks(Standing standing) {
    return isRequired && !hasFactor && (isStaff || standing == Standing.ADMINISTRATOR);
  }

  SecondFactorStatus withRequired(boolean required) {
    return new SecondFactorStatus(required, isStaff, hasFactor);
  }

  SecondFactorStatus withStaff(boolean staff) {
    return new SecondFactorStatus(isRequired, staff, hasFactor);
  }

  SecondFactorStatus withFactor(boolean factor) {
    return new SecondFactorStatus(isRequired, isStaff, factor);
  }
}
