package parley.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import parley.testing.Release;

/**
 * Nothing that {@link PublicApi} found in the last release is missing, renamed or of another type.
 * Each release has passed this test, so its {@code log.txt} has the fields of all earlier logs.
 */
class ReleasedApiTest {
  @TestFactory
  List<DynamicTest> nothingIsMissing() throws Exception {
    Release release = Release.last();
    List<DynamicTest> tests = new ArrayList<>();
    new TreeMap<>(PublicApi.lists(Release.REPOSITORY))
        .forEach(
            (list, lines) -> tests.add(dynamicTest(list, () -> requireAll(release, list, lines))));
    assertThat(tests).isNotEmpty();
    return tests;
  }

  private static void requireAll(Release release, String list, Set<String> today)
      throws IOException {
    assertThat(release.lines(list))
        .isNotEmpty()
        .filteredOn(line -> !today.contains(line))
        .as("what is missing from %s of %s", list, release)
        .isEmpty();
  }
}
