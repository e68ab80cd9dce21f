/**
 * Keeps copies of backup folders off the machine, in a mounted folder or through restic. Begin with
 * {@code DeletionRule}.
 */
package parley.timelineservice.backup.destination;
