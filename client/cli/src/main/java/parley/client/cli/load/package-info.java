/**
 * The commands {@code parley load} and {@code parley replay}. Options or a recording enter, and
 * become a plan for {@code parley.client.traffic}. Its report leaves as text or JSON. Begin with
 * {@code LoadCommand}, then {@code TrafficRun}.
 */
package parley.client.cli.load;
