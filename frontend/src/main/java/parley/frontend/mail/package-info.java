/**
 * Queues mails in the log, and sends them from the primary's frontend. Features supply the texts
 * through {@link parley.frontend.mail.JobComposer} and {@link parley.frontend.mail.NewsSource}.
 */
package parley.frontend.mail;
