/**
 * Mastodon's streaming API. A stream runs on its connection's thread, and never blocks. Begin with
 * {@link parley.frontend.mastodon.streams.StreamRoutes}, then {@code LiveTimelines}.
 */
package parley.frontend.mastodon.streams;
