/** Counts and times calls, and explains the slow ones. Begin with {@code CallTimer}. */
package parley.frontend.timing;
