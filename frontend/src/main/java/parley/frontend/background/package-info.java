/** Supports work that has no calling user: which host runs it, and how it uses the log. */
package parley.frontend.background;
