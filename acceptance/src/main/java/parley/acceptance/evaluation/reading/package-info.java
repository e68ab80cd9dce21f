/**
 * Measures how fast pages are read, beside PostgreSQL with the same data.
 *
 * <p>In go three running hosts. Out come two tables. Begin with {@link
 * parley.acceptance.evaluation.reading.Reading}. The resources of this package have the requests
 * for wrk and the queries for pgbench.
 *
 * <p>{@link parley.acceptance.evaluation.reading.Streams} measures live streams.
 */
package parley.acceptance.evaluation.reading;
