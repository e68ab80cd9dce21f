package parley.frontend.delivery;

import java.util.function.Predicate;
import parley.log.Standing;
import parley.log.TokenDigest;

/**
 * Learns of each change that decides who may read and act, before the next event is delivered.
 * Called on the loop.
 */
public interface AccessListener {

  /** See {@link TimelineEvent.AccountChanged}. */
  default void onAccountChanged(String user, boolean hasNewPassword) {}

  /** See {@link TimelineEvent.AccountChanged#revokes}. */
  default void onTokensRevoked(String user, Predicate<TokenDigest> revoked) {}

  /** A user has this standing from now on. */
  default void onStandingChanged(String user, Standing standing) {}

  /** See {@link TimelineEvent.StaffChanged}. */
  default void onStaffChanged(String user, boolean isStaff) {}

  /** See {@link TimelineEvent.SecondFactorsChanged}. */
  default void onSecondFactorsChanged(String user, boolean hasAny) {}

  /** A user was removed, with all tokens. */
  default void onUserRemoved(String user) {}

  /** {@link AppliedTimeline#settings} has changed. */
  default void onSettingsChanged() {}

  /** See {@link TimelineEvent.SignOutAdvanced}. */
  default void onSignOutAdvanced() {}
}
