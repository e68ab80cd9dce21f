package parley.released;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javassist.CtClass;
import javassist.Modifier;
import javassist.NotFoundException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import parley.testing.Release;
import parley.testing.Sampled;

/** Programs that use the library of any release still compile and link, as japicmp judges it. */
class ReleasedLibraryTest {
  @TempDir Path folder;

  @ParameterizedTest
  @MethodSource(Release.ALL)
  @Sampled
  void libraryIsCompatible(Release release) throws Exception {
    assertThat(breaks(release.copy("library.jar", folder), today()))
        .as("incompatible changes of the library since %s", release)
        .isEmpty();
  }

  @Test
  void goingBackToTheFirstReleaseWouldBeNoticed() throws Exception {
    assertThat(breaks(today(), Release.all().get(0).copy("library.jar", folder)))
        .contains(
            "parley.client.v1.Talks: CLASS_REMOVED",
            "parley.client.v1.ParleyClient.talks: METHOD_REMOVED");
  }

  private Path today() throws Exception {
    return SignatureJar.write(folder.resolve("today.jar"));
  }

  private static List<String> breaks(Path before, Path after) throws NotFoundException {
    List<String> breaks = new ArrayList<>();
    for (JApiClass type :
        new JarArchiveComparator(new JarArchiveComparatorOptions())
            .compare(
                new JApiCmpArchive(before.toFile(), "before"),
                new JApiCmpArchive(after.toFile(), "after"))) {
      if (!type.getOldClass().isPresent() || !isVisible(type.getOldClass().get())) {
        continue;
      }
      String name = type.getFullyQualifiedName();
      add(name, type, breaks);
      add(name, type.getSuperclass(), breaks);
      type.getInterfaces().forEach(each -> add(name, each, breaks));
      type.getConstructors().forEach(each -> add(name, each, breaks));
      type.getMethods().forEach(each -> add(name + "." + each.getName(), each, breaks));
      type.getFields().forEach(each -> add(name + "." + each.getName(), each, breaks));
    }
    return breaks;
  }

  /**
   * japicmp also reports on the public members of package-private types, which no program can name.
   */
  private static boolean isVisible(CtClass type) throws NotFoundException {
    CtClass outer = type.getDeclaringClass();
    return outer == null || (Modifier.isPublic(outer.getModifiers()) && isVisible(outer));
  }

  private static void add(String name, JApiCompatibility element, List<String> breaks) {
    element.getCompatibilityChanges().stream()
        .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
        .forEach(change -> breaks.add(name + ": " + change.getType()));
  }
}
