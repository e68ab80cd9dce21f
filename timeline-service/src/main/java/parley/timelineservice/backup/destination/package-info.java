/** Keeps copies of backup folders off the machine: in a mounted folder, or through restic. */
package parley.timelineservice.backup.destination;
