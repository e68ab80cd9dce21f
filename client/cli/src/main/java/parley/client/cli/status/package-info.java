/**
 * The commands that ask how a cluster is: {@code parley status}, {@code check} and {@code wait}.
 * Addresses enter. A table, JSON or an exit status leaves. Begin with {@code StatusCommand}.
 */
package parley.client.cli.status;
