/** Hands mails to the organization's SMTP server. It knows nothing of users or the log. */
package parley.frontend.mail.smtp;
