/**
 * Input and output that all commands of Parley share. Bytes enter that people type or save, in
 * UTF-8 or UTF-16. Text leaves that cannot control a terminal, and an exit status that tells of
 * lost output. Every module may use this package, because it depends only on the JDK. Begin with
 * {@link parley.common.terminal.Utf8Input} and {@link parley.common.terminal.Printable}.
 */
package parley.common.terminal;
