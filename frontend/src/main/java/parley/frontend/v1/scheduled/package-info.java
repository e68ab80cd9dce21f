/** Scheduled posts and the ends of polls: see {@code design/contributors/features.md}. */
package parley.frontend.v1.scheduled;
