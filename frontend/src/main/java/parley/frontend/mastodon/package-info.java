/**
 * Mastodon's client API, as far as Parley has the features. Apps made for Mastodon work with it.
 *
 * <p>{@code web} hands over requests of apps. Each one becomes calls of {@code parley.v1}, and
 * their answers become Mastodon's objects. {@link parley.frontend.mastodon.MastodonApi} is the only
 * entry point. Each layer uses only those below it:
 *
 * <ol>
 *   <li>{@code endpoints} answers single requests, and {@code streams} sends live events. Neither
 *       knows the other.
 *   <li>{@code request} reads an app's parameters, and calls {@code parley.v1} as its user.
 *   <li>{@code entities} converts the answers to JSON.
 * </ol>
 */
package parley.frontend.mastodon;
