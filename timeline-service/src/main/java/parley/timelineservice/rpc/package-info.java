/**
 * The timeline service's gRPC endpoints. Calls of frontends, other replicas and people enter.
 * Decisions leave for the replica's loop, and reads for {@code query} on the reader threads, since
 * network threads never block. Every stream is bounded and paced. Begin with {@link
 * parley.timelineservice.rpc.RpcServer}, then {@code StoreService} for frontends and {@code
 * ReplicationService} for replicas.
 */
package parley.timelineservice.rpc;
