/** The one way in which the frontend caches parts of pages: {@link parley.frontend.cache.Memo}. */
package parley.frontend.cache;
