/** Small rules that hosts and clients share. Begin with {@link parley.common.Backoff}. */
package parley.common;
