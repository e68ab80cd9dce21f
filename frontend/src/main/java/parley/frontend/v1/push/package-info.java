/**
 * Lets phones and browsers ring while their apps are closed.
 *
 * <p>Subscriptions enter through {@link parley.frontend.v1.push.PushMethods}, and stay in the log.
 * News enter from the timeline, and leave through the package {@code push}. Begin with {@link
 * parley.frontend.v1.push.PushSender}. It has a {@code Shift} while its host is the primary. The
 * shift gives each user with news a {@code Round}, which reads them and sends what each {@code
 * Phone} takes. Nothing is queued: a message that waits is read again when its time has come. So
 * mutes, blocks, deletions and ended tokens need no rule here.
 *
 * <p>All times are those of the cluster's clock, in milliseconds.
 */
package parley.frontend.v1.push;
