/**
 * The database's tables, and the file of batches to which they point. Flushed writes and the
 * effects of applied slots enter. Slots leave for readers, and the whole state at a start. Begin
 * with {@link parley.timelineservice.store.tables.ReplicaDatabase}.
 */
package parley.timelineservice.store.tables;
