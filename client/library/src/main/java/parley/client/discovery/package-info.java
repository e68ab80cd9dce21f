/**
 * Finds frontends through ZooKeeper, for any gRPC channel with a target such as {@code
 * zk:///host1:2181/parley/services/frontend}. The target and the registry's entries enter. The
 * addresses of frontends leave, in an order of each channel's own. A program has nothing to call,
 * because gRPC finds the resolver by itself. Begin with {@link
 * parley.client.discovery.ZkNameResolverProvider}, then {@code RegistryWatch}.
 */
package parley.client.discovery;
