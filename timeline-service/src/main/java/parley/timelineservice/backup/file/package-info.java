/** Reads and writes backup files. Begin with {@code BackupFile}. */
package parley.timelineservice.backup.file;
