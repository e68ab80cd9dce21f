/**
 * The way to the disk for the other packages of the store. Names and bytes enter, and the same
 * bytes leave. Begin with {@link parley.timelineservice.store.files.Folder}, which says what
 * survives a power cut.
 */
package parley.timelineservice.store.files;
