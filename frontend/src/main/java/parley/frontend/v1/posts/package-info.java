/**
 * The calls of {@code parley.v1} for posts, their threads and their reactions. Begin with {@link
 * parley.frontend.v1.posts.PostMethods}.
 */
package parley.frontend.v1.posts;
