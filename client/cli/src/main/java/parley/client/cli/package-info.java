/**
 * The {@code parley} command line, for people and for scripts. Arguments and standard input enter.
 * Lines or JSON leave, one line for each error, and an exit status. Each command is a class of its
 * own, and talks to the cluster only through the library. Begin with {@code Parley} and {@code
 * Commands}, then {@code PostCommand}. Commands with many parts have their own packages: {@code
 * shell}, {@code community}, {@code load} and {@code status}. All commands build on {@code shared}.
 */
package parley.client.cli;
