package parley.timelineservice.replica;

import java.util.Set;

/**
 * The settings of the loop.
 *
 * @param hosts voters and observers; may be a view in which the observers change
 * @param tickMillis the length of the core's tick
 * @param batchBytesMax the longest batch
 */
public record ReplicaSettings(int host, Set<Integer> hosts, int tickMillis, int batchBytesMax) {}
