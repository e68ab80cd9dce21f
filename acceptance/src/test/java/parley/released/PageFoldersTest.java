package parley.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.testing.Release;

class PageFoldersTest {
  /** Routes come before files: {@code /messages/{talk}} would answer for messages/view.js. */
  @Test
  void noRouteHidesAFolderOfThePage() throws Exception {
    Set<String> routes = PublicApi.routes();
    try (Stream<Path> files =
        Files.list(Release.REPOSITORY.resolve("frontend/src/main/resources/parley/frontend/web"))) {
      assertThat(files.filter(Files::isDirectory).map(Path::getFileName))
          .isNotEmpty()
          .allSatisfy(folder ->
              assertThat(routes)
                  .filteredOn(route -> route.contains(" /" + folder + "/"))
                  .as("routes that hide the folder %s; give it another name", folder)
                  .isEmpty());
    }
  }
}
