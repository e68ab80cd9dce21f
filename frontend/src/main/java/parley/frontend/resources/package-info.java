/** The source files of the web UI, which {@code web} serves and {@code i18n} translates with. */
package parley.frontend.resources;
