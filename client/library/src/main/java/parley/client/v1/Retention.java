package parley.client.v1;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Has posts and messages deleted after a number of days. Pinned posts and open polls stay.
 * Thread-safe.
 *
 * <p>A {@code group} is the name of a group, or empty for the community. All calls but {@link
 * #rules} are for administrators.
 */
public interface Retention {

  /** Why nothing is deleted until an administrator resumes retention. */
  enum Suspension {
    /** The cluster's time has jumped, or the cluster was down for more than a day. */
    CLOCK_JUMP,

    /** The cluster was restored, so its rules and pins may be outdated. */
    RESTORE
  }

  /**
   * @param days 0 if the rule is off
   * @param pendingDays the shorter rule that waits; 0 for none
   * @param pendingMinutes about how long it still waits
   */
  record Rule(int days, int pendingDays, int pendingMinutes) {}

  /**
   * The rules that apply in a group or in the community. If both are on, the shorter one counts.
   *
   * @param group empty for the community
   */
  record Rules(Rule community, Optional<Rule> group, Optional<Suspension> suspension) {}

  /**
   * The totals that a rule would delete if it applied now.
   *
   * @param pinnedPosts the posts that are as old, but stay
   * @param incomplete whether the numbers are only lower bounds
   * @param now the cluster's time
   */
  record Preview(
      long posts, long messages, long files, long pinnedPosts, boolean incomplete, Instant now) {}

  /**
   * The deletion of a user or a group that waits seven days.
   *
   * @param erasing whether it can no longer be undone
   * @param paused whether it also waits for {@link Retention#resume}
   */
  record PendingDeletion(
      String name, boolean group, String by, int pendingMinutes, boolean erasing, boolean paused) {}

  /** Reads the rules. Anybody may ask for those of the community. */
  CompletableFuture<Rules> rules(String group);

  /** Counts what is already older than so many days. */
  CompletableFuture<Preview> preview(String group, int days);

  /**
   * Sets a rule. Turning it on or shortening it waits a day; setting the present number of days
   * withdraws that change.
   *
   * @param days up to 36,500; 0 turns the rule off
   */
  CompletableFuture<Rules> set(String group, int days);

  /** Ends a suspension, if there is one. */
  CompletableFuture<Rules> resume();

  /**
   * Suspends another user's account, and erases it after seven days. Unlike {@link
   * ParleyClient#deleteUser}, it fails for an unknown user.
   */
  default CompletableFuture<Void> deleteUserLater(String name) {
    throw new UnsupportedOperationException("this community has no pending deletions");
  }

  /** Lists the pending deletions, oldest first. */
  default CompletableFuture<Page<PendingDeletion>> pendingDeletions(PageRequest page) {
    throw new UnsupportedOperationException("this community has no pending deletions");
  }

  /** Keeps a user or a group. Completes with false if its deletion was not pending. */
  default CompletableFuture<Boolean> undoDeletion(String name) {
    throw new UnsupportedOperationException("this community has no pending deletions");
  }
}
