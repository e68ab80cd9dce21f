/**
 * Converts messages of {@code parley.v1} into Mastodon's JSON objects. These classes make no calls,
 * and know no request. Begin with {@link parley.frontend.mastodon.entities.Entities}.
 */
package parley.frontend.mastodon.entities;
