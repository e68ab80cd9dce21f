/**
 * Real frontends in this process that misbehave on purpose, to test the load and its checks. A
 * {@link parley.acceptance.fake.Sabotage} enters. Addresses and clients for a load leave. Begin
 * with {@link parley.acceptance.fake.FakeHosts}.
 */
package parley.acceptance.fake;
