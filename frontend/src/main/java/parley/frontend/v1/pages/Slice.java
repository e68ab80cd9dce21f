package parley.frontend.v1.pages;

import java.util.List;

/**
 * One page of a list that is ordered by index.
 *
 * @param entries newest first
 * @param next the index before which the next page continues; 0 if there are no older entries, or
 *     if the oldest were requested
 */
public record Slice<T>(List<T> entries, long next) {}
