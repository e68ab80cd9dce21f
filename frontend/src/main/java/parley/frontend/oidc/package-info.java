/**
 * Single sign-on with OpenID Connect (design/operators/sign-on.md). Takes browser requests and the
 * provider's responses, and creates accounts and tokens. Start reading at {@link
 * parley.frontend.oidc.SingleSignOn}.
 */
package parley.frontend.oidc;
