/**
 * Code that several packages of the library share, and that programs do not use. The name and the
 * task of a thread enter, and a thread leaves that does not keep the program running. Begin with
 * {@link parley.client.base.DaemonThreads}.
 */
package parley.client.base;
