/**
 * A user's private settings: filters, muted threads, post alerts, notes and defaults for posts.
 * Calls store them as records. Pages, streams and notifications apply them through {@link
 * parley.frontend.v1.personal.PersonalRules}.
 */
package parley.frontend.v1.personal;
