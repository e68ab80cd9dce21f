/**
 * The contents of the replicated log. Commands of users and the bytes of batches enter. Entries for
 * the state machine leave, and the keys under which the posting index lists them. All hosts must
 * compute the same here, also during an upgrade. So each rule depends only on its arguments. Begin
 * with {@link parley.log.Command}, then {@link parley.log.EntryCodec}.
 */
package parley.log;
