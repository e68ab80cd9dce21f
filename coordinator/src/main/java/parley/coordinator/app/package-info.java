/**
 * The coordinator's process, and the small programs behind the start and stop scripts. Options and
 * the configuration enter, and the running processes of a host leave. Begin with {@link
 * parley.coordinator.app.CoordinatorMain}. {@link parley.coordinator.app.HostCommand} prepares the
 * start of a host.
 */
package parley.coordinator.app;
