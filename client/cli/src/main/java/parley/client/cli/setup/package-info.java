/**
 * {@code parley setup} takes a domain and a username. It produces the configuration of one host, a
 * closed community, and a link for its administrator. Begin with {@code SetupCommand}.
 */
package parley.client.cli.setup;
