/**
 * The handlers of Mastodon's REST API, one class for each resource. Begin with {@link
 * parley.frontend.mastodon.endpoints.EndpointRoutes}, which lists the paths. Handlers block, except
 * for timeline pages. {@code StatusWriter} decides who gets a status.
 */
package parley.frontend.mastodon.endpoints;
