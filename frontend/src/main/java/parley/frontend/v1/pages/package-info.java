/**
 * Reads posts, users and lists for the methods of {@code parley.v1}, page by page.
 *
 * <p>A request enters with its page token. Messages of {@code parley.v1} leave, with the token for
 * the next page. Begin with {@link parley.frontend.v1.pages.Pages}. This package knows no single
 * method.
 */
package parley.frontend.v1.pages;
