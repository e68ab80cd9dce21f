/**
 * Second factors: one-time codes, recovery codes and passkeys. Frontends verify them, and the log
 * makes each proof work once in the whole cluster.
 */
package parley.frontend.v1.factors;
