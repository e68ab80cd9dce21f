/**
 * The errors that clients get. An {@link parley.frontend.error.ApiError} has a stable reason.
 * {@link parley.frontend.error.AppErrors} and {@link parley.frontend.error.ErrorTexts} serve apps
 * and sign-in forms, which show only a text.
 */
package parley.frontend.error;
