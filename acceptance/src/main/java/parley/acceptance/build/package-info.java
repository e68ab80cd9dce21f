/** A step of the build, which {@code proto/api/pom.xml} runs before any module is compiled. */
package parley.acceptance.build;
