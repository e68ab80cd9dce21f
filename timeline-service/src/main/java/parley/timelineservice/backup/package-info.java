/**
 * Backs up, copies and restores the data of a cluster. Each subpackage has one job, and uses only
 * those before it: {@code file}, {@code options}, {@code saving}, {@code restoring}, {@code
 * destination}.
 */
package parley.timelineservice.backup;
