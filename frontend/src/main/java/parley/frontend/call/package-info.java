/**
 * The parts that all public interfaces share.
 *
 * <p>Calls of clients arrive on gRPC's threads. They go to the loop, and replies go back. On the
 * way, this package limits memory, time and rates, and lets each call pass the {@link
 * parley.frontend.call.Gate}. Begin with {@link parley.frontend.call.UnaryCall}, then read {@link
 * parley.frontend.call.StreamCall}. {@link parley.frontend.call.FrontendServices} lists everything
 * that handlers can use.
 */
package parley.frontend.call;
