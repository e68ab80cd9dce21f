package parley.frontend.delivery;

import parley.log.Standing;

/**
 * Learns of each change that decides who may read and act, before the next event is delivered.
 * Called on the loop.
 */
public interface AccessListener {

  /** See {@link TimelineEvent.AccountChanged}. */
  void onAccountChanged(String user, boolean hasNewPassword);

  /** A user has this standing from now on. */
  void onStandingChanged(String user, Standing standing);

  /** A user was removed, with all tokens. */
  void onUserRemoved(String user);

  /** {@link AppliedTimeline#settings} has changed. */
  void onSettingsChanged();
}
