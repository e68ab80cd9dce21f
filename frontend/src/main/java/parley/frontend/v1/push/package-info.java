/**
 * Lets phones and browsers ring while their apps are closed.
 *
 * <p>Subscriptions enter through {@link parley.frontend.v1.push.PushMethods}, and stay in the log.
 * News enter from the timeline, and leave through the package {@code push}.
 */
package parley.frontend.v1.push;
