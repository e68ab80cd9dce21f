/**
 * Measures how fast the web UI opens on a slow link. Begin with {@link
 * parley.acceptance.evaluation.page.PageLoad}.
 */
package parley.acceptance.evaluation.page;
