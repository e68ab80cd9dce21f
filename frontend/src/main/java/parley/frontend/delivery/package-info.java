/**
 * Delivers live posts to followers.
 *
 * <p>{@code replicas} hands over runs of the timeline, and the interfaces open subscriptions. Each
 * subscriber gets posts, boosts, notices and messages, in the order of the timeline. Begin with
 * {@link parley.frontend.delivery.AppliedTimeline}, then read {@link
 * parley.frontend.delivery.Fanout}.
 */
package parley.frontend.delivery;
