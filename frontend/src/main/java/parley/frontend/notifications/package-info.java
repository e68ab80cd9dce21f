/**
 * The kinds of notification, for all interfaces. Begin with {@link
 * parley.frontend.notifications.NotificationKind}.
 */
package parley.frontend.notifications;
