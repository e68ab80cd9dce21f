package parley.released;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javassist.CtClass;
import javassist.Modifier;
import javassist.NotFoundException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.testing.Release;

/**
 * Programs that use the library of the last release still compile and link, as japicmp judges it.
 */
class ReleasedLibraryTest {
  /**
   * These constructors of release 1.5 only kept older shapes. Each has its number of parameters.
   */
  private static final Set<String> REMOVED =
      Set.of(
          "parley.client.ClusterStatus of 4: CONSTRUCTOR_REMOVED",
          "parley.client.ClusterStatus of 5: CONSTRUCTOR_REMOVED",
          "parley.client.ClusterStatus of 6: CONSTRUCTOR_REMOVED",
          "parley.client.ClusterStatus of 7: CONSTRUCTOR_REMOVED",
          "parley.client.ClusterStatus$Backups of 4: CONSTRUCTOR_REMOVED",
          "parley.client.ClusterStatus$Host of 6: CONSTRUCTOR_REMOVED",
          "parley.client.ClusterStatus$Replica of 10: CONSTRUCTOR_REMOVED",
          "parley.client.ClusterStatus$Replica of 11: CONSTRUCTOR_REMOVED",
          "parley.client.v1.ClientOptions of 4: CONSTRUCTOR_REMOVED",
          "parley.client.v1.Accounts$Account of 4: CONSTRUCTOR_REMOVED",
          "parley.client.v1.Accounts$Account of 5: CONSTRUCTOR_REMOVED",
          "parley.client.v1.Community$Settings of 6: CONSTRUCTOR_REMOVED",
          "parley.client.v1.Community$Settings of 8: CONSTRUCTOR_REMOVED",
          "parley.client.v1.Community$Settings of 9: CONSTRUCTOR_REMOVED",
          "parley.client.v1.Community$Settings of 10: CONSTRUCTOR_REMOVED",
          "parley.client.v1.Community$Overview of 6: CONSTRUCTOR_REMOVED",
          "parley.client.v1.Community$Member of 2: CONSTRUCTOR_REMOVED",
          "parley.client.v1.Community$Member of 3: CONSTRUCTOR_REMOVED",
          "parley.client.v1.Community$Member of 4: CONSTRUCTOR_REMOVED",
          "parley.client.v1.Community$Invitation of 8: CONSTRUCTOR_REMOVED",
          "parley.client.v1.Picture of 5: CONSTRUCTOR_REMOVED");

  @TempDir Path folder;

  @Test
  void libraryIsCompatible() throws Exception {
    Release release = Release.last();
    assertThat(breaks(release.copy("library.jar", folder), today()))
        .as("incompatible changes of the library since %s", release)
        .isSubsetOf(REMOVED);
  }

  @Test
  void removedClassIsNoticed() throws Exception {
    Path smaller = SignatureJar.write(folder.resolve("smaller.jar"));
    try (FileSystem jar = FileSystems.newFileSystem(smaller)) {
      Files.delete(jar.getPath("parley/client/v1/Talks.class"));
    }
    assertThat(breaks(today(), smaller))
        .contains(
            "parley.client.v1.Talks: CLASS_REMOVED", "parley.client.v1.Talks.send: METHOD_REMOVED");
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
      type.getConstructors()
          .forEach(each -> add(name + " of " + each.getParameters().size(), each, breaks));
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
