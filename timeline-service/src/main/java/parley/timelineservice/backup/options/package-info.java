/** The options and questions that the commands share. */
package parley.timelineservice.backup.options;
