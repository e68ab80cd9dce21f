/**
 * Measures what members experience when their host fails. Unmodified clients run in processes of
 * their own, and know only one domain name. Start reading at {@link
 * parley.acceptance.failover.ClientFailover}.
 */
package parley.acceptance.failover;
