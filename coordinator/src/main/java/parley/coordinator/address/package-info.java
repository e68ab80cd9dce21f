/**
 * Leads clients to a serving host, through {@code service.address} and {@code service.command}. The
 * inputs are a frontend's availability, the claim in ZooKeeper, and ARP replies. The outputs are
 * the address on a network interface, and runs of the operator's program.
 *
 * <p>Start with {@code HolderRule}, which {@link parley.coordinator.address.ServiceAddress} drives
 * in each frontend. See design/operators/availability.md.
 */
package parley.coordinator.address;
