/**
 * The commands of administrators: {@code parley community}, {@code member} and {@code invite}.
 * Options, a file with rules and answers to questions enter. Settings, standings and links leave.
 * Begin with {@code CommunityCommand}. {@code Questions} asks before a change that is hard to undo.
 */
package parley.client.cli.community;
