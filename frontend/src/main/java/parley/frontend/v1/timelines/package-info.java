/**
 * The calls of {@code parley.v1} for pages of timelines, search, and live home timelines. Begin
 * with {@link parley.frontend.v1.timelines.TimelineMethods}.
 */
package parley.frontend.v1.timelines;
