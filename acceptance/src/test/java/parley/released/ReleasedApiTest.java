package parley.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import parley.testing.Release;

/** Nothing that {@link PublicApi} found in a release is missing, renamed or of another type. */
public class ReleasedApiTest {
  /** In 0.2 this route refused every request. Each action now has a route of its own. */
  public static final String REFUSING_ROUTE = "POST /api/v1/tags/{}/{}";

  private static final Set<String> EXEMPT =
      Set.of(
          REFUSING_ROUTE,

          // The router accepts a final slash without a route. ReleasedInterfaces calls this path.
          "GET /api/v1/instance/");

  @TestFactory
  List<DynamicTest> nothingIsMissing() throws Exception {
    Map<String, Set<String>> today = new TreeMap<>(PublicApi.lists(Release.REPOSITORY));
    List<DynamicTest> tests = new ArrayList<>();
    for (Release release : Release.all()) {
      today.forEach(
          (list, lines) ->
              tests.add(
                  dynamicTest(list + " of " + release, () -> requireAll(release, list, lines))));
    }
    assertThat(tests).isNotEmpty();
    return tests;
  }

  private static void requireAll(Release release, String list, Set<String> today)
      throws IOException {
    assertThat(release.lines(list))
        .isNotEmpty()
        .filteredOn(line -> !today.contains(line) && !EXEMPT.contains(line))
        .as("what is missing from %s of %s", list, release)
        .isEmpty();
  }

  /** Programs name them in their own builds, so the Maven version does not follow the releases. */
  @Test
  void libraryKeepsItsMavenCoordinates() throws IOException {
    assertThat(Files.readString(Release.REPOSITORY.resolve("client/pom.xml")))
        .containsSubsequence(
            "<groupId>parley<",
            "<version>0.1.0-SNAPSHOT<",
            "</parent>",
            "<artifactId>parley-client<");
  }
}
