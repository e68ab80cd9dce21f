/**
 * The parts that several commands need: options, errors, and the forms of their output. This
 * package knows no command. Begin with {@code TargetOption}, which names the cluster, {@code
 * ClusterOption}, which connects, and {@code Callers}, which chooses as whom, then {@code
 * PostPrinter} and {@code Json}.
 */
package parley.client.cli.shared;
