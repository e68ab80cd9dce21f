/**
 * The interface {@code parley.v1.Parley}.
 *
 * <p>Its calls arrive over gRPC, or from {@code web}. They become commands for the producer,
 * questions to replicas, or live home timelines. Begin with {@link
 * parley.frontend.v1.ParleyService}, which names the class behind each method. {@link
 * parley.frontend.v1.PostStream} and {@link parley.frontend.v1.HomeTimelineWatch} carry most of the
 * load. The methods for pictures are in {@code pictures}, those for messages in {@code talks}, and
 * those of a community in {@code community}. All methods share {@code steps}, and read with {@code
 * pages}.
 *
 * <p>A step that waits takes the call, and the next step as its last argument {@code then}. It runs
 * {@code then} on the loop, or ends the call with an error. Questions to replicas are dropped when
 * the call ends. Give a next step a name, as a method or a variable, if it waits again. Futures
 * only bring results from other threads back to the loop, because they would hide its exceptions.
 */
package parley.frontend.v1;
