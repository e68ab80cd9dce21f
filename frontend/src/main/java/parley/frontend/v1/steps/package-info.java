/**
 * The steps that all methods of {@code parley.v1} share.
 *
 * <p>A call enters with its request. It goes on once its users are found and this frontend is
 * recent enough, or it leaves with a {@link parley.frontend.v1.steps.CallError}. Begin with {@link
 * parley.frontend.v1.steps.Call}. This package knows no single method.
 */
package parley.frontend.v1.steps;
