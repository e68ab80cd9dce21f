/**
 * Lets a user authorize an app with OAuth 2: registration, the consent page, and authorization
 * codes. No host stores any of them. {@code mastodon} uses this package after a password, and
 * {@code oidc} after single sign-on. Begin with {@link parley.frontend.oauth.AppAuthorization}.
 */
package parley.frontend.oauth;
