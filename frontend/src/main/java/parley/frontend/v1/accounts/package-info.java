/**
 * The calls of {@code parley.v1} for users, passwords and tokens. Begin with {@link
 * parley.frontend.v1.accounts.SignInMethods}.
 */
package parley.frontend.v1.accounts;
