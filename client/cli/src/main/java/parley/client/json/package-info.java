/** Calls in JSON, for {@code parley call}. Not part of the library: it needs an optional jar. */
package parley.client.json;
