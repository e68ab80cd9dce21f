/**
 * The interface {@code parley.v1.Parley}, with one package for each feature.
 *
 * <p>Calls arrive over gRPC, or from {@code web}. They become commands, questions to replicas, or
 * live home timelines. Each class declares its calls as {@link parley.frontend.v1.steps.Rpc}, and
 * {@link parley.frontend.v1.ParleyService} lists the classes. All features share {@code steps} and
 * {@code pages}. Begin with {@link parley.frontend.v1.posts.EditMethod}.
 *
 * <p>A handler blocks in the steps of {@link parley.frontend.v1.steps.Call}, and returns its reply
 * or throws. Streams, new posts, new reactions, pages of posts and GetCluster take no thread. Their
 * steps take a callback {@code then}, and either run it on the loop or end the call.
 */
package parley.frontend.v1;
