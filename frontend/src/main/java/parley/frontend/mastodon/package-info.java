/**
 * Mastodon's client API, as far as Parley has the features. Apps made for Mastodon work with it.
 *
 * <p>{@code web} hands over requests of apps. Each one becomes calls of {@code parley.v1}, and
 * their answers become Mastodon's objects. Begin with {@link parley.frontend.mastodon.MastodonApi},
 * which lists all paths. Handlers block, except for streams and timeline pages: see {@link
 * parley.frontend.mastodon.Routes}. {@link parley.frontend.mastodon.Entities} and the other {@code
 * *Entities} make the objects. {@link parley.frontend.mastodon.AddressedText} decides who gets a
 * message, and {@link parley.frontend.mastodon.OAuth} lets users sign in.
 */
package parley.frontend.mastodon;
