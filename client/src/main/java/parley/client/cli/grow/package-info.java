/**
 * Moves a single host to three machines (design/one-machine.md). Read {@code FirstMachine}, then
 * its counterpart {@code NewMachine}.
 */
package parley.client.cli.grow;
