/**
 * The wording of wrong usage, for all commands that picocli parses. Its exceptions enter, and one
 * line for people leaves. Begin with {@link parley.common.usage.UsageProblem}.
 */
package parley.common.usage;
