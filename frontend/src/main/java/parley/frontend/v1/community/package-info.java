/**
 * The methods of {@code parley.v1} for a community: its settings, standings, links, reports and the
 * log of deeds.
 *
 * <p>Calls enter behind the gate, which has kept out those who are no administrators. They leave as
 * commands, and the log judges each again. Begin with {@link
 * parley.frontend.v1.community.CommunityMethods}. Signing up and new passwords are in {@code
 * accounts}, and look at links through {@link parley.frontend.v1.community.CommunityReader}.
 */
package parley.frontend.v1.community;
