/**
 * Mails unread announcements, direct messages, mentions and replies to members, and lets them
 * unsubscribe. {@code parley.frontend.mail} sends the mails. See {@code design/operators/email.md}.
 */
package parley.frontend.newsmail;
