package parley.log;

import parley.proto.store.Policy;

/**
 * Decides whom a post's reply or quote policy admits. Policies and mentions are erasable, so no
 * outcome in the log depends on this.
 */
public final class PolicyRule {
  private PolicyRule() {}

  /** Judges a user who may read the post. */
  public static boolean admits(
      Policy policy, boolean isAuthor, boolean isMentioned, boolean isFollower) {
    return isAuthor
        || switch (policy) {
          case EVERYBODY -> true;
          case MENTIONED -> isMentioned;
          case FOLLOWERS -> isFollower;
          case NOBODY, UNRECOGNIZED -> false;
        };
  }
}
