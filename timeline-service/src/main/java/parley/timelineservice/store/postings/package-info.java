/**
 * The posting index, which can always be rebuilt from the log. The keys of applied commands enter,
 * and lists of indexes leave. Begin with {@link
 * parley.timelineservice.store.postings.PostingIndex}.
 */
package parley.timelineservice.store.postings;
