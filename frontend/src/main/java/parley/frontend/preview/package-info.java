/**
 * Link previews. A public post with a link enters, and an amendment with the page's title,
 * description and picture leaves. Begin with {@link parley.frontend.preview.PreviewWorker}. {@link
 * parley.frontend.preview.PageFetcher} is the only class that contacts sites.
 */
package parley.frontend.preview;
