package parley.client.v1;

import java.time.Instant;
import java.util.Optional;

/**
 * A post.
 *
 * @param text exactly as the author sent it
 * @param time by the author's own clock. If the author sent no time, by the cluster's clock. Empty
 *     if the calendar has no such time
 * @param index the post's position in the timeline. Later posts have higher indexes, with gaps
 *     between them
 */
public record Post(String author, String text, Optional<Instant> time, long index) {}
