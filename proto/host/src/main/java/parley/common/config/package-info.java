/**
 * The configuration of a cluster. {@code zoo.cfg} and {@code parley.conf} enter. Hosts, settings
 * and the paths of a host's files leave, or a {@link parley.common.config.ConfigException} that
 * says how to correct a file. Every module may use this package, because it depends only on the JDK
 * and {@code parley.common.terminal}. Begin with {@link parley.common.config.ClusterConfig}.
 */
package parley.common.config;
