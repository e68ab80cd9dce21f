/**
 * The base of every domain: the shape of a rule, the entries in force, removals, idempotency keys
 * and the checksum.
 */
package parley.timelineservice.state.core;
