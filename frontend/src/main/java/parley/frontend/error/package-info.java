/** The errors that clients get, each with a stable reason. */
package parley.frontend.error;
