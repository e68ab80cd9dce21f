/**
 * Shared code of endpoints and streams: an app's parameters, calls of {@code parley.v1} as its
 * user, paging, and error responses. Begin with {@link
 * parley.frontend.mastodon.request.AppRequest}. {@link parley.frontend.mastodon.request.Routes}
 * chooses the thread of each handler.
 */
package parley.frontend.mastodon.request;
