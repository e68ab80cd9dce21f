/**
 * Answers the calls for groups, their members and each member's choices. Start with {@link
 * parley.frontend.v1.groups.GroupMethods}. The posts of groups are created, edited and deleted like
 * all others, in {@code v1.posts}. See design/contributors/features.md.
 */
package parley.frontend.v1.groups;
