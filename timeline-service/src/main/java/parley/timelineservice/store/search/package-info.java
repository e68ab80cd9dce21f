/**
 * The full-text index, derived from the log. It only proposes candidates, so a stale or missing
 * index costs time, but cannot show a removed or hidden post. Begin with {@link
 * parley.timelineservice.store.search.SearchIndexer}.
 */
package parley.timelineservice.store.search;
