/**
 * Small rules that hosts and clients share. Failed attempts, requests of strangers and files of
 * pictures enter. Pauses leave, and requests that are safe to handle, and files that are durable.
 * The packages below this one have the configuration, terminals and TLS. Begin with {@link
 * parley.common.Backoff} and {@link parley.common.StrictRequests}.
 */
package parley.common;
