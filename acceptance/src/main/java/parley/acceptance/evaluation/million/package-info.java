/**
 * Measures a large community against a hundredth of it, the yardstick. A built Parley and generated
 * data folders enter, and a table leaves. Begin with {@code Million}, which lists the rows.
 */
package parley.acceptance.evaluation.million;
