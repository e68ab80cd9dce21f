/**
 * The errors that clients get. An {@link parley.frontend.error.ApiError} has a stable reason.
 * {@link parley.frontend.error.AppErrors} and {@link parley.frontend.error.ErrorTexts} serve apps
 * and sign-in forms, which show only a text. A {@link parley.frontend.error.Requester} confines a
 * bug to one call or job.
 */
package parley.frontend.error;
