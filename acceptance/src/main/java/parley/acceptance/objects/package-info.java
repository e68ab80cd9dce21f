/**
 * Checks the guarantee where clients stand. Concurrent clients change and read profiles, settings
 * and other objects over HTTP, and each field's history must be linearizable.
 *
 * <p>In go the models of {@code models.txt} and three hosts, real or simulated. Out come the
 * anomalies. Begin with {@link parley.acceptance.objects.Workload}.
 */
package parley.acceptance.objects;
