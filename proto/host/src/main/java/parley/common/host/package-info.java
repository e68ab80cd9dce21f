/**
 * Small rules that the processes of a host share. Requests of strangers and files of pictures
 * enter. Requests that are safe to handle leave, and files that are durable. The packages beside
 * this one have the configuration, terminals and TLS. Begin with {@link
 * parley.common.host.StrictRequests}.
 */
package parley.common.host;
