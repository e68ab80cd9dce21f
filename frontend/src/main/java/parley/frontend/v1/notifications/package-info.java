/**
 * The calls of {@code parley.v1} for notifications and announcements. Begin with {@link
 * parley.frontend.v1.notifications.NotificationMethods}.
 */
package parley.frontend.v1.notifications;
