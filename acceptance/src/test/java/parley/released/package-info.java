/**
 * Compares today's interfaces with those of the last release. acceptance/freeze_release.sh runs
 * {@code PublicApi} and {@code SignatureJar} on the jars of a release, and the tests read what they
 * wrote.
 */
package parley.released;
