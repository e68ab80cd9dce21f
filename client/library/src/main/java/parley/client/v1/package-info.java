/**
 * The Java library for {@code parley.v1}, which reconnects, repeats calls and resumes streams by
 * itself. Calls of a program enter, on any thread. Futures and calls of its listeners leave. One
 * thread, {@code parley-client}, owns all state that changes. Begin with {@link
 * parley.client.v1.ParleyClient}, then {@code GrpcParleyClient}. {@code Connector} keeps the
 * connection, and each {@code ResumableCall} uses it.
 */
package parley.client.v1;
