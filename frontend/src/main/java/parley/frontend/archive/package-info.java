/**
 * Writes a member's data as one ZIP stream. It reads through {@code parley.v1} with the member's
 * own token, so it has no access rules of its own. Start at {@link
 * parley.frontend.archive.MemberArchive}.
 */
package parley.frontend.archive;
