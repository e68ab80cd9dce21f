/**
 * Simulates many members who hold live streams, and measures when each post reaches each of them.
 * The clients share the machine with the hosts, so they parse as little as possible.
 */
package parley.acceptance.online;
