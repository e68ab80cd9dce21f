/** Scheduled posts and the ends of polls: see {@code design/scheduled.md}. */
package parley.frontend.v1.scheduled;
