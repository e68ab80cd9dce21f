/**
 * The command {@code parley shell}. Lines enter from a terminal, a pipe or a script. Posts and
 * answers leave as lines. Begin with {@code Shell}, which runs them, then {@code LineSource}.
 */
package parley.client.cli.shell;
