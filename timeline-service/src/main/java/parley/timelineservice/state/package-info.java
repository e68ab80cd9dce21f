/**
 * The replicated state machine, which executes the commands of committed slots. Slots enter, in
 * order. An {@link parley.timelineservice.state.AppliedSlot} leaves for each: results for
 * producers, indexes in the timeline, and changes for storage. All replicas compute the same. Begin
 * with {@link parley.timelineservice.state.StateMachine}.
 *
 * <p>Each domain is a package with its rules and its memory. Below the domains lie {@code
 * collections}, {@code values} and {@code core}. Above them lie {@code community}, with the rules
 * that span several, and {@code reads}.
 *
 * <p>A domain uses only those before it in this order: members, settings, accounts, moderation,
 * follows, retention, records, invitations, groups, posts, messages, sheets.
 */
package parley.timelineservice.state;
