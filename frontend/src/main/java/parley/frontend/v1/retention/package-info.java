/**
 * Deletes posts and messages after a number of days: see {@code design/contributors/background.md}.
 *
 * <p>Begin with {@code RetentionMethods}, which stores the rules. On the primary's frontend, {@code
 * RetentionWorker} deletes what has expired, and {@code ClockKeeper} measures the time.
 */
package parley.frontend.v1.retention;
