/** Verifies backups, and makes the data of a stopped host from them. */
package parley.timelineservice.backup.restoring;
