/**
 * Translates the frontend's own texts with the page's catalogues (design/contributors/web-ui.md).
 */
package parley.frontend.i18n;
