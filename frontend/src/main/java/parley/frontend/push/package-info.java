/**
 * Web Push as its standards have it (RFC 8030, 8188, 8291 and 8292), and as their older drafts do.
 *
 * <p>A {@link parley.frontend.push.PushMessage} for a {@link parley.frontend.push.Subscription}
 * enters. An encrypted request to a push service leaves, and an {@link parley.frontend.push.Answer}
 * comes back. Begin with {@link parley.frontend.push.PushClient}. Users choose the addresses, so
 * {@link parley.frontend.push.Endpoint} and {@code PublicAddresses} keep requests out of the
 * operator's network. The package {@code v1.push} decides what is sent, and when.
 */
package parley.frontend.push;
