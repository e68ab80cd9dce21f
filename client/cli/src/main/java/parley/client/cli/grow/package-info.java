/**
 * Moves a single host to three machines (design/operators/one-machine.md). Read {@code
 * FirstMachine}, then its counterpart {@code NewMachine}. {@code ChangeLeader} uses the same
 * transfer to replace a machine, or to add or remove an observer (design/operators/maintenance.md).
 */
package parley.client.cli.grow;
