/**
 * The durable files of one replica. Writes of the core and effects of applied slots enter.
 * Committed slots leave for other replicas, and the applied timeline for readers. A write is
 * durable once it is in the write-ahead log ({@code wal}). About a second later it is flushed to
 * the database ({@code tables}). Begin with {@link parley.timelineservice.store.ReplicaStorage}.
 */
package parley.timelineservice.store;
