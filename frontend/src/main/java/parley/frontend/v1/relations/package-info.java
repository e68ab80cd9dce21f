/**
 * The calls of {@code parley.v1} for follows, mutes and blocks. Begin with {@link
 * parley.frontend.v1.relations.FollowMethods}.
 */
package parley.frontend.v1.relations;
