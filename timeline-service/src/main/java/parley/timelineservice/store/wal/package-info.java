/**
 * The write-ahead log, which makes a write durable with one sync. Writes of the core enter as
 * numbered records. They leave again only at a start. Begin with {@link
 * parley.timelineservice.store.wal.WriteAheadLog}.
 */
package parley.timelineservice.store.wal;
