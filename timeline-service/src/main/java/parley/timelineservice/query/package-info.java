/**
 * The query engine. It answers frontends' read requests from {@code TimelineReads}, and returns
 * only what the caller may see. Queries run on reader threads, and may block on the disk. They
 * never write, and know neither gRPC nor Paxos. Begin with {@link
 * parley.timelineservice.query.TimelineQueries}.
 */
package parley.timelineservice.query;
