/**
 * The methods of {@code parley.v1} for talks: messages that only a few people read.
 *
 * <p>Calls enter behind the gate. They leave as commands, or as questions for messages. Begin with
 * {@link parley.frontend.v1.talks.TalkReader}, which demands a token of the user before each such
 * question. Replicas then decide by the user's seats. Notifications and inboxes learn of talks
 * through {@link parley.frontend.v1.talks.TalkNews}.
 */
package parley.frontend.v1.talks;
