/** Makes manual backups, daily backups and increments of a running host. */
package parley.timelineservice.backup.saving;
