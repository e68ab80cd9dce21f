/** Translates the frontend's own texts with the page's catalogues (design/languages.md). */
package parley.frontend.i18n;
